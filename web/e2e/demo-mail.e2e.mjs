// The steps under "E-mail" in docs/start/tour.md.
import { test } from 'node:test';
import { accessibleInBothSchemes } from './lib/axe.mjs';
import { person } from './lib/browser.mjs';
import { centre } from './lib/centre.mjs';

test('in the demo a carrier answers a forward, and the customer rates by e-mail', async (t) => {
  const place = await centre({ mail: true });
  t.after(() => place.close());
  const marta = await place.agent();
  await marta.presence('Online');
  const reader = await person(place.browser);
  const mails = reader.page;
  await mails.goto(place.demo.mail_url);
  await mails.getByRole('button', { name: 'Let a customer write' }).click();
  await marta.accept('Greta');

  const { page } = marta;
  await page.locator('.thead').getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: 'Forward' }).click();
  await page.getByRole('textbox', { name: 'To', exact: true }).fill('depot@fjordpost.example');
  await page.getByRole('textbox', { name: 'Message to the third party' }).fill('Where is the tent?');
  await page.getByRole('button', { name: 'Send to third party' }).click();
  await page.locator('.side-message', { hasText: 'our depot in Kiel' }).waitFor();

  await marta.say('It arrives tomorrow.');
  await marta.line('It arrives tomorrow.').waitFor();
  await marta.resolve();
  const good = mails.frameLocator('iframe >> nth=0').locator('a[href*="score=good"]');
  for (let tries = 0; tries < 40 && !(await good.isVisible()); tries++) {
    await mails.waitForTimeout(1000); // the reply is sent after 20 seconds
    await mails.getByRole('link', { name: 'Check for new e-mails' }).click();
  }
  await mails.frameLocator('iframe >> nth=-1').getByText('Where is the tent?').waitFor();
  if (process.env.SHOTS) await mails.screenshot({ path: `${process.env.SHOTS}/sent-e-mails.png`, fullPage: true });
  await accessibleInBothSchemes(reader, 'the sent e-mails');
  const [rating] = await Promise.all([reader.context.waitForEvent('page'), good.click()]);
  await rating.getByLabel('Comment').fill('Quick help');
  await rating.getByRole('button', { name: 'Send rating' }).click();
  await rating.getByRole('heading', { name: 'Thank you' }).waitFor();
  await page.getByText('Quick help').first().waitFor();
});
