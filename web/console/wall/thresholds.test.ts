import { expect, test } from 'vitest';
import { loadNamespace } from '../i18n';
import type { QueueView } from '../session/me';
import type { Today } from './alerts';
import { type Exceeded, findExceeded, exceededText } from './thresholds';

const thresholds = { waiting: 3, wait_ms: 60_000, accepting: 2, service_level: 80, abandoned: 10 };
const calm = { id: 'q', name: 'Sales', waiting: 2, oldest_since: 40_001, accepting: 2, thresholds };

const exceeded = (queue: Partial<QueueView>, today: Today = { within: 16, abandoned: 1, all: 20 }) =>
  findExceeded([{ ...calm, ...queue } as QueueView], new Map([['q', today]]), 100_000).map((b) => b.figure);

test('each figure alerts from its threshold on', () => {
  expect(exceeded({})).toEqual([]);
  expect(exceeded({ waiting: 3, oldest_since: 40_000, accepting: 1 })).toEqual(['waiting', 'wait_ms', 'accepting']);
  expect(exceeded({}, { within: 15, abandoned: 2, all: 20 })).toEqual(['service_level', 'abandoned']);
});

test('there is no alert without a threshold, for the first chats of a day, or while a queue is closed', () => {
  expect(exceeded({ waiting: 99, accepting: 0, thresholds: {} }, { within: 0, abandoned: 9, all: 9 })).toEqual([]);
  expect(exceeded({}, { within: 0, abandoned: 4, all: 4 })).toEqual([]);
  expect(exceeded({ closed: true, accepting: 0, waiting: 9 })).toEqual([]);
  expect(exceeded({ closed: true, accepting: 1 })).toEqual([]);
});

test('a message names three exceeded thresholds and counts the others', async () => {
  await loadNamespace('wall');
  const text = (names: string) =>
    exceededText(names.split('').map((about) => ({ about, words: '{name}.' }) as Exceeded));
  expect([text('ABC'), text('ABCDE')]).toEqual(['A. B. C.', 'A. B. C. Further alerts: 2.']);
});
