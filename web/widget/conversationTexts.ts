import { fill, type Values } from '../kit/i18n';
import { i18n } from './i18n';
import type { words as english } from './locales/conversation/en';

type Texts = Record<keyof typeof english, string>;

const CATALOGUES = import.meta.glob<Texts>('./locales/conversation/*.ts', { eager: true, import: 'words' });

/** Returns a text that only a conversation shows. These are not part of the first load. */
export const conversationText = (key: keyof Texts, values?: Values): string =>
  fill(CATALOGUES[`./locales/conversation/${i18n.locale}.ts`]![key], i18n.locale, values);
