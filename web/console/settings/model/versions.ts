/** A text in one language; '' is the language of the default. */
export interface Version {
  language: string;
  text: string;
}

/** The languages of the chat. */
export const LANGUAGES = ['en', 'de', 'es', 'pl', 'fr', 'ar'];

export const VARIABLES = [
  'customer.name',
  'customer.first_name',
  'customer.email',
  'agent.name',
  'queue.name',
  'inbox.name',
  'conversation.number',
];

/** The same as in engine/template. */
const VARIABLE = /\{\{\s*([\w.]+)\s*(?:\|([^{}]*))?\}\}/g;
const HEADING = /^[ \t]*\[([a-z]{2,3}(?:-[A-Za-z\d]{2,8})*)\][ \t]*\r?$/;

/** Splits a text at the lines such as `[de]`. The default comes first, also if it is empty. */
export function splitVersions(text: string): Version[] {
  const versions = [{ language: '', lines: [] as string[] }];
  for (const line of text.split('\n')) {
    const language = HEADING.exec(line)?.[1];
    if (language) versions.push({ language, lines: [] });
    else versions.at(-1)!.lines.push(line);
  }
  return versions.map(({ language, lines }) => ({ language, text: lines.join('\n') }));
}

export function joinVersions(versions: readonly Version[]): string {
  return versions.map(({ language, text }) => (language ? `[${language}]\n${text}` : text)).join('\n');
}

export const BRAND = '{{inbox.name}}';

/** Returns a text as a customer of a language reads it of whom nothing else is known. BRAND stays in it. */
export function previewText(text: string, language: string): string {
  const versions = splitVersions(text);
  const version = versions.find((v) => v.language === language) ?? versions.find((v) => v.text.trim() !== '');
  return (version?.text ?? '')
    .replace(VARIABLE, (_, name: string, fallback = '') => (name.toLowerCase() === 'inbox.name' ? BRAND : fallback))
    .trim();
}

/** Returns the first variable of a text that does not exist. */
export function unknownVariable(text: string): string | undefined {
  return [...text.matchAll(VARIABLE)].map((m) => m[1]!).find((name) => !VARIABLES.includes(name.toLowerCase()));
}
