import type { Kept } from '../../../kit/i18n';
import { type KeyOf, speechOf } from '../../i18n';
import type { words } from './en';

export type Supervise = Kept<typeof words>;
export type Key = KeyOf<Supervise>;
export const { t, count, list } = speechOf<Supervise>();
