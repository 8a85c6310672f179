// Lists as supervisors use them: columns, a selection of the whole list with one result for each conversation, and deleted conversations.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { administrator, stranger } from './lib/rest.mjs';

let place;
let admin;
let ines;
let marta;
let customer;
let conv;

before(async () => {
  place = await centre();
  const { base } = place.demo;
  admin = await administrator(place.demo);
  const inbox = (await admin.call('config')).inboxes.find((i) => i.name === 'Nordlicht Outdoor').id;
  for (const [name, text] of [
    ['Berta', 'Tent'],
    ['Anna', 'Older'],
    ['Anna', 'Newer'],
    ['Carla', 'Done'],
  ]) {
    customer = stranger(base, inbox);
    ({ conv } = await customer('start', { name, email: `${text.toLowerCase()}@example.org`, text }));
  }
  await customer('end', { conv });
  marta = await place.agent(0);
  await marta.presence('Online');
  ines = await place.supervisor();
});
after(() => place.close());

const texts = () => ines.page.locator('.arow > .sub:nth-child(3)').allTextContents();
const choose = async (now, next) => {
  await ines.page.getByRole('button', { name: now, exact: true }).click();
  await ines.page.getByRole('menuitemradio', { name: next, exact: true }).click();
};

test('equal names follow by idle time', async () => {
  const { page } = ines;
  await page.getByRole('link', { name: 'All conversations' }).click();
  await page.getByRole('link', { name: /^All 4$/ }).waitFor();
  await choose('Newest activity first', 'Customer ↑');
  await until(async () => (await texts()).join() === 'Newer,Older,Tent,Done', 'least idle first');
  await choose('Customer ↑', 'Customer ↓');
  await until(async () => (await texts()).join() === 'Done,Tent,Older,Newer', 'most idle first');
  await page.getByText('older@example.org').waitFor();
  await accessible(ines, 'the list with columns');
  if (process.env.SHOT) await page.screenshot({ path: process.env.SHOT });
  await page.getByLabel(/^Select Carla/).click();
  await page.getByLabel('Name, e-mail, number or text').fill('anna');
  await until(async () => (await texts()).join() === 'Older,Newer', 'only Anna');
  await page.getByLabel('Name, e-mail, number or text').fill('');
  await until(async () => (await texts()).length === 4, 'all again');
  await page.getByText('0 selected').waitFor();
});

test('the whole list is transferred, and one conversation is refused', async () => {
  const { page } = ines;
  await page.getByRole('button', { name: 'Select all 4' }).click();
  await page.getByText('4 selected').waitFor();
  await page.getByLabel(/^Select Carla/).click();
  await page.getByText('3 selected').waitFor();
  await page.getByRole('button', { name: 'Select all 4' }).click();
  await page.getByRole('button', { name: 'Transfer', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Sales' }).click();
  await page.getByText(/^3 transferred to Sales, 1 not\. #\d+: /).waitFor();
  assert.ok(await page.getByLabel(/^Select Carla/).isChecked());
  await page.getByRole('button', { name: 'Clear the selection' }).click();
});

test('a refused transfer can be overruled, and resolving asks first', async () => {
  const { page } = ines;
  await admin.call('shut_queue', {
    queue: (await admin.call('config')).queues.find((q) => q.name === 'Support').id,
    state: 'closed',
  });
  await page.getByRole('button', { name: 'Select all 4' }).click();
  await page.getByText('4 selected').waitFor();
  await page.getByRole('button', { name: 'Resolve', exact: true }).click();
  await page.getByRole('dialog').getByText('Customers who still wait for an answer: 3').waitFor();
  await page
    .getByRole('dialog', { name: 'Resolve 3 conversations?' })
    .getByText(/have ended already.*: 1$/)
    .waitFor();
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/resolve-some.png` });
  await page.keyboard.press('Enter'); // the focus is on Cancel
  await page.getByRole('button', { name: 'Transfer', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Support' }).click();
  await page
    .getByRole('dialog')
    .getByText(/^#\d+, #\d+/)
    .waitFor();
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/not-done.png` });
  await page.getByRole('button', { name: 'Transfer anyway' }).click();
  await page.getByText('3 transferred to Support').waitFor();
  await page.getByRole('button', { name: 'Clear the selection' }).click();
});

test('the selected conversations are assigned to an agent, and those that have ended are not', async () => {
  const { page } = ines;
  const { agents, settings } = await admin.call('config');
  await admin.call('put_settings', { ...settings, limit: 9 }); // room for all, whatever is offered to her
  await admin.changeAgent('Marta Kowalczyk', { limit: 9 });
  await page.getByRole('button', { name: 'Select all 4' }).click();
  await page.getByText('4 selected').waitFor();
  await page.getByRole('button', { name: 'Assign', exact: true }).click();
  await page.getByRole('menuitem', { name: /Marta/ }).waitFor();
  await accessible(ines, 'the agents for a selection');
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/assign-some.png` });
  await page.getByRole('menuitem', { name: /Marta/ }).click();
  await page.getByText(/^3 assigned to Marta.*, 1 not\. #\d+: /).waitFor();
  assert.equal((await admin.call('list', { owner: agents.find((a) => a.name.startsWith('Marta')).id })).total, 3);
  await page.getByRole('button', { name: 'Clear the selection' }).click();
});

test('a deleted conversation is gone for its customer, until it is restored', async () => {
  const { page } = ines;
  await page.getByLabel(/^Select Carla/).click();
  await page.getByRole('button', { name: 'Delete', exact: true }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete', exact: true }).click();
  await page.getByText('1 deleted').waitFor();
  await page.getByRole('link', { name: /^All 3$/ }).waitFor();
  await assert.rejects(customer('history', { conv }), /not_found/);
  await choose('Any status', 'Deleted');
  await page.getByLabel(/^Select Carla/).click();
  await page.getByRole('button', { name: 'Restore' }).click();
  await page.getByText('1 restored').waitFor();
  await customer('history', { conv });
  await choose('Deleted', 'Any status');
  await page.getByRole('link', { name: /^All 4$/ }).waitFor();
});

test('the customer of a deleted conversation is found, and the opened conversation is restored', async () => {
  const { page } = ines;
  const shot = (name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });
  await admin.call('delete', { conv });
  await until(async () => (await admin.call('list', { deleted: true })).total === 1, 'among the deleted ones');
  await page.getByRole('link', { name: 'Customers' }).click();
  await page.getByLabel('Name or e-mail address').fill('done@example');
  await page.getByRole('link', { name: /Berta/ }).waitFor({ state: 'detached' });
  await page.getByRole('heading', { name: 'Customers with deleted conversations' }).waitFor();
  await shot('deleted-customers');
  await page.getByRole('link', { name: /Carla/ }).click();
  await page.getByRole('heading', { name: 'Carla', level: 1 }).waitFor();
  await page.getByRole('button', { name: 'Export data' }).waitFor();
  await shot('deleted-customer');
  await page.getByRole('region', { name: 'Deleted conversations' }).getByRole('link').click();
  await page.locator('.thead').getByText('Deleted').waitFor();
  await page.getByRole('link', { name: 'Open the customer’s page' }).waitFor();
  await page.getByText(/^This conversation is deleted/).waitFor();
  await accessible(ines, 'a deleted conversation');
  await shot('deleted-conversation');
  assert.equal(await page.getByText(/Not loaded|Add note/).count(), 0);
  await page.getByRole('button', { name: 'Restore' }).click();
  await page.locator('.thead').getByText('Closed').waitFor();
  await page.getByRole('button', { name: /^Add note/ }).waitFor();
});

test('the oldest get the last free slots, and one that was taken since it was selected is left alone', async () => {
  const { page } = ines;
  const { agents, inboxes, queues } = await admin.call('config');
  const agent = agents.find((a) => a.name.startsWith('Marta')).id;
  await marta.presence('Away');
  await admin.changeAgent('Marta Kowalczyk', { limit: 5 });
  await admin.call('shut_queue', { queue: queues.find((q) => q.name === 'Support').id, state: 'open' });
  const convs = [];
  for (const name of ['Late 1', 'Late 2', 'Late 3'])
    convs.push(
      (
        await stranger(place.demo.base, inboxes.find((i) => i.name === 'Nordlicht Outdoor').id)('start', {
          name,
          email: 'late@example.org',
          text: name,
        })
      ).conv,
    );
  await page.getByRole('link', { name: 'All conversations' }).click();
  for (const n of [3, 2, 1]) await page.getByLabel(new RegExp(`^Select Late ${n}`)).click();
  await admin.call('assign', { conv: convs[0], agent });
  await page.getByRole('button', { name: 'Assign', exact: true }).click();
  await page.getByRole('menuitem', { name: /Marta/ }).click();
  await page.getByText('Free slots: 1. Chats to assign: 3.').waitFor();
  await page.getByRole('menuitem', { name: /^Assign to Marta/ }).click();
  await page.getByRole('dialog').getByText('An agent has taken this conversation in the meantime.').waitFor();
  const owners = () => Promise.all(convs.map(async (c) => (await admin.call('view', { conv: c })).row.owner?.id));
  assert.deepEqual(await owners(), [agent, agent, undefined]);
  await page.getByRole('button', { name: 'Assign over capacity' }).click();
  await until(async () => (await owners())[2] === agent, 'beyond the limit');
});

test('Shift selects a range, and a conversation that leaves the list leaves the selection', async () => {
  const { page } = ines;
  await page.goto(`${place.demo.base}/all?text=late`);
  await page.getByRole('link', { name: /^All 3$/ }).waitFor();
  await page.getByRole('checkbox').first().click();
  await page
    .getByRole('checkbox')
    .last()
    .click({ modifiers: ['Shift'] });
  await page.getByText('3 selected').waitFor();
  const { rows } = await admin.call('list', { text: 'late' });
  await admin.call('delete', { conv: rows[0].conv });
  await page.getByText('2 selected').waitFor();
  await page.getByLabel('Name, e-mail, number or text').fill('nothing like this');
  await page.getByText('No conversations found').waitFor();
  assert.equal(await page.getByText(/of your queues/).count(), 0, 'she sees all queues');
  const { agents } = await admin.call('config');
  await admin.changeAgent('Marta Kowalczyk', {
    queues: agents.find((a) => a.name.startsWith('Marta')).queues.slice(0, 1),
  });
  await marta.page.goto(`${place.demo.base}/search?q=nothing`);
  await marta.page.getByText(/of your queues/).waitFor();
});

test('everybody who waits gets a reply once, also if it is repeated after a reload', async () => {
  const { page } = ines;
  const text = 'We know about the outage.';
  const inbox = (await admin.call('config')).inboxes.find((i) => i.name === 'Nordlicht Outdoor').id;
  const replyAfterArrival = async (waiting) => {
    await stranger(place.demo.base, inbox)('start', { name: `Rush ${waiting}`, email: 'r@example.org', text: 'Down?' });
    await until(async () => (await admin.call('list', { status: 'new' })).total === waiting, 'in the list');
    await page.goto(`${place.demo.base}/all?status=new`);
    await page.getByRole('button', { name: `Select all ${waiting}` }).click();
    await page.getByRole('button', { name: 'Reply', exact: true }).click();
  };
  await replyAfterArrival(1);
  await page.getByLabel('Message to the customers').fill(text);
  await accessible(ines, 'a bulk reply');
  await page.getByRole('button', { name: 'Send', exact: true }).click();
  await page.getByText('Replies sent: 1').waitFor();
  await replyAfterArrival(2);
  await page.getByRole('button', { name: 'Send', exact: true }).click();
  await page.getByText('Replies sent: 1. Already had it: 1').waitFor();
  await page.getByRole('link', { name: /Rush 1/ }).click();
  await page.getByText(/^Ines.* \(bulk reply\)$/).waitFor();
  assert.equal(await page.getByText(text, { exact: true }).count(), 1);
});
