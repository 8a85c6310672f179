import { textsOfPart } from './i18n';
import type { words } from './locales/rating/en';

/** Returns a text of the rating. These are not part of the first load. */
export const ratingText = textsOfPart(
  import.meta.glob<typeof words>('./locales/rating/*.ts', { eager: true, import: 'words' }),
);
