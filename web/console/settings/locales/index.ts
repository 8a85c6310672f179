import type { Catalogue } from '../../../kit/i18n';
import { type KeyOf, translator } from '../../i18n';
import type { words } from './en';

export type Settings = Catalogue<typeof words>;
export type Key = KeyOf<Settings>;
export const { t, count, list } = translator<Settings>();
