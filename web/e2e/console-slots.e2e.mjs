// What an agent gets and when: free slots, a break, and conversations that somebody opens.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { narrow } from './lib/axe.mjs';
import { desk, talk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const choose = async (page, word) => {
  await page
    .getByRole('button', { name: /Change status$/ })
    .filter({ visible: true })
    .click();
  await page.getByRole('menuitemradio', { name: word }).first().click();
};

test('a pending conversation frees its slot, except during a break, and takes it again beyond the limit', async () => {
  const one = await place.open(talk('jurgen'));
  const {
    page,
    centre: {
      agents: { Ines },
    },
  } = one;
  const offer = page.locator('section.offer').first();
  const view = async (conv) => (await Ines.call('view', { conv })).row;
  await page.locator('.thead').getByRole('heading', { level: 1 }).waitFor();
  await choose(page, /Lunch/);
  await page.locator('.me .l2', { hasText: 'Lunch' }).waitFor();
  await page.locator('.thead').getByRole('heading', { level: 1 }).click();
  await page.keyboard.press('p');
  await page.locator('.thead').getByText('Pending').waitFor();
  await narrow(one, 'pending');
  assert.deepEqual([await offer.count(), (await view(one.tomasz)).route], [0, 'queued'], 'an offer during the break');
  await choose(page, /^Online/);
  await offer.getByText('Tomasz').first().waitFor();
  await offer.getByRole('button', { name: /^Accept/ }).click();
  await until(async () => (await view(one.tomasz)).status === 'open', 'Tomasz');
  await one.says('jurgen', '43');
  await until(async () => (await view(one.jurgen)).status === 'open', 'Jürgen is back');
  const hers = await Promise.all([one.anna, one.jurgen, one.olu, one.maryam, one.anon, one.tomasz].map(view));
  assert.deepEqual(
    hers.map((r) => `${r.status}, ${r.owner.name}`),
    Array(6).fill('open, Marta Kowalczyk'),
    'six, with a limit of five',
  );
  await one.leave();
});

test('who opens a conversation gets it', async () => {
  const one = await place.open(talk('jurgen'), {
    self: 'Ines',
    before: ({ centre, jurgen }) => centre.agents.Marta.call('set_status', { conv: jurgen, status: 'pending' }),
  });
  await one.page.getByRole('button', { name: 'Reopen' }).first().click();
  await one.page.getByRole('textbox', { name: /^Reply to/ }).waitFor();
  const { row } = await one.me.call('view', { conv: one.jurgen });
  assert.deepEqual([row.status, row.owner.name], ['open', 'Ines Vogt']);
  await one.leave();
});

test('on a phone, four groups lead to every conversation', async () => {
  const one = await place.open('/work', {
    viewport: { width: 360, height: 740 },
    before: async ({
      centre: {
        agents: { Ines, Marta },
      },
      tomasz,
    }) => {
      await Ines.call('pick', { conv: tomasz });
      await Ines.call('invite', { conv: tomasz, agent: Marta.id, note: 'Do you know this tent?' });
    },
  });
  const { page } = one;
  const invitation = page.locator('section.offer', { hasText: 'Ines Vogt invites you' });
  await invitation.getByText('Do you know this tent?').waitFor();
  await invitation.getByRole('button', { name: /^Accept/ }).click();
  await page.locator('.log').getByText('Fjell 3').first().waitFor();
  await page.goBack();
  const group = (name) => page.getByRole('navigation', { name: 'My work by state' }).getByRole('link', { name });
  for (const [name, count, who] of [
    ['Waiting', 2, 'Hotel'],
    ['Customer’s reply', 2, 'Olu'],
    ['Invitations', 1, 'Tomasz'],
    ['Your reply', 3, 'Anna'],
  ]) {
    await until(async () => (await group(name).textContent()).startsWith(String(count)), `${count} in ${name}`);
    await group(name).click();
    await page.locator('main, .app').getByText(who).first().waitFor();
  }
  await narrow(one, 'the groups');
  await one.row('Anna').click();
  await one.box.fill('It comes today');
  await one.box.press('Control+Enter');
  await page.locator('.log').getByText('It comes today').waitFor();
  await one.leave();
});
