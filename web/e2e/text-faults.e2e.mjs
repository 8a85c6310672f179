// The check of `make shots` for text that cannot be read.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { launch, person } from './lib/browser.mjs';
import { textFaults } from './lib/textFaults.mjs';

let browser, page;
before(async () => {
  browser = await launch();
  ({ page } = await person(browser));
});
after(() => browser.close());

const TEXT = 'Needs attention now';
const box = (style, content = TEXT) => `<div style="${style}">${content}</div>`;
const NARROW = 'width: 60px; white-space: nowrap; overflow: hidden';
const over = (style) => box('') + box(`position: absolute; top: 8px; ${style}`, 'Hint');

async function faultsOf(html) {
  await page.setContent(`<!doctype html><body style="font: 16px/22px sans-serif">${html}`);
  return (await textFaults(page)).join('; ');
}

test('ci: clipped, squeezed and overlapping text is found', async () => {
  for (const [html, want] of [
    [box(NARROW), /is clipped by div/],
    [box('height: 11px; overflow: hidden'), /is clipped by div/],
    [box(`${NARROW}; display: flex; text-overflow: ellipsis`), /is clipped by div/],
    [box(`${NARROW}; height: 11px; text-overflow: ellipsis`), /is clipped by div/],
    [box('height: 11px; overflow: auto'), /is too low/],
    [box('height: 8px; background: silver'), /leaves div/],
    [box('margin-left: 95vw; white-space: nowrap'), /leaves the window/],
    [box('display: flex', box('width: 40px; white-space: nowrap') + box('', 'Hint')), /overlaps "Hint"/],
    [box('height: 50px; overflow: hidden', '<button style="height: 60px">New</button>'), /the button "New"/],
    [over(''), /overlaps "Hint"/],
  ])
    assert.match(await faultsOf(html), want, html);
});

test('ci: ellipses, scrolling, menus and text for screen readers are not reported', async () => {
  for (const html of [
    box(`${NARROW}; text-overflow: ellipsis`) + box(''),
    box('width: 80px; overflow: hidden; display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 1'),
    box('height: 75px; overflow: auto', box('').repeat(9)) + box(''),
    box(`${NARROW}; overflow: auto`),
    box('display: flex; flex-wrap: wrap; width: 200px; height: 22px; overflow: hidden', box('').repeat(2)),
    over('background: white'),
    box(`${NARROW}; height: 1px; clip-path: inset(50%)`),
  ])
    assert.equal(await faultsOf(html), '', html);
});
