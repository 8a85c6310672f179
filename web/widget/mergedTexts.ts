import { textsOfPart } from './i18n';
import type { words } from './locales/merged/en';

/** Returns a text about a merged conversation. These are not part of the first load. */
export const mergedText = textsOfPart(
  import.meta.glob<typeof words>('./locales/merged/*.ts', { eager: true, import: 'words' }),
);
