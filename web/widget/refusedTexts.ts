import { textsOfPart } from './i18n';
import type { words } from './locales/refused/en';

/** Returns a text about a chat that cannot be used. These are not part of the first load. */
export const refusedText = textsOfPart(
  import.meta.glob<typeof words>('./locales/refused/*.ts', { eager: true, import: 'words' }),
);
