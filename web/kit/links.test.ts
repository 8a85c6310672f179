import { cpuUsage } from 'node:process';
import { expect, test } from 'vitest';
import { links } from './links';

test.each<[string, string[]]>([
  [
    'See https://en.wikipedia.org/wiki/Chat_(disambiguation), please',
    ['https://en.wikipedia.org/wiki/Chat_(disambiguation)'],
  ],
  ['(see https://example.org/help)', ['https://example.org/help']],
  ['请看https://example.org/帮助。谢谢', ['https://example.org/帮助']],
  ['こちら(https://example.org/a)をご覧ください', ['https://example.org/a']],
  ['https://example.org/a?b=c&d=[1]#x!', ['https://example.org/a?b=c&d=[1]#x']],
  ['"https://example.org/q" oder »https://example.org/r«', ['https://example.org/q', 'https://example.org/r']],
  ['www.example.org and mail anna.vogel@example.org.', ['https://www.example.org', 'mailto:anna.vogel@example.org']],
  ['not a link: 3.14, v1.2.3, foo.bar(), e.g.this', []],
  ['javascript:alert(1) data:text/html,x https:// www. a@b', []],
  [
    "It's at 'http://example.org/it's'... 请联系anna@example.org谢谢",
    ["http://example.org/it's", 'mailto:anna@example.org'],
  ],
  [
    '[Shop](https://shop.example/a_(b)_c) **https://shop.example**',
    ['https://shop.example/a_(b)_c', 'https://shop.example'],
  ],
])('the links of %s', (text, want) => {
  const pieces = links(text);
  expect(pieces.flatMap((piece) => piece.href ?? [])).toEqual(want);
  expect(pieces.map((piece) => piece.text).join('')).toBe(text);
});

test('the longest message without an address is looked through in no time', () => {
  const before = cpuUsage();
  for (const text of [
    'a'.repeat(10_000),
    'a.'.repeat(5_000),
    '@a.'.repeat(3_300),
    'www.'.repeat(2_500),
    'https://('.repeat(1_100),
  ])
    links(text);
  expect(cpuUsage(before).user / 1000).toBeLessThan(500);
});
