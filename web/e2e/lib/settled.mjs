// The one wait for a page that has come to rest, before a test measures it or clicks on something that may still move.
import { until } from './listen.mjs';

/**
 * Waits until the fonts are loaded, running animations have ended, rendering is done, and neither the address nor the
 * timeline has changed for three frames.
 *
 * With the `line` of a console (consoleFixture.mjs), it also waits for the code and the data that the page has
 * requested. A test that holds back an answer must not pass it. No wait covers a later event of the server.
 */
export async function settled(page, line) {
  const loaded = async () =>
    line.answered() && line.loading.size === 0 && (await page.locator('.page-late').count()) === 0;
  const atRest = async () => (await page.evaluate(isAtRest)) && (!line || (await loaded()));
  // The second round is for code that has just arrived and requests its data.
  await until(async () => (await atRest()) && (!line || (await atRest())), `a settled page at ${page.url()}`);
}

/** This function runs in the page. */
async function isAtRest() {
  const ends = (animation) => animation.effect?.getComputedTiming().endTime !== Infinity;
  const running = document.getAnimations().filter((a) => a.playState === 'running' && ends(a));
  await Promise.allSettled([document.fonts.ready, ...running.map((a) => a.finished)]);

  const snapshot = () => {
    const log = document.querySelector('.log');
    const rows = [...(log?.querySelectorAll('[data-line]') ?? [])].map((row) => row.getBoundingClientRect().top);
    return String([location.href, log?.scrollTop, log?.scrollHeight, rows]);
  };
  const before = snapshot();
  // React renders the next page over several frames, and shows the previous one meanwhile.
  await new Promise((resolve) => requestAnimationFrame(() => requestIdleCallback(resolve, { timeout: 1000 })));
  for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
  return snapshot() === before;
}
