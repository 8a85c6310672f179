import { BLOCK } from './masked';
import type { ArticleCard } from './wire';

/**
 * Returns the card of a message, and the text to show above it. The last line of such a message
 * is a link for clients without cards. If that line was masked, the card would reveal it.
 */
export function splitCard(text: string, article?: ArticleCard): { text: string; card?: ArticleCard } {
  const lastLine = text.lastIndexOf('\n') + 1;
  if (!article || text.includes(BLOCK, lastLine)) return { text };
  return { text: text.slice(0, lastLine).trimEnd(), card: article };
}
