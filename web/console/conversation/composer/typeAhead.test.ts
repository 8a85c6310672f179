// @vitest-environment happy-dom
import { memory } from '@parley/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Drafts } from './drafts';
import { escaped, typeAhead } from './typeAhead';

let drafts: Drafts;
let previous: HTMLTextAreaElement;
const field = () => document.body.appendChild(document.createElement('textarea'));

function type(text: string) {
  const at = document.activeElement as HTMLTextAreaElement;
  at.value += text;
  at.dispatchEvent(new Event('input'));
}

function enter() {
  if (document.activeElement!.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', cancelable: true })))
    type('\n');
}

const post = vi.fn();
const toast = vi.fn();
const rows = new Map<string, { kind: string }>();
const begin = (from?: string) =>
  typeAhead(
    {
      drafts,
      outbox: { post },
      toast,
      trays: { of: () => [] },
      prefs: { value: { enterSends: true } },
      store: { state: { current: 'cnv_1', rows, limits: { text: 40 } } },
    } as never,
    'cnv_2',
    from,
  )!;

beforeEach(() => {
  vi.clearAllMocks();
  rows.clear();
  vi.useFakeTimers();
  drafts = new Drafts(memory(), 'agt_1');
  previous = field();
  previous.focus();
});
afterEach(() => {
  vi.useRealTimers();
  document.body.replaceChildren();
});

test('what is typed before a conversation opens reaches its field', () => {
  const ahead = begin();
  type('Hello ');
  ahead.opens();
  type('dear');
  const got: string[] = [];
  drafts.onAppend('cnv_2', (text) => got.push(text));
  const next = field();
  next.focus();
  vi.runAllTimers();
  expect([got, previous.value, document.querySelector('.ahead'), document.activeElement === next]).toEqual([
    ['Hello dear'],
    '',
    null,
    true,
  ]);
});

test.each([
  ['opens', 'cnv_2'],
  ['fails', 'cnv_1'],
] as const)('nothing is sent if the agent has not chosen the conversation, and it %s', (outcome, conv) => {
  const ahead = begin('cnv_1');
  type('Your refund is 49 €.');
  enter();
  ahead[outcome]();
  vi.runAllTimers();
  expect([post.mock.calls, drafts.get(conv, 'reply').trim()]).toEqual([[], 'Your refund is 49 €.']);
});

test('after a refusal, the rest of the sentence does not go to the previous customer', () => {
  drafts.set('cnv_2', 'reply', 'Hi. ');
  const ahead = begin();
  ahead.fails();
  for (const word of ['How ', 'can I ', 'help?']) {
    vi.advanceTimersByTime(1_000);
    type(word);
  }
  vi.runAllTimers();
  expect([drafts.get('cnv_2', 'reply'), previous.value, document.activeElement === previous]).toEqual([
    'Hi. How can I help?',
    '',
    true,
  ]);
});

test('a click into the reply field of the previous customer does not take the typing there', () => {
  previous.className = 'comp';
  const ahead = begin();
  field().focus();
  previous.focus();
  type('Hello');
  enter();
  ahead.opens();
  expect([post.mock.calls, previous.value]).toEqual([[['cnv_2', { text: 'Hello' }]], '']);
});

test('nor does it while the accepted conversation is opened, but not shown yet', () => {
  previous.className = 'comp';
  begin().opens();
  previous.focus();
  type('Hello');
  enter();
  expect([post.mock.calls, previous.value]).toEqual([[['cnv_2', { text: 'Hello' }]], '']);
});

test('Escape keeps the focus out of both reply fields, until the conversation is opened again', () => {
  const pane = document.body.appendChild(document.createElement('main'));
  pane.append(previous);
  previous.className = 'comp';
  previous.focus();
  begin().opens();
  document.activeElement!.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape' }));
  vi.advanceTimersByTime(3_000);
  expect([escaped('cnv_2'), escaped('cnv_3'), document.activeElement === pane]).toEqual([true, false, true]);
  begin().opens();
  expect(escaped('cnv_2')).toBe(false);
});

test('a half-written note goes on, and nothing of it reaches the reply', () => {
  drafts.set('cnv_2', 'note', 'Seems ');
  begin().opens();
  type('to be fraud');
  enter();
  vi.runAllTimers();
  expect([drafts.get('cnv_2', 'note'), drafts.get('cnv_2', 'reply'), post.mock.calls]).toEqual([
    'Seems to be fraud\n',
    '',
    [],
  ]);
});

test('Enter sends as soon as the conversation is accepted', () => {
  const ahead = begin();
  enter();
  type('Hi');
  enter();
  type('and more');
  expect(post).not.toHaveBeenCalled();
  ahead.opens();
  field().focus();
  expect([post.mock.calls, drafts.get('cnv_2', 'reply'), toast.mock.calls]).toEqual([
    [['cnv_2', { text: 'Hi' }]],
    'and more',
    [],
  ]);
});

test.each([
  ['a refusal', '', 'Hi', 'fails'],
  ['an earlier draft', 'Dear ', 'Olga', 'opens'],
  ['a short name', '', '/hello', 'opens'],
  ['a slash', '', '/', 'opens'],
  ['a variable', '', 'Hi {{customer.name}}', 'opens'],
  ['a text that is too long', '', 'x'.repeat(41), 'opens'],
] as const)('with %s, Enter sends nothing and the agent is told', (_, draft, text, then) => {
  drafts.set('cnv_2', 'reply', draft);
  const ahead = begin();
  type(text);
  enter();
  ahead[then]();
  vi.runAllTimers();
  expect([post.mock.calls, drafts.get('cnv_2', 'reply'), toast.mock.calls.length]).toEqual([
    [],
    `${draft}${text}${text.startsWith('/') ? '' : '\n'}`,
    1,
  ]);
});

test.each(['before', 'after'])('Enter sends no e-mail, if it is known %s it that this is a ticket', (when) => {
  const ahead = begin();
  if (when === 'before') rows.set('cnv_2', { kind: 'ticket' });
  type('Dear Greta,');
  enter();
  type('thank you');
  rows.set('cnv_2', { kind: 'ticket' });
  ahead.opens();
  vi.runAllTimers();
  expect(post).not.toHaveBeenCalled();
  expect(drafts.get('cnv_2', 'reply')).toBe('Dear Greta,\nthank you');
});
