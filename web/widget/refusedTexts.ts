import { fill, type Values } from '../kit/i18n';
import { i18n } from './i18n';
import type { words as english } from './locales/refused/en';

type Texts = Record<keyof typeof english, string>;

const CATALOGUES = import.meta.glob<Texts>('./locales/refused/*.ts', { eager: true, import: 'words' });

/** Returns a text about a chat that cannot be used. These are not part of the first load. */
export const refusedText = (key: keyof Texts, values?: Values): string =>
  fill(CATALOGUES[`./locales/refused/${i18n.locale}.ts`]![key], i18n.locale, values);
