import type { Row } from '@parley/client';
import { expect, test, vi } from 'vitest';
import { count } from '../locales';

vi.mock('@parley/client', () => import('../../../client'));
const { Refusal } = await import('@parley/client');
const { each, inTurn, summary } = await import('./bulk');
const { assignRefusal } = await import('../../conversation/assignRefusal');

const resolved = (n: number) => count('someResolved', n);

const rows = [4789, 4790, 4791].map((number) => ({ number }) as Row);

test('one that is refused does not hold up the others', async () => {
  const out = await each(rows, (row) =>
    row.number === 4790
      ? Promise.reject(new Refusal({ code: 'conversation_ended', message: 'This conversation has ended.' }))
      : Promise.resolve(),
  );
  expect(summary(out, resolved)).toBe('2 resolved, 1 not. #4790: This conversation has ended');
});

test('all of them', async () => {
  expect(summary(await each(rows, () => Promise.resolve()), resolved)).toBe('3 resolved');
});

test('several that are not', async () => {
  expect(summary(await each(rows, () => Promise.reject(new Error('x'))), resolved)).toBe(
    '0 resolved, 3 not. First #4789: This did not work. Try again',
  );
});

test('why somebody did not get one', async () => {
  const said = async (code: string, name: string) => {
    const refusal = new Refusal({ code, message: 'This conversation has ended.' });
    return summary(
      await each(
        rows.slice(0, 1),
        () => Promise.reject(refusal),
        (error) => assignRefusal(error, name, 'Sales'),
      ),
      () => 'None',
    );
  };
  expect([await said('full', ''), await said('full', 'Jonas'), await said('conversation_ended', 'Jonas')]).toEqual([
    'None, 1 not. #4789: You have no free slot',
    'None, 1 not. #4789: Jonas has no free slot',
    'None, 1 not. #4789: This conversation has ended',
  ]);
});

test('the urgent ones come first, then those that have waited longest', () => {
  const all = [
    { started_at: 4 },
    { started_at: 1, priority: 'low' },
    { started_at: 2, queued_at: 6 },
    { started_at: 3 },
    { started_at: 5, priority: 'urgent' },
  ] as const;
  expect(inTurn(all).map((r) => r.started_at)).toEqual([5, 3, 4, 2, 1]);
});
