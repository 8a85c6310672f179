import { textsOfPart } from './i18n';
import type { words } from './locales/conversation/en';

/** Returns a text that only a conversation shows. These are not part of the first load. */
export const conversationText = textsOfPart(
  import.meta.glob<typeof words>('./locales/conversation/*.ts', { eager: true, import: 'words' }),
);
