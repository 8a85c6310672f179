import type { Kept } from '../../../kit/i18n';
import { type KeyOf, speechOf } from '../../i18n';
import type { words } from './en';

export type Privacy = Kept<typeof words>;
export type Key = KeyOf<Privacy>;
export const { t, count } = speechOf<Privacy>();
