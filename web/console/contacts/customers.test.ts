import { expect, test } from 'vitest';
import { findCustomers, type FoundCustomers } from './customers';

test('the search goes on until somebody is found, and remembers that a part was missing', async () => {
  const pages: FoundCustomers[] = [
    { contacts: [], next: '2', partial: true },
    { contacts: [{ contact: 'ctc_1' }] as FoundCustomers['contacts'] },
  ];
  const found = await findCustomers(
    { command: async (_, body) => pages[Number((body as { after?: string }).after ?? 1) - 1] as never },
    'anna',
  );
  expect([found.contacts.length, found.partial]).toEqual([1, true]);
});
