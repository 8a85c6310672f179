// What agents see of imported conversations and customers.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

test('ci: an agent reopens an imported chat, and learns that replies do not reach its customer', async (t) => {
  const place = await desk();
  t.after(() => place.close());
  const marta = await place.open(
    async ({ centre }) => {
      const { Lindiwe } = centre.agents;
      const { inboxes } = await centre.config;
      const at = Date.now() - 86_400_000;
      const events = [
        { type: 'message', at, by: 'customer', text: 'Where is my tent?' },
        { type: 'queued', at: at + 1, by: 'system', queue: 'Support' },
      ];
      const chat = { id: '17', revision: '1', customer: { id: '4', name: 'Cy' }, kind: 'live', started_at: at, events };
      const conversations = [{ ...chat, inbox: inboxes[0].name, queue: 'Support' }];
      const [{ conv }] = (await Lindiwe.call('import_conversations', { conversations })).results;
      return `/c/${(await Lindiwe.call('view', { conv })).row.number}?id=${conv}`;
    },
    { calm: true },
  );
  const { page } = marta;
  await page.getByText('Imported from another system').waitFor();
  await page.getByText('The import set the status to').waitFor();
  assert.equal(await page.getByText(/Somebody|Waiting in Support/).count(), 0);
  await page.getByRole('button', { name: 'Reopen' }).first().click();
  await page.getByText('Replies do not reach this imported customer').waitFor();
  await marta.box.fill('On its way.');
  await marta.box.press('Enter');
  await page.getByText('Saved, not delivered').waitFor();
  await accessible(marta, 'the conversation');
  await narrow(marta, 'the conversation');
});

test('an administrator finds a customer without conversations by the address', async (t) => {
  const place = await desk();
  t.after(() => place.close());
  const email = 'gil@example.org';
  const before = async ({ centre: { agents } }) => {
    await agents.Lindiwe.call('import_customers', { customers: [{ id: '9', name: 'Gil Amar', email }] });
    await until(async () => (await agents.Lindiwe.call('contacts', { query: email })).contacts.length, 'the customer');
  };
  const { page } = await place.open('/contacts', { self: 'Lindiwe', calm: true, before });
  await page.getByRole('main').getByRole('searchbox').fill(email);
  await page.getByRole('link', { name: /Gil Amar/ }).click();
  await page.getByRole('heading', { name: 'Gil Amar', level: 1 }).waitFor();
});
