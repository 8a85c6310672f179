import { expect, test } from 'vitest';
import { csv } from '../files/csv';
import type { Attribute } from '../settings/model/config';
import { reasonsOf, reportable } from './attributes';
import { csvLines } from './columns';
import { compared } from './comparison';
import { addressOf, behind, choiceOf, queryOf, type Report, wholeOf } from './report';

const choice = (search: string) => choiceOf(new URLSearchParams(search), Date.parse('2026-12-20'), 'UTC');
const attribute = (key: string, type: Attribute['type'], more: Partial<Attribute> = {}): Attribute => ({
  id: key,
  key,
  name: key,
  type,
  subject: 'conversation',
  ...more,
});
const keys = (of: Attribute[]) => of.map(({ key }) => key);

const attributes = [
  attribute('old_reason', 'choice', { archived: true }),
  attribute('order', 'text'),
  attribute('plan', 'choice', { subject: 'contact' }),
  attribute('refunded', 'checkbox'),
  attribute('product', 'choice'),
  attribute('anliegen', 'choice'),
];

test('reports offer the choices and checkboxes of conversations, also archived ones', () =>
  expect(keys(reportable(attributes))).toEqual(['refunded', 'product', 'anliegen', 'old_reason']));

test('the overview prefers an attribute that is called a reason, and then one that queues require', () => {
  const required = { que_1: ['order', 'anliegen'] };
  expect(keys(reasonsOf({ attributes, required }))).toEqual(['anliegen', 'product']);
  const called = attribute('why', 'choice', { name: 'Contact reason' });
  expect(reasonsOf({ attributes: [...attributes, called], required })[0]).toBe(called);
});

test.each([
  ['where=reason:Late: again', { reason: ['Late: again'] }],
  ['where=reason:', { reason: [''] }],
  ['where=reason', undefined],
  ['where=reason:Late&figure=occupancy', undefined],
  ['where=reason:Late&figure=repeat_contacts', undefined],
])('the address %s filters by %o', (search, want) => expect(queryOf(choice(search), 'UTC').attributes).toEqual(want));

test('the attribute belongs to the grouping, and the filter also to the total and to links', () => {
  const chosen = choice('by=attribute&attribute=reason&where=refunded:true');
  const query = queryOf(chosen, 'UTC');
  expect(behind(query, { from: 0, count: 1 }, undefined)).toMatchObject({
    by: 'attribute',
    attribute: 'reason',
    key: '',
  });
  expect(Object.keys(wholeOf(query))).toEqual(['metric', 'since', 'until', 'attributes']);
  expect(addressOf(chosen, 'waiting')).toBe('/reports?figure=waiting&period=week&where=refunded%3Atrue');
  for (const search of ['by=attribute', 'by=attribute&attribute=reason&figure=deflected', 'by=day&attribute=reason'])
    expect(choice(search)).toMatchObject({ by: 'day', attribute: '' });
});

test('the file has the previous count and the change of each value, and no formula', () => {
  const report = (...rows: [string | undefined, number][]) =>
    ({
      definition: { unit: 'count', zone: 'UTC' },
      rows: rows.map(([key, count]) => ({ from: 0, key, count })),
    }) as Report;
  const file = (of: Attribute, now: Report, before: Report) =>
    csv(csvLines(compared(now, before), choice(`by=attribute&attribute=${of.key}`), of), {
      separator: ',',
      decimal: '.',
    });
  expect(
    file(attribute('Reason', 'choice'), report(['=1+1', 3], [undefined, 1]), report(['=1+1', 2], ['Old', 4])),
  ).toBe("Reason,Count,Previous count,Change,Change (%)\r\n'=1+1,3,2,1,50\r\nNot set,1,0,1,\r\nOld,0,4,-4,-100\r\n");
  expect(file(attribute('Refunded', 'checkbox'), report(['true', 1], ['false', 2]), report())).toMatch(
    /\nYes,1,.*\r\nNo,2,/,
  );
});
