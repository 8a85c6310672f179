import type { Locale } from '../kit/locale';
import { directionOf, fill, type Catalogue, type Plural, type Values } from '../kit/i18n';
import { en } from './locales/en';

/** All texts of the widget in one language. English defines which texts there are. */
export type Texts = Catalogue<typeof en>;

type Keys<T> = { [K in keyof Texts]: Texts[K] extends T ? K : never }[keyof Texts];
type Said = Exclude<Keys<string>, undefined>;
type Counted = Exclude<Exclude<Keys<Plural>, Said>, 'faults'>;

/**
 * The texts by language. English is part of the app itself, so that there are texts even if no other language can be
 * loaded. The build adds the English texts that a language lacks (../translations.mjs).
 */
export const CATALOGUES: Record<Locale, () => object | Promise<object>> = {
  en: () => en,
  de: async () => (await import('./locales/de')).de,
  pl: async () => (await import('./locales/pl')).pl,
  fr: async () => (await import('./locales/fr')).fr,
  es: async () => (await import('./locales/es')).es,
  ar: async () => (await import('./locales/ar')).ar,
};

/** The current language; a frame uses one language at a time. */
export const i18n: { locale: Locale; words: Texts } = { locale: 'en', words: en };

/** Switches to another language. Returns false if its texts could not be loaded; the current language then stays. */
export async function loadLocale(locale: Locale): Promise<boolean> {
  if (locale === i18n.locale) return true;
  try {
    const words = await CATALOGUES[locale]();
    Object.assign(i18n, { locale, words });
    return true;
  } catch {
    return false;
  }
}

/** Returns a text with its {placeholders} filled in. */
export function t(key: Said, values?: Values): string {
  return fill(i18n.words[key] as string, i18n.locale, values);
}

/**
 * Returns the function that is `t` for texts that are loaded with a part of the chat. catalogues has all of its
 * languages by the paths of their files, because together they are too small for a request of their own.
 */
export function textsOfPart<Words extends Record<string, string>>(catalogues: Record<string, Words>) {
  return (key: keyof Words, values?: Values): string => {
    const path = Object.keys(catalogues).find((name) => name.endsWith(`/${i18n.locale}.ts`))!;
    return fill(catalogues[path]![key]!, i18n.locale, values);
  };
}

/** Returns the form of a text for a number; {n} is the formatted number. */
export function count(key: Counted, n: number, values?: Values): string {
  const forms = i18n.words[key] as Plural;
  const rule = new Intl.PluralRules(i18n.locale).select(n);
  return fill(forms[rule] ?? forms.other, i18n.locale, { n: number(n), ...values });
}

/** Returns the name of an author. That of a bot always says that it is one. */
export function authorName({ kind, name }: { kind: string; name: string }): string {
  return kind === 'bot' ? t('botName', { name }) : name || t('we');
}

export function number(n: number): string {
  return new Intl.NumberFormat(i18n.locale).format(n);
}

/**
 * Returns the text of an error in the current language. If there is none, English falls back to the server's message
 * and other languages to a general text.
 */
export function errorText(code: string, message = ''): string {
  const own = (i18n.words.faults as Record<string, string>)[code];
  return own ?? (i18n.locale === 'en' && message ? message : t('notDone'));
}

/** Returns the writing direction of the current language. */
export function direction(): 'ltr' | 'rtl' {
  return directionOf(i18n.locale);
}

/**
 * Returns the dir attribute of a text field. An empty field follows the page, because WebKit would treat it as
 * left-to-right.
 */
export const autoDir = (text: string): 'auto' | undefined => (text ? 'auto' : undefined);
