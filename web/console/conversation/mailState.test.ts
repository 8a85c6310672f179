import { afterEach, expect, test, vi } from 'vitest';
import { t } from '../i18n';
import { fakeSubscriptions } from '../session/fakeSubscriptions';
import type { Live } from '../session/live';

vi.mock('@parley/client', () => import('../../client'));
const { mailState, sendNow } = await import('./mailState');

afterEach(() => void vi.useRealTimers());

const NOW = 1_000_000;
const row = (conv: string) => ({ conv, inbox: 'i', queue: { id: 'q' } });
const box = (id: string) => ({ inbox: { id }, queue: 'q', failing_since: 1 });

/** Answers each command with the next of its answers, and then with the last one. */
function server(answers: Record<string, object[]>) {
  const next = (cmd: string) => (answers[cmd]!.length > 1 ? answers[cmd]!.shift() : answers[cmd]![0]);
  const { subscriptions, push, open } = fakeSubscriptions((_, cmd) => next(cmd));
  const connection = { request: async (cmd: string) => next(cmd), call: async () => ({}), now: () => NOW };
  const toast = vi.fn();
  return { toast, push, open, live: { toast, subscriptions, connection } as unknown as Live };
}

test('problems stay while a part of the cluster does not answer', () => {
  let state: ReturnType<typeof mailState> | undefined;
  const next = (list: object, boxes: object) => {
    state = mailState(list as never, boxes as never, {}, state);
    return [state.unsent.map((r) => r.conv).join(''), state.mailboxes.length, state.partial];
  };
  next({ rows: [row('a'), row('b')] }, { mailboxes: [box('i')] });
  expect(next({ rows: [row('b'), row('c')], partial: true }, { mailboxes: [box('i')] })).toEqual(['abc', 1, true]);
  expect(next({ rows: [row('c')] }, { mailboxes: [], partial: true })).toEqual(['c', 1, true]);
  expect(next({ rows: [row('c')] }, { mailboxes: [] })).toEqual(['c', 0, false]);
});

test.each([
  ['sendNowDone', {}],
  ['sendNowFailed', { mail_next: NOW + 60_000 }],
  ['sendNowFailed', { mail_failed_at: NOW }],
  ['sendNowUnknown', { mail_next: NOW }],
] as const)('Send now says %s after %o', async (said, end) => {
  vi.useFakeTimers();
  const { live, toast, push, open } = server({ view: [{ row: { mail_next: NOW } }, { row: end }] });
  const sent = sendNow(live, { conv: 'a' });
  await vi.advanceTimersByTimeAsync(0);
  await push();
  await Promise.all([sent, vi.runAllTimersAsync()]);
  expect(open()).toEqual([]);
  expect(toast.mock.calls).toEqual([said === 'sendNowDone' ? [t(said)] : [t(said), { bad: true }]]);
});

test('Send all now does not report success if conversations may be missing', async () => {
  const { live, toast } = server({ list: [{ rows: [row('a')], partial: true }], view: [{ row: {} }] });
  await sendNow(live, {});
  expect(toast.mock.calls).toEqual([[t('mailPartial'), { bad: true }]]);
});
