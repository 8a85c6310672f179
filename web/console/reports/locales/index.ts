import type { Kept } from '../../../kit/i18n';
import { speechOf } from '../../i18n';
import type { words } from './en';

export type Reports = Kept<typeof words>;
export const { t, count, list } = speechOf<Reports>();
