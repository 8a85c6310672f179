// A supervisor at the wall: whoever waits too long, and what can be done about it there.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';
import { largeCentre } from './lib/largeCentre.mjs';
import { until } from './lib/listen.mjs';
import { look } from './lib/look.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

/** Moves the centre to a time zone in which it is about noon, so that the whole scene is of today. Returns when that day has begun. */
async function atNoon({ centre }) {
  const now = new Date(centre.now());
  const ahead = 12 - now.getUTCHours();
  const { settings } = await centre.config;
  await centre.agents.Lindiwe.call('put_settings', {
    ...settings,
    zone: `Etc/GMT${ahead > 0 ? '-' : '+'}${Math.abs(ahead)}`,
  }); // the sign of these names is the other way round
  return now.setUTCHours(-ahead, 0, 0, 0);
}

test('everyday: conversations that need action: the longest wait first, taken over and assigned from there', async () => {
  const one = await place.open('/wall', {
    self: 'Ines',
    before: ({ centre }) => centre.put('queue', 'Sales', { reply_ms: 60_000 }),
  });
  const { page, line } = one;
  const feed = page.getByRole('region', { name: /^Needs attention/ });
  const row = (name) => feed.getByRole('listitem').filter({ hasText: name });
  await row('Tomasz').getByText('has been waiting in Sales for longer than 1:00').waitFor();
  await row('Anna-Lena').waitFor();
  const waits = (await feed.locator('li[data-conv^=cnv_]:not(:has(.chip)) > .meta.num').allTextContents())
    .map((text) => text.match(/(\d+):(\d\d)/))
    .map(([, m, s]) => m * 60 + Number(s));
  assert.ok(waits.length >= 2, `${waits.length} rows`);
  assert.deepEqual(
    waits,
    waits.toSorted((a, b) => b - a),
  );
  await row('Anna-Lena').getByText('is waiting for a reply from Marta').waitFor();
  await row('Anna-Lena')
    .getByText(/^\d+:\d\d so far$/)
    .waitFor();
  await accessible(one, 'the wall');

  const assign = row('Tomasz').getByRole('button', { name: 'Assign' });
  await assign.click();
  await page.locator('[role^=menuitem]:focus').waitFor();
  await page.locator('.pmenu-label').first().click();
  await page.keyboard.press('Escape');
  await page.getByRole('menu').waitFor({ state: 'detached' });
  await assign.and(page.locator(':focus')).waitFor();
  await assign.click();
  await page.getByRole('menuitem', { name: /Marta/ }).click();
  await page.getByRole('menuitem', { name: 'Assign over capacity' }).click();
  await page.getByText(/assigned to Marta/).waitFor();
  assert.equal(line.sent('assign').at(-1).conv, one.tomasz);

  await row('Anna-Lena').getByRole('button', { name: 'Take over' }).click();
  await page.waitForURL(`**/c/${one.numbers.anna}?id=${one.anna}`);
  await one.box.and(page.locator(':focus')).waitFor();
  await one.leave();
});

test('ci: breaches of waiting chats show at once, and inboxes that share a queue have their own numbers', async () => {
  const chats = [];
  const one = await place.open('/wall', {
    self: 'Ines',
    calm: true,
    async before({ centre, ids }) {
      const { Lindiwe, Marta, Jonas } = centre.agents;
      for (const agent of [Marta, Jonas]) await agent.call('presence', { state: 'not_accepting' });
      await centre.put('queue', 'Support', { service_level_goal: 90, service_level_ms: 20_000 });
      const outlet = (
        await Lindiwe.call('put_inbox', { name: 'Outlet', queue: ids.support, style: 'live', anonymous: true })
      ).id;
      for (const [name, inbox] of Object.entries({ Ada: ids.shop, Bo: ids.shop, Cy: outlet })) {
        const customer = await centre.customer(inbox);
        const { conv } = await customer.call('start', { text: 'Hello', name, email: `${name}@example.org` });
        chats.push({ customer, conv });
      }
    },
  });
  const { page, centre } = one;
  const support = page.getByRole('row', { name: /^Support/ });
  await support.getByText('nobody online').waitFor();
  await support.getByText('goal: 90% in 20 sec').waitFor();
  await centre.agents.Lindiwe.call('put_policy', { name: 'VIP', first_reply_ms: 10_000, calendar_hours: true });
  for (const { customer, conv } of chats.slice(0, 2)) await customer.call('send', { conv, text: 'Anybody there?' });
  const feed = page.getByRole('region', { name: /^Needs attention/ });
  await feed.getByText('SLA breached: VIP').nth(1).waitFor();
  await page.locator('.kpi.is-bad', { hasText: /^SLA breached[23]/ }).waitFor();
  await support.locator('.chip', { hasText: 'SLA breached' }).waitFor();
  assert.match(await page.locator('.wallq .q-name').first().textContent(), /Support/);
  await accessible(one, 'the live dashboard with breaches');

  await page.getByRole('button', { name: 'By inbox' }).click();
  await page.getByRole('link', { name: '2 waiting in Nordlicht Outdoor' }).waitFor();
  await page.getByRole('link', { name: '1 waiting in Outlet' }).waitFor();
  await page.getByRole('button', { name: 'Table', exact: true }).click();
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: /CSV/ }).click()]);
  assert.match(readFileSync(await file.path(), 'utf8'), /^\uFEFFInbox,Waiting,.*\r\n(.*\r\n)*Outlet,1,/);
  await page.getByRole('combobox', { name: 'Inbox' }).selectOption('Nordlicht Outdoor');
  await page.reload();
  await page.getByRole('link', { name: '2 waiting in Support' }).waitFor();
  await page.getByRole('link', { name: '2 breached in Support' }).click();
  await until(async () => (await page.locator('.arow', { hasText: /Ada|Bo|Cy/ }).count()) === 2, 'the two breaches');
  await one.leave();
});

test('an agent who missed offers is there at once', async () => {
  const one = await place.open('/wall', { self: 'Ines', calm: true });
  const { page } = one;
  await page.locator('.agc').first().waitFor();
  await one.missOffer();
  const tile = page.locator('.agc', { hasText: 'missed offers' });
  await tile.waitFor();
  assert.equal(await tile.evaluate((at) => getComputedStyle(at).animationName), 'none');
  await one.leave();
});

test('a bad rating appears with its comment, and satisfaction with the number of ratings', async () => {
  const one = await place.open('/wall', { self: 'Ines', before: atNoon });
  const { page, centre, customers, anna } = one;
  const figure = page.locator('.kpi', { hasText: 'Satisfaction' });
  await figure.getByText('1 rating today').waitFor();
  await centre.agents.Marta.call('resolve', { conv: anna });
  await customers.anna.call('rate', { conv: anna, score: 'bad', comment: 'I asked twice <b>and</b> still wait' });
  const bad = page.getByRole('region', { name: /^Bad ratings today/ }).getByRole('listitem');
  await bad.getByText('I asked twice <b>and</b> still wait').waitFor();
  assert.match(await bad.textContent(), /Anna-Lena.* gave Marta .* a bad rating/);
  await figure.getByText('2 ratings today').waitFor();
  assert.match(await figure.textContent(), /50%/);
  await figure.getByText('last hour: 50% of 2').waitFor();
  await accessible(one, 'the wall with a bad rating');
  await figure.click();
  await page
    .getByRole('region', { name: 'Satisfaction' })
    .getByRole('row', { name: 'Support 50% – – 1 1 2' })
    .getByRole('button')
    .last()
    .click();
  await page
    .getByRole('region', { name: 'Satisfaction' })
    .getByRole('link', { name: /Anna-Lena/ })
    .waitFor();
  await page.goBack();
  await page.getByRole('link', { name: 'Bad ratings today' }).click();
  await page.getByRole('button', { name: 'Rated today' }).waitFor();
  const list = page.getByRole('region', { name: 'All conversations' });
  await list.getByRole('link', { name: /Anna-Lena.*Rated bad/ }).waitFor();
  assert.equal(await list.getByRole('link').count(), 2);
  await one.leave();
});

test('the service level, and a sound when a queue goes past its limit', async () => {
  const one = await place.open('/wall', {
    self: 'Ines',
    before: (s) => atNoon(s).then(() => s.centre.put('queue', 'Sales', { reply_ms: 3_600_000 })),
    init: () => {
      window.notes = [];
      const start = OscillatorNode.prototype.start;
      OscillatorNode.prototype.start = function (...at) {
        window.notes.push(Math.round(this.frequency.value));
        start.apply(this, at);
      };
    },
  });
  const { page, centre } = one;
  const figure = page.locator('.kpi', { hasText: 'Service level' });
  await figure.getByText(/^last 30 min: \d+%$/).waitFor();
  assert.match(await figure.textContent(), /100%/, 'everybody who has an agent got one at once');
  const sound = page.getByRole('button', { name: 'Play a sound' });
  await sound.click();
  await page
    .locator('button[aria-pressed=true]', { has: page.locator('svg') })
    .and(sound)
    .waitFor();
  await accessible(one, 'the wall with sound');
  await centre.put('queue', 'Sales', { reply_ms: 60_000 });
  await page.waitForFunction(() => window.notes.join().includes('587,494,392'));
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/wall-service.png` });
  await figure.click();
  await page.getByRole('region', { name: 'Service level' }).getByRole('table').waitFor();
  await one.leave();
});

test('today begins at midnight of the centre, on the wall and in what it opens', async () => {
  let midnight;
  // No zone of whole hours has the midnight of this one.
  const one = await place.open('/wall', {
    self: 'Ines',
    timezoneId: 'Asia/Kathmandu',
    before: async (s) => (midnight = await atNoon(s)),
  });
  const { page, line } = one;
  for (const [name, loaded] of [
    ['Service level', /^last 30 min/],
    ['Satisfaction', '1 rating today'],
  ]) {
    const figure = page.locator('.kpi', { hasText: name });
    await figure.getByText(loaded).waitFor();
    const share = await figure.locator('.v').textContent();
    await figure.click();
    assert.equal(await page.locator('.rep-figure .total').textContent(), share);
    await page.goBack();
  }
  const reports = [...line.sent('report'), ...line.sent('reports')];
  const asked = [...reports.map((q) => q.since), ...line.sent('list').flatMap((q) => q.rated_since ?? [])];
  assert.deepEqual(
    [...new Set(asked.filter((at) => at < one.centre.now() - 2 * 3_600_000))],
    [midnight],
    'the later times are those of the last hour',
  );
  await one.leave();
});

for (const older of [false, true])
  test(`pages, search and the CSV file cover all agents${older ? ', at a node of the previous release' : ''}`, async () => {
    const one = await place.open('/wall', {
      self: 'Ines',
      async before(scene, line) {
        await largeCentre(scene, { agents: 70, queues: 3 });
        if (!older) return;
        const unknown = { code: 'unknown_field', message: '' };
        line.refuse.set('hello', (body) => body.short && unknown);
        line.refuse.set('watch', (body) => Object.keys(body).length > 1 && unknown);
        line.refuse.set('short_config', { code: 'unknown_command', message: '' });
      },
    });
    const { page, centre } = one;
    const { agents } = await centre.config;
    const cards = (n) => until(async () => (await page.locator('.agc').count()) === n, `${n} cards`);
    await cards(60);
    await page.getByRole('region', { name: 'Agents' }).getByRole('button', { name: 'Next page' }).click();
    await cards(agents.length - 60);
    await page.getByRole('searchbox', { name: 'Find an agent' }).fill('chloe');
    await cards(7);
    await page.getByRole('button', { name: 'Table', exact: true }).click();
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: /CSV/ }).click(),
    ]);
    const text = readFileSync(await file.path(), 'utf8');
    for (const { name } of agents) assert.ok(text.includes(name), name);
    await one.leave();
  });

for (const locale of ['en', 'de', 'es', 'fr', 'pl', 'ar'])
  test(`the figures of the queues take at most two lines on a laptop, in ${locale}`, async () => {
    const one = await place.open('/wall', {
      self: 'Ines',
      locale,
      viewport: { width: 1360, height: 860 },
      async before(scene) {
        await atNoon(scene);
        await scene.centre.put('queue', 'Support', { service_level_goal: 80, service_level_ms: 20_000 });
        await scene.centre.put('agent', 'Marta Kowalczyk', { limit: 20 });
        if (locale !== 'en') return;
        // A waiting ticket adds a column.
        await scene.centre.put('queue', 'Support', { pull_only: true });
        const customer = await scene.centre.customer(scene.ids.shop);
        await customer.call('ticket', { name: 'Ada', email: 'ada@example.org', subject: 'Boots', text: 'Too small' });
      },
    });
    const remarks = one.page.locator('.wallq td .below');
    await remarks.nth(1).waitFor();
    const lines = await remarks.evaluateAll((all) =>
      all.map((at) => Math.round(at.clientHeight / parseFloat(getComputedStyle(at).lineHeight))),
    );
    const hidden = await one.page.locator('.wallq .wall-scroll').evaluate((at) => at.scrollWidth - at.clientWidth);
    assert.deepEqual([Math.max(...lines), hidden], [1, 0]);
    if (locale === 'en') await look(one, 'wall-laptop');
    await one.leave();
  });

test('the tables of the wall fit a phone', async () => {
  const one = await place.open('/wall?view=table', {
    self: 'Ines',
    before: atNoon,
    viewport: { width: 390, height: 800 },
  });
  await one.page.getByRole('cell', { name: /1 rating today/ }).waitFor();
  assert.ok(
    await one.page.locator('.board').evaluate((at) => at.scrollWidth <= at.clientWidth),
    'the figures are in sight',
  );
  await one.leave();
});

test('a bookmark with a name and queues shows these queues and their agents', async () => {
  const one = await place.open(({ ids }) => `/wall?team=Shop+%3Cteam%3E&queues=${ids.sales}`, { self: 'Ines' });
  const { page, ids } = one;
  const queues = page.getByRole('region', { name: 'Queues' });
  const agents = page.getByRole('region', { name: 'Agents' });
  const alone = async () => {
    await agents.getByText('Marta Kowalczyk').waitFor();
    await queues
      .getByRole('link', { name: /^Sales/ })
      .first()
      .waitFor();
    assert.equal(await queues.getByRole('link', { name: /^Support/ }).count(), 0);
    assert.equal(await agents.getByText('Jonas Berger').count(), 0, 'he answers for Support');
  };
  await alone();
  await page.locator('.kpi', { hasText: 'Satisfaction' }).getByText('no ratings today').waitFor();
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/wall-team.png` });
  await page.reload();
  await page.getByRole('button', { name: 'Shop <team>' }).waitFor();
  await alone();
  const links = () => page.locator('a.kpi').evaluateAll((all) => all.map((a) => a.getAttribute('href')));
  assert.deepEqual(
    (await links()).filter((to) => !to.includes(ids.sales)),
    [],
    'no figure opens more than the team has',
  );
  await page.locator('.kpi', { hasText: 'Free capacity' }).click();
  await page.waitForURL('**/wall?*state=accepting*');
  await page.goto(`${one.url}/wall?queues=${ids.sales},${ids.support}`);
  await page.locator('div.kpi', { hasText: 'Abandoned' }).waitFor();
  assert.deepEqual(
    (await links()).filter((to) => /\/(all|reports)\b/.test(to)),
    [],
    'the sums of two queues open no list of all',
  );
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/wall-teams.png` });
  await one.leave();
});

test('ci: a wall display shows the figures of a queue without signing in, until its link is ended', async () => {
  const one = await place.open('/wall', { self: 'Ines' });
  const { page, context } = one;
  await page.getByRole('button', { name: 'All queues' }).click();
  await page.getByLabel('Title of the display').fill('Shop & Sales');
  await page.getByRole('checkbox', { name: 'Sales' }).check();
  await page.getByRole('button', { name: 'Create link' }).click();
  const address = await page.getByRole('textbox', { name: 'Link for a live dashboard display' }).inputValue();
  await page.getByRole('button', { name: /^Revoke Shop & Sales / }).waitFor();
  await accessible(one, 'a new link for a wall display');
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/wall-link.png` });

  const screen = await context.browser().newContext({ viewport: { width: 1920, height: 1080 }, locale: 'en-GB' });
  const display = await screen.newPage();
  let requests = 0;
  display.on('request', (request) => request.url().endsWith('/api/v1/display') && requests++);
  await display.goto(address);
  await display.getByRole('heading', { name: 'Shop & Sales' }).waitFor();
  await display.getByRole('row', { name: /Sales.* 3 / }).waitFor();
  const [figure, table] = [
    await display.locator('.kpi .v').first().boundingBox(),
    await display.getByRole('table').boundingBox(),
  ];
  assert.ok(
    figure.height > 100 && table.y + table.height > 1000 && table.y + table.height <= 1080,
    'the figures fill the screen',
  );
  await accessible({ page: display }, 'a wall display');
  if (process.env.SHOTS) await display.screenshot({ path: `${process.env.SHOTS}/wall-display.png` });
  await display.setViewportSize({ width: 360, height: 740 });
  await narrow({ page: display }, 'a wall display');
  assert.doesNotMatch(await display.locator('body').textContent(), /Tomasz|Marta/);

  await one.centre.put('queue', 'Sales', { name: 'Orders' });
  await display.getByText('Orders').first().waitFor();
  assert.equal(requests, 1, 'the server has sent the change');

  await page.getByRole('button', { name: /^Revoke / }).click();
  await page.getByRole('button', { name: /^Revoke / }).waitFor({ state: 'detached' });
  await display.getByText('This link no longer works').waitFor();
  await screen.close();
  await one.leave();
});

test('the figures of a queue are those of today, and open as many conversations as they say', async () => {
  const one = await place.open('/wall', {
    self: 'Ines',
    before: async (scene) => {
      await atNoon(scene);
      await scene.customers.tomasz.call('end', { conv: scene.tomasz });
    },
  });
  const { page } = one;
  await page.locator('.kpi', { hasText: /^Abandoned1 of \d/ }).waitFor();
  for (const figure of ['answered', 'abandoned']) {
    const link = page.getByRole('link', { name: new RegExp(`^[1-9]\\d* ${figure} in `) }).first();
    await link.waitFor();
    const n = parseInt(await link.textContent());
    await link.click();
    await until(async () => (await page.locator('.rep-behind li').count()) === n, `${n} ${figure}`);
    await page.goBack();
  }
  await one.leave();
});

test('the figures of yesterday are not on the wall', async () => {
  const one = await place.open('/wall', {
    self: 'Ines',
    before: async ({ centre, customers, tomasz }) => {
      await customers.tomasz.call('end', { conv: tomasz });
      for (const agent of Object.values(centre.agents)) await agent.disconnect();
      await centre.pass(49 * 3_600_000);
      await centre.signIn();
    },
  });
  await one.page.locator('.kpi', { hasText: /^Abandoned0 of 0/ }).waitFor();
  await one.page.getByRole('link', { name: '0 answered in Support' }).waitFor();
  await one.leave();
});

test('a supervisor sets a threshold, and is alerted on the wall and on other pages', async () => {
  const one = await place.open('/wall', { self: 'Ines' });
  const { page, centre } = one;
  await page.getByRole('button', { name: 'Alert thresholds' }).click();
  await page.getByRole('menuitem', { name: 'Sales' }).click();
  await page.getByLabel('Queue size alert').fill('3');
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/thresholds.png` });
  await page.getByRole('button', { name: /^Save/ }).click();
  const words = 'Sales: 3 waiting. The threshold is 3.';
  await page.getByText(words).first().waitFor();
  await page.getByRole('button', { name: 'Live dashboard', exact: true }).click();
  const alert = page.getByRole('region', { name: 'Needs attention' }).getByText(words);
  await alert.waitFor();
  await page.locator('.kpi.is-bad', { hasText: /^Waiting.*alert: Sales/ }).waitFor();
  await accessible(one, 'the wall with an alert');
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/wall-alert.png` });
  await centre.put('queue', 'Sales', { alert_waiting: 4, alert_service_level: 1 });
  await alert.waitFor({ state: 'detached' });
  await one.leave();
});

test('tickets have an age, and old ones are named; a closed queue is one line without an alarm', async () => {
  const one = await place.open('/wall', {
    self: 'Ines',
    before: async ({ centre, ids }) => {
      const jana = await centre.customer(ids.shop);
      await jana.call('ticket', { email: 'jana@example.org', subject: 'Tent', text: 'Is it back in stock?' });
      for (const agent of Object.values(centre.agents)) await agent.disconnect();
      await centre.pass(25 * 3_600_000);
      await centre.signIn();
      for (const name of ['Marta', 'Ines']) await centre.agents[name].connect();
    },
  });
  const { page, centre } = one;
  const feed = page.getByRole('region', { name: /^Needs attention/ });
  await feed
    .getByRole('listitem')
    .filter({ hasText: 'jana@example.org is waiting for a reply to a ticket in Support.' })
    .waitFor();
  await page
    .locator('.kpi', { hasText: 'Tickets' })
    .getByText(/oldest 25:\d\d h/)
    .waitFor();
  await accessible(one, 'the wall with an old ticket');
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/wall-tickets.png` });
  await narrow(one, 'the wall with an old ticket');

  for (const [name, agent] of Object.entries(centre.agents))
    if (name !== 'Ines') await agent.disconnect().catch(() => {});
  const breached = page.locator('.kpi.is-bad', { hasText: /^SLA breached/ });
  await breached.waitFor();
  const never = { zone: 'UTC', week: {}, holidays: [] };
  for (const queue of ['Support', 'Sales']) await centre.put('queue', queue, { hours: never });
  await feed.getByText(/^Support is closed: \d+ waiting/).waitFor();
  await feed.getByText(/^Sales is closed: \d+ waiting/).waitFor(); // it may come with the next push
  await feed.getByText(/jana@example.org/).waitFor({ state: 'detached' });
  await breached.waitFor({ state: 'detached' }); // its figure comes with a list, and not with the queues
  assert.deepEqual(await page.locator('.kpi.is-bad').allTextContents(), []);
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/wall-closed.png` });
  await one.leave();
});
