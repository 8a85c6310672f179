// The inbox speaks first: above the closed launcher, once, and never over somebody who writes.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { administrator } from './lib/rest.mjs';
import { ANNA } from './lib/visitor.mjs';

const TEXT = 'Unsure about the size?\nWe know this tent.';
let place;
let marta;

before(async () => {
  place = await centre();
  const admin = await administrator(place.demo);
  const { agents } = await admin.call('config');
  const says = agents.find((a) => a.name.startsWith('Marta'));
  await admin.changeInbox('Nordlicht Outdoor', {
    proactive: TEXT,
    proactive_agent: says.id,
    proactive_after_ms: 1000,
    proactive_pages: ['/shop/*'],
  });
  marta = await place.agent(0);
  await marta.presence('Online');
});
after(() => place.close());

/** Opens the page again and lets time pass there, in steps, since its scripts begin somewhere between them. */
async function again({ page }) {
  await page.clock.install();
  const came = page.waitForResponse(/proactive-card\.js/);
  await page.reload();
  await (await came).finished();
  await page.waitForFunction(() => window.$parley?.isOpen !== undefined);
  for (let i = 0; i < 10; i++) await page.clock.runFor(1_000);
}

const card = ({ page }) => page.getByRole('status', { name: 'Marta Kowalczyk' });

test('who waves it away sees it no more', async () => {
  const one = await place.visitor();
  await card(one).getByText('Unsure about the size?').waitFor();
  await accessible(one, 'the card');
  await one.page.reload();
  await card(one).waitFor(); // not answered yet
  await card(one).getByRole('button', { name: 'Not now' }).click();
  await again(one);
  assert.equal(await card(one).count(), 0);
});

test('it waits for whoever is writing, and is in Arabic from right to left on a phone', async () => {
  const one = await place.visitor({ locale: 'ar', viewport: { width: 320, height: 640 } });
  await one.page.addInitScript(() =>
    addEventListener('DOMContentLoaded', () => {
      const field = document.body.appendChild(document.createElement('input'));
      field.focus();
    }),
  );
  await again(one);
  assert.equal(await card(one).count(), 0);
  await one.page.locator('body > input').blur();
  await one.page.clock.runFor(1_000);
  await card(one).getByRole('button', { name: 'ليس الآن' }).waitFor();
  const [first, second] = await Promise.all(
    ['الرد', 'ليس الآن'].map(async (name) => (await card(one).getByRole('button', { name }).boundingBox()).x),
  );
  assert.ok(first > second, 'from right to left');
  await narrow(one, 'the card on 320 px');
});

test('keys reach it: Tab to its buttons, Enter, and the focus goes on at the launcher', async () => {
  const one = await place.visitor();
  await card(one).getByRole('button', { name: 'Answer' }).focus();
  await one.page.keyboard.press('Tab');
  await one.page.keyboard.press('Enter');
  await card(one).waitFor({ state: 'detached' });
  assert.equal(await one.page.evaluate(() => document.activeElement?.id), 'parley');
});

test('who has a conversation is not asked to begin one', async () => {
  const priya = await place.visitor();
  await priya.open();
  await priya.begin({ name: 'Priya', email: 'priya@example.org', text: 'Hello' });
  // The page is told when the message is sent. If the server has not got it yet, the next page sends it again.
  await priya.page.waitForFunction(() => Object.values(localStorage).some((kept) => kept.includes('"known":true')));
  await again(priya);
  assert.equal(await card(priya).count(), 0);
  await marta.accept('Priya'); // an agent has one offer at a time
});

test('who answers it begins the conversation with it, for both sides', async () => {
  const anna = await place.visitor();
  await card(anna).getByRole('button', { name: 'Answer' }).click();
  await anna.frame.getByText('We know this tent.').waitFor();
  await accessible(anna, 'the form below it');
  await anna.begin({ ...ANNA, text: 'Does it hold four?' });
  await marta.accept(ANNA.name);
  await marta.page.getByText('In reply to “Unsure about the size?').waitFor();
  assert.deepEqual(await anna.lines(), [TEXT, 'Does it hold four?']);
});
