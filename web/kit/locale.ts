// The browser chooses only the language of the texts that are built into the pages.
// For everything that a centre writes, the server chooses (engine/locale).

/** The languages of the chat. */
export type Locale = 'en' | 'de' | 'pl' | 'fr' | 'es' | 'ar';

/** Returns the language of a tag without script and region: "fr" for "fr-CA" and for "FR_fr". */
export const baseLanguage = (tag?: string): string | undefined => tag?.toLowerCase().split(/[-_]/)[0];

/** Returns the first wanted language that has texts, or English. */
export function pick(texts: Record<Locale, unknown>, wanted: readonly (string | undefined)[]): Locale {
  return (wanted.map(baseLanguage).find((language) => Object.keys(texts).includes(language!)) as Locale) ?? 'en';
}

/** Returns the browser's variant of a language, such as "en-GB" for "en", for dates and numbers. */
export function regionalVariant(language: Locale): string | undefined {
  return globalThis.navigator?.languages?.find((tag) => baseLanguage(tag) === language);
}
