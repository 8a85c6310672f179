// Skills: an administrator gives them, a topic requires one, and a supervisor sees who gets the conversation and why.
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

const ELODIE = 'Élodie Desrosiers';
const MARKUP = '<img src=x onerror=alert(1)>';

/** Élodie has German 4 and does not accept yet. Marta accepts, and has German 2. A customer's topic requires German 3. */
async function asksInGerman(s) {
  const { centre, ids } = s;
  await centre.put('agent', ELODIE, { skills: [{ name: 'German', level: 4 }] });
  await centre.put('agent', 'Marta Kowalczyk', {
    skills: [
      { name: 'german', level: 2 },
      { name: MARKUP, level: 1 },
    ],
  });
  await centre.put('queue', 'Support', { offer_ms: 120_000 });
  const topics = [{ name: 'Beratung', queue: ids.support, skills: [{ name: 'German', level: 3 }] }];
  await centre.put('inbox', 'Nordlicht Outdoor', { topics });
  const customer = await centre.customer(ids.shop);
  const start = { text: 'Hallo', name: 'Anna', email: 'anna@example.org', topic: 'Beratung' };
  Object.assign(s, await customer.call('start', start));
}

const conversation = (s) => `/c/${s.number}?id=${s.conv}`;

/** Waits until the conversation is offered, and returns its row. */
const offered = ({ centre, conv }) =>
  until(async () => {
    const { row } = await centre.agents.Ines.call('view', { conv });
    return row.offered_to && row;
  }, 'an offer');

test('ci: a conversation waits for the agent with its skill; the wall and “Why here?” say so', async () => {
  const one = await place.open('/wall', { self: 'Ines', calm: true, before: asksInGerman });
  const { page, centre, line, conv } = one;
  await page
    .getByRole('row', { name: /^Support/ })
    .getByText('1 waits for German 3+')
    .waitFor();

  await page.goto(one.url + conversation(one));
  await page.locator('.act', { hasText: 'Required skills: German 3+.' }).waitFor();
  await page.locator('.props .skill', { hasText: 'German 3+' }).waitFor();
  assert.deepEqual(line.sent('why'), []);
  await page.getByRole('button', { name: 'Why here?', exact: true }).click();
  const why = page.locator('.why-here');
  await why.getByText('nobody who could take it is online. It needs an agent with German 3+.').waitFor();
  await why.locator('dl > div', { hasText: 'Away or on a break' }).getByText(ELODIE).waitFor();

  const { Élodie } = centre.agents;
  await Élodie.call('presence', { state: 'accepting' });
  const { offer, offered_to: agent } = await offered(one);
  assert.equal(agent.name, ELODIE);
  await Élodie.call('accept', { conv, offer });
  const entry = why.getByRole('listitem').filter({ hasText: `Offered to ${ELODIE}` });
  await entry.getByText('Accepted').waitFor();
  await entry.getByText('The only one who could take it').waitFor();
  await entry.locator('dl > div', { hasText: 'Without a required skill' }).getByText('Marta Kowalczyk').waitFor();
  await accessible(one, 'the explanation');
  await one.leave();
});

test('an administrator gives skills, lets a topic require one, and chooses the strategy of a queue', async () => {
  const one = await place.open((s) => `/settings/agents/${s.centre.agents.Élodie.id}`, {
    self: 'Lindiwe',
    calm: true,
    before: async ({ centre, ids }) => {
      await centre.put('agent', 'Jonas Berger', { skills: [{ name: 'Tents', level: 1 }] });
      await centre.put('inbox', 'Nordlicht Outdoor', { topics: [{ name: 'Beratung', queue: ids.support }] });
    },
  });
  const { page, centre, ids } = one;
  const saved = async (list, name) => (await centre.config)[list].find((o) => o.name === name);
  const save = async () => {
    await page.keyboard.press('Control+s');
    await page.getByRole('button', { name: 'Discard' }).waitFor({ state: 'detached' });
  };

  const skills = page.getByRole('group', { name: /^Skills/ });
  await skills.getByRole('button', { name: 'Add a skill' }).click();
  await skills.locator('datalist option[value=Tents]').waitFor({ state: 'attached' });
  await page.keyboard.type('Swiss German ');
  await skills.getByLabel('Level of Swiss German').selectOption('4');
  await skills.getByRole('button', { name: 'Add a skill' }).click();
  await page.keyboard.type('swiss german');
  await page.keyboard.press('Control+s');
  await skills.getByText('“swiss german” is in the list twice').waitFor();
  await accessible(one, 'the skills of an agent');
  await skills
    .getByRole('button', { name: /^Remove/ })
    .last()
    .click();
  await save();
  assert.deepEqual((await saved('agents', ELODIE)).skills, [{ name: 'Swiss German', level: 4 }]);
  await page.getByRole('link', { name: 'Agents', exact: true }).last().click();
  await page.getByLabel('Find an agent').fill('tents');
  await page.getByLabel('Select Marta Kowalczyk').waitFor({ state: 'detached' });
  await page.getByLabel('Select Jonas Berger').waitFor();

  await page.goto(`${one.url}/settings/inboxes/${ids.shop}/form`);
  const topic = page.getByRole('group', { name: 'Skills that Beratung requires' });
  await topic.getByRole('button', { name: 'Require a skill' }).click();
  await topic.getByLabel('How long Swiss German is required').selectOption({ value: '120000' });
  await topic.getByLabel('Level of Swiss German').selectOption('5');
  await topic.getByText('No member of Support has Swiss German 5+').waitFor();
  await accessible(one, 'the skills of a topic');
  await save();
  const required = [{ name: 'Swiss German', level: 5, for_ms: 120_000 }];
  assert.deepEqual((await saved('inboxes', 'Nordlicht Outdoor')).topics[0].skills, required);

  // Another change of the topic keeps its skills.
  await page.reload();
  await page.getByLabel('Priority of Beratung').selectOption('high');
  await save();
  const [kept] = (await saved('inboxes', 'Nordlicht Outdoor')).topics;
  assert.deepEqual([kept.priority, kept.skills], ['high', required]);

  // The last agent with a skill loses it while the page is open.
  await topic.getByRole('button', { name: 'Require a skill' }).click();
  await topic.getByLabel('Level of Tents').waitFor();
  await centre.put('agent', 'Jonas Berger', { skills: [] });
  await page.keyboard.press('Control+s');
  await page.locator('.fault', { hasText: 'No agent has the skill Tents.' }).waitFor();
  await page.getByRole('button', { name: 'Discard' }).click();

  await page.goto(`${one.url}/settings/queues/${ids.support}`);
  await page.getByRole('radio', { name: /^Most spare capacity/ }).check();
  await page.getByLabel('Route by language for').fill('90');
  await save();
  const queue = await saved('queues', 'Support');
  assert.deepEqual([queue.strategy, queue.language_skill_ms], ['most_room', 90_000]);

  await page.getByRole('link', { name: 'Audit log' }).click();
  for (const text of ['Swiss German 4', 'Beratung (Swiss German 5+ for 2 min', 'Most spare capacity', '90 seconds'])
    await page.locator('.audit b', { hasText: text }).first().waitFor();
  await one.leave();
});

test('the table of agents and an offer show skills, and the last agent with a required skill is warned about', async () => {
  const one = await place.open('/settings/agents', { self: 'Lindiwe', calm: true, before: asksInGerman });
  const { page, centre, ids } = one;
  const look = async (name, part) => {
    for (const [colorScheme, width] of [
      ['dark', 360],
      ['light', 1440],
    ]) {
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize({ width, height: 900 });
      await part.waitFor();
      await narrow(one, name);
      if (!process.env.SHOTS) continue;
      await part.scrollIntoViewIfNeeded();
      await page.screenshot({ path: `${process.env.SHOTS}/${name}-${colorScheme}.png` });
    }
  };
  const german = page.getByRole('row').filter({ hasText: 'German 4' }).getByRole('link');
  await look('agents', german);
  await german.click();
  const warning = page.getByText('No member of Support has German 3+');
  await page.getByLabel('Level of German').selectOption('2');
  await look('last-skill', warning);
  await page.getByLabel('Level of German').selectOption('3');
  await warning.waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Discard' }).click();

  const { name } = centre.agents.Lindiwe;
  await centre.put('agent', name, {
    skills: [{ name: 'German', level: 5 }],
    queues: [{ queue: ids.support }],
    limit: 3,
  });
  await centre.agents.Lindiwe.connect();
  await centre.agents.Lindiwe.call('presence', { state: 'accepting' });
  await page.goto(`${one.url}/work`);
  await look('offer', page.locator('.offer').getByText('German 3+'));
  await one.leave();
});

test('an agent changes the skills that a conversation requires, and one with a time is dropped', async () => {
  const one = await place.open(conversation, { self: 'Jonas', calm: true, before: asksInGerman });
  const { page, centre, conv } = one;
  await page.getByRole('button', { name: 'Change required skills' }).click();
  assert.equal(await page.getByRole('button', { name: 'Why here?', exact: true }).count(), 0);
  const sheet = page.getByRole('dialog', { name: 'Required skills' });
  await sheet.getByRole('button', { name: 'Require a skill' }).click();
  await page.keyboard.type('Klingon');
  await page.keyboard.press('Enter');
  await sheet.getByText('No agent has the skill Klingon.').waitFor();
  await accessible(one, 'the required skills');
  await sheet.getByLabel('Skill', { exact: true }).last().fill(MARKUP);
  await sheet.getByLabel('Level of German').selectOption('2');
  await sheet.getByRole('button', { name: 'Save' }).click();
  await page.locator('.act', { hasText: `You set the required skills to German 2+, ${MARKUP}.` }).waitFor();
  await page.locator('.props .skill', { hasText: MARKUP }).waitFor();
  await narrow(one, 'a long name');
  assert.equal((await offered(one)).offered_to.name, 'Marta Kowalczyk');

  await page.getByRole('button', { name: 'Change required skills' }).click();
  await sheet.getByLabel('Level of German').selectOption('5');
  await sheet.getByRole('button', { name: 'Save' }).click();
  await page.getByText('No member of Support has German 5+').first().waitFor();

  await centre.agents.Ines.call('set_skills', { conv, skills: [{ name: 'German', level: 4, for_ms: 1_000 }] });
  await page.locator('.act', { hasText: 'German 4+ for 1 sec' }).waitFor();
  await until(async () => (await page.locator('.props .skill').count()) === 0, 'the end of the requirement');
  await one.leave();
});
