// Emoji are chosen by keyboard on both sides.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';

let place;
let anna;
let marta;
before(async () => {
  place = await centre();
  ({ anna, marta } = await place.conversation());
});
after(() => place.close());

test('ci: found by name, chosen with the arrow keys, and inserted where the cursor is', async () => {
  for (const [one, root] of [
    [anna, anna.frame],
    [marta, marta.page],
  ]) {
    await one.box.fill('Well ');
    await root.getByRole('button', { name: 'Emoji', exact: true }).click();
    await root.getByRole('searchbox', { name: 'Search emoji' }).waitFor();
    await accessible(one, 'the emoji');
    for (const key of ['t', 'h', 'u', 'm', 'ArrowDown', 'ArrowRight', 'Enter']) await one.page.keyboard.press(key);
    await until(() => one.box.evaluate((box) => box === document.activeElement), 'the focus in the text field');
    await one.page.keyboard.type('!');
    assert.equal(await one.box.inputValue(), 'Well 👎!');
    await one.box.press('Enter');
  }
  await anna.line('Well 👎!').nth(1).waitFor();
});

test('every emoji can be reached, in a colour of the skin', async () => {
  for (const [one, root] of [
    [anna, anna.frame],
    [marta, marta.page],
  ]) {
    await root.getByRole('button', { name: 'Emoji', exact: true }).click();
    const grid = root.locator('.emo > div');
    await until(
      async () => (await grid.evaluate((box) => ((box.scrollTop = box.scrollHeight), box.childElementCount))) > 1900,
      'all emoji',
    );
    await root.getByRole('button', { name: 'Skin tone' }).click();
    await root.getByRole('searchbox', { name: 'Search emoji' }).fill('astronaut');
    await root.getByRole('button', { name: 'woman astronaut' }).click();
    assert.equal(await one.box.inputValue(), '👩🏻‍🚀');
  }
});
