import { cpuUsage } from 'node:process';
import { expect, test } from 'vitest';
import naughty from '../e2e/naughty.txt?raw';
import payloads from '../e2e/scripts.txt?raw';
import examples from './markup.examples.json?raw';
import { type Create, markup, unmarked } from './markup';

const escaped = (text: string) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
/** Elements as HTML, with text that is escaped. */
const html: Create<{ html: string }> = (tag, props, ...content) => ({
  html: `<${tag}${props?.href ? ` ${props.href}` : ''}${props?.start ? ` ${props.start}` : ''}>${content.map((c) => (typeof c === 'string' ? escaped(c) : c.html)).join('')}</${tag}>`,
});
const shown = (text: string) =>
  markup(text, html)
    .map((c) => (typeof c === 'string' ? escaped(c) : c.html))
    .join('');

/** The server formats e-mails by the same examples (engine/markup). */
const { formatted, typed } = JSON.parse(examples) as { formatted: [string, string][]; typed: string[] };

test.each(formatted)('%j', (text, want) => expect(shown(text)).toBe(want));

test.each(typed)('%j is shown as typed', (text) => expect(shown(text)).toBe(escaped(text)));

test('an image is shown as typed', () => {
  expect(shown('![x](https://a.example/b.png)').replaceAll(/<[^>]+>/g, '')).toBe('![x](https://a.example/b.png)');
});

test.each(['https://bank.example', 'bank.example', 'a@bank.example'])(
  'the text %j does not lead to another address',
  (text) => {
    expect(shown(`[${text}](https://evil.example)`).replaceAll(/<[^>]+>/g, '')).toBe(`[${text}](https://evil.example)`);
  },
);

test('scripts stay text: the only elements are those of marks, and links lead to the web, a mailbox or a telephone', () => {
  const elements: [string, unknown][] = [];
  const record: Create<string> = (tag, props, ...content) => (elements.push([tag, props]), content.join(''));
  const all = [...payloads.split('\n'), ...naughty.split('\n')];
  expect(all.length).toBeGreaterThan(350);
  for (const text of [
    ...all,
    payloads,
    naughty,
    ...all.map((p) => `[x](${p})`),
    ...all.map((p) => `**${p}**\n- ${p}\n- ${p}\n> ${p}`),
  ])
    markup(text, record);
  for (const [tag, props] of elements) {
    expect(tag).toMatch(/^(?:strong|em|del|code|pre|ul|ol|li|blockquote|a)$/);
    expect(
      Object.keys(props ?? {}).filter((name) => !['href', 'title', 'target', 'rel', 'start'].includes(name)),
    ).toEqual([]);
    if (tag === 'a') expect((props as { href: string }).href).toMatch(/^(?:https?:\/\/|mailto:|tel:)/i);
  }
});

test('lists, notifications and files show no marks', () => {
  expect(
    unmarked(
      '**Hi**, see [our shop](https://shop.example) or https://a.example\n\n1. `a`\n2. _b_\n\n```\n*c*\n```\n2*3*4',
    ),
  ).toBe('Hi, see our shop (https://shop.example) or https://a.example\n1. a\n2. b\n*c*\n2*3*4');
});

test('the longest message takes little time', () => {
  const parts = [
    '*a ',
    '**a** ',
    '_a *b ~~c ',
    '`',
    '``a',
    '[a](',
    '[a](b(',
    '[',
    '```\n',
    '```\na',
    '> ',
    '- a\n',
    '1. a\n',
    '\n',
    '(*',
    '[a](https://a(',
  ];
  const before = cpuUsage();
  for (const part of parts) markup(part.repeat(10_000 / part.length), html);
  expect(cpuUsage(before).user / 1000).toBeLessThan(1000);
});
