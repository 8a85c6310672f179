// @vitest-environment happy-dom
import { memory } from '@parley/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { typeAhead } from './ahead';
import { Drafts } from './drafts';

let drafts: Drafts;
let previous: HTMLTextAreaElement;
const field = () => document.body.appendChild(document.createElement('textarea'));

function type(text: string) {
  const at = document.activeElement as HTMLTextAreaElement;
  at.value += text;
  at.dispatchEvent(new Event('input'));
}

beforeEach(() => {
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
  const ahead = typeAhead(drafts, 'cnv_2')!;
  type('Hello ');
  ahead.opens();
  type('dear');
  const got: string[] = [];
  drafts.onAppend('cnv_2', (text) => got.push(text));
  const next = field();
  next.focus();
  vi.runAllTimers();
  expect([got, previous.value, document.querySelector('.ahead'), document.activeElement === next]).toEqual([['Hello dear'], '', null, true]);
});

test('after a refusal, the rest of the sentence does not go to the previous customer', () => {
  drafts.set('cnv_2', 'reply', 'Hi. ');
  const ahead = typeAhead(drafts, 'cnv_2')!;
  ahead.fails();
  for (const word of ['How ', 'can I ', 'help?']) {
    vi.advanceTimersByTime(1_000);
    type(word);
  }
  vi.runAllTimers();
  expect([drafts.get('cnv_2', 'reply'), previous.value, document.activeElement === previous]).toEqual(['Hi. How can I help?', '', true]);
});
