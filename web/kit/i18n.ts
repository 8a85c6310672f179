/** A text for each plural form of a language; every language has `other`. */
export type Plural = Partial<Record<Intl.LDMLPluralRule, string>> & { other: string };

/** A catalogue with the keys of T and other texts. */
export type Catalogue<T> = {
  [K in keyof T]: T[K] extends string
    ? string
    : T[K] extends readonly string[]
      ? readonly string[]
      : T[K] extends Plural
        ? Plural
        : Catalogue<T[K]>;
};

export type Values = Record<string, string | number>;

/** The reading direction of a language. */
export const directionOf = (locale: string): 'ltr' | 'rtl' => (locale === 'ar' ? 'rtl' : 'ltr');

/**
 * Fills the {places} of a text. From right to left each value is isolated, so that a Latin name does not move a number
 * beside it.
 */
export function fill(text: string, locale: string, values: Values = {}): string {
  const [before, after] = directionOf(locale) === 'rtl' ? ['\u2068', '\u2069'] : ['', ''];
  return text.replace(/\{(\w+)\}/g, (whole, name: string) =>
    values[name] === undefined ? whole : `${before}${values[name]}${after}`,
  );
}
