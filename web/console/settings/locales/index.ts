import type { Kept } from '../../../kit/i18n';
import { type KeyOf, speechOf } from '../../i18n';
import type { words } from './en';

export type Settings = Kept<typeof words>;
export type Key = KeyOf<Settings>;
export const { t, count, list } = speechOf<Settings>();
