// English defines which texts exist. As a plugin, this module completes each translation with the English texts that it
// lacks, so that a page loads one catalogue. As a program (`make translations`), it lists what is left to translate.
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { transformWithOxc } from 'vite';

const TRANSLATION = /\/locales\/(?:\w+\/)?(?!en)(\w\w)\.ts$/;

/** Returns the name and the value of the only export of a module that imports no values. */
export async function read(file) {
  const { code } = await transformWithOxc(readFileSync(file, 'utf8'), file);
  return Object.entries(await import(`data:text/javascript,${encodeURIComponent(code)}`))[0];
}

const placeholders = (text) => [...new Set(text.match(/\{\w+\}/g))].sort().join();
const isPlural = (text) => typeof text === 'object' && 'other' in text;
const isGroup = (text) => typeof text === 'object' && !Array.isArray(text) && !isPlural(text);

/** Returns why a translation cannot be shown in place of the English text, or '' if it can. */
function problemOf(english, own, locale) {
  if (own === undefined || own === '') return 'missing';
  if (typeof own !== typeof english || isPlural(own) !== isPlural(english)) return 'other kind of text';
  if (Array.isArray(english)) return own.length === english.length ? '' : 'other number of texts';
  if (!isPlural(english)) return placeholders(own) === placeholders(english) ? '' : 'other placeholders';
  // A form may spell out its numbers, and `other` alone stands for all numbers.
  if (placeholders(`{n}${Object.values(own)}`) !== placeholders(`{n}${english.other}`)) return 'other placeholders';
  const rules = new Intl.PluralRules(locale);
  const needed = Array.from({ length: 101 }, (_, n) => rules.select(n));
  return Object.keys(own).length === 1 || needed.every((form) => own[form]) ? '' : 'plural form missing';
}

/**
 * Returns the translation with the English text for each one that is missing or does not fit, and calls
 * report(key, problem) for these. A group keeps its further keys, which name things of the server.
 */
export function complete(english, own, locale, report = () => {}, group = '') {
  const texts = group ? { ...own } : {};
  for (const [key, text] of Object.entries(english)) {
    if (isGroup(text)) {
      texts[key] = complete(text, isGroup(own[key]) ? own[key] : {}, locale, report, `${group}${key}.`);
      continue;
    }
    const problem = problemOf(text, own[key], locale);
    if (problem) report(group + key, problem);
    texts[key] = problem ? text : own[key];
  }
  for (const key of Object.keys(own)) if (!(key in texts)) report(key, 'unused');
  return texts;
}

export const englishFallback = {
  name: 'english-fallback',
  async load(id) {
    const locale = TRANSLATION.exec(id)?.[1];
    if (!locale) return null;
    const [[name, own], [, english]] = await Promise.all([read(id), read(join(dirname(id), 'en.ts'))]);
    return `export const ${name} = ${JSON.stringify(complete(english, own, locale))};`;
  },
};

/** Codes that only a program or the widget can cause: the console has no text for them. */
const NOT_IN_CONSOLE =
  /^(bad_json|unknown_field|unknown_command|key_\w+|only_socket|hello_first|origin_refused|(rating|name|email|identity|form|consent)_\w+)$/;

/** Returns the keys whose English texts come from the server, by catalogue and group. */
async function serverKeys(root) {
  const go = readFileSync(join(root, '../gateway/protocol/codes.go'), 'utf8');
  const names = Object.fromEntries([...go.matchAll(/^\t(\w+)\s+= "(\w+)"$/gm)].map((m) => [m[1], m[2]]));
  const codes = [...go.matchAll(/^\t\{(?:(\w+)|"(\w+)"), http\.\w+, \w+,/gm)].map((m) => m[2] ?? names[m[1]]);
  const table = readFileSync(join(root, '../service/permission.go'), 'utf8');
  const permissionSummaries = [
    ...table.matchAll(/Name: "([\w.]+)", Role: \w+, (?:(?:AllQueues|Since): [\w.]+, )*Summary/g),
  ].map((m) => m[1]);
  const [fields, phrases] = [[], []];
  const [, settings] = await read(join(root, 'console/settings/gen/settings.ts'));
  for (const [kind, list] of Object.entries(settings)) {
    for (const s of list) {
      const words = (s.words ?? []).flatMap((w) => (w.doc ? [`.${w.word}`, `.${w.word}.doc`] : [`.${w.word}`]));
      fields.push(...['', '.doc', ...(s.hint ? ['.hint'] : []), ...words].map((end) => `${kind}.${s.name}${end}`));
      phrases.push(...[s.takesEffect, s.type !== 'length' && s.unit, s.type !== 'choice' && s.none].filter(Boolean));
    }
  }
  return {
    'console/locales': { faults: codes.filter((code) => !NOT_IN_CONSOLE.test(code)) },
    'console/settings/locales': { fields, phrases, permissionSummaries },
  };
}

/** Prints one line for each text and problem, with the languages that have the problem. */
async function printProblems(root) {
  const server = await serverKeys(root);
  const files = ['console', 'kit', 'widget'].flatMap((top) =>
    readdirSync(join(root, top), { recursive: true }).map((file) => join(top, file)),
  );
  const found = new Map();
  for (const file of files.filter((name) => TRANSLATION.test(name)).sort()) {
    const [folder, locale] = [dirname(file), TRANSLATION.exec(file)[1]];
    const [[, own], [, english]] = await Promise.all([read(join(root, file)), read(join(root, folder, 'en.ts'))]);
    const report = (key, problem) => {
      const line = `web/${folder}: ${key}: ${problem}`;
      found.set(line, (found.get(line) ?? new Set()).add(locale));
    };
    complete(english, own, locale, report);
    for (const [group, keys] of Object.entries(server[folder] ?? {})) {
      for (const key of keys) if (!own[group]?.[key]) report(`${group}.${key}`, 'missing');
      if (group === 'faults') continue; // the client has codes of its own
      for (const key of Object.keys(own[group] ?? {})) if (!keys.includes(key)) report(`${group}.${key}`, 'unused');
    }
  }
  for (const [line, locales] of found) console.log(`${line} (${[...locales].join(', ')})`);
  console.log(found.size === 0 ? 'All texts are translated.' : `Texts that need work: ${found.size}.`);
}

if (import.meta.main) await printProblems(import.meta.dirname);
