import type { Row } from '@parley/client';
import { expect, test } from 'vitest';
import type { Me } from '../session/me';
import { groups } from './groups';

const MIN = 60_000;
const me = { done: [{ conv: 'c1', at: 10 * MIN }] } as Me;
const done = (row: Partial<Row>) =>
  groups([{ conv: 'c1', queue: { id: 'q', name: 'Sales' }, ...row } as Row], 'me', me, 0).some(
    (g) => g.name === 'done',
  );

test.each<[string, Partial<Row>, boolean]>([
  ['resolved while the agent had it', { status: 'resolved', ended_at: 10 * MIN }, true],
  ['closed later', { status: 'closed', ended_at: 10 * MIN }, true],
  ['given back, and ended by the customer in the queue', { status: 'closed', ended_at: 12 * MIN }, false],
  [
    'given back, and resolved by a colleague',
    { status: 'open', owner: { id: 'other', name: 'Jonas' }, resolve_at: 13 * MIN },
    false,
  ],
  [
    'resolved a moment ago, which can be undone',
    { status: 'open', owner: { id: 'me', name: 'Marta' }, resolve_at: 13 * MIN },
    true,
  ],
])('done today: %s', (_, row, want) => expect(done(row)).toBe(want));
