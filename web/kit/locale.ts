/** The languages of the chat. */
export type Locale = 'en' | 'de' | 'pl' | 'fr' | 'es' | 'ar';

/**
 * The first requested language that has texts, without its region ("de-AT" is German), or English. The page's language
 * comes before those of the browser.
 */
export function pick(texts: Record<Locale, unknown>, wanted: readonly (string | undefined)[]): Locale {
  return (
    wanted
      .map((tag) => tag?.toLowerCase().split(/[-_]/)[0] as Locale)
      .find((language) => Object.keys(texts).includes(language)) ?? 'en'
  );
}
