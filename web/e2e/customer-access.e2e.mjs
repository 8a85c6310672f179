// The console of an agent who serves a ticket for a customer of another queue.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { centre } from './lib/centre.mjs';
import { administrator } from './lib/rest.mjs';

let place;
before(async () => {
  place = await centre();
});
after(() => place.close());

test('ci: an agent answers an entered ticket and sees nothing else of its customer', async () => {
  const { call } = await administrator(place.demo);
  const email = 'eva@example.org';
  const { id: queue } = await call('put_queue', { name: 'HR', pool: (await call('config')).pools[0].id });
  await call('put_agent', { name: 'Hanna', login: 'hanna', role: 'agent', queues: [{ queue, rank: 1 }] });
  const { conv } = await call('ticket', {
    queue,
    email,
    name: 'Eva Secret',
    subject: 'Secret pay',
    text: 'Secret note',
  });

  const jonas = await place.agent(1);
  const { page } = jonas;
  let received = '';
  page.on('websocket', (socket) => socket.on('framereceived', ({ payload }) => (received += payload)));
  await page.goto(new URL('/all?kind=ticket', page.url()).href);
  await page.getByRole('button', { name: 'New ticket' }).click();
  const sheet = page.getByRole('dialog');
  await sheet.getByLabel('Subject').fill('Lost parcel');
  await sheet.getByLabel('Internal note').fill('Has telephoned');
  await sheet.getByLabel('E-mail').fill(email);
  await sheet.getByRole('combobox', { name: /^Inbox/ }).selectOption({ label: 'Nordlicht Outdoor' });
  await sheet.getByRole('combobox', { name: /^Queue/ }).selectOption({ label: 'Support' });
  await sheet.getByRole('button', { name: 'Create ticket' }).click();
  await page.getByRole('button', { name: 'Open', exact: true }).click();
  await page.getByRole('button', { name: 'Pick', exact: true }).click();
  await jonas.say('It is on its way.');
  await jonas.line('It is on its way.').waitFor();
  const own = (await call('list', { text: 'Lost parcel' })).rows[0];
  await page.goto(new URL(`/contacts/${own.contact}`, page.url()).href);
  await page.getByRole('heading', { level: 1, name: email }).waitFor();

  assert.ok(received.includes('"maybe_same"'), 'the card has arrived');
  assert.ok(!received.includes('Secret'), 'the page has received data of HR');
  assert.ok(!received.includes('"error":'), 'a command was refused');

  const { row } = await call('view', { conv });
  const card = await call('card', { contact: row.contact });
  assert.notEqual(own.contact, row.contact, 'the ticket has a record of its own');
  assert.deepEqual(card.conversations.map((c) => c.conv).sort(), [conv, own.conv].sort());
});
