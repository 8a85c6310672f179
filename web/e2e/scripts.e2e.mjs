// Texts that try to run a script, wherever somebody can enter a text. Nothing runs, and no content policy has to stop it:
// place.close() fails on every dialog and on every line in a browser's console.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { payloads } from './lib/payloads.mjs';
import { administrator, key, stranger } from './lib/rest.mjs';

const SCRIPTS = [...payloads('scripts.txt'), ...payloads('naughty.txt')];

/** The payloads in texts of at most so many characters, and so many lines. */
function packed(most, lines, between = '\n') {
  const out = [];
  let n = 0;
  for (const one of SCRIPTS.filter((s) => [...s].length <= most && s.trim() === s)) {
    const joined = `${out.at(-1)}${between}${one}`;
    if (n > 0 && n < lines && [...joined].length <= most) out[out.length - 1] = joined;
    else [n] = [0, out.push(one)];
    n++;
  }
  return out;
}

let place;
let admin;
let anna;
let marta;
let conv;

before(async () => {
  place = await centre();
  admin = await administrator(place.demo);
  ({ anna, marta } = await place.conversation({ marta: { viewport: { width: 1360, height: 1000 } } }));
  conv = /cnv_\w+/.exec(marta.page.url())[0];
});
after(() => place.close());

/** Reads the whole timeline from its end to its start, because only the rows near the window are in the page. */
async function readAll({ page }) {
  for (let still = 0; still < 10;) {
    const moved = await page.locator('.log').evaluate((log) => {
      const earlier = log.scrollTop;
      log.dispatchEvent(new WheelEvent('wheel', { bubbles: true })); // only a person's scrolling leaves the end
      log.scrollTop -= log.clientHeight * 0.8;
      return log.scrollTop !== earlier;
    });
    still = moved ? 0 : still + 1;
    await page.waitForTimeout(25);
  }
  await page.locator('.log').evaluate((log) => (log.scrollTop = log.scrollHeight));
}

test('in messages of both sides, and in notes', async () => {
  const texts = packed(9000, 40);
  for (const text of texts) await anna.say(text);
  for (const text of texts) await marta.say(text);
  await marta.say('The last one');
  await anna.line('The last one').waitFor();
  for (const text of texts) await marta.note(text);
  await until(async () => (await marta.notes()).length > 0, 'notes');
  await readAll(marta);
  const links = (locator) =>
    locator.evaluateAll((all) =>
      all.map((a) => a.getAttribute('href')).filter((href) => !/^(https?:\/\/|mailto:|tel:)/.test(href)),
    );
  assert.deepEqual(await links(anna.frame.locator('.wb a[href]')), []);
  assert.deepEqual(await links(marta.page.locator('.log .b a[href], .log .txt a[href]')), []);
});

test('in labels and attributes', async () => {
  const labels = [...new Map(packed(50, 1).map((name) => [name.toLowerCase(), name])).values()].slice(0, 50);
  const ids = labels.map(() => `lbl_${key().replaceAll('-', '')}`);
  for (const [i, name] of labels.entries())
    await admin.call('put_label', { id: ids[i], name, group: name, color: 'red' });
  await admin.call('label', { conv, add: ids });
  const values = {};
  for (const [i, text] of packed(900, 40, ' ').entries()) {
    values[`x${i}`] = text;
    await admin.call('put_attribute', {
      id: `att_${key().replaceAll('-', '')}`,
      key: `x${i}`,
      name: labels[i],
      type: 'text',
      subject: 'conversation',
    });
  }
  await admin.call('set_attributes', { conv, values });
  await marta.page.reload(); // a page reads the names of labels once
  await until(async () => (await marta.page.locator('.cust .lb').count()) >= labels.length, 'the labels in the card');
  await until(
    async () =>
      (await marta.page.locator('.cust input').evaluateAll((all) => all.map((one) => one.value))).includes(values.x0),
    'the attributes in the card',
  );
});

test('in names, in the list and in the conversations', async () => {
  const { inboxes, agents } = await admin.call('config');
  const shop = inboxes.find((i) => !i.anonymous).id;
  const agent = agents.find((a) => a.name === 'Marta Kowalczyk').id;
  const all = packed(200, 20, ' ').filter((name) => !/\p{Cc}/u.test(name));
  for (const name of all) {
    const { conv: id } = await stranger(place.demo.base, shop)('start', { name, email: 'x@example.org', text: name });
    await admin.call('assign', { conv: id, agent, forced: true });
  }
  await until(async () => (await marta.page.locator('a.cv').count()) > all.length, 'all of them in the list');
  for (const name of all.slice(0, 20)) {
    await marta.page
      .locator('a.cv')
      .filter({ has: marta.page.locator('.nm').getByText(name, { exact: true }) })
      .click();
    await marta.page.getByRole('heading', { level: 1 }).filter({ hasText: name }).waitFor();
  }
});

/** The same without control characters, which names and settings cannot have. */
const plain = (most, lines) => packed(most, lines, ' ').filter((s) => !/\p{Cc}/u.test(s));

test('in notice, links, consent and topics of an inbox', async () => {
  const { inboxes } = await admin.call('config');
  const shop = inboxes.find((i) => !i.anonymous);
  const [consents, texts] = [plain(1000, 40), plain(60, 1)];
  const few = (i, n) => [
    ...new Map(
      Array.from({ length: n }, (_, k) => texts[(i * n + k) % texts.length]).map((s) => [s.toLowerCase(), s]),
    ).values(),
  ];
  const one = await place.visitor();
  for (const [i, notice] of plain(300, 40).entries()) {
    const id = `inb_${key().replaceAll('-', '')}`;
    const [topics, links] = [
      few(i, 8).map((name) => ({ name, queue: shop.queue })),
      few(i + 1, 5).map((text) => `${text} https://shop.example/`),
    ];
    await admin.call('put_inbox', {
      ...shop,
      id,
      name: `Scripts ${i}`,
      notice,
      links,
      topics,
      consent: consents[i % consents.length],
    });
    await one.page.goto(`${place.demo.base}/chat/${id}`);
    const wanted = [notice, consents[i % consents.length], ...topics.map((t) => t.name), ...few(i + 1, 5)];
    await until(async () => {
      const all = await one.page.locator('body').textContent();
      return wanted.every((text) => all.includes(text));
    }, `everything of inbox ${i}`);
  }
  await one.context.close();
});

test('in canned responses', async () => {
  for (const [i, text] of packed(9000, 40).entries())
    await admin.call('put_answer', { short: `s${i}`, text, scope: 'everyone' });
  const shorts = new Map(
    plain(50, 1)
      .filter((s) => !/\s/.test(s))
      .map((s) => [s.toLowerCase(), s]),
  );
  for (const short of [...shorts.values()].slice(0, 40))
    await admin.call('put_answer', { short, text: short, scope: 'everyone' });
  await marta.page.getByRole('button', { name: 'Canned responses' }).click();
  const sheet = marta.page.getByRole('dialog', { name: 'Canned responses' });
  await until(async () => (await sheet.getByRole('listitem').count()) >= 40, 'the responses');
  await marta.page.keyboard.press('Escape');
});

test('in notes to a colleague: invitations, transfers and mentions', async () => {
  const jonas = await place.agent(1);
  const agent = (await admin.call('config')).agents.find((a) => a.name === 'Jonas Berger').id;
  await jonas.presence('Away'); // the server knows by then that he is there
  const shows = (text) => until(async () => (await jonas.page.locator('body').textContent()).includes(text), text);
  for (const [i, note] of plain(200, 40).entries()) {
    await admin.call(i % 2 ? 'transfer' : 'invite', { conv, agent, note, ...(i % 2 && { anyway: true }) });
    await shows(note);
    await admin.call('leave', { conv, agent });
  }
  for (const text of packed(9000, 40)) await admin.call('note', { conv, text: `@${agent} ${text}` });
  const { seq } = await admin.call('note', { conv, text: `@${agent} The last note` });
  await jonas.page.getByRole('link', { name: /^Waiting for you/ }).click();
  await jonas.page
    .getByRole('region', { name: 'Waiting for you' })
    .locator(`a[href$="&seq=${seq}"]`) // until the last mention has arrived, the link leads to an earlier note
    .click();
  await jonas.page.locator('.log .nt', { hasText: 'The last note' }).waitFor();
  await readAll(jonas);
});

test('in reasons of bans', async () => {
  const reasons = plain(500, 40);
  const shop = (await admin.call('config')).inboxes.find((i) => i.anonymous).id;
  for (const reason of reasons) {
    const { conv: id } = await stranger(place.demo.base, shop)('start', { text: 'Hello' });
    await admin.call('ban', { contact: (await admin.call('view', { conv: id })).row.contact, reason });
  }
  const ines = await place.supervisor();
  await ines.page.getByRole('link', { name: /^Settings/ }).click();
  await ines.page.getByRole('link', { name: 'Bans' }).click();
  await until(async () => {
    const all = await ines.page.locator('body').textContent();
    return reasons.every((reason) => all.includes(reason));
  }, 'every reason');
});
