// axe with the rules we promise: WCAG 2.2 A and AA, and the best practices.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { settled } from './settled.mjs';

const TAGS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
/** The rules whose result depends on the colour scheme. */
export const COLOURS = { type: 'rule', values: ['color-contrast', 'link-in-text-block'] };
const SOURCE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/**
 * Returns the partial results of a frame and of the frames in it, in the order that `axe.finishRun` expects. axe is loaded once for each
 * document. Its package for Playwright loads it for every check and again into a new tab, which takes longer than the check.
 */
async function partials(frame, context, options) {
  if (!(await frame.evaluate(() => 'axe' in window))) await frame.evaluate(`${SOURCE};0`);
  // As text, because Playwright copies a large object field by field.
  const [inner, own] = await frame.evaluate(
    async ([within, how]) => [axe.utils.getFrameContexts(within), JSON.stringify(await axe.runPartial(within, how))],
    [context, options],
  );
  const all = [own];
  for (const { frameSelector, frameContext } of inner) {
    const element = await frame.evaluateHandle((selector) => axe.utils.shadowSelect(selector), frameSelector);
    // axe would wait for ever in a frame that may not run scripts.
    const mayRun = await element.evaluate((e) => !e?.hasAttribute('sandbox') || e.sandbox.contains('allow-scripts'));
    const child = mayRun && (await element.asElement()?.contentFrame());
    all.push(...(child ? await partials(child, frameContext, options) : ['null']));
  }
  return all;
}

/** No violation on what is shown now. what: the state, for the message. runOnly: the rules, as axe names them. */
export async function accessible({ page }, what, runOnly = { type: 'tag', values: TAGS }) {
  await settled(page); // A text that is half faded in has half its contrast.
  const options = { runOnly, resultTypes: ['violations'] };
  // Full screen on a phone the chat makes the page behind inert: its own landmarks are out of reach by intent.
  if (await page.evaluate(() => document.body.inert))
    options.rules = { 'landmark-one-main': { enabled: false }, 'page-has-heading-one': { enabled: false } };
  const parts = await partials(page.mainFrame(), { exclude: [] }, options);
  const words = await page.evaluate(
    async ([texts, how]) => {
      const { violations } = await axe.finishRun(
        texts.map((text) => JSON.parse(text)),
        how,
      );
      return violations.map(
        (v) =>
          `${v.id}: ${v.nodes.map((n) => `${n.target.join(' ')} (${n.any[0]?.message ?? n.failureSummary})`).join(', ')}`,
      );
    },
    [parts, options],
  );
  assert.deepEqual(words, [], what);
}

/** Checks a light page, and then its colours in the dark. That is cheaper than reaching the same state twice. */
export async function accessibleInBothSchemes(one, what) {
  await accessible(one, what);
  await setScheme(one, 'dark');
  await accessible(one, `${what}, dark`, COLOURS);
  await setScheme(one, 'light');
}

async function setScheme({ page }, colorScheme) {
  await page.emulateMedia({ colorScheme });
  await page.waitForFunction((scheme) => (document.documentElement.dataset.theme ?? scheme) === scheme, colorScheme);
}

/** The page and every frame in it are no wider than the window, and nothing is below the console. */
export async function narrow({ page }, what) {
  for (const frame of page.frames()) {
    if (!frame.url().startsWith('http')) continue;
    const [wide, window] = await frame
      .evaluate(() => [document.documentElement.scrollWidth, document.documentElement.clientWidth])
      .catch((error) => (frame !== page.mainFrame() && frame.isDetached() ? [0, 0] : Promise.reject(error)));
    assert.ok(wide <= window, `${what}: ${wide} px in a window of ${window}`);
  }
  const below = await page.evaluate(() => {
    const app = document.querySelector('.app:has(> main.sheet)');
    return app ? document.documentElement.scrollHeight - app.offsetHeight : 0;
  });
  assert.ok(below <= 1, `${what}: the page scrolls ${below} px past the console`);
}
