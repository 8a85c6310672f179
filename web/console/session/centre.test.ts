import { expect, test } from 'vitest';
import type { Config } from '../settings/model/config';
import { namesOf } from './centre';

test('a conversation can go back to the bot in the inboxes that have an active one', () => {
  const config = {
    settings: {},
    queues: [],
    agents: [],
    bots: [{ id: 'robin' }, { id: 'old', disabled: true }],
    inboxes: [
      { id: 'shop', bot: 'robin' },
      { id: 'outlet', bot: 'old' },
      { id: 'press', bot: '' },
    ],
  } as unknown as Config;
  expect(namesOf(config).properties.botInboxes).toEqual(['shop']);
});
