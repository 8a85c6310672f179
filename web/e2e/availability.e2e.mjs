// While nobody is free: what customers see, what they can do instead, and that nothing they typed is lost.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { agent } from './lib/agent.mjs';
import { launch, person } from './lib/browser.mjs';
import { leave } from './lib/host.mjs';
import { until } from './lib/listen.mjs';
import { startPagetest } from './lib/pagetest.mjs';

let browser;
let centres;

before(async () => {
  [browser, centres] = await Promise.all([launch(), startPagetest()]);
});
after(async () => {
  await browser.close();
  await centres.close();
});

/** A new centre in which nobody has signed in, and a customer on the hosted page of the inbox without required fields. */
async function closed(queue, inbox) {
  const centre = await centres.open();
  await centre.put('queue', 'Sales', queue);
  const { id } = await centre.put('inbox', 'Nordlicht advice', inbox);
  const one = await person(browser, { viewport: { width: 360, height: 640 } });
  await one.page.goto(`${centre.url}/chat/${id}`);
  const text = one.page.getByLabel('How can we help?');
  await text.waitFor();
  return {
    ...one,
    centre,
    text,
    button: (name) => one.page.getByRole('button', { name, exact: true }),
    end: async () => (await leave(one), centre.close()),
  };
}

const tickets = async (centre) =>
  (await centre.agents.Lindiwe.call('list')).rows.filter((row) => row.kind === 'ticket');

test('nobody is there: a message with three fields, which becomes one ticket; the form follows the agents and keeps the text', async () => {
  const { page, centre, text, button, end } = await closed({ nobody: 'ticket' });
  const { Marta } = centre.agents;
  await page.getByText('Nobody is available at the moment').waitFor();
  await page.getByLabel('E-mail').fill('anna@posteo.example');
  await page.getByLabel('Subject').fill('Tent');
  await text.fill('The poles are');
  await Marta.connect();
  await Marta.call('presence', { state: 'accepting' });
  await button('Start the chat').waitFor();
  await page.getByText('Somebody is available now').waitFor();
  assert.deepEqual([await page.getByLabel('Subject').inputValue(), await text.inputValue()], ['Tent', 'The poles are']);
  assert.equal(await text.evaluate((at) => document.activeElement === at), true, 'the focus stays in the text');
  await text.pressSequentially(' missing');
  await Marta.call('presence', { state: 'not_accepting' });
  await Marta.disconnect();
  await button('Send the message').waitFor();
  assert.deepEqual(
    [
      await page.getByLabel('E-mail').inputValue(),
      await page.getByLabel('Subject').inputValue(),
      await text.inputValue(),
    ],
    ['anna@posteo.example', 'Tent', 'The poles are missing'],
  );
  await button('Send the message').dblclick();
  const [{ number, subject }] = await until(async () => {
    const rows = await tickets(centre);
    return rows.length > 0 && rows;
  }, 'the ticket');
  await page.getByText(`We have your message, number ${number}`).first().waitFor();
  assert.equal(subject, 'Tent');
  assert.equal((await tickets(centre)).length, 1);
  assert.equal(await button('Chat instead').count(), 0, 'nobody is there');
  await Marta.connect();
  await Marta.call('presence', { state: 'not_accepting' });
  await Marta.call('presence', { state: 'accepting' });
  await button('Chat instead').click();
  await page.getByText('You are back in line').waitFor();
  await until(async () => (await tickets(centre)).length === 0, 'a live conversation');
  await end();
});

test('writing while waiting; then an answer by e-mail instead, for which only the address is asked', async () => {
  const { page, centre, text, button, end } = await closed({}, { ask_email: true });
  await text.fill('Is the tent warm?');
  await button('Start the chat').click();
  // Nobody is there, so the question stands below the reason.
  await page.locator('.queue ~ .wm', { hasText: 'What is your e-mail address?' }).waitFor();
  await page.locator('.tx textarea').fill('It is for the winter');
  await page.locator('.tx textarea').press('Enter');
  await page.locator('.wo .b', { hasText: 'winter' }).waitFor();
  await button('Leave a message').click();
  const offer = page.locator('.queue');
  await offer.getByLabel('E-mail').fill('anna');
  await offer.getByRole('button', { name: 'Leave a message', exact: true }).click();
  await offer.getByText('has an @').waitFor();
  await offer.getByLabel('E-mail').fill('anna@posteo.example');
  await offer.getByRole('button', { name: 'Leave a message', exact: true }).click();
  await page.getByText('We have your message').first().waitFor();
  const [ticket, ...others] = await tickets(centre);
  assert.deepEqual([ticket.email, others], ['anna@posteo.example', []]);
  const { events } = await centre.agents.Lindiwe.call('history', { conv: ticket.conv });
  assert.deepEqual(
    events.filter((e) => e.ev === 'message').map((e) => e.body.text),
    ['Is the tent warm?', 'It is for the winter'],
  );
  await end();
});

test('ci: outside business hours: the customer reads when the queue opens, and the agent gets the message with its time', async () => {
  const opens = new Date(Date.now() + 2 * 86_400_000).toISOString().slice(0, 10);
  const { page, centre, text, button, end } = await closed({
    nobody: 'ticket',
    hours: { zone: 'UTC', week: {}, holidays: [{ date: opens, hours: ['09:00-17:00'] }] },
  });
  await page.getByText('Open again:').waitFor();
  await page.getByLabel('E-mail').fill('anna@posteo.example');
  await page.getByLabel('Subject').fill('Tent');
  await text.fill('Written at night');
  await button('Send the message').click();
  await page.getByText('We have your message').first().waitFor();
  const [{ started_at: began }] = await until(async () => {
    const rows = await tickets(centre);
    return rows.length > 0 && rows;
  }, 'the ticket');
  const { link } = await centre.agents.Lindiwe.call('issue_link', { agent: centre.agents.Marta.id });
  const marta = await agent(browser, `${centre.url}/login#link=${link}`);
  await marta.page.getByRole('region', { name: 'Waiting for you' }).getByText('Tent').click();
  await marta.line('Written at night').waitFor();
  assert.equal(await marta.page.locator('.born time').getAttribute('datetime'), new Date(began).toISOString());
  await marta.context.close();
  await end();
});

test('two tabs with the form: what was typed in one is in the text field of the chat that the other starts', async () => {
  const { page, context, text, end } = await closed({}, {});
  const other = await context.newPage();
  await other.goto(page.url());
  const short = other.getByLabel('How can we help?');
  await short.waitFor();
  await text.fill('The poles of my tent are missing');
  await short.fill('Hello');
  await other.getByRole('button', { name: 'Start the chat' }).click();
  await page.locator('.wo .b', { hasText: 'Hello' }).waitFor();
  await until(
    async () => (await page.locator('.tx textarea').inputValue()) === 'The poles of my tent are missing',
    'the text',
  );
  await end();
});

test('an open form follows the settings of its inbox, and loses nothing', async () => {
  const { page, centre, text, button, end } = await closed(
    { nobody: 'ticket' },
    { brand: '#7353a6', consent: 'Store it' },
  );
  await page.getByLabel('Store it').check();
  await page.getByLabel('E-mail').fill('anna@posteo.example');
  await page.getByLabel('Subject').fill('Tent');
  await text.fill('The poles are missing');
  const required = { ticket_form: ['name', 'email'], ticket_required: ['name'], name_label: 'Company' };
  await centre.put('inbox', 'Nordlicht advice', { ...required, brand: '', consent: 'Share it' });
  assert.equal(await page.getByLabel('Share it').isChecked(), false);
  await text.and(page.locator(':focus')).waitFor();
  await page.locator('html:not([style*="--b-brand"])').waitFor();
  await page.getByLabel('Share it').check();
  await page.getByLabel('Company').fill('Nordwind');
  assert.equal(await text.inputValue(), 'The poles are missing');
  await button('Send the message').click();
  await page.getByText('We have your message').first().waitFor();
  const [ticket] = await until(async () => {
    const rows = await tickets(centre);
    return rows.length > 0 && rows;
  }, 'the ticket');
  assert.deepEqual([ticket.name, ticket.subject], ['Nordwind', 'Tent']);
  await end();
});

test('a chat without a form opens in the message field; a closed tab leaves its unsent messages to another', async () => {
  const { page, context, centre, end } = await closed({ greeting: 'Welcome to Nordlicht' }, {});
  await centre.put('inbox', 'Nordlicht advice', { no_form: true });
  const other = await context.newPage();
  let cut = false;
  await other.routeWebSocket(/\/ws\b/, (socket) => {
    const server = socket.connectToServer();
    socket.onMessage((frame) => cut || server.send(frame));
  });
  await other.goto(page.url());
  const greeting = other.locator('.wm .b', { hasText: 'Welcome to Nordlicht' });
  await greeting.waitFor();
  await other.locator('.tx textarea:focus').waitFor();
  if (process.env.SHOTS) await other.screenshot({ path: `${process.env.SHOTS}/widget-direct.png` });
  const say = async (text) => {
    await other.locator('.tx textarea').fill(text);
    await other.locator('.tx textarea').press('Enter');
    await other.locator('.wo .b', { hasText: text }).waitFor();
  };
  await say('Hello');
  await page.locator('.wo .b', { hasText: 'Hello' }).waitFor();
  await other.getByLabel('Attach a file').waitFor();
  assert.equal(await greeting.count(), 1);
  cut = true;
  await say('One');
  await say('Two');
  await other.close();
  const { Lindiwe } = centre.agents;
  const [{ conv }] = await until(async () => {
    const { rows } = await Lindiwe.call('list');
    return rows.length > 0 && rows;
  }, 'the conversation');
  await until(async () => {
    const { events } = await Lindiwe.call('history', { conv });
    return events.flatMap((e) => (e.ev === 'message' ? e.body.text : [])).join() === 'Hello,One,Two';
  }, 'the messages in their order');
  await end();
});
