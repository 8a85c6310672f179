import type { Catalogue } from '../../../kit/i18n';
import { type KeyOf, translator } from '../../i18n';
import type { words } from './en';

export type Wall = Catalogue<typeof words>;
export type Key = KeyOf<Wall>;
export const { t, count, list } = translator<Wall>();
