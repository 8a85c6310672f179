import type { Kept } from '../../../kit/i18n';
import { type KeyOf, speechOf } from '../../i18n';
import type { words } from './en';

export type Lists = Kept<typeof words>;
export type Key = KeyOf<Lists>;
export const { t, count, list } = speechOf<Lists>();
