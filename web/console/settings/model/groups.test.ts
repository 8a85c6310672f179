import { expect, test } from 'vitest';
import { SETTINGS } from '../gen/settings';
import { field } from './fields';
import { CENTRE_GROUPS, QUEUE_GROUPS } from './groups';
import { suggestZone } from './hours';

test.each([
  ['queue', QUEUE_GROUPS],
  ['settings', CENTRE_GROUPS],
] as const)('each setting of %s is in one group', (kind, groups) => {
  const names = SETTINGS[kind].map((s) => s.name).filter((name) => name !== 'pool');
  expect(Object.values(groups).flat().sort()).toEqual(names.sort());
});

test.each([
  ['next_reply_ms', {}, '5 minutes', false],
  ['next_reply_ms', { reply_ms: 20_000 }, '20 seconds', true],
  ['first_reply_ms', { reply_ms: 20_000 }, '20 seconds', true],
  ['service_level_ms', { reply_ms: 20_000 }, '20 seconds', true],
  ['service_level_ms', {}, '3 minutes', true],
])('%s of the queue %j is %s', (name, queue, value, inherited) => {
  const f = field('queue', name);
  expect(f.words(undefined, queue)).toBe(value);
  expect(f.source?.(queue)).toBe(inherited ? field('queue', 'reply_ms').label : undefined);
});

test.each([
  ['London', 'Europe/London'],
  ['new york ', 'America/New_York'],
  ['europe/berlin', 'Europe/Berlin'],
  ['Europe/Berlin', undefined],
  ['don', undefined],
  ['', undefined],
])('the zone that is offered for "%s" is %s', (typed, zone) => expect(suggestZone(typed)).toBe(zone));
