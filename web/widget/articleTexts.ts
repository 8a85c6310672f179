import { i18n } from './i18n';
import type { words as english } from './locales/articles/en';

type Texts = Record<keyof typeof english, string>;

// All languages together are too small for a request of their own.
const CATALOGUES = import.meta.glob<Texts>('./locales/articles/*.ts', { eager: true, import: 'words' });

/** Returns a text about articles. These are not part of the first load. */
export const articleText = (key: keyof Texts): string => CATALOGUES[`./locales/articles/${i18n.locale}.ts`]![key];
