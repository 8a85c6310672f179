// The wall of a centre with 5,000 agents in 200 queues. It fails for too many elements or bytes, never for a time.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { desk } from './lib/consoleFixture.mjs';
import { marks, median, opening, spans } from './lib/cpu.mjs';
import { largeCentre } from './lib/largeCentre.mjs';
import { until } from './lib/listen.mjs';

/** The agents who are signed in and change their status. */
const WORKING = 200;
const CHANGES_PER_SECOND = 100;
const SECONDS = 20;
const STATES = ['accepting', 'not_accepting'];

let place, one, working;
before(async () => {
  place = await desk();
  one = await place.open('/wall', {
    self: 'Ines',
    async before(scene) {
      const { centre } = scene;
      const { agents } = await largeCentre(scene);
      working = [];
      for (const { id } of agents.slice(0, WORKING)) working.push(await centre.signInAs(id));
      for (const agent of working) await agent.connect();
    },
  });
  await one.page.locator('.agc').nth(59).waitFor();
});
after(() => place.close());

const kb = (bytes) => `${(bytes / 1024).toFixed(1)} KB`;

async function elements() {
  const n = await one.page.evaluate(() => document.querySelectorAll('*').length);
  assert.ok(n < 5_000, `${n} elements`);
  return n;
}

test('the wall gets and draws only what it shows', async () => {
  const { page, line } = one;
  await until(() => line.unanswered.size === 0, 'all answers');
  console.log(`sign-in: ${kb(line.bytes)} received, ${await elements()} elements`);
  assert.ok(line.bytes < 150 * 1024, kb(line.bytes));
  const rounds = [];
  for (let n = 0; n < 5; n++) {
    await opening(page, 'a.nav[href="/work"]', '.listpane');
    rounds.push(await opening(page, 'a.nav[href="/wall"]', '.agc'));
  }
  const [took, cpu] = ['took', 'cpu'].map((of) => Math.round(median(rounds.map((round) => round[of]))));
  console.log(`opening: ${took} ms (target 1,000), of the main thread ${cpu} ms`);
});

/** Gives each working agent the next status in turn, without waiting for the answers. Returns the number of changes. */
async function changeStates() {
  const [began, changes] = [performance.now(), []];
  for (let n = 0; n < CHANGES_PER_SECOND * SECONDS; n++) {
    await setTimeout(Math.max(0, began + (n * 1_000) / CHANGES_PER_SECOND - performance.now()));
    changes.push(
      working[n % WORKING].call('presence', { state: STATES[(n + Math.floor(n / WORKING)) % STATES.length] }),
    );
  }
  return (await Promise.all(changes)).length;
}

test('the wall follows 100 changes of status a second', async () => {
  const { page, line } = one;
  await page.locator('.agents').scrollIntoViewIfNeeded(); // cards out of sight are not drawn
  const bytes = line.bytes;
  let frames, changes;
  const all = await marks(page, async () => {
    await page.evaluate(() => {
      performance.mark('start');
      window.frameTimes = [];
      const frame = (at) => (window.frameTimes.push(at), performance.mark('frame'), requestAnimationFrame(frame));
      requestAnimationFrame(frame);
    });
    changes = await changeStates();
    frames = await page.evaluate(() => window.frameTimes);
  });
  const seconds = (frames.at(-1) - frames[0]) / 1_000;
  const slow = frames.filter((at, i) => at - frames[i - 1] > 50).length;
  const cpu = spans(all, 'frame');
  const share = cpu.reduce((sum, ms) => sum + ms) / seconds / 10;
  console.log(
    `${Math.round(changes / seconds)} changes/s: ${kb((line.bytes - bytes) / seconds)}/s received, ${await elements()} elements`,
  );
  console.log(
    `main thread ${Math.round(share)} %; over 50 ms: ${slow} of ${frames.length} frames, by the main thread's time ${cpu.filter((ms) => ms > 50).length}`,
  );
  if (process.env.SHOTS)
    for (const [name, colorScheme, width] of [
      ['light', 'light', 1440],
      ['dark', 'dark', 1440],
      ['phone', 'light', 390],
    ]) {
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize({ width, height: 900 });
      await page.locator('.agc').nth(3).scrollIntoViewIfNeeded();
      await page.screenshot({ path: `${process.env.SHOTS}/wall-${name}.png` });
    }
  for (const agent of working) await agent.call('presence', { state: 'not_accepting' });
  await page.getByRole('button', { name: /^Away, 20\d$/ }).waitFor();
});
