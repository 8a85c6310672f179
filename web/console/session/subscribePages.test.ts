import { expect, test } from 'vitest';
import { subscribePages } from './subscribePages';

function follow(count: number) {
  const open = new Map<string, (result: unknown) => void>();
  const shown: string[] = [];
  const subscribe = (_: string, { after = '' }, listener: (result: unknown) => void) => {
    open.set(after, listener);
    return { close: () => open.delete(after) };
  };
  const all = subscribePages(
    { subscribe } as never,
    'erasures',
    {},
    ({ value }) => shown.push(value!.flatMap((page) => page.erasures.map((e) => e.conv)).join('')),
    { count, next: (page) => page.after, isEmpty: (page) => page.erasures.length === 0 },
  );
  const answer = (from: string, convs: string, after?: string) =>
    open.get(from)!({ value: { erasures: [...convs].map((conv) => ({ conv })), after } });
  return { all, shown, answer, cursors: () => [...open.keys()] };
}

test('a new entry moves the later pages, and no gap is shown meanwhile', () => {
  const { all, shown, answer, cursors } = follow(2);
  answer('', 'bc', 'c');
  answer('c', 'de', 'e');
  answer('', 'ab', 'b');
  answer('b', 'cd', 'd');
  expect(shown).toEqual(['bcde', 'abcd']);
  expect(cursors()).toEqual(['', 'b']);
  all.close();
  expect(cursors()).toEqual([]);
});

test('empty pages do not count, and only the first of them stays subscribed', () => {
  const { shown, answer, cursors } = follow(1);
  answer('', '', 'k');
  answer('k', '', 'p');
  answer('p', 'x');
  expect(shown).toEqual(['x']);
  expect(cursors()).toEqual(['', 'p']);
});
