// How long both pages take behind a network that is back after 5 s. Only a relay can say: no browser tells its pages when it was
// the server's side that was gone, and a server made of answers is there again at once.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { AWAY, centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { startProxy } from './lib/proxy.mjs';

const ROUNDS = 5;
let place;
let relay;
let anna;
let marta;

before(async () => {
  place = await centre();
  relay = await startProxy(place.demo.base);
  ({ anna, marta } = await place.conversation({
    marta: { url: relay.via(place.demo.agents[0].url) },
    anna: { url: relay.via(place.demo.shop_url) },
  }));
});
after(async () => {
  await place.close(AWAY);
  await relay.stop();
});

test('a cut of 5 s: back and caught up within a second, nothing loaded again', async () => {
  for (const { page } of [anna, marta]) await page.evaluate(() => (window.marker = 'here'));
  const back = { console: [], widget: [] };
  for (let i = 0; i < ROUNDS; i++) {
    relay.cut();
    await anna.page.waitForTimeout(5_000);
    const at = Date.now();
    relay.heal();
    const hello = async (one, name) => {
      const heard = one.frames.length;
      await until(() => one.frames.slice(heard).some((f) => f.re !== undefined && f.ok?.session), `${name} is back`);
      back[name].push(Date.now() - at);
    };
    await Promise.all([hello(marta, 'console'), hello(anna, 'widget')]);
    await anna.say(`after cut ${i}`);
    await marta.line(`after cut ${i}`).waitFor();
  }
  for (const [name, all] of Object.entries(back)) {
    const median = all.toSorted((a, b) => a - b)[Math.floor(ROUNDS / 2)];
    console.log(`${name}: back after ${all.join(', ')} ms, median ${median}`);
    assert.ok(median < 1_000, `${name}: ${median} ms`);
  }
  for (const { page } of [anna, marta]) assert.equal(await page.evaluate(() => window.marker), 'here');
});
