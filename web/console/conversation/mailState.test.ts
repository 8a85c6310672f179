import { afterEach, expect, test, vi } from 'vitest';
import { t } from '../i18n';
import type { Live } from '../session/live';

vi.mock('@parley/client', () => import('../../client'));
const { mailState, sendNow } = await import('./mailState');

afterEach(() => void vi.useRealTimers());

const NOW = 1_000_000;
const row = (conv: string) => ({ conv, inbox: 'i', queue: { id: 'q' } });
const box = (id: string) => ({ inbox: { id }, queue: 'q', failing_since: 1 });

/** Answers each command with the next of its answers, and then with the last one. */
function server(answers: Record<string, object[]>) {
  const request = (cmd: string) => Promise.resolve(answers[cmd]!.length > 1 ? answers[cmd]!.shift() : answers[cmd]![0]);
  const toast = vi.fn();
  return {
    toast,
    live: { toast, connection: { request, call: () => Promise.resolve({}), now: () => NOW } } as unknown as Live,
  };
}

test('problems stay while a part of the cluster does not answer', async () => {
  const { live } = server({
    list: [{ rows: [row('a'), row('b')] }, { rows: [row('b'), row('c')], partial: true }, { rows: [row('c')] }],
    mailboxes: [
      { mailboxes: [box('i')] },
      { mailboxes: [box('i')] },
      { mailboxes: [], partial: true },
      { mailboxes: [] },
    ],
  });
  let state = await mailState(live, {});
  const next = async () => {
    state = await mailState(live, {}, state);
    return [state.unsent.map((r) => r.conv).join(''), state.mailboxes.length, state.partial];
  };
  expect(await next()).toEqual(['abc', 1, true]);
  expect(await next()).toEqual(['c', 1, true]);
  expect(await next()).toEqual(['c', 0, false]);
});

test.each([
  ['sendNowDone', {}],
  ['sendNowFailed', { mail_next: NOW + 60_000 }],
  ['sendNowFailed', { mail_failed_at: NOW }],
  ['sendNowUnknown', { mail_next: NOW }],
] as const)('Send now says %s after %o', async (said, end) => {
  vi.useFakeTimers();
  const { live, toast } = server({ view: [{ row: { mail_next: NOW } }, { row: end }] });
  await Promise.all([sendNow(live, { conv: 'a' }), vi.runAllTimersAsync()]);
  expect(toast.mock.calls).toEqual([said === 'sendNowDone' ? [t(said)] : [t(said), { bad: true }]]);
});

test('Send all now does not report success if conversations may be missing', async () => {
  const { live, toast } = server({ list: [{ rows: [row('a')], partial: true }], view: [{ row: {} }] });
  await sendNow(live, {});
  expect(toast.mock.calls).toEqual([[t('mailPartial'), { bad: true }]]);
});
