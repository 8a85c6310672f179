// Every text of the console is in an English catalogue. `make translations` checks the other languages.
import { parseSync } from 'vite';
import { expect, test } from 'vitest';

type Text = string | Record<string, string>;
const catalogues = import.meta.glob<Record<string, Text>>('./**/locales/en.ts', { eager: true, import: 'words' });
const sources = import.meta.glob<string>(
  ['./**/*.{ts,tsx}', '!./**/locales/**', '!./**/*.{test,setup}.ts', '!./settings/gen/**'],
  { eager: true, query: '?raw', import: 'default' },
);

const holes = (text: string) => [...new Set([...text.matchAll(/\{\w+\}/g)].map(([hole]) => hole))].sort();
const isPlural = (text: Text | undefined): text is Record<string, string> =>
  typeof text === 'object' && 'other' in text;

test('each plural has the forms of English, or one that suits all numbers', () => {
  for (const [key, text] of Object.values(catalogues).flatMap((one) => Object.entries(one)))
    if (isPlural(text)) expect(Object.keys(text).join(), key).toMatch(/^(one,)?other$/);
});

test('a key is in one catalogue, and in use', () => {
  const keys = Object.values(catalogues).flatMap(Object.keys);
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
  const english: Record<string, Text> = Object.assign({}, ...Object.values(catalogues));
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
