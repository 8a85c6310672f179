import type { Kept } from '../../kit/words';
import { type KeyOf, speechOf } from '../speech';
import type { words } from './privacy/en';

export type Privacy = Kept<typeof words>;
export type Key = KeyOf<Privacy>;
export const { t, count } = speechOf<Privacy>();
