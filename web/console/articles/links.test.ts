import { expect, test } from 'vitest';
import { linkEdit } from './links';

// The bars mark the selection.
test.each([
  ['||', 'Returns', '[Returns](URL)'],
  ['See || first', 'Returns [EU]', 'See [Returns (EU)](URL) first'],
  ['Sure!||', 'Returns', 'Sure! [Returns](URL)'],
  ['See |this page |first', 'Returns', 'See [this page](URL) first'],
  ['|One\nTwo|', 'Returns', 'One\nTwo [Returns](URL)'],
  ['See ||', 'Orders at shop.example', 'See Orders at shop.example (URL)'],
])('a link in %j to %j', (marked, title, want) => {
  const value = marked.replaceAll('|', '');
  const field = { value, selectionStart: marked.indexOf('|'), selectionEnd: marked.lastIndexOf('|') - 1 };
  const { from, to, text } = linkEdit(field, { title, url: 'URL' });
  expect(value.slice(0, from) + text + value.slice(to)).toBe(want);
});
