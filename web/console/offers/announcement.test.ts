import type { Row } from '@parley/client';
import { expect, test } from 'vitest';
import { announcement } from './announcement';

const invited = (agent: string) => [{ agent: { id: agent }, by: { name: 'Jonas' } }];

test.each([
  [invited('other'), /^New offer from Sales.*Anna/],
  [invited('me'), /^Jonas invites you.*: Anna$/],
])('an offer with the invitations %j', (invitations, want) => {
  const row = { name: 'Anna', queue: { name: 'Sales' }, invited: invitations } as Row;
  expect(announcement({ properties: null }, row, 'me')).toMatch(want);
});
