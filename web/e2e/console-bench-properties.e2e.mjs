// A large centre: 5,000 canned responses, 500 labels and 200 attributes. Prints how long its lists take to open; the
// target is 50 ms of the page's main thread. A busy neighbour slows that thread too, so this benchmark runs alone.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { median, opening } from './lib/cpu.mjs';
import { desk, talk } from './lib/consoleFixture.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const hex = (n) => n.toString(16).padStart(32, '0');
const each = (n, make) => Array.from({ length: n }, (_, i) => make(i + 1));

async function large({
  centre: {
    agents: { Marta, Lindiwe },
  },
}) {
  for (const part of each(25, (n) => n * 200)) {
    await Marta.call('import_answers', {
      scope: 'own',
      answers: each(200, (i) => ({
        short: `s${part - i}`,
        text: `Thank you for your patience. This is number ${part - i}.`,
      })),
    });
  }
  for (const n of each(500, (i) => i))
    await Lindiwe.call('put_label', {
      id: `lbl_${hex(n)}`,
      name: `Label ${n}`,
      color: 'blue',
      group: `Group ${n % 20}`,
    });
  const types = ['text', 'number', 'date', 'checkbox', 'choice'];
  for (const n of each(200, (i) => i)) {
    await Lindiwe.call('put_attribute', {
      id: `att_${hex(n)}`,
      key: `field_${n}`,
      name: `Field ${n}`,
      type: types[n % 5],
      subject: n % 2 ? 'conversation' : 'contact',
      choices: n % 5 === 4 ? ['one', 'two'] : undefined,
    });
  }
}

/** Opens and closes a list six times, and prints the medians; the first time loads its code. */
async function opens(page, name, from, to, close) {
  const rounds = [];
  for (let i = 0; i < 6; i++) {
    rounds.push(await opening(page, from, to));
    await close();
    await page.locator(to).first().waitFor({ state: 'detached' });
  }
  const [took, cpu] = ['took', 'cpu'].map((what) => median(rounds.slice(1).map((r) => r[what])));
  console.log(`${name}: ${cpu.toFixed(0)} ms of the main thread, ${took.toFixed(0)} ms until it is painted`);
}

test('the lists of an agent', async () => {
  const one = await place.open(talk('anna'), { before: large });
  const { page } = one;
  const escape = () => page.keyboard.press('Escape');
  await page.locator('.props').first().waitFor();
  // A click on the field with a slash in it: the list opens as after the key.
  await page.evaluate(() => {
    const button = Object.assign(document.createElement('button'), { id: 'slash' });
    button.onclick = () => {
      document.querySelector('.comp textarea').focus();
      document.execCommand('insertText', false, '/');
    };
    document.body.append(button);
  });
  await opens(page, 'canned responses by "/"', '#slash', '.canned li', () => one.box.fill(''));
  await opens(
    page,
    'canned responses by their button',
    'button[aria-label="Canned responses"]',
    '.responses li',
    escape,
  );
  await opens(page, 'emoji', 'button[aria-label=Emoji]', '.emo > div button', escape);
  await opens(page, 'labels', 'button[aria-label="Change labels"]', '.labelpick .hit', escape);
  await opens(page, 'all attributes of a conversation', 'button.more', '.props dd:nth-of-type(20)', async () => {
    await one.row('Olu').click();
    await page.locator('.props dd:nth-of-type(20)').waitFor({ state: 'detached' }); // else the other conversation may never be drawn
    await one.row('Anna').click();
    await page.getByRole('heading', { level: 1, name: /^Anna/ }).waitFor();
  });
  await one.box.fill('/');
  await page.locator('.canned li').nth(49).waitFor();
  assert.equal(await page.locator('.canned li').count(), 50);
  await one.leave();
});

test('the labels and attributes of an administrator', async () => {
  const one = await place.open('/settings/queues', { self: 'Lindiwe', before: large });
  const { page } = one;
  const link = 'a[href="/settings/labels"]';
  await page.locator(link).first().waitFor();
  await opens(page, 'settings', link, 'a[href*="lbl_"]', () => page.goBack());
  await page.locator(link).first().click();
  await page.getByRole('searchbox').last().fill('200');
  await page.getByRole('link', { name: 'Field 200' }).waitFor();
  assert.equal(await page.locator('a[href*="lbl_"]', { hasText: /^Label \d+$/ }).count(), 20);
  await one.leave();
});
