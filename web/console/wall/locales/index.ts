import type { Kept } from '../../../kit/i18n';
import { type KeyOf, speechOf } from '../../i18n';
import type { words } from './en';

export type Wall = Kept<typeof words>;
export type Key = KeyOf<Wall>;
export const { t, count, list } = speechOf<Wall>();
