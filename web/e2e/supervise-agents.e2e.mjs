// A supervisor and an agent: a note that only the agent reads, a break, and the end of the shift.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';

let place;
before(async () => {
  place = await centre();
});
after(() => place.close());

const shot = ({ page }, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });

test('ci: a supervisor whispers to an agent, changes the status and signs the agent out', async () => {
  const [{ marta }, ines] = await Promise.all([
    place.conversation({ text: 'Is there a discount?' }),
    place.supervisor(),
  ]);
  await marta.box.fill('I am afraid');
  await ines.page.getByRole('link', { name: 'All conversations' }).first().click();
  await ines.page.getByRole('link', { name: /Anna/ }).first().click();
  await ines.page.getByRole('button', { name: 'Only for Marta Kowalczyk' }).click();
  await ines.page.getByLabel('Note for the team').fill('Offer her ten percent');
  await shot(ines, 'whisper-write');
  await ines.page.getByRole('button', { name: 'Add note' }).click();
  await ines.page.locator('.nt', { hasText: 'Only for Marta Kowalczyk' }).getByText('Offer her ten percent').waitFor();

  // It stands beside the field in which the agent is typing, until she has written.
  const said = marta.page.locator('.whisper', { hasText: 'Offer her ten percent' });
  await said.waitFor();
  await accessible(marta, 'a note to the agent');
  await shot(marta, 'whisper-read');
  await marta.page.emulateMedia({ colorScheme: 'dark' });
  await shot(marta, 'whisper-read-dark');
  await marta.say('Ten percent for you');
  await said.waitFor({ state: 'detached' });

  await ines.page.goto(`${new URL(ines.page.url()).origin}/wall`);
  const change = ines.page
    .locator('.agc', { hasText: 'Marta' })
    .getByRole('button', { name: 'Change status: Marta Kowalczyk' });
  const dialog = ines.page.getByRole('dialog');
  await change.waitFor();
  await shot(ines, 'state-wall');
  await change.click();
  await dialog.getByLabel('Message to Marta Kowalczyk').fill('You have earned it');
  await accessible(ines, 'the status of an agent');
  await shot(ines, 'state-dialog');
  await dialog.getByRole('button', { name: 'Change status' }).click();
  const strip = marta.page
    .locator('.strips .bar', { hasText: 'Ines Vogt changed your status to' })
    .filter({ visible: true });
  await strip.getByText('You have earned it').waitFor();
  await shot(marta, 'state-strip');
  await marta.page.setViewportSize({ width: 360, height: 740 });
  await narrow(marta, 'a status that a supervisor has set');
  await shot(marta, 'state-strip-phone');
  await strip.getByRole('button', { name: 'Close' }).click();
  await strip.waitFor({ state: 'detached' });

  await change.click();
  await dialog.getByLabel('Status').selectOption('Sign out');
  await dialog.getByLabel('Message to Marta Kowalczyk').fill('See you tomorrow');
  await ines.page.setViewportSize({ width: 360, height: 740 });
  await narrow(ines, 'signing an agent out');
  await shot(ines, 'state-out-phone');
  await dialog.getByRole('button', { name: 'Sign out' }).click();
  await marta.page.getByText('Ines Vogt signed you out: See you tomorrow').waitFor();
  assert.match(marta.page.url(), /\/login/);
  await shot(marta, 'state-out-login');
});
