// The console's states that need no story: no violation in either scheme, nothing lost at 320 px and at 200 %.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow, accessibleInBothSchemes } from './lib/axe.mjs';
import { aim, desk, talk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

/** The longest time an offer may last: no offer lapses while axe looks at it. */
const OFFER_MS = 120_000;

test('work in its states', async () => {
  const one = await place.open(talk('anna'), {
    before: ({ centre }) => centre.put('queue', 'Sales', { offer_ms: OFFER_MS }),
  });
  const { page } = one;
  await one.row('Anna').waitFor();
  await accessibleInBothSchemes(one, 'thread with a chip');
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: /^Find a command/ }).fill('a');
  await accessibleInBothSchemes(one, 'palette');
  await page.keyboard.press('Escape');
  await page.locator('dialog').waitFor({ state: 'detached' });
  await page.keyboard.press('?');
  await page.getByRole('dialog', { name: 'Keyboard shortcuts' }).waitFor();
  await accessibleInBothSchemes(one, 'key sheet');
  await page.keyboard.press('Escape');
  await page.locator('dialog').waitFor({ state: 'detached' });
  await page.keyboard.press('x');
  await page.getByText('1 selected').waitFor();
  await accessibleInBothSchemes(one, 'picked');
  await page.keyboard.press('Escape');
  await aim(page, '.rows');
  await one.give(one.anon, 'Jonas');
  await page.getByText('with Jonas Berger').waitFor();
  await one.box.pressSequentially(':tha');
  await page.getByRole('listbox').waitFor();
  await accessibleInBothSchemes(one, 'leaving row, emoji by name');
  await one.box.press('Escape');
  await one.answers(one.anna, 'It is on its way.');
  await page.getByText('Jonas Berger answered').waitFor();
  await one.offer();
  await page.locator('section.offer').waitFor();
  await accessibleInBothSchemes(one, 'a colleague answered, an offer');
  await one.leave();
});

test('an offer on another page, and the wall as a table', async () => {
  const one = await place.open('/me');
  await one.page.getByRole('heading', { name: 'Keyboard shortcuts' }).waitFor();
  await one.offer(OFFER_MS);
  await one.page.locator('.corner section.offer').waitFor();
  await accessibleInBothSchemes(one, 'my settings, an offer in the corner');
  await one.leave();
  const ines = await place.open('/wall', { self: 'Ines' });
  await ines.page.locator('.agc').first().waitFor();
  await ines.page.getByRole('button', { name: 'Table' }).click();
  await ines.page.getByRole('heading', { name: 'Metrics' }).waitFor();
  await accessibleInBothSchemes(ines, 'wall as a table');
  await ines.leave();
});

test('phone', async () => {
  const phone = { viewport: { width: 320, height: 640 }, hasTouch: true };
  const one = await place.open('/work', phone);
  const { page } = one;
  await page.getByRole('navigation', { name: 'My work by state' }).waitFor();
  await one.row('Anna').waitFor();
  await narrow(one, 'buckets');
  await accessibleInBothSchemes(one, 'buckets');
  await page.getByRole('button', { name: 'More' }).click();
  await page.getByRole('dialog', { name: 'More' }).waitFor();
  await accessibleInBothSchemes(one, 'more');
  await page.keyboard.press('Escape');
  await one.row('Anna').click();
  await one.box.waitFor();
  await one.offer(OFFER_MS);
  await page.locator('.corner section.offer').waitFor();
  await narrow(one, 'conversation with an offer');
  await accessibleInBothSchemes(one, 'conversation with an offer');
  await page.getByRole('button', { name: 'Actions' }).click();
  await page.getByRole('dialog', { name: 'Actions' }).waitFor();
  await accessibleInBothSchemes(one, 'actions');
  await page.getByRole('button', { name: 'Assign to…' }).click();
  await page.getByRole('menu', { name: 'Assign to' }).waitFor();
  await accessibleInBothSchemes(one, 'assign');
  await page.keyboard.press('Escape');
  for (const to of ['/queues', '/me', '/work/new']) {
    await page.goto(one.url + to);
    await page.locator('.qline, .qrow, .setting').first().waitFor();
    await narrow(one, to);
    await accessibleInBothSchemes(one, to);
  }
  await one.leave();
  const ines = await place.open('/wall', { ...phone, self: 'Ines' });
  await ines.page.locator('.agc').first().waitFor();
  await narrow(ines, 'wall');
  assert.equal(
    await ines.page.locator('.wallq').evaluate((box) => box.scrollWidth <= box.clientWidth),
    true,
    'no table scrolls sideways',
  );
  await accessibleInBothSchemes(ines, 'wall');
  await ines.leave();
});

test('what passes: a menu, a failed line, an ended offer, a cut and its end', async () => {
  const one = await place.open(talk('anna'));
  const { page, line } = one;
  await one.box.waitFor();
  await page.locator('button.me').click();
  await page.getByRole('menuitem', { name: 'My settings' }).waitFor();
  await accessibleInBothSchemes(one, 'menu');
  await page.keyboard.press('Escape');
  line.refuse.set('send', { code: 'conversation_ended', message: 'This conversation has ended.' });
  await one.box.fill('Too late');
  await one.box.press('Enter');
  await page.getByText('Not sent').first().waitFor();
  await accessibleInBothSchemes(one, 'failed line');
  line.refuse.delete('send');
  await one.offer(5_000);
  await page.locator('section.offer').waitFor();
  await page.locator('.offer.ended').waitFor();
  await accessibleInBothSchemes(one, 'ended offer');
  line.down = true;
  line.cut();
  await page.getByText('You can go on writing').first().waitFor();
  await accessibleInBothSchemes(one, 'cut');
  line.down = false;
  await page.getByText('You can go on writing').first().waitFor({ state: 'detached' });
  await accessibleInBothSchemes(one, 'back');
  await one.leave();
});

test('on a phone a finger draws a row to the right: far enough resolves it, less does not', async () => {
  const one = await place.open('/work/active', {
    viewport: { width: 390, height: 800 },
    hasTouch: true,
    isMobile: true,
  });
  const { page } = one;
  const hand = await one.context.newCDPSession(page);
  const [kept, gone] = [0, 1].map((n) => page.locator('a.cv').nth(n));
  const draw = async (row, far) => {
    const { x, y, height } = await row.boundingBox();
    const touch = (type, by) =>
      hand.send('Input.dispatchTouchEvent', {
        type,
        touchPoints: by === undefined ? [] : [{ x: x + 60 + by, y: y + height / 2 }],
      });
    await touch('touchStart', 0);
    for (let by = 10; by <= far; by += 10) await touch('touchMove', by);
    await touch('touchEnd');
  };
  await gone.waitFor();
  const conv = await gone.getAttribute('data-conv');
  await draw(kept, 40);
  await draw(gone, 160);
  await until(() => one.line.sent('resolve').length > 0, 'the row is resolved');
  assert.deepEqual(
    one.line.sent('resolve').map((body) => body.conv),
    [conv],
  );
  await one.leave();
});

test('the customer card keeps its order and what is folded, for this person', async () => {
  const one = await place.open(talk('anna'));
  const { page } = one;
  const card = page.getByRole('region', { name: 'Customer card' });
  const parts = () =>
    card.locator('section .fold').evaluateAll((all) => all.map((b) => b.firstElementChild.nextSibling.textContent));
  await until(async () => (await parts()).length > 1, 'the parts are there');
  const [first, second] = await parts();
  await card.getByRole('button', { name: `Move up: ${second}` }).click();
  await card.getByRole('button', { name: first, expanded: true }).click();
  await accessible(one, 'a folded part');
  await page.reload();
  await card.getByRole('button', { name: first, expanded: false }).waitFor();
  assert.deepEqual((await parts()).slice(0, 2), [second, first]);
  await one.leave();
});

test('a file that is dropped on a conversation goes into the message, and the page stays', async () => {
  const one = await place.open(talk('anna'));
  const { page } = one;
  await one.box.waitFor();
  // A drag ends without a drop if the element under it is replaced, as the placeholder of the messages is.
  await page.locator('.log [data-line]').last().waitFor();
  await one.row('Anna-Lena').waitFor();
  const hand = await one.context.newCDPSession(page);
  const { x, y } = await page.locator('.log').boundingBox();
  const data = { items: [], files: [import.meta.filename], dragOperationsMask: 1 };
  const drag = (type) => hand.send('Input.dispatchDragEvent', { type, x: x + 100, y: y + 100, data });
  await drag('dragEnter');
  await drag('dragOver');
  await page.getByText('Drop to attach').waitFor();
  // The file is released just as it enters another element, which then gets no dragover.
  const title = await page.getByRole('heading', { level: 1, name: /^Anna-Lena/ }).boundingBox();
  const drop = hand.send('Input.dispatchDragEvent', { type: 'drop', x: title.x + 5, y: title.y + 5, data });
  const [stored] = await Promise.all([page.waitForResponse((r) => r.url().endsWith('/api/v1/files')), drop]);
  assert.equal((await stored.json()).file.name, 'console-states.e2e.mjs');
  await page.getByRole('list', { name: 'Files to send' }).getByText('console-states').waitFor();
  await page.getByText('Drop to attach').waitFor({ state: 'detached' });
  // Beside the conversation, on the list.
  for (const type of ['dragEnter', 'dragOver', 'drop'])
    await hand.send('Input.dispatchDragEvent', { type, x: x - 100, y: y + 100, data });
  const files = page.getByRole('list', { name: 'Files to send' }).getByText('console-states');
  await files.nth(1).waitFor();
  assert.equal(await files.count(), 2);
  await one.leave();
});

test('on a phone a finger draws a sheet down and away', async () => {
  const one = await place.open('/work', { viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true });
  const { page } = one;
  const hand = await one.context.newCDPSession(page);
  const sheet = page.getByRole('dialog', { name: 'More' });
  const draw = async (far) => {
    const { x, y } = await sheet.boundingBox();
    const touch = (type, by) =>
      hand.send('Input.dispatchTouchEvent', {
        type,
        touchPoints: by === undefined ? [] : [{ x: x + 150, y: y + 20 + by }],
      });
    await touch('touchStart', 0);
    for (let by = 10; by <= far; by += 10) await touch('touchMove', by);
    await touch('touchEnd');
  };
  await page.getByRole('button', { name: 'More' }).click();
  await sheet.waitFor();
  await draw(40);
  assert.equal(await sheet.evaluate((at) => at.style.translate), '', 'not far enough: it is back');
  await draw(120);
  await sheet.waitFor({ state: 'detached' });
  await one.leave();
});

test('200 %: a window of half the size loses nothing', async () => {
  const one = await place.open(talk('anna'), { viewport: { width: 680, height: 430 }, deviceScaleFactor: 2 });
  await one.box.waitFor();
  await narrow(one, 'thread');
  await one.page.goto(`${one.url}/me`);
  await narrow(one, 'settings');
  await one.leave();
});

test('a newer server: the tab says so, and loads itself when nobody touches it', async () => {
  const one = await place.open('/work');
  const { page, line } = one;
  await one.row('Anna').waitFor();
  await page.evaluate(() => (window.marker = 'here'));
  await page.route(
    '**/work',
    (route) =>
      route.fulfill({
        contentType: 'text/html',
        body: '<script type="module" src="/console/assets/index-other.js"></script>',
      }),
    { times: 1 },
  );
  line.cut();
  await page.getByText('A new version is available').waitFor();
  await accessible(one, 'newer');
  await page.getByRole('button', { name: 'Now' }).click();
  await one.row('Anna').waitFor();
  await until(() => page.evaluate(() => window.marker === undefined), 'loaded again');
  await one.leave();
});

test('the wall on a small screen: no card covers another', async () => {
  const one = await place.open('/wall', { self: 'Ines', viewport: { width: 1100, height: 700 } });
  await one.page.locator('.agc').first().waitFor();
  await one.page
    .getByRole('link', { name: 'Show queue' })
    .or(one.page.getByRole('button', { name: 'Show queue' }))
    .waitFor();
  const edges = await one.page
    .locator('.board > *')
    .evaluateAll((all) => all.map((at) => at.getBoundingClientRect()).map(({ top, bottom }) => [top, bottom]));
  for (const [i, [top]] of edges.entries()) assert.ok(i === 0 || top >= edges[i - 1][1], `card ${i}`);
  await one.leave();
});

test('the wall: figures open their lists, F fills the screen, a cut says as of when', async () => {
  const one = await place.open('/wall', { self: 'Ines' });
  const { page, line } = one;
  await page.locator('.agc').first().waitFor();
  // The first figures may be from before the last customer of the scene.
  await page.locator('.kpi', { hasText: /^Waiting3/ }).click();
  await page.getByText(/^3 at \d\d:\d\d, 3 now$/).waitFor();
  await page.goBack();
  await page.locator('.agc').first().waitFor();
  await page.keyboard.press('f');
  await page.locator('.app.full').waitFor();
  assert.equal(await page.locator('.side').count(), 0);
  await accessibleInBothSchemes(one, 'full screen');
  line.down = true;
  line.cut();
  await page.getByText(/^As of \d\d:\d\d:\d\d$/).waitFor();
  await page.keyboard.press('f');
  await page.locator('.side').waitFor();
  await one.leave();
});
