// The three styles of conversations as a customer and an agent see them: resolved, left alone for days of the centre's time, and gone on with.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { launch, person } from './lib/browser.mjs';
import { leave } from './lib/host.mjs';
import { listen, until } from './lib/listen.mjs';
import { startPagetest } from './lib/pagetest.mjs';

const HOUR = 3_600_000;

let browser;
let centres;
before(async () => {
  [browser, centres] = await Promise.all([launch(), startPagetest()]);
});
after(async () => {
  await browser.close();
  await centres.close();
});

for (const [style, hours, goesOn] of [
  ['live', 0, false],
  ['live_return', 1, true],
  ['messaging', 97, false],
]) {
  test(`${style}: after ${hours} h the same conversation ${goesOn ? 'goes on with the same agent' : 'is over, and a new one follows it'}`, async () => {
    const centre = await centres.open(100 * HOUR);
    const inbox = await centre.put('inbox', 'Nordlicht advice', { style, rating: false });
    const one = listen(await person(browser));
    const { page } = one;
    const chat = `${centre.url}/chat/${inbox.id}`;
    await page.goto(chat);
    await page.getByLabel('How can we help?').fill('Where is my tent?');
    await page.getByRole('button', { name: 'Start the chat' }).click();
    await page.locator('.wo .b', { hasText: 'Where is my tent?' }).waitFor();

    const rows = async () => (await centre.agents.Ines.call('list', {})).rows;
    await until(async () => (await rows()).length === 1, 'the conversation');
    const [{ conv }] = await rows();
    await centre.agents.Marta.connect();
    await centre.agents.Marta.call('pick', { conv });
    await centre.agents.Marta.call('send', { conv, text: 'On its way' });
    await centre.agents.Marta.call('resolve', { conv });
    await page.locator('.b', { hasText: 'On its way' }).waitFor();
    await page.goto('about:blank');
    await centre.agents.Marta.disconnect();
    await centre.pass(hours * HOUR);
    await centre.signIn();
    await centre.agents.Marta.connect();
    await centre.agents.Marta.call('presence', { state: 'accepting' });
    const status = async () => (await centre.agents.Ines.call('view', { conv })).row.status;
    await until(async () => (await status()) === (goesOn ? 'resolved' : 'closed'), 'what the time has done');

    await page.goto(chat);
    await page.locator('.b', { hasText: 'On its way' }).waitFor(); // the customer sees what was said
    await page.getByLabel('Write a message').fill('And the poles?');
    await page.getByLabel('Write a message').press('Enter');
    await page.locator('.wo .b', { hasText: 'And the poles?' }).waitFor();
    if (goesOn) {
      await page.getByRole('heading', { level: 1, name: 'Marta Kowalczyk' }).waitFor();
      const { row } = await centre.agents.Marta.call('view', { conv });
      assert.deepEqual([row.status, row.owner.name, (await rows()).length], ['open', 'Marta Kowalczyk', 1]);
    } else {
      await until(async () => (await rows()).length === 2, 'another conversation');
      const next = (await rows()).find((r) => r.conv !== conv);
      const { row } = await centre.agents.Ines.call('view', { conv: next.conv });
      assert.deepEqual([row.previous, row.status], [conv, 'new']);
      await page.getByRole('button', { name: 'All conversations' }).click();
      const earlier = page.getByRole('navigation', { name: 'Your conversations' });
      await earlier.getByText('On its way').click();
      await page.locator('.b', { hasText: 'Where is my tent?' }).waitFor();
    }
    await leave(one);
    await centre.close();
  });
}
