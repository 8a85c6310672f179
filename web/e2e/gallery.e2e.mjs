// Pictures open large on both sides, and agents find every attachment and save the conversation.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { accessible } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { png } from './lib/picture.mjs';
import { administrator } from './lib/rest.mjs';
import { ANNA } from './lib/visitor.mjs';

let place;
before(async () => {
  place = await centre();
});
after(() => place.close());

test('ci: pictures by keys, the list of attachments, and the conversation as a file', async () => {
  const { anna, marta } = await place.conversation();
  for (const [i, name] of ['one.png', 'two.png'].entries()) {
    await anna.attach({ name, mimeType: 'image/png', buffer: png(240 + i, 160) });
    await anna.frame
      .getByRole('list', { name: 'Files to send' })
      .getByText(/KB|\d B/)
      .waitFor();
    await anna.say(`**${name}**`);
    await marta.line(name).waitFor();
  }
  await marta.note('Something rude');

  for (const [one, root, picture] of [
    [anna, anna.frame, anna.frame.getByRole('img', { name: 'one.png' })],
    [marta, marta.page, marta.page.getByRole('button', { name: 'Picture: one.png' })],
  ]) {
    await picture.click();
    await root.getByRole('dialog', { name: 'one.png' }).getByText('1 / 2').waitFor();
    await accessible(one, 'the gallery');
    await one.page.keyboard.press('ArrowRight');
    const second = root.getByRole('dialog', { name: 'two.png' });
    await second.getByRole('img', { name: 'two.png' }).waitFor();
    const [file] = await Promise.all([
      one.page.waitForEvent('download'),
      second.getByRole('link', { name: 'Download' }).click(),
    ]);
    assert.equal(file.suggestedFilename(), 'two.png');
    await one.page.keyboard.press('Escape');
    await second.waitFor({ state: 'detached' });
    await one.box.waitFor();
  }

  const choose = async (name) => {
    await marta.page.getByRole('button', { name: 'More', exact: true }).click();
    await marta.page.getByRole('menuitem', { name }).click();
  };
  await choose('Attachments');
  const sheet = marta.page.getByRole('dialog', { name: 'Attachments' });
  await sheet
    .getByRole('button', { name: /^Picture/ })
    .nth(1)
    .waitFor();
  await marta.page.keyboard.press('Escape');
  const [saved] = await Promise.all([marta.page.waitForEvent('download'), choose('Save as a file')]);
  const text = await readFile(await saved.path(), 'utf8');
  assert.match(text, /Anna-Lena Vogel: Hello\n[^]+: two\.png \[two\.png\]/);
  assert.doesNotMatch(text, /rude/);

  // A picture that is deleted does not stay open.
  await anna.frame.getByRole('img', { name: 'two.png' }).click();
  await marta.page.getByRole('button', { name: 'Picture: two.png' }).click();
  const enlarged = [anna.frame, marta.page].map((root) => root.getByRole('dialog', { name: 'two.png' }));
  for (const dialog of enlarged) await dialog.getByText('2 / 2').waitFor();
  const { conv, seq } = marta.frames.find((f) => f.ev === 'message' && f.body.files?.[0].name === 'two.png');
  await (await administrator(place.demo)).call('delete_message', { conv, seq });
  for (const dialog of enlarged) await dialog.waitFor({ state: 'detached' });
});

test('on a phone, Back closes the picture and stays on the page', async () => {
  const anna = await place.visitor({ viewport: { width: 360, height: 740 } });
  await anna.open();
  await anna.begin({ ...ANNA, text: 'Hello' });
  await anna.attach({ name: 'one.png', mimeType: 'image/png', buffer: png(240, 160) });
  await anna.frame
    .getByRole('list', { name: 'Files to send' })
    .getByText(/KB|\d B/)
    .waitFor();
  await anna.say('Look');
  const picture = anna.frame.getByRole('dialog', { name: 'one.png' });
  const address = anna.page.url();
  for (const close of [
    () => anna.page.evaluate(() => history.back()),
    () => picture.getByRole('button', { name: 'Close' }).click(),
  ]) {
    await anna.frame.getByRole('img', { name: 'one.png' }).click();
    await picture.waitFor();
    await close();
    await picture.waitFor({ state: 'detached' });
    assert.equal(anna.page.url(), address);
    await anna.box.waitFor();
  }
});
