// Every page of the settings has room for its texts: on a laptop and on a phone, also where words are longer than in English.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { desk } from './lib/consoleFixture.mjs';

let place;

before(async () => (place = await desk()));
after(() => place.close());

const PAGES = ({ ids, centre }) => [
  '',
  '/centre',
  '/queues',
  `/queues/${ids.support}`,
  '/inboxes',
  `/inboxes/${ids.shop}/look`,
  `/inboxes/${ids.shop}/work`,
  '/agents',
  `/agents/${centre.agents.Marta.id}`,
];

/** What does not fit, and names of texts that stand there instead of them. Names of people may be cut: the tooltip has them. */
function faults() {
  const wide = [
    ...document.querySelectorAll('.tblwrap, .snav span, .tbl .q-name .cut, .tbl .queues .cut, .tbl th, .set select'),
  ].filter((e) => e.clientWidth > 0 && e.scrollWidth > e.clientWidth + 1 && e.closest('thead')?.offsetWidth !== 1);
  const narrow = [...document.querySelectorAll('.f2 .in input')].filter((e) => e.clientWidth < 18);
  const texts = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT);
  const keys = [];
  while (texts.nextNode()) if (/^[a-z]+([A-Z][a-z]+)+$/.test(texts.currentNode.data)) keys.push(texts.currentNode.data);
  return [
    ...wide.map((e) => `${e.className || e.tagName}: ${e.textContent.slice(0, 60)}`),
    ...narrow.map((e) => `no room in ${e.id}`),
    ...keys,
  ];
}

for (const locale of ['en-GB', 'de-DE', 'pl-PL']) {
  test(`nothing is cut in ${locale}`, async () => {
    const one = await place.open('/settings', { self: 'Lindiwe', locale });
    const { page } = one;
    const shown = page.locator('.set .form section, .set .form table, .set .begin, .set.only').first();
    await shown.waitFor(); // /settings redirects, and going there again in the same frame would undo that
    for (const width of [1360, 1280, 360]) {
      await page.setViewportSize({ width, height: 800 });
      for (const path of PAGES(one)) {
        await page.evaluate(
          (to) => (history.pushState({}, '', to), dispatchEvent(new PopStateEvent('popstate', { state: {} }))),
          `/settings${path}`,
        );
        await shown.waitFor();
        assert.deepEqual(await page.evaluate(faults), [], `${path} at ${width} px`);
      }
    }
    await one.leave();
  });
}
