// How a page scrolls: by the clock, and by what its main thread needs of the processor.
import { marks, median, spans } from './cpu.mjs';

export const ROUNDS = 5;
export const p95 = (list) => list.toSorted((a, b) => a - b)[Math.floor(list.length * 0.95)];
export const medians = (rounds) =>
  Object.fromEntries(Object.keys(rounds[0]).map((k) => [k, median(rounds.map((r) => r[k]))]));

/**
 * Scrolls the element five times for a hundred frames. Medians: p95 of a frame in ms by the clock (p95) and of the main thread (cpu), and how
 * many frames took over 50 ms of either (slow, full). by: direction.
 */
export async function scrollRounds(page, selector, by) {
  const rounds = [];
  for (let i = 0; i < ROUNDS; i++) {
    let frames;
    const cpu = spans(await marks(page, async () => (frames = await scrollFrames(page, selector, by))), 'frame');
    rounds.push({ ...frames, cpu: p95(cpu), full: cpu.filter((t) => t > 50).length });
  }
  return medians(rounds);
}

/** Scrolls for a hundred frames: their p95, and how many took too long. by: direction. */
async function scrollFrames(page, selector, by = 1) {
  const took = await page.evaluate(
    async ([where, way]) => {
      const box = document.querySelector(where);
      box.dispatchEvent(new WheelEvent('wheel', { bubbles: true })); // a hand: only that leaves the newest line
      const out = [];
      let last = performance.now();
      performance.mark('begin');
      for (let i = 0; i < 100; i++) {
        box.scrollTop += way * 400;
        await new Promise((resolve) => requestAnimationFrame(resolve));
        performance.mark('frame');
        const now = performance.now();
        out.push(now - last);
        last = now;
      }
      return out;
    },
    [selector, by],
  );
  return { p95: p95(took), slow: took.filter((t) => t > 50).length };
}
