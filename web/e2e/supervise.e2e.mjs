// What supervisors do without an administrator: queues and who serves them.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const shot = (page, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });

test('a supervisor creates a queue and ranks its members', async () => {
  const one = await place.open('/wall', { self: 'Ines' });
  const { page, centre } = one;
  await page.getByRole('link', { name: 'Settings', exact: true }).click();
  await page.getByRole('button', { name: 'New queue' }).click();
  await page.getByLabel('Queue name').fill('Returns');
  await page.getByRole('button', { name: /^Save/ }).click();
  await page
    .getByRole('status')
    .filter({ hasText: /saved$/ })
    .last()
    .waitFor();
  await shot(page, 'sup-queue');

  await page.getByRole('link', { name: 'Queue members' }).click();
  const cell = (name) => page.getByLabel(new RegExp(`^${name}.* in Returns`));
  await cell('Marta Kowalczyk').fill('2');
  await page.keyboard.press('ArrowDown');
  await cell('Jonas').first().fill('1');
  await accessible(one, 'agents in queues');
  await shot(page, 'sup-grid');
  await narrow(one, 'agents in queues');
  await shot(page, 'sup-grid-phone');
  await page.getByRole('button', { name: /^Save/ }).click();
  const ranks = async () => {
    const { agents, queues } = await centre.agents.Ines.call('config');
    const { id } = queues.find((q) => q.name === 'Returns');
    return Object.fromEntries(
      agents.flatMap((a) => (a.queues ?? []).filter((m) => m.queue === id).map((m) => [a.name.split(' ')[0], m.rank])),
    );
  };
  await until(async () => JSON.stringify(await ranks()) === '{"Jonas":1,"Marta":2}', 'both serve the queue');

  // The same as a file: a formula and an unknown name change nothing.
  const { agents } = await centre.agents.Ines.call('config');
  const login = (name) => agents.find((a) => a.name.startsWith(name)).login;
  const file = `login;Returns\r\n${login('Marta')};7\r\n${login('Jonas')};=1+1\r\nnobody;3\r\n`;
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'members.csv', mimeType: 'text/csv', buffer: Buffer.from(`\uFEFF${file}`) });
  await page.getByText('Row 3: "=1+1" is not a rank from 1 to 100').waitFor();
  await page.getByRole('button', { name: 'Apply to table' }).click();
  assert.equal(await cell('Marta Kowalczyk').inputValue(), '7');
  assert.deepEqual(await ranks(), { Jonas: 1, Marta: 2 }, 'nothing is saved before Save');
  await shot(page, 'sup-file');
  await one.leave();
});

test('ci: a supervisor closes a queue from the wall, who waits reads why, and it is opened from its page', async () => {
  const one = await place.open('/wall', { self: 'Ines' });
  const { page, centre } = one;
  const { id } = (await centre.config).inboxes.find((i) => i.name === 'Nordlicht advice');
  const chat = await one.context.newPage();
  await chat.goto(`${centre.url}/chat/${id}`);
  await chat.getByLabel('How can we help?').fill('Is the tent in stock?');
  await chat.getByRole('button', { name: 'Start the chat' }).click();
  await chat.getByText('Looking for somebody for you').first().waitFor();

  const row = page.getByRole('row', { name: /Sales/ });
  await row.getByRole('button', { name: 'Open or close Sales' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Message to waiting customers').fill('We have a fire drill.');
  await dialog.getByRole('figure').getByText('We have a fire drill.').waitFor();
  await accessible(one, 'closing a queue');
  await shot(page, 'sup-shut');
  await page.emulateMedia({ colorScheme: 'dark' });
  await shot(page, 'sup-shut-dark');
  await dialog.getByRole('button', { name: 'Close queue' }).click();
  await row.getByText(/^Closed by Ines Vogt/).waitFor();
  await chat
    .getByText(/^We have a fire drill\./)
    .first()
    .waitFor();
  await accessible(one, 'a closed queue on the wall');
  await shot(page, 'sup-shut-wall');

  await row.getByRole('link', { name: 'Sales' }).first().click();
  await page.getByRole('button', { name: 'Open or close Support' }).waitFor({ state: 'detached' }); // the wall has gone
  await page.getByText(/^Closed by Ines Vogt/).waitFor();
  await page.emulateMedia({ colorScheme: 'light' });
  await page.setViewportSize({ width: 360, height: 740 });
  await narrow(one, 'the page of a closed queue');
  await shot(page, 'sup-shut-page');
  await page.getByRole('button', { name: 'Open or close' }).click();
  await shot(page, 'sup-shut-phone');
  await dialog.getByRole('button', { name: 'Closed' }).click();
  await narrow(one, 'the dialog on a phone');
  await shot(page, 'sup-shut-phone-closed');
  await dialog.getByRole('button', { name: 'Business hours' }).click();
  await dialog.getByRole('button', { name: 'Use business hours' }).click();
  await dialog.waitFor({ state: 'detached' }); // it says the same
  await page.getByText(/^Closed by Ines Vogt/).waitFor({ state: 'detached' });
  await chat
    .getByText(/^We have a fire drill\./)
    .first()
    .waitFor({ state: 'detached' });
  await one.leave();
});

// planning.e2e.mjs checks the figures, which needs weeks of history.
test('ci: a supervisor replays the chats of a queue with another limit, and nothing is saved', async () => {
  const one = await place.open((s) => `/settings/queues/${s.ids.support}`, { self: 'Ines' });
  const { page, centre } = one;
  const { version } = await centre.config;
  await page.getByLabel('Agent capacity in this queue').fill('1');
  await page.getByRole('button', { name: 'What if…' }).click();
  const card = page.getByRole('region', { name: 'What if' });
  await card.getByRole('button', { name: 'Replay' }).click();
  await card
    .getByRole('table', { name: /^Chats: [1-9]/ })
    .getByRole('row', { name: /^Service level/ })
    .waitFor();
  assert.equal(await card.getByLabel('Customers of').inputValue(), one.ids.support);
  await card.getByLabel('Time to replay').selectOption('day');
  await card.getByText('Replay again to see their effect.').waitFor();
  await page.getByRole('button', { name: 'Discard' }).click();
  await card.waitFor({ state: 'detached' });
  assert.equal((await centre.config).version, version);
  await one.leave();
});
