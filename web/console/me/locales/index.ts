import type { Catalogue } from '../../../kit/i18n';
import { type KeyOf, translator } from '../../i18n';
import type { words } from './en';

export type Me = Catalogue<typeof words>;
export type Key = KeyOf<Me>;
export const { t, count, list } = translator<Me>();
