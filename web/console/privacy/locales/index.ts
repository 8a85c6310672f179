import type { Catalogue } from '../../../kit/i18n';
import { type KeyOf, translator } from '../../i18n';
import type { words } from './en';

export type Privacy = Catalogue<typeof words>;
export type Key = KeyOf<Privacy>;
export const { t, count } = translator<Privacy>();
