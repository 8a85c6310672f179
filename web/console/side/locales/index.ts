import type { Catalogue } from '../../../kit/i18n';
import { type KeyOf, translator } from '../../i18n';
import type { words } from './en';

type Texts = Catalogue<typeof words>;
export type Key = KeyOf<Texts>;
export const { t, count, list } = translator<Texts>();
