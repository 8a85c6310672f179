// Every text of the console stands in a catalogue, in every language.
import { parseSync } from 'vite';
import { describe, expect, test } from 'vitest';
import type { Locale } from '../kit/locale';
import codes from '../../gateway/protocol/codes.go?raw';
import { SETTINGS } from './settings/gen/settings';
import type { Setting } from './settings/model/setting';
import { LANGUAGES } from './i18n';

type Text = string | Record<string, string>;
const catalogues = import.meta.glob<Record<string, Text>>('./**/locales/??.ts', { eager: true, import: 'words' });
const sources = import.meta.glob<string>(
  ['./**/*.{ts,tsx}', '!./**/locales/**', '!./**/*.{test,setup}.ts', '!./settings/gen/**'],
  { eager: true, query: '?raw', import: 'default' },
);
const PARTS = [...new Set(Object.keys(catalogues).map((path) => /(\w+)\/locales/.exec(path)?.[1] ?? 'main'))];
const LOCALES = Object.keys(LANGUAGES) as Locale[];
const of = (part: string, locale: string) =>
  catalogues[`./${part === 'main' ? '' : `${part}/`}locales/${locale}.ts`] ?? {};

const holes = (text: string) => [...new Set([...text.matchAll(/\{\w+\}/g)].map(([hole]) => hole))].sort();
const isPlural = (text: Text | undefined): text is Record<string, string> =>
  typeof text === 'object' && 'other' in text;

describe.each(PARTS)('texts of %s', (part) => {
  const english = of(part, 'en');

  test.each(LOCALES.filter((l) => l !== 'en'))(
    '%s has each of them, with the same {places}, and none more',
    (locale) => {
      const mine = of(part, locale);
      expect(Object.keys(mine).sort()).toEqual(Object.keys(english).sort());
      for (const [key, text] of Object.entries(english)) {
        const own = mine[key]!;
        if (isPlural(text))
          for (const form of Object.values(own))
            expect(
              holes(text.other!).filter((h) => h !== '{n}'),
              key,
            ).toEqual(holes(form).filter((h) => h !== '{n}'));
        else if (typeof text === 'string')
          expect([typeof own, (own as string).trim() !== '', holes(own as string)], key).toEqual([
            'string',
            true,
            holes(text),
          ]);
      }
      // Words that are the same by chance are few.
      const same = Object.entries(english).filter(
        ([key, text]) =>
          typeof text === 'string' &&
          mine[key] === text &&
          /\p{L}{3}.*\s\p{L}{3}/u.test(text.replaceAll(/\{\w+\}/g, '')),
      );
      expect(same).toEqual([]);
    },
  );

  test.each(LOCALES)('%s has a form for every number up to a hundred, or one that suits all', (locale) => {
    const rules = new Intl.PluralRules(locale);
    const needed = [...new Set(Array.from({ length: 101 }, (_, n) => rules.select(n)))].sort();
    for (const [key, text] of Object.entries(of(part, locale)))
      if (isPlural(text) && Object.keys(text).length > 1)
        expect(Object.keys(text).sort(), key).toEqual([...new Set([...needed, 'other'])].sort());
  });
});

/** Codes that only a program can cause: the console has no text for them. */
const PROGRAM =
  /^(bad_json|unknown_field|unknown_command|key_\w+|only_socket|hello_first|origin_refused|rating_\w+|name_\w+|email_\w+|identity_\w+|form_\w+|consent_\w+)$/;

describe.each(LOCALES.filter((l) => l !== 'en'))('what comes from the server has its words in %s', (locale) => {
  const named = (part: string, key: string) => of(part, locale)[key] as Record<string, string>;

  test('refusals', () => {
    const names = Object.fromEntries([...codes.matchAll(/^\t(\w+)\s+= "(\w+)"$/gm)].map((m) => [m[1], m[2]]));
    const all = [...codes.matchAll(/^\t\{(?:(\w+)|"(\w+)"), http\.\w+, \w+,/gm)].map((m) => m[2] ?? names[m[1]!]!);
    expect(all.length).toBeGreaterThan(60);
    expect(all.filter((code) => !PROGRAM.test(code) && !named('main', 'faults')[code])).toEqual([]);
  });

  test('settings, and none that is gone', () => {
    const [fields, phrases] = [new Set<string>(), new Set<string>()];
    for (const [kind, list] of Object.entries(SETTINGS)) {
      for (const s of list as readonly Setting[]) {
        fields.add(`${kind}.${s.name}`).add(`${kind}.${s.name}.doc`);
        for (const w of s.words ?? [])
          for (const name of [w.word, ...(w.doc ? [`${w.word}.doc`] : [])]) fields.add(`${kind}.${s.name}.${name}`);
        for (const text of [s.acts, s.type === 'length' ? undefined : s.unit, s.type === 'choice' ? undefined : s.none])
          if (text) phrases.add(text);
      }
    }
    expect(Object.keys(named('settings', 'fields')).sort()).toEqual([...fields].sort());
    expect(Object.keys(named('settings', 'phrases')).sort()).toEqual([...phrases].sort());
  });
});

test('a key is in one catalogue, and in use', () => {
  const keys = PARTS.flatMap((part) => Object.keys(of(part, 'en')));
  expect(keys.filter((key, i) => keys.indexOf(key) !== i)).toEqual([]);
  const code = Object.values(sources).join('\n');
  expect(keys.filter((key) => !code.includes(`'${key}'`))).toEqual([]);
});

interface Node {
  type: string;
  [name: string]: unknown;
}

/** Walks a syntax tree; see answers false where it need not go deeper. */
function walk(node: Node, see: (node: Node) => unknown): void {
  if (see(node) === false) return;
  for (const value of Object.values(node)) {
    for (const child of Array.isArray(value) ? value : [value])
      if (typeof (child as Node | null)?.type === 'string') walk(child as Node, see);
  }
}

const tree = (path: string) => parseSync(path, sources[path]!).program as unknown as Node;

/** What people read or hear of an element besides its content; of other attributes what begins like a text. */
const READ = /^(aria-label|title|placeholder|alt|label)$/;
const BEGINS = /^\p{Lu}\p{Ll}/u;
const WORD = /\p{L}{2}/u;
const CAPS = new Set(['Esc', 'Ctrl', 'parley']);
/** `Draft saved`, `Try again`: nothing else in the code begins so. */
const SENTENCE = /^\p{Lu}[\p{L}’']+ \p{L}/u;

/** Texts that an expression shows: `{name ?? 'none'}`, `{on && 'changed'}`, `title={tip('wall', 'Wall')}`. */
function shown(node: Node | undefined): string[] {
  switch (node?.type) {
    case 'Literal':
      return typeof node.value === 'string' && WORD.test(node.value) && !CAPS.has(node.value) ? [node.value] : [];
    case 'ConditionalExpression':
      return [node.consequent, node.alternate].flatMap((n) => shown(n as Node));
    case 'LogicalExpression':
      return [node.left, node.right].flatMap((n) => shown(n as Node));
    default:
      return [];
  }
}

/** Texts that stand in the code. */
function texts(path: string): string[] {
  const found: string[] = [];
  walk(tree(path), (node) => {
    if (/^(ImportDeclaration|TS.*|ThrowStatement)$/.test(node.type) && !/^TS(As|NonNull|Satisfies)/.test(node.type))
      return false;
    if (/^JSX(Element|Fragment)$/.test(node.type))
      for (const child of node.children as Node[])
        if (child.type === 'JSXExpressionContainer') found.push(...shown(child.expression as Node));
    if (node.type === 'CallExpression' && (node.callee as Node).name === 'tip')
      found.push(...shown((node.arguments as Node[])[1]));
    const value =
      node.type === 'JSXAttribute' && (node.value as Node | null)?.type === 'Literal'
        ? String((node.value as Node).value)
        : '';
    const text =
      node.type === 'JSXText'
        ? String(node.value)
        : READ.test(String((node.name as Node | undefined)?.name)) || BEGINS.test(value)
          ? value
          : '';
    if (WORD.test(text) && !CAPS.has(text)) {
      found.push(text.trim());
      return false;
    }
    const plain =
      node.type === 'Literal'
        ? node.value
        : node.type === 'TemplateElement'
          ? (node.value as { cooked: string }).cooked
          : '';
    if (typeof plain === 'string' && SENTENCE.test(plain)) found.push(plain);
    return undefined;
  });
  return found;
}

test.each(Object.keys(sources))('%s has no text of its own', (path) => expect(texts(path)).toEqual([]));

test('texts are asked for with their {places}, and not before the page is drawn', () => {
  const english: Record<string, Text> = Object.assign({}, ...PARTS.map((part) => of(part, 'en')));
  for (const path of Object.keys(sources)) {
    /** drawn: inside of a function, which runs later than its module; open: `rich` fills the places. */
    const look =
      (drawn: boolean, open: boolean) =>
      (node: Node): unknown => {
        const into = (d: boolean, o: boolean) => {
          for (const value of Object.values(node))
            for (const child of Array.isArray(value) ? value : [value])
              if (typeof (child as Node | null)?.type === 'string') walk(child as Node, look(d, o));
          return false;
        };
        if (!drawn && /Function|MethodDefinition/.test(node.type)) return into(true, open);
        if (node.type !== 'CallExpression') return undefined;
        const name = String((node.callee as Node).name);
        if (name === 'rich' && !open) return into(drawn, true);
        const [first, ...rest] = node.arguments as Node[];
        if (!['t', 'count'].includes(name) || first?.type !== 'Literal') return undefined;
        const key = String(first.value);
        expect(drawn, `${path}: ${key} is read while the module loads, when no text is there`).toBe(true);
        const values = rest.at(name === 't' ? 0 : 1);
        if (values && (values.type !== 'ObjectExpression' || open)) return undefined;
        const given = ((values?.properties ?? []) as Node[]).map(
          (p) => `{${String((p.key as Node | undefined)?.name)}}`,
        );
        const text = english[key];
        if (text === undefined) return undefined; // another function of this name: the types know
        const wanted = isPlural(text) ? holes(text.other!).filter((h) => h !== '{n}') : holes(text as string);
        expect(open ? [] : given.sort(), `${path}: ${key}`).toEqual(open ? [] : wanted);
        return undefined;
      };
    walk(tree(path), look(false, false));
  }
}, 60_000);
