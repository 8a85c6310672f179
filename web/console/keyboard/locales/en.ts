/** What *Find anything* searches besides the names of pages and settings. */
export const words = {
  /** Terms of this language, by the ids of `../terms.ts`. The English ones are there, because they apply in every language. */
  localTerms: {} as Record<string, string>,
};
