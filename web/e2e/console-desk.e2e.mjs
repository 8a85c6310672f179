// What the agent's page does besides showing words: on the tab, under a finger, with files from elsewhere, and for eyes
// that asked their system for other colours or for no motion.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { desk, talk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';
import { png } from './lib/picture.mjs';
import { settled } from './lib/settled.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close(/already in CLOSING or CLOSED state|status of 413/));

test('colours forced by the system: free slots have an edge, what is chosen an outline', async () => {
  const one = await place.open(talk('anna'), { forcedColors: 'active' });
  const outlines = (buttons) => buttons.evaluateAll((all) => all.map((b) => getComputedStyle(b).outlineStyle));
  const tabs = one.page.getByRole('tablist', { name: 'Reply or note' }).getByRole('tab');
  await tabs.first().waitFor();
  assert.deepEqual(await outlines(tabs), ['solid', 'none'], 'Reply and Note');
  await one.leave();
  const ines = await place.open('/wall', { self: 'Ines', forcedColors: 'active' });
  // The slot is found and read in one step, because the wall replaces its cards while it loads.
  const edge = await ines.page.waitForFunction(() => {
    const free = document.querySelector('.agc .slots i:not(.u, .o)');
    return free && getComputedStyle(free).borderTopStyle;
  });
  assert.equal(await edge.jsonValue(), 'solid', 'a free slot');
  assert.deepEqual(await outlines(ines.page.locator('.top .seg button')), ['solid', 'none'], 'Wall and Table');
  await ines.leave();
});

test('the tab and the icon of the installed console count what waits', async () => {
  const one = await place.open('/work', { init: () => (navigator.setAppBadge = async (n) => void (window.badge = n)) });
  const { page } = one;
  const counts = (n) =>
    until(
      async () => (await page.title()) === `(${n}) My work · parley` && (await page.evaluate(() => window.badge)) === n,
      `${n} on tab and icon`,
    );
  await counts(3);
  await one.offer();
  await counts(4);
  await one.leave();
});

test('cells of a spreadsheet are pasted as text, without the picture that comes with them', async () => {
  const one = await place.open(talk('anna'), { permissions: ['clipboard-read', 'clipboard-write'] });
  await one.box.focus();
  await one.page.evaluate(
    async (bytes) => {
      await navigator.clipboard.write([
        new ClipboardItem({
          'text/plain': new Blob(['Tent\t2'], { type: 'text/plain' }),
          'image/png': new Blob([new Uint8Array(bytes)], { type: 'image/png' }),
        }),
      ]);
    },
    [...png(60, 40)],
  );
  await one.page.keyboard.press('Control+V');
  await until(async () => (await one.box.inputValue()) === 'Tent\t2', 'the text');
  await one.box.press('Enter');
  const [{ files = [] }] = await until(() => one.line.sent('send').length > 0 && one.line.sent('send'), 'the message');
  assert.deepEqual(files, []);
  await one.leave();
});

test('a picture that is pasted goes into the message', async () => {
  const one = await place.open(talk('anna'));
  const { page } = one;
  await one.context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await one.box.waitFor();
  await page.evaluate(
    async (bytes) => {
      await navigator.clipboard.write([
        new ClipboardItem({ 'image/png': new Blob([new Uint8Array(bytes)], { type: 'image/png' }) }),
      ]);
    },
    [...png(60, 40)],
  );
  await one.box.focus();
  await page.keyboard.press('Control+V');
  await page.getByRole('list', { name: 'Files to send' }).locator('img').waitFor();
  await one.box.press('Enter');
  await page.getByRole('button', { name: 'Picture: image.png' }).waitFor();
  // The page shows the message before the server has stored it.
  const files = await until(
    async () => (await one.customers.anna.call('history', { conv: one.anna })).events.at(-1).body.files,
    'the file',
  );
  assert.deepEqual(
    files.map(({ name, type, width, height }) => [name, type, width, height]),
    [['image.png', 'image/png', 60, 40]],
  );
  await one.leave();
});

for (const reducedMotion of ['reduce', 'no-preference']) {
  test(`motion: ${reducedMotion}`, async () => {
    const one = await place.open(talk('anna'), {
      reducedMotion,
      init: () => {
        window.moved = new Set();
        const look = () => {
          for (const a of document.getAnimations()) {
            const { duration } = a.effect.getComputedTiming();
            if (duration > 17 && a.animationName !== 'late')
              window.moved.add(`${a.animationName ?? a.transitionProperty} of ${a.effect.target.className}`);
          }
          requestAnimationFrame(look);
        };
        requestAnimationFrame(look);
      },
    });
    const { page } = one;
    await one.box.waitFor();
    await one.offer();
    await page.locator('section.offer').waitFor();
    await one.customers.anna.call('typing', { conv: one.anna, on: true });
    await page
      .getByText(/is typing/)
      .first()
      .waitFor();
    await one.box.fill('On its way');
    await one.box.press('Enter');
    await page.locator('button.me').click();
    await page.getByRole('menuitem', { name: 'My settings' }).click();
    await page.getByRole('switch').first().click();
    await settled(page);
    const moved = await page.evaluate(() => [...window.moved]);
    if (reducedMotion === 'reduce') assert.deepEqual(moved, []);
    else assert.ok(moved.length > 0, 'the same walk moves things for everybody else');
    await one.leave();
  });
}

const LAPTOP = { viewport: { width: 1280, height: 800 } };

/** Fails unless all of the inner element is between the sides of the outer one. */
async function inside(inner, outer, what) {
  // An element has no box at the moment when the stored message replaces the pending one.
  const box = (element) => until(() => element.boundingBox(), what);
  const [a, b] = [await box(inner), await box(outer)];
  assert.ok(a.x >= b.x && a.x + a.width <= b.x + b.width, `${what}: ${JSON.stringify(a)} in ${JSON.stringify(b)}`);
}

test('a file that a proxy refuses says why, the others go, and a long name hides no button (also delayed)', async () => {
  const one = await place.open(talk('anna'), LAPTOP);
  const { page } = one;
  const attach = (name) =>
    page.getByLabel('Files to attach').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from('abc') });
  const tray = page.getByRole('list', { name: 'Files to send' });
  await page.route(
    '**/api/v1/files',
    (route) => route.fulfill({ status: 413, contentType: 'text/html', body: '<h1>413</h1>' }),
    { times: 1 },
  );
  await attach('film.txt');
  await tray.getByRole('listitem').filter({ hasText: 'film' }).getByText('This is too large').waitFor();
  const name = `${'Contract_with_a_long_name_'.repeat(5)}.txt`;
  await attach(name);
  await tray.getByText('3 B').waitFor();
  await inside(tray.getByRole('button', { name: `Remove ${name}` }), tray, 'the button that removes it');
  await one.box.fill('The contract');
  await one.box.press('Enter');
  await page.getByText('film.txt is not attached').waitFor();
  await one.box.press('Enter');
  const message = page.locator('.log .b', { hasText: 'The contract' });
  await message.getByRole('button').waitFor();
  await inside(message, page.locator('.log'), 'the message');
  await inside(message.getByRole('button'), message, 'the button that saves it');
  assert.equal(
    await message.getByTitle(name, { exact: true }).getAttribute('dir'),
    'auto',
    'a name from right to left is shortened in its middle, too',
  );
  await one.leave();
});

test('on a laptop the queue of a late conversation can be read, and so can names in the list of all', async () => {
  const one = await place.open(talk('anna'), LAPTOP);
  const { page } = one;
  const whole = (at) => at.evaluate((text) => text.clientWidth > 0 && text.scrollWidth <= text.clientWidth);
  await page
    .locator('.thead')
    .getByText(/^late by/)
    .waitFor();
  assert.equal(await whole(page.locator('.thead').getByTitle('Support')), true);
  // A line from right to left loses its end in the list, not its beginning.
  const line = one.row('مريم').locator('.sn');
  assert.equal(await line.evaluate((at) => at.scrollWidth > at.clientWidth && getComputedStyle(at).direction), 'rtl');
  await page.getByRole('link', { name: 'All conversations' }).click();
  assert.equal(await whole(page.locator('.arow .cut', { hasText: 'Jürgen Krämer' })), true);
  await one.leave();
});
