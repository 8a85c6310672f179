import { expect, test } from 'vitest';
import { nameTaken } from './savedViews';

test('a name is taken by another view, whatever its case', () => {
  const views = ['Refunds', 'Late'].map((name) => ({ view: name, name, query: '', shared: true, editing: true }));
  expect([
    nameTaken(views, ' refunds ', undefined),
    nameTaken(views, 'Refunds', 'Late'),
    nameTaken(views, 'Refunds', 'Refunds'),
    nameTaken(views, 'Boots', undefined),
  ]).toEqual([true, true, false, false]);
});
