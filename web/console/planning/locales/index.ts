import type { Catalogue } from '../../../kit/i18n';
import { translator } from '../../i18n';
import type { words } from './en';

type Texts = Catalogue<typeof words>;
export const { t, count, list } = translator<Texts>();
