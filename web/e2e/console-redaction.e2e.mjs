// An inbox masks card numbers, and a supervisor masks a part of a stored message. Both sides see it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { desk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';
import { ANNA } from './lib/visitor.mjs';

/** Pictures for people to look at, if SHOTS names a folder. */
async function shoot(page, name) {
  if (!process.env.SHOTS) return;
  for (const [look, colorScheme, width] of [
    ['dark', 'dark', 1280],
    ['light', 'light', 1280],
    ['phone', 'light', 360],
  ]) {
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: `${process.env.SHOTS}/${name}-${look}.png` });
  }
  await page.setViewportSize({ width: 1280, height: 800 });
}

test('ci: an administrator chooses what an inbox masks, and a new inbox masks card numbers', async (t) => {
  const place = await desk();
  t.after(() => place.close(/already in CLOSING|status of 400/));
  const admin = await place.open((s) => `/settings/inboxes/${s.ids.shop}/privacy`, { self: 'Lindiwe' });
  const { page } = admin;
  const save = page.getByRole('button', { name: 'Save', exact: true });
  await page.getByLabel('IBANs').check();
  assert.ok(await page.getByLabel('Unless something was masked').isChecked());
  await page.getByRole('textbox', { name: 'Patterns to mask' }).fill('PIN (');
  await save.click();
  await page
    .locator('#redact .fault')
    .getByText(/PIN \(.*missing closing/)
    .waitFor();
  await accessible(admin, 'the settings');
  await shoot(page, 'redact-settings');
  await page.getByRole('textbox', { name: 'Patterns to mask' }).fill('PIN \\d+');
  await save.click();
  const stored = await until(
    async () => (await admin.centre.config).inboxes.find((i) => i.redact?.length),
    'it is stored',
  );
  assert.deepEqual([stored.redact, stored.redact_patterns], [['iban'], ['PIN \\d+']]);
  await page.getByText(/changes? saved$/).waitFor();

  await page.goto(`${admin.url}/settings/inboxes`);
  await page.locator('.q-name').first().waitFor();
  await page.getByRole('button', { name: 'New inbox' }).click();
  await page.locator('.sjump').getByRole('link', { name: 'Privacy' }).click();
  assert.ok(await page.getByLabel('Card numbers').isChecked());
  assert.ok(await page.getByLabel('Unless something was masked').isChecked());
});

test('ci: a part of a stored message is masked on the open pages of both sides', async (t) => {
  const place = await centre();
  t.after(() => place.close());
  const [anna, sofia] = [await place.visitor(), await place.supervisor()];
  const { page } = sofia;
  await anna.open();
  await anna.begin({ ...ANNA, text: '👋 My password is hunter22' });
  await page.goto(`${place.demo.base}/all`);
  await page.getByText('My password is').click();
  await sofia.line('hunter22').hover();
  await page.getByRole('button', { name: 'Mask text' }).click();
  await page.getByLabel('Text to mask').fill('hunter3');
  await page.getByText('The message does not contain this text.').waitFor();
  await page.getByLabel('Select a part').click({ clickCount: 3, position: { x: 60, y: 14 } });
  await until(
    async () => (await page.getByLabel('Text to mask').inputValue()).includes('My password'),
    'the selection',
  );
  await page.getByLabel('Text to mask').fill('hunter22');
  await accessible(sofia, 'the sheet');
  await narrow(sofia, 'the sheet');
  await shoot(page, 'redact-sheet');
  await page.getByRole('button', { name: 'Mask permanently' }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  for (const one of [anna, sofia]) await one.line('My password is ▇▇▇▇▇▇▇▇').waitFor();
  for (const side of [anna.frame, page]) await side.getByText('Sensitive data was masked').waitFor();
  await page.getByText('You masked a part of a message.').waitFor();
  await until(async () => (await page.getByText('hunter22').count()) === 0, 'no list has the text');
  await shoot(page, 'redact-console');
  await shoot(anna.page, 'redact-widget');
});
