// Reading upward in a long conversation: each page of older lines comes in above without moving what is read.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { desk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';
import { settled } from './lib/settled.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

/** Anna's conversation with n lines, all of them read, opened at its end. */
async function long(n, options) {
  const one = await place.open('/work', {
    ...options,
    before: async ({
      centre: {
        agents: { Marta },
      },
      anna,
      says,
    }) => {
      for (let i = 0; i < n; i++)
        await (i % 3
          ? says('anna', `line ${i} of a story`)
          : Marta.call('send', { conv: anna, text: `line ${i} of a story` }));
      const { seq } = (await Marta.call('view', { conv: anna })).row;
      await Marta.call('marks', { conv: anna, delivered: seq, seen: seq });
    },
  });
  await one.row('Anna').click();
  await one.page.locator('.log .b').first().waitFor();
  return one;
}

/** A line on the screen, the first whole one unless told which: how far below the upper edge it stands, in px. */
async function reading(page, key) {
  await settled(page);
  return page.evaluate((wanted) => {
    const log = document.querySelector('.log');
    const { top } = log.getBoundingClientRect();
    const line = [...log.querySelectorAll('[data-line]')].find((m) =>
      wanted ? m.dataset.line === wanted : m.getBoundingClientRect().top >= top,
    );
    return {
      key: line?.dataset.line,
      at: line ? line.getBoundingClientRect().top - top : NaN,
      height: log.scrollHeight,
    };
  }, key);
}

test('a reader at the very top keeps the place, page after page, up to the first line', async () => {
  // Pages come when the test lets them, so that the reader is at the top before each.
  const pages = [];
  let held = false;
  const one = await long(400, { hold: { history: () => new Promise((go) => (held ? pages.push(go) : go())) } });
  held = true;
  const { page } = one;
  const top = () =>
    page.evaluate(() => {
      const log = document.querySelector('.log');
      log.dispatchEvent(new WheelEvent('wheel', { bubbles: true }));
      log.scrollTop = 0;
    });
  let moved = 0;
  await top();
  for (let n = 0; n < 12; n++) {
    await until(() => pages.length > 0 || page.locator('.born').isVisible(), 'the page before, or the first line');
    if (pages.length === 0) break;
    await top();
    const was = await reading(page);
    assert.ok(was.at < 200, 'the rows at the top are drawn');
    pages.shift()();
    await until(async () => (await reading(page)).height > was.height + 500, 'the older lines');
    const now = await reading(page, was.key);
    assert.equal(now.key, was.key, 'the line that was read is still drawn');
    moved = Math.max(moved, Math.abs(now.at - was.at));
    await top();
  }
  await page.locator('.born').waitFor();
  // The row with the date is replaced by an older row, which may be higher. A lost place would be a whole page away.
  assert.ok(moved < 80, `moved by ${moved} px`);
  await one.leave();
});
