import { expect, test } from 'vitest';
import { look, progress } from './checklist';
import type { Config } from './config';

const me = { id: 'me', name: 'Me', login: 'me', role: 'administrator' };
const empty = { queues: [], inboxes: [], agents: [me] } as unknown as Config;
const whole = {
  queues: [
    { id: 'q', name: 'Support' },
    { id: 'other', name: 'Sales' },
  ],
  inboxes: [{ id: 'i', name: 'Shop', queue: 'q' }],
  agents: [{ ...me, queues: [{ queue: 'q' }] }],
} as unknown as Config;

test('the administrator alone can take every step', () => {
  expect(progress(empty, false, false)).toEqual({ queue: false, inbox: false, online: false, chat: false });
  expect(progress(whole, true, false)).toEqual({ queue: true, inbox: true, online: true, chat: false });
  expect(progress(whole, false, true)).toEqual({ queue: true, inbox: true, online: true, chat: true });
});

test('a queue counts only if somebody serves the chats of an inbox in it', () => {
  expect(progress({ ...whole, agents: empty.agents }, true, false).queue).toBe(false);
  expect(progress({ ...whole, member_counts: { other: 3 } }, true, false).queue).toBe(false);
});

test('the list begins with an empty centre and is done for good with its first conversation', () => {
  const begun = look(null, progress(empty, false, false));
  expect(begun).toBe('begun');
  expect(look(begun, progress(whole, true, false))).toBe('begun');
  expect(look(begun, progress(whole, true, true))).toBe('done');
  expect(look('done', progress(whole, false, false))).toBe('done');
  expect(look('over', progress(empty, false, false))).toBe('over');
});

test('a centre that is whole at the first look has none, as the demo', () => {
  expect(look(null, progress(whole, false, false))).toBe('over');
});
