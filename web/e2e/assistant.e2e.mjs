// An administrator sets up the assistant and tries it. It answers a customer, hands over, and helps the agent (F87).
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { administrator } from './lib/rest.mjs';
import { scriptedModel } from './lib/toolScene.mjs';
import { ANNA } from './lib/visitor.mjs';

let place;
/** What the model writes, in this order. */
const script = [];
let model;

before(async () => {
  model = await scriptedModel(script);
  place = await centre();
});
after(() => (model.close(), place.close()));

/** Checks a page, and with SHOTS saves it in light, in dark and at the width of a phone. */
async function look(one, name) {
  await accessible(one, name);
  if (!process.env.SHOTS) return;
  const { page } = one;
  const size = page.viewportSize();
  const shot = (how) => page.screenshot({ path: `${process.env.SHOTS}/assistant-${name}-${how}.png` });
  await shot('light');
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize({ width: 390, height: 844 });
  await shot('phone');
  await page.setViewportSize(size);
  await page.emulateMedia({ colorScheme: 'light' });
}

test('ci: the assistant is set up, answers from an article, and helps the agent', async () => {
  const boss = await administrator(place.demo);
  await boss.call('put_article', { title: 'Refunds', text: 'Refunds take five days.' });
  const state = await (await fetch(`${place.demo.base}/demo/state`)).json();
  const admin = await place.agent(0, { url: state.people.find((p) => p.role === 'administrator').url });
  let { page } = admin;
  await page.goto(`${place.demo.base}/settings/bots/new`);
  await page.getByRole('radio', { name: /^Assistant/ }).check();
  await page.getByLabel('Name', { exact: true }).fill('Ada');
  await page.getByLabel('Address of the model’s server').fill(model.url);
  await page.getByLabel('Model', { exact: true }).fill('small');
  await page.getByLabel('API key of the server').fill('sk-secret');
  await page.getByLabel('Help agents').check();
  await page.getByText('More settings').click();
  await page.getByLabel('Tokens in an answer').fill('4000');
  const fields = page.getByLabel('Further fields of each request');
  await fields.fill('reasoning_effort: low');
  await fields.press('Enter');
  await fields.and(page.locator('[aria-invalid]')).waitFor();
  await look(admin, 'form');
  await fields.fill('{"reasoning_effort": "low"}');
  await page.getByRole('button', { name: 'Create' }).click();
  await page.getByText('A key is stored.').waitFor();
  const saved = (await boss.call('bots')).bots.find(({ name }) => name === 'Ada').model;
  assert.deepEqual([saved.max_tokens, saved.extra_body], [4000, '{"reasoning_effort": "low"}']);
  script.push('In five days [1].');
  await page.getByLabel('A customer’s question').fill('How long do refunds take?');
  await page.keyboard.press('Enter');
  await page.getByRole('listitem').filter({ hasText: 'Refunds used' }).waitFor();
  await page.getByText('Tokens used today: 120 of 1,000,000').scrollIntoViewIfNeeded();
  await look(admin, 'trial');
  await narrow(admin, 'the assistant');
  const bot = new URL(page.url()).pathname.split('/').at(-1);
  await admin.context.close();
  for (const inbox of (await boss.call('config')).inboxes) await boss.call('put_inbox', { ...inbox, bot });

  const marta = await place.agent(0);
  await marta.presence('Online');
  const anna = await place.visitor();
  await anna.open();
  script.push('In five days [1].', '[HANDOVER] Asks about order 7.');
  await anna.begin({ ...ANNA, text: 'How long do refunds take?' });
  const link = await anna.frame.getByRole('link', { name: 'Refunds' }).getAttribute('href');
  assert.match(await (await fetch(link)).text(), /Refunds take five days/);
  await anna.say('¿Dónde está mi pedido 7?');
  await marta.accept();

  ({ page } = marta);
  const field = page.locator('.comp textarea');
  const holds = (text) => page.waitForFunction((t) => document.querySelector('.comp textarea').value === t, text);
  let finish;
  const slow = new Promise((resolve) => (finish = resolve));
  script.push('Where is my order 7?', slow, 'es', 'Ha salido hoy.', 'ES_mx', 'Gracias', 'Order 7 has left.');
  const asked = page.locator('.m', { hasText: '¿Dónde está mi pedido 7?' });
  await anna.with('Marta Kowalczyk');
  await field.fill('left today');
  await asked.focus();
  await asked.getByRole('button', { name: 'Translate this and later messages' }).press('Enter');
  await asked.getByText('Where is my order 7?').waitFor();
  await page.getByRole('button', { name: 'Draft a reply' }).click();
  // The draft is written while the agent does something else.
  await until(() => !script.includes(slow), 'the request');
  await page.getByRole('tab', { name: /^Note/ }).click();
  finish('It has left today.');
  await page.getByRole('tab', { name: /^Reply/ }).click();
  await holds('It has left today.');
  await page.getByRole('button', { name: 'Translate', exact: true }).click();
  await holds('Ha salido hoy.');
  await page.getByText('Translated by AI: Spanish').waitFor();
  await look(marta, 'composer');
  await field.press('Enter');
  await anna.frame.getByText('Ha salido hoy.').first().waitFor();
  await page.locator('.m.out', { hasText: 'Ha salido hoy.' }).getByText('It has left today.').waitFor();
  assert.equal(await anna.frame.getByText(/left today|order 7/).count(), 0);
  await look(marta, 'sent');
  await field.fill('Thanks');
  await page.getByRole('button', { name: 'Translate', exact: true }).click();
  await page.getByText('Translated by AI: Mexican Spanish').waitFor();
  await field.fill('Another reply');
  await page.locator('.assist .other-language').waitFor({ state: 'detached' });

  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: /^Find a command/ }).fill('Transfer');
  await page.getByRole('option', { name: /^Transfer/ }).click();
  await page.getByRole('button', { name: 'Add a summary' }).click();
  await page.waitForFunction(() => document.querySelector('.colleagues textarea').value === 'Order 7 has left.');
  await look(marta, 'transfer');
});
