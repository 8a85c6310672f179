import type { Canned } from '@parley/client';
import { expect, test, vi } from 'vitest';
import { fakeSubscriptions } from '../session/fakeSubscriptions';
import { CannedList, matching, slashWord } from './cannedList';
import { filled, missingVariables, unfilled } from './variables';

const answer = (short: string, text = ''): Canned => ({
  answer: `ans_${short}`,
  short,
  text,
  scope: 'own',
  uses: 0,
  editing: true,
  cursor: short,
});

test.each<[string, number | undefined, { from: number; word: string } | undefined]>([
  ['/', undefined, { from: 0, word: '' }],
  ['/ref', undefined, { from: 0, word: 'ref' }],
  ['Hello /ref', undefined, { from: 6, word: 'ref' }],
  ['Hello\n/ref and so on', 10, { from: 6, word: 'ref' }],
  ['/usr/bin', undefined, { from: 0, word: 'usr/bin' }],
  ['and/or', undefined, undefined],
  ['https://example.org', undefined, undefined],
  ['1 / 2', undefined, undefined],
  ['/ref ', undefined, undefined],
])('the word behind the slash in %j', (text, caret, want) =>
  expect(slashWord(text, caret ?? text.length)).toEqual(want),
);

test.each([
  ['Hello {{customer.name|there}}', 'Hello Anna'],
  ['Hello {{ customer.email | you }}', 'Hello you'],
  ['{{agent.name}} of {{queue.name}}', 'Bo of {{queue.name}}'],
  ['{{ AGENT.name }} {{unknown|x}} {{unknown|}}.', 'Bo x .'],
  ['{{}} {{customer.name', '{{}} {{customer.name'],
])('%j is sent as %j', (text, want) =>
  expect(filled(text, { 'customer.name': 'Anna', 'customer.email': ' ', 'agent.name': 'Bo' })).toBe(want),
);

test('a name that looks like a variable is not filled in', () => {
  expect(filled('Hello {{customer.name}}', { 'customer.name': '{{agent.name}}', 'agent.name': 'Bo' })).toBe(
    'Hello {{agent.name}}',
  );
});

test('what has to be filled in by hand is found in its order', () => {
  const text = 'a {{x}} b {{y}}';
  expect([unfilled(text), unfilled(text, 3), unfilled(text, 12)]).toEqual([
    { from: 2, to: 7 },
    { from: 10, to: 15 },
    undefined,
  ]);
});

test('short names come before texts, and the order of the server stays', () => {
  const all = [
    answer('hours', 'Our Rückgabe'),
    answer('no-return'),
    answer('return'),
    answer('Rückgabe'),
    answer('returns'),
  ];
  expect(matching(all, 'RETURN').map((a) => a.short)).toEqual(['return', 'returns', 'no-return']);
  expect(matching(all, 'ruck').map((a) => a.short)).toEqual(['Rückgabe', 'hours']);
  expect(matching(all, '')).toEqual(all);
});

test('few responses are known from the subscription, and many are searched for each word', async () => {
  let first = { answers: [answer('hello'), answer('bye')], more: false };
  const { subscriptions, push } = fakeSubscriptions(() => first);
  const call = vi.fn(async () => first);
  const list = new CannedList({ call: call as never }, subscriptions);
  expect(list.known('he')).toBeUndefined();
  list.watch(() => {})();
  await push();
  expect((await list.find('he')).map((a) => a.short)).toEqual(['hello']);
  first = { ...first, more: true };
  await push();
  expect(list.known('he')).toBeUndefined();
  await list.find('he');
  await list.find('HE');
  expect(call).toHaveBeenCalledTimes(1);
});

test.each([
  ['Hello {{customer.name}}, {{customer.name}}', false, ['{{customer.name}}']],
  ['Your number is {{number}}', true, ['{{number}}']],
  ['Your number is {{conversation.number}}', false, ['{{conversation.number}}']],
  ['Write {{number}} in your template', false, []],
  ['Write `{{customer.name}}` in your template', true, []],
])('%s is not sent with the variables that it lacks', (text, canned, missing) => {
  expect(missingVariables(text, canned)).toEqual(missing);
});
