import { textsOfPart } from './i18n';
import type { words } from './locales/articles/en';

/** Returns a text about articles. These are not part of the first load. */
export const articleText = textsOfPart(
  import.meta.glob<typeof words>('./locales/articles/*.ts', { eager: true, import: 'words' }),
);
