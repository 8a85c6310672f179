// What the page itself needs, on a machine that has other things to do: browsers note at each performance.mark how much of
// the processor the page's main thread has had until then.

/** Runs something in the page and answers the thread's time at each mark since: `{name, ms}`, in their order. */
export async function marks(page, run) {
  const browser = page.context().browser();
  await browser.startTracing(page, { categories: ['blink.user_timing'] });
  let trace;
  try {
    await run();
  } finally {
    trace = await browser.stopTracing();
  }
  const { traceEvents } = JSON.parse(trace.toString());
  return traceEvents
    .filter((e) => e.cat === 'blink.user_timing' && e.tts !== undefined)
    .sort((a, b) => a.ts - b.ts)
    .map((e) => ({ name: e.name, ms: e.tts / 1000 }));
}

/** What each mark named `to` took since the mark before it, in ms. */
export const spans = (all, to) =>
  all.flatMap((mark, i) => (i > 0 && mark.name === to ? [mark.ms - all[i - 1].ms] : []));

export const median = (list) => list.toSorted((a, b) => a - b)[Math.floor(list.length / 2)];

/**
 * From a click on `from` to the frame that shows `to`, both selectors, in ms: by the clock, and of the page's main thread.
 */
export async function opening(page, from, to) {
  let took;
  const all = await marks(page, async () => {
    took = await page.evaluate(
      async ([link, shown]) => {
        const at = performance.now();
        performance.mark('click');
        document.querySelector(link).click();
        while (!document.querySelector(shown)) {
          if (performance.now() - at > 30_000) throw new Error(`${shown} never appeared after a click on ${link}`);
          await new Promise((resolve) => requestAnimationFrame(resolve));
        }
        await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
        performance.mark('open');
        return performance.now() - at;
      },
      [from, to],
    );
  });
  return { took, cpu: spans(all, 'open')[0] };
}
