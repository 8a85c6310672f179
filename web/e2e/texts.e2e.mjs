// Whatever somebody types arrives as typed, and nothing of it runs.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { payloads } from './lib/payloads.mjs';
import { administrator, key, stranger } from './lib/rest.mjs';
import { ANNA } from './lib/visitor.mjs';

const NAUGHTY = payloads('naughty.txt');
const LONG = Array.from({ length: 250 }, (_, i) => `${String(i).padStart(4, '0')} Zeile ü 😀 ${'x'.repeat(22)}\n`)
  .join('')
  .slice(0, 9990);
const GOOD = {
  emoji: '👩‍👩‍👧‍👦 🇩🇪 👍🏽 1️⃣ ❤️‍🔥 text behind',
  'line breaks': 'first\n\n  third, two blanks before\n\ttab\nlast',
  'right to left': 'צמיד 12 ₪ — هل يصل يوم الجمعة؟ (نعم)',
  mixed: 'Order NO-20931 «صُنع في البرتغال» ist da',
  combining: 'Z͑ͫ̓ͪ̂ͫ̽͏̴̙̤̞͉a̶l̷g̸o̵ and é beside é',
};

/** Those that are a name: so long at most, and nothing at their ends that a field may cut off. */
const names = (most) => NAUGHTY.filter((n) => [...n].length <= most && n.trim() === n);
/** As many lines as fit; markup stands first. */
const filled = (most) => names(most).reduce((all, line) => (all.length + line.length < most ? `${all}\n${line}` : all));

let place;
let admin;
let anna;
let marta;

before(async () => {
  place = await centre();
  admin = await administrator(place.demo);
  ({ anna, marta } = await place.conversation({ marta: { viewport: { width: 1360, height: 1000 } } }));
});
after(() => place.close());

/** The newest line on the other side, as it stands in the page. */
const last = async (one) => (await one.lines()).at(-1);

for (const [name, text] of Object.entries(GOOD)) {
  test(`${name}, both ways`, async () => {
    await anna.say(text);
    await until(async () => (await last(marta)) === text, `${name} at the agent's`);
    assert.equal(await last(anna), text);
    await marta.say(text);
    await until(async () => (await anna.lines()).filter((l) => l === text).length === 2, `${name} at the customer's`);
  });
}

test('10,000 characters pasted at once, both ways; one more is refused in words', async () => {
  const text = LONG + '…'.repeat(10_000 - [...LONG].length);
  assert.equal([...text].length, 10_000);
  await paste(anna, anna.box, text);
  await anna.frame.getByText(/10.000 of 10.000 characters/).waitFor();
  await anna.box.press('Enter');
  await until(async () => (await last(marta)) === text, 'all of it at the agent’s');
  await marta.page.getByRole('tab', { name: 'Reply' }).click();
  await paste(marta, marta.box, `${text}!`);
  await marta.page.getByText(/10.001 of 10.000/).waitFor();
  assert.equal(await marta.page.getByRole('button', { name: /^Send/ }).isDisabled(), true);
  await marta.box.press('Enter');
  await marta.page.getByText('This is too long for one message').waitFor();
  await marta.say(text);
  await until(async () => (await anna.lines()).filter((l) => l === text).length === 2, 'all of it at the customer’s');
});

async function paste({ page }, box, text) {
  await box.fill('');
  await box.focus();
  await page.keyboard.insertText(text);
}

test('naughty strings as messages and notes', async () => {
  const plain = NAUGHTY.map((text) => text.replaceAll(/`([^`]+)`/g, '$1').trim()); // code is shown without its marks
  for (const text of NAUGHTY) await anna.say(text);
  await until(async () => (await last(marta)) === plain.at(-1), 'the last naughty line');
  assert.deepEqual((await anna.lines()).slice(-plain.length), plain);
  const seen = await gather(marta, '.log .m .b', plain);
  assert.deepEqual(
    plain.filter((text) => !seen.has(text)),
    [],
  );
  await marta.page.getByRole('tab', { name: 'Note' }).click();
  for (const text of NAUGHTY) {
    await marta.box.fill(text);
    await marta.box.press('Enter');
  }
  await until(async () => (await marta.notes()).at(-1) === plain.at(-1), 'the last note');
  const notes = await gather(marta, '.log .nt .txt', plain);
  assert.deepEqual(
    plain.filter((text) => !notes.has(text)),
    [],
  );
});

/** Only what is near the window is in the page: reads while scrolling from the end upward. */
async function gather({ page }, selector, wanted) {
  const seen = new Set();
  for (let i = 0; i < 200 && wanted.some((text) => !seen.has(text)); i++) {
    for (const text of await page.locator(selector).allTextContents()) seen.add(text);
    const more = await page.locator('.log').evaluate((log) => {
      const earlier = log.scrollTop;
      log.dispatchEvent(new WheelEvent('wheel', { bubbles: true })); // only a person's scrolling leaves the end
      log.scrollTop -= log.clientHeight * 0.8;
      return log.scrollTop !== earlier;
    });
    if (!more && i > 60) break;
    await page.waitForTimeout(30);
  }
  await page.locator('.log').evaluate((log) => (log.scrollTop = log.scrollHeight));
  return seen;
}

test('naughty strings as names, in the list, on the card and in the queue', async () => {
  const { inboxes, agents } = await admin.call('config');
  const shop = inboxes.find((i) => !i.anonymous).id;
  const agent = agents.find((a) => a.name === 'Jonas Berger').id;
  const jonas = await place.agent(1, { viewport: { width: 1360, height: 1000 } });
  await jonas.stands('Away'); // connected: who is not is given nothing
  const all = names(200);
  for (const name of all) {
    const { conv } = await stranger(place.demo.base, shop)('start', { name, email: 'x@example.org', text: name });
    await admin.call('assign', { conv, agent, forced: true });
  }
  await until(async () => (await jonas.page.locator('a.cv').count()) >= all.length, 'all of them in the list');
  const there = new Set(await jonas.page.locator('a.cv .nm').allTextContents());
  assert.deepEqual(
    all.filter((n) => !there.has(n)),
    [],
  );
  const worst = all.find((n) => n.includes('<script>'));
  await jonas.page
    .locator('a.cv')
    .filter({ has: jonas.page.locator('.nm').getByText(worst, { exact: true }) })
    .click();
  await jonas.page.getByRole('heading', { level: 1 }).filter({ hasText: worst }).waitFor();
  await jonas.page.locator('.cust h2').first().filter({ hasText: worst }).waitFor();
});

/** Waits until every one of those stands there as it was typed; where a page cuts it, its tooltip has it whole. */
async function shown(locator, wanted, what, nextPage) {
  let missing = wanted;
  await until(async () => {
    const there = new Set(await locator.evaluateAll((all) => all.flatMap((one) => [one.textContent, one.title])));
    missing = (nextPage ? missing : wanted).filter((text) => !there.has(text));
    if (missing.length > 0 && there.size > 0 && (await nextPage?.isEnabled())) await nextPage.click();
    return missing.length === 0;
  }, what).catch(() => assert.deepEqual(missing, [], what));
}

test('naughty strings as names of files, both ways', async () => {
  // The server takes folders and invisible characters away.
  const all = names(100)
    .filter((n) => /[<"'{$&]/.test(n) && !/[/\\]/.test(n))
    .slice(0, 10)
    .map((n) => `${n}.txt`);
  for (const [one, other] of [
    [anna, marta],
    [marta, anna],
  ]) {
    await one.attach(
      all.map((name, i) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(`${i} of ${one === anna}`) })),
    );
    await one.say(`Files of ${one === anna ? 'Anna' : 'Marta'}`);
    // Nothing goes before its files are up.
    await until(async () => (await one.box.inputValue()) === '' || (await one.box.press('Enter')), 'it is sent');
    await other.line('Files of').last().waitFor();
  }
  await shown(marta.page.locator('.log .fl .ends'), all, 'all names at the agent’s');
  await shown(anna.frame.locator('.wb .filerow .ends'), all, 'all names at the customer’s');
});

test('naughty strings as what an administrator enters: queues, agents, breaks', async () => {
  const { settings, queues } = await admin.call('config');
  const all = names(200);
  for (const [i, name] of all.entries()) {
    const id = key().replaceAll('-', '');
    await admin.call('put_queue', { id: `que_${id}`, name, pool: queues[0].pool });
    await admin.call('put_agent', { id: `agt_${id}`, name, login: `naughty${i}`, role: 'agent', limit: -1 });
  }
  const breaks = names(100).slice(0, 50);
  await admin.call('put_settings', { ...settings, break_reasons: breaks });
  const ines = await place.supervisor();
  await shown(
    ines.page.locator('.wallq .q-name .cut'),
    all,
    'every queue on the wall',
    ines.page.locator('.wallq').getByRole('button', { name: 'Next page' }),
  );
  await shown(
    ines.page.locator('.agc .nm'),
    all,
    'every agent on the wall',
    ines.page.locator('.agents').getByRole('button', { name: 'Next page' }),
  );
  await ines.page.locator('button.me').click();
  await shown(
    ines.page.getByRole('menuitemradio').locator('.grow'),
    breaks.map((name) => `Break, ${name}`),
    'every break',
  );
});

test('naughty strings as what greets a visitor, who says it, and what is said at the end', async () => {
  const [name] = NAUGHTY;
  const { settings, agents, queues, inboxes } = await admin.call('config');
  const says = agents.find((a) => a.name === 'Marta Kowalczyk');
  await admin.call('put_settings', { ...settings, name });
  await admin.call('put_agent', { ...says, name });
  const greeting = NAUGHTY.join('\n');
  const proactive = filled(300);
  const { queue } = inboxes.find((i) => i.name === 'Nordlicht Outdoor');
  await admin.call('put_queue', { ...queues.find((q) => q.id === queue), greeting });
  await admin.changeInbox('Nordlicht Outdoor', { proactive, proactive_agent: says.id });
  const one = await place.visitor();
  const card = one.page.getByRole('status', { name, exact: true });
  await shown(card.locator('p'), [proactive], 'the card on the shop’s page');
  await card.getByRole('button', { name: 'Answer' }).click();
  await shown(one.frame.locator('.w *'), [name], 'the centre’s name');
  await one.begin({ ...ANNA, name: 'Bo', text: 'Yes' });
  await marta.accept('Bo');
  await one.with(name);
  await shown(one.frame.locator('.w *'), [proactive, greeting], 'the customer sees what greeted them');
  await shown(marta.page.locator('.log *'), [proactive, greeting], 'and so does the agent');
  await marta.say('Good'); // nobody rates silence
  await one.line('Good').waitFor();
  await marta.resolve();
  const comment = filled(2000);
  await one.rate('Bad', comment);
  await shown(marta.page.locator('.cust p'), [`“${comment}”`], 'the comment of the rating');
});
