import { expect, test } from 'vitest';
import { ratingRows } from './ratingRows';

test('ratings that nobody asked for have no response rate, and requests without ratings no satisfaction', () => {
  const reports = [
    { definition: { metric: 'rating_response' }, rows: [{ key: 'email', count: 0, of: 4 }] },
    { definition: { metric: 'satisfaction' }, rows: [{ count: 1, of: 2 }] },
  ];
  expect(ratingRows({ reports, groups: [{ key: 'email' }, {}] } as never)).toEqual([
    { channel: 'email', values: [4, 0, 0, 0, undefined] },
    { channel: '', values: [0, 0, undefined, 2, 0.5] },
  ]);
});
