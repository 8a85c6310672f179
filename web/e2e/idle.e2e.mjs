// Pages that stay open send no reads, and still show what others change.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { desk, talk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';
import { settled } from './lib/settled.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

/** These commands only tell the server that the page is still there, and what it has received. */
const NO_READS = new Set(['ping', 'viewing', 'marks']);
/** It is shorter than the time for which a page waits for the answer to a ping. */
const STEP_MS = 4_000;

/** Lets time pass on the fake clock of a page. */
async function pass({ page, line }, ms) {
  for (let passed = 0; passed < ms; passed += STEP_MS) {
    await page.clock.fastForward(STEP_MS);
    await until(line.answered, 'the answers');
  }
}

const setVisibility = (page, value) =>
  page.evaluate((state) => {
    Object.defineProperty(document, 'visibilityState', { value: state, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
  }, value);

/** Opens a page with a fake clock, and hides it for long enough to pause. */
async function openHidden(one, path, loaded) {
  await one.page.goto(one.url + path);
  await one.page.locator(loaded).first().waitFor();
  await settled(one.page, one.line);
  await setVisibility(one.page, 'hidden');
  await pass(one, 36_000);
}

/** Opens a page with a fake clock, and returns the commands that it sends in 70 idle seconds and on getting the focus. */
async function sentWhileIdle({ page, line, url }, path, loaded) {
  await page.goto(url + path);
  await page.locator(loaded).first().waitFor();
  await settled(page, line);
  await pass({ page, line }, 2 * STEP_MS);
  const from = line.said.length;
  await page.evaluate(() => {
    document.dispatchEvent(new Event('visibilitychange'));
    window.dispatchEvent(new Event('focus'));
  });
  await pass({ page, line }, 70_000);
  return line.said.slice(from).filter(({ cmd }) => !NO_READS.has(cmd));
}

/** Gives the centre a zone in which it is noon, because the wall subscribes to the next day at midnight. */
async function noon({ centre }) {
  const behind = new Date().getUTCHours() - 12;
  const zone = `Etc/GMT${behind < 0 ? '' : '+'}${behind}`;
  await centre.agents.Lindiwe.call('put_settings', { ...(await centre.config).settings, zone });
}

test('the idle pages of an agent send no reads', async () => {
  const one = await place.open('/me', { past: true });
  await one.page.clock.install();
  assert.deepEqual(await sentWhileIdle(one, '/work', 'a.cv'), []);
  assert.deepEqual(await sentWhileIdle(one, talk('anna')(one), 'text=Wrong size of hiking boots'), []);
  assert.deepEqual(await sentWhileIdle(one, `/queues/${one.ids.sales}`, '.qrow'), []);
  await one.leave();
});

test('an idle wall and idle settings send no reads', async () => {
  const one = await place.open('/me', { self: 'Lindiwe', before: noon });
  await one.page.clock.install();
  assert.deepEqual(await sentWhileIdle(one, '/wall', '.agc'), []);
  assert.deepEqual(await sentWhileIdle(one, '/settings/queues', 'main >> text=Sales'), []);
  await one.leave();
});

test('ci: an open page gets a new label, time zone, canned response and view, also after a reconnect', async () => {
  const one = await place.open(talk('anna'), { timezoneId: 'UTC' });
  const { page, line, centre } = one;
  const { Lindiwe } = centre.agents;
  await page.getByRole('button', { name: 'Change labels' }).last().click();
  await centre.put('label', 'Warranty', {});
  await page.getByRole('option', { name: 'Warranty' }).waitFor();
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: 'Set status' }).click();
  await page.getByRole('menuitem', { name: 'Snooze' }).click();
  await page.getByRole('button', { name: /^Until tomorrow.*9:00/ }).waitFor();
  await Lindiwe.call('put_settings', { ...(await centre.config).settings, zone: 'Asia/Kolkata' });
  await page.getByRole('button', { name: /^Until tomorrow.*3:30/ }).waitFor();
  await page.keyboard.press('Escape');

  await one.box.pressSequentially('/warr');
  await until(() => line.sent('answers').length > 0 && line.answered(), 'the responses');
  line.cut();
  await until(() => line.sent('views').length === 2 && line.answered(), 'the renewal');
  await Lindiwe.call('put_answer', { short: 'warranty', text: 'It lasts two years.', scope: 'everyone' });
  await page.getByRole('option', { name: /two years/ }).waitFor();
  await Lindiwe.call('put_view', { name: 'Open ones', query: 'status=open', shared: true });
  await page.getByRole('link', { name: 'Open ones' }).waitFor();
  await one.leave();
});

test('ci: a hidden tab follows only its conversations, and catches up when it is shown', async () => {
  const one = await place.open('/me', { past: true });
  const { page, line, centre } = one;
  const { Lindiwe } = centre.agents;
  await page.clock.install();
  await openHidden(one, talk('anna')(one), 'text=Wrong size of hiking boots');
  await until(() => line.sent('unwatch').some(({ view }) => view === 'queues'), 'the pause');
  const from = line.said.length;
  line.cut();
  const renewed = () => line.said.slice(from).filter(({ cmd }) => cmd === 'subscribe' || cmd === 'watch');
  await until(() => renewed().length > 0 && line.answered(), 'the new connection');
  for (const { body } of renewed()) assert.ok(body.body?.parked || body.only_removals, JSON.stringify(body));

  await Lindiwe.call('put_view', { name: 'Open ones', query: 'status=open', shared: true });
  await Lindiwe.call('note', { conv: one.anna, text: 'Offer her a voucher' });
  await page.locator('.log').getByText('Offer her a voucher').waitFor();
  await setVisibility(page, 'visible');
  await page.getByRole('link', { name: 'Open ones' }).waitFor();
  assert.ok(renewed().some(({ body }) => body.view === 'queues'));
  for (const { cmd, body } of renewed()) assert.ok(cmd === 'watch' || body.version, JSON.stringify(body));
  await one.leave();
});

test('a hidden wall keeps what its alerts need', async () => {
  const one = await place.open('/me', { self: 'Lindiwe', before: noon });
  const { page, line } = one;
  await page.clock.install();
  await openHidden(one, '/wall?sound=1', '.agc');
  assert.deepEqual(line.sent('unwatch'), []);
  await openHidden(one, '/wall', '.agc');
  await until(() => line.sent('unwatch').length > 0, 'the pause');
  await setVisibility(page, 'visible');
  await page.locator('.agc').first().waitFor();
  assert.deepEqual(line.sent('unwatch'), [{ view: 'agents' }]);
  await one.leave();
});

test('what is erased leaves the open card and the list of customers', async () => {
  const one = await place.open(talk('anna'), { past: true });
  const { page, centre } = one;
  const { Ines } = centre.agents;
  const earlier = page.getByRole('region', { name: 'Customer card' }).getByText('Invoice for the company');
  await earlier.waitFor();
  const contactOf = async (conv) => (await Ines.call('view', { conv })).row.contact;
  const { conversations } = await Ines.call('card', { contact: await contactOf(one.anna) });
  await Ines.call('erase', { conv: conversations.at(-1).conv });
  await earlier.waitFor({ state: 'detached' });

  await page.goto(`${one.url}/contacts`);
  await page.getByText('Lucía Fernández').waitFor();
  await Ines.call('erase', { contact: await contactOf(one.done) });
  await page.getByText('Lucía Fernández').waitFor({ state: 'detached' });
  await one.leave();
});

test('pages work at a node of 0.3.0, which has no subscriptions', async () => {
  const one = await place.open('/work', {
    self: 'Ines',
    before(_, line) {
      const newField = (body) =>
        (body.part || body.parked || body.returns_to) && { code: 'unknown_field', message: '' };
      line.refuse.set('subscribe', { code: 'unknown_command', message: '' });
      line.refuse.set('list', newField).set('short_config', newField);
    },
  });
  const { page } = one;
  await page.goto(`${one.url}/home`);
  await page.locator('main .empty').waitFor();
  await page.goto(`${one.url}/wall`);
  await page.locator('.agc').first().waitFor();
  await page.goto(`${one.url}/all`);
  await page.getByText('Priya Raghunathan').waitFor();
  await one.begins('ada', one.ids.shop, 'Hello', { name: 'Ada Byron' });
  await page.getByText('Ada Byron').waitFor();
  await one.leave();
});

test('a conversation comes back to its page when the agent joins its queue again', async () => {
  const one = await place.open(({ ids }) => `/queues/${ids.sales}`);
  const { page, centre } = one;
  const { agents } = await centre.config;
  const member = { queue: one.ids.sales, agent: agents.find((a) => a.name.startsWith('Marta')).id };
  await centre.put('agent', 'Noor', { role: 'agent', login: 'noor', queues: [{ queue: one.ids.sales }] });
  await page.locator('.qrow .cut').first().click();
  await page.locator('.thead').waitFor();
  await centre.agents.Lindiwe.call('put_member', { ...member, gone: true });
  await page.getByText(/is no longer available to you/).waitFor();
  await centre.agents.Lindiwe.call('put_member', member);
  await page.locator('.thead').waitFor();
  await one.leave();
});
