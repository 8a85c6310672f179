import { type Catalogue, directionOf, fill, type Plural, type Values } from '../kit/i18n';
import { type Locale, pick, regionalVariant } from '../kit/locale';
import type { words as main } from './locales/en';

/** The languages of the console, each with its own name. */
export const LANGUAGES: Record<Locale, string> = {
  en: 'English',
  de: 'Deutsch',
  pl: 'Polski',
  fr: 'Français',
  es: 'Español',
  ar: 'العربية',
};

/**
 * Texts are loaded with the part of the console that shows them. `main` is on every page. `lists` is for the pages with
 * lists and for what opens beside the first page: customer card, palette, waiting customers.
 */
export type Namespace =
  | 'main'
  | 'articles'
  | 'assistant'
  | 'canned'
  | 'keyboard'
  | 'lists'
  | 'me'
  | 'wall'
  | 'reports'
  | 'settings'
  | 'meaning'
  | 'merging'
  | 'side'
  | 'signin'
  | 'supervise'
  | 'privacy'
  | 'mail'
  | 'channels'
  | 'questions'
  | 'whatsapp'
  | 'files'
  | 'integrations'
  | 'webhooks'
  | 'bots'
  | 'planning'
  | 'panels'
  | 'rules'
  | 'skills';

type Texts = Record<string, string | Plural | Record<string, string>>;

const FILES = import.meta.glob<{ words: Texts }>(['./locales/??.ts', './*/locales/??.ts']);

const state = { locale: 'en' as Locale, tag: 'en', texts: {} as Texts, parts: new Set<Namespace>(['main']) };

async function load(name: Namespace, language: Locale): Promise<Texts> {
  return (await FILES[`./${name === 'main' ? '' : `${name}/`}locales/${language}.ts`]!()).words;
}

/** Changes the language. Everything on the screen must be drawn again. */
export async function loadLocale(language: Locale): Promise<void> {
  const parts = [...state.parts];
  const all = await Promise.all(parts.map((name) => load(name, language)));
  if (state.parts.size > parts.length) return loadLocale(language); // another part was requested meanwhile
  Object.assign(state, { locale: language, tag: tagOf(language), texts: Object.assign({}, ...all) });
}

/** Loads the texts of a part of the console and its code at the same time. */
export async function loadNamespace<T>(name: Namespace, code?: Promise<T>): Promise<T> {
  state.parts.add(name);
  const language = state.locale;
  const [texts, module] = await Promise.all([load(name, language), code as Promise<T>]);
  if (language !== state.locale) return loadNamespace(name, code); // the language has changed meanwhile
  Object.assign(state.texts, texts);
  return module;
}

type Keys<W, T> = { [K in keyof W]: W[K] extends T ? K : never }[keyof W] & string;

/** The functions that return the texts of a catalogue. */
export interface Translator<W> {
  /** A text with its {places} filled in. */
  t(key: Keys<W, string>, values?: Values): string;
  /** A text for a number; {n} is the number in the format of the language. */
  count(key: Exclude<Keys<W, Plural>, Keys<W, string>>, n: number, values?: Values): string;
  /** Texts by a name that the console does not define, such as a code of the server. */
  list(key: Keys<W, Record<string, string>>): Readonly<Record<string, string>>;
}

export type Main = Catalogue<typeof main>;
/** A text of the first page. Constants of a module store the key, and the text is read when it is drawn. */
export type Key = Keys<Main, string>;
/** The same for a part. */
export type KeyOf<W> = Keys<Main & W, string>;

function text(key: string): Texts[string] {
  const found = state.texts[key];
  if (found === undefined)
    throw new Error(`no text ${key}: texts are there once the page is drawn, those of a part with the part`);
  return found;
}

const all = {
  t: (key: string, values?: Values) => fill(text(key) as string, state.locale, values),
  count: (key: string, n: number, values?: Values) => {
    const forms = text(key) as Plural;
    return fill(forms[new Intl.PluralRules(state.locale).select(n)] ?? forms.other, state.locale, {
      n: number(n),
      ...values,
    });
  },
  list: text,
};

/** Texts of a part and of the first page. */
export const translator = <W>() => all as unknown as Translator<Main & W>;

export const { t, count, list } = translator<Main>();

/** The locale for Intl: the language on the screen, with the browser's region for dates and numbers. */
export const tag = () => state.tag;
export const locale = () => state.locale;

/** Creating a formatter takes far longer than using it, and a table has hundreds of numbers. */
const numberFormats = new Map<string, Intl.NumberFormat>();

export function number(n: number, options?: Intl.NumberFormatOptions): string {
  const name = `${state.tag} ${JSON.stringify(options)}`;
  let format = numberFormats.get(name);
  if (!format) numberFormats.set(name, (format = new Intl.NumberFormat(state.tag, options)));
  return format.format(n);
}

/** Arabic uses Western digits, because conversation numbers, durations and addresses have them too. */
function tagOf(language: Locale): string {
  const own = regionalVariant(language) ?? (language === 'en' ? 'en-GB' : language);
  return language === 'ar' ? `${own}-u-nu-latn` : own;
}

/** The languages of the browser, the preferred one first. */
export const browserLanguages = (): readonly string[] => globalThis.navigator?.languages ?? [];

const NAME = 'parley.language';

/** The language chosen on this device; none: the browser's. */
export function preferredLocale(): Locale {
  let kept: string | undefined;
  try {
    kept = localStorage.getItem(NAME) ?? undefined;
  } catch {
    // The browser stores nothing, so its own language is used.
  }
  return pick(LANGUAGES, [kept, ...browserLanguages()]);
}

/** Uses the chosen language, '' = the browser's, now and on further pages of this device. */
export async function changeLocale(language: Locale | ''): Promise<void> {
  try {
    if (language) localStorage.setItem(NAME, language);
    else localStorage.removeItem(NAME);
  } catch {
    // It still applies to this page.
  }
  const next = language || pick(LANGUAGES, browserLanguages());
  if (next === state.locale) return;
  await loadLocale(next).then(applyLocale, () => {}); // it could not be loaded, so the language on the screen stays
}

/** Sets the language and the reading direction of the page. */
export function applyLocale(): void {
  const { documentElement: html } = document;
  html.lang = state.locale;
  html.dir = directionOf(state.locale);
}
