// Teams: an administrator makes one, and uses it on the wall, in a list, in a report and in a note.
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

test('ci: a team is made in the settings, and chosen on the wall, in lists, in reports and in a note', async () => {
  const one = await place.open('/settings/teams', {
    self: 'Lindiwe',
    before: ({ centre: { agents } }) =>
      agents.Lindiwe.call('put_team', { name: 'Days', members: [agents.Jonas.id, agents.Marta.id] }),
  });
  const { page, centre } = one;
  const check = async (name) => {
    await accessible(one, name);
    if (!process.env.SHOTS) return;
    const size = page.viewportSize();
    await page.screenshot({ path: `${process.env.SHOTS}/teams-${name}.png` });
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.setViewportSize({ width: 390, height: 800 });
    await narrow(one, name);
    await page.screenshot({ path: `${process.env.SHOTS}/teams-${name}-phone.png` });
    await page.emulateMedia({ colorScheme: 'light' });
    await page.setViewportSize(size);
  };
  await page.getByRole('button', { name: 'New team' }).click();
  await page.getByLabel('Team name').fill('days');
  await page.getByLabel('Add supervisor').selectOption({ label: 'Lindiwe Nkosi' });
  await page.getByLabel('Add agents from a queue').selectOption({ label: 'Sales' });
  await page.getByRole('button', { name: /^Save/ }).click();
  await page.getByText('Another team has this name').first().waitFor();
  await page.getByLabel('Team name').fill(' Night shift ');
  await page.getByRole('button', { name: /^Save/ }).click();
  await page.getByText('1 change saved').waitFor();
  const team = page.url().split('/').at(-1);
  assert.equal((await centre.config).teams.find(({ id }) => id === team).name, 'Night shift');
  await page.getByLabel('Add member').selectOption({ label: 'Jonas Berger' });
  await page.getByRole('button', { name: '1 change' }).click();
  await page.getByText('…, Jonas Berger').waitFor();
  await check('settings');
  await page.getByRole('button', { name: 'Remove Jonas Berger' }).click();
  await page.getByRole('link', { name: 'Teams', exact: true }).first().click();
  await page.getByRole('row', { name: /Night shift.*Lindiwe Nkosi/ }).waitFor();
  await check('list');

  await page.goto(`${one.url}/wall`);
  const agents = page.getByRole('region', { name: 'Agents' });
  await agents.getByText('Jonas Berger').waitFor();
  await page.getByRole('button', { name: 'All queues' }).click();
  const choices = page.locator('.wteams li');
  await choices.nth(2).waitFor();
  assert.match((await choices.allTextContents()).join(), /^All queues.*,Night shift your team,Days/);
  await check('choice');
  await choices.getByText('Night shift').click();
  await page.waitForURL(`**/wall?team=${team}`);
  await page.reload();
  await agents.getByText('Marta Kowalczyk').waitFor();
  assert.equal(await agents.getByText('Jonas Berger').count(), 0);
  await page.getByRole('region', { name: 'Queues' }).getByText('Sales').first().waitFor();
  await check('wall');
  const { teams } = await centre.agents.Lindiwe.call('config');
  const night = teams.find(({ id }) => id === team);
  await centre.agents.Lindiwe.call('put_team', { ...night, members: [...night.members, centre.agents.Jonas.id] });
  await agents.getByText('Jonas Berger').waitFor();
  await centre.agents.Lindiwe.call('put_team', { ...night, name: 'Owls' });
  await page.getByRole('button', { name: 'Owls' }).waitFor();
  await centre.agents.Lindiwe.call('put_team', night);
  await agents.getByText('Jonas Berger').waitFor({ state: 'detached' });

  await page.locator('a.kpi', { hasText: 'With agents' }).click();
  await page.getByRole('button', { name: 'Night shift' }).waitFor();
  await page.getByText('Marta Kowalczyk, Support').first().waitFor();
  assert.equal(one.line.sent('list').findLast((q) => q.status === 'open').team, team);
  await check('conversations');

  await page.goto(`${one.url}/reports?figure=first_response&by=team`);
  await page.getByRole('row', { name: /^Days/ }).waitFor();
  await page.getByRole('combobox', { name: /^Team/ }).selectOption({ label: 'Night shift' });
  await page.getByRole('row', { name: /^Days/ }).waitFor({ state: 'detached' });
  await page.getByRole('row', { name: /^Night shift/ }).waitFor();
  await check('report');
  const earlier = one.line.sent('reports').length;
  await page.getByRole('link', { name: 'Overview' }).click();
  await page.locator('.ov-main').waitFor();
  await page
    .getByRole('region', { name: 'Agents' })
    .getByRole('row', { name: /^Marta/ })
    .waitFor();
  assert.equal(await page.locator('.ov [role=alert]').count(), 0);
  assert.deepEqual(
    new Set(
      one.line
        .sent('reports')
        .slice(earlier)
        .map((body) => body.team),
    ),
    new Set([team]),
  );
  await check('overview');

  await page.goto(`${one.url}/c/${one.numbers.tomasz}`);
  await one.box.pressSequentially('Please look, @Da');
  await page.getByRole('option', { name: /Days/ }).click();
  await page.getByText(/Not in Sales: Jonas Berger/).waitFor();
  await check('note');
  await one.box.press('Enter');
  const note = async () =>
    (await centre.agents.Jonas.call('history', { conv: one.tomasz }).catch(() => ({ events: [] }))).events.at(-1);
  await until(async () => (await note())?.body.mentions?.[0].name === 'Days', 'the member reads the note');
  await page.getByText('Please look, @Days').first().waitFor();

  await centre.agents.Lindiwe.call('put_team', { ...night, archived: true });
  await page.goto(`${one.url}/all?team=${team}`);
  await page.getByRole('button', { name: 'Archived team' }).waitFor();
  await one.leave();
});

test('a supervisor without queues works with a team that the console does not know yet', async () => {
  const one = await place.open('/wall', {
    self: 'Ines',
    async before({ centre, ids }) {
      const { Lindiwe, Ines, Marta } = centre.agents;
      const members = [Marta.id];
      for (let n = 0; n < 210; n++) {
        const agent = { name: `Temp ${n}`, login: `temp${n}`, role: 'agent', queues: [{ queue: ids.support }] };
        members.push((await Lindiwe.call('put_agent', agent)).id);
      }
      await centre.put('agent', 'Ines Vogt', { access: 'own_queues', queues: [] });
      await Lindiwe.call('put_team', { name: 'Temps', members, supervisors: [Ines.id] });
    },
  });
  const { page } = one;
  const agents = page.getByRole('region', { name: 'Agents' });
  await agents.getByText('Marta Kowalczyk').waitFor();
  await agents.getByText(/of 211/).waitFor();
  await page.getByText('You do not have access to these queues, so').waitFor();
  await page.locator('.kpi', { hasText: 'Service level' }).getByText('no access').waitFor();
  await page
    .locator('.feeds')
    .getByText(/^Anna-Lena/)
    .first()
    .waitFor();
  await page.locator('.kpi', { hasText: 'Satisfaction' }).getByText('1 rating today').waitFor();
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/teams-limited.png` });
  await page.getByRole('button', { name: 'Temps' }).click();
  await page.getByRole('button', { name: 'All queues' }).click();
  await agents.getByText('Jonas Berger').waitFor();
  await page.locator('a.nav[href="/wall"]').click();
  await agents.getByText(/of 211/).waitFor();
  await page.locator('a.kpi', { hasText: 'With agents' }).click();
  await page.getByRole('link', { name: /Jürgen/ }).click();
  await page.getByText('Which shoe size did the parcel contain?').last().waitFor();
  await one.box.fill('For @Temps to check');
  await one.box.press('Enter');
  await page
    .getByText(/up to 50 members/)
    .first()
    .waitFor();
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/teams-refused.png` });
  await page.getByRole('link', { name: 'Reports' }).click();
  await page.getByText('You do not have access to the queues of this report.').waitFor();
  assert.equal(await page.locator('.ov').count(), 0, 'zeros would be wrong');
  await page.getByRole('link', { name: 'Show your team’s overview' }).click();
  await page.getByRole('row', { name: /^Marta/ }).waitFor();
  await one.leave();
});
