import { expect, test } from 'vitest';
import { formatText, type Style } from './formatText';

/** Formats the text between two bars, and returns the text with bars around the new selection. */
function press(style: Style, marked: string): string {
  const from = marked.indexOf('|');
  const to = marked.lastIndexOf('|') - (marked.split('|').length > 2 ? 1 : 0);
  const text = marked.replaceAll('|', '');
  const edit = formatText(text, from, to, style);
  const all = text.slice(0, edit.from) + edit.text + text.slice(edit.to);
  const [a, b] = edit.select.map((n) => n + edit.from) as [number, number];
  return a === b ? `${all.slice(0, a)}|${all.slice(a)}` : `${all.slice(0, a)}|${all.slice(a, b)}|${all.slice(b)}`;
}

test.each<[Style, string, string]>([
  ['bold', 'a |word| b', 'a **|word|** b'],
  ['bold', 'a **|word|** b', 'a |word| b'],
  ['bold', '|**word**|', '|word|'],
  ['bold', 'a| word |b', 'a **|word|** b'],
  ['bold', 'a |', 'a **|**'],
  ['bold', 'a **|**', 'a |'],
  ['italic', '**|word|**', '**_|word|_**'],
  ['struck', '|one\n\n- two|', '|~~one~~\n\n- ~~two~~|'],
  ['code', '|x|', '`|x|`'],
  ['code', 'a\n|b\nc|\nd', 'a\n|```\nb\nc\n```|\nd'],
  ['link', 'see |our shop|', 'see [our shop](|https://|)'],
  ['link', '|https://shop.example|', '[|](https://shop.example)'],
  ['link', '|', '[|](https://)'],
  ['bullets', 'a\n|b\nc|\nd', 'a\n|- b\n- c|\nd'],
  ['bullets', '|- b\n- c|', '|b\nc|'],
  ['numbers', '|- b\n- c|', '|1. b\n2. c|'],
  ['quote', 'a\n|b', 'a\n> b|'],
])('%s: %j becomes %j', (style, before, after) => expect(press(style, before)).toBe(after));
