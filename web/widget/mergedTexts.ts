import { i18n } from './i18n';
import type { words as english } from './locales/merged/en';

type Texts = Record<keyof typeof english, string>;

const CATALOGUES = import.meta.glob<Texts>('./locales/merged/*.ts', { eager: true, import: 'words' });

/** Returns a text about a merged conversation. These are not part of the first load. */
export const mergedText = (key: keyof Texts): string => CATALOGUES[`./locales/merged/${i18n.locale}.ts`]![key];
