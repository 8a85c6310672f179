import { expect, test } from 'vitest';
import { part } from '../../speech';
import { t } from '../../words/supervise';
import { type Entry, valueOf } from './audit';

await part('supervise');

test('a queue that was closed by hand until the time of the entry follows its hours again', () => {
  const said = (until: number) => valueOf({ at: 5_000 } as Entry, { field: 'by_hand' }, { open: false, until }, () => '');
  expect(said(5_000)).toBe(t('byHours'));
  expect(said(6_000)).toContain(t('handClosed'));
});
