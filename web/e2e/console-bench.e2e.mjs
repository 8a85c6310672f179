// Figures of the console with its worst days, as one table at the end: medians of five, each beside what a bare page takes
// on this machine at this moment, and what the page's main thread itself needed of the processor. A busy machine is not
// what is tested: times are printed beside their targets, and only counts make it fail.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { marks, opening, spans } from './lib/cpu.mjs';
import { desk, talk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';
import { medians, p95, ROUNDS, scrollRounds } from './lib/scroll.mjs';

let place;
const table = [];
before(async () => {
  place = await desk();
});
after(async () => {
  const wide = [0, 1, 2, 3].map((i) => Math.max(...table.map((row) => row[i].length)));
  for (const row of table) console.log(row.map((cell, i) => cell.padEnd(wide[i])).join('  '));
  await place.close();
});

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true };
const say = (...row) => table.push(row.map(String));
say('what', 'here', 'bare page', 'target');
const ms = (n) => `${n.toFixed(n < 100 ? 1 : 0)} ms`;

/** The same measure on a page with nothing behind it: what this machine takes at this moment. */
async function bare(measure) {
  const page = await (await place.browser.newContext()).newPage();
  await page.setContent(
    `<div class="comp"><textarea></textarea></div><div id="long" style="height:600px;overflow:auto">${'<p>A line of a page that does nothing.</p>'.repeat(4000)}</div>`,
  );
  const figure = await measure(page);
  await page.context().close();
  return figure;
}

/** p95 of key to paint, median of five: by the clock, and of the thread. */
async function keyToPaint(page) {
  const rounds = [];
  for (let i = 0; i < ROUNDS; i++) {
    let took;
    const all = await marks(page, async () => (took = await typing(page, 40)));
    rounds.push({ took: p95(took), cpu: p95(spans(all, 'painted')) });
  }
  return medians(rounds);
}

/** Sends 100 messages a second until the returned function is called, which waits for the last of them. */
function storm(send) {
  let n = 0;
  let under = [];
  const timer = setInterval(() => {
    for (let i = 0; i < 5; i++) under.push(send(n++));
  }, 50);
  return async () => {
    clearInterval(timer);
    await Promise.all(under);
    under = [];
  };
}

/** Calls make(0) to make(n - 1), twenty at a time; returns their results in this order. */
async function many(n, make) {
  const all = [];
  while (all.length < n)
    all.push(
      ...(await Promise.all(Array.from({ length: Math.min(20, n - all.length) }, (_, i) => make(all.length + i)))),
    );
  return all;
}

/** Time from a key press to the frame that shows it, key by key, in ms: measured inside of the page. */
const typing = (page, keys) =>
  page.evaluate(async (n) => {
    const box = document.querySelector('.comp textarea');
    box.focus();
    const out = [];
    for (let i = 0; i < n; i++) {
      const at = performance.now();
      performance.mark('key');
      document.execCommand('insertText', false, 'abcdefgh '[i % 9]);
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      performance.mark('painted');
      out.push(performance.now() - at);
      await new Promise((resolve) => setTimeout(resolve, 25));
    }
    return out;
  }, keys);

/** Layout shift from now on. Toasts are left out: they move when one of them expires, which depends on how long the test has taken. */
const watchShifts = (page) =>
  page.evaluate(() => {
    window.shifted = 0;
    window.shifts = [];
    const onlyToasts = (e) => e.sources.length > 0 && e.sources.every(({ node }) => node?.classList?.contains('toast'));
    new PerformanceObserver((list) => {
      for (const e of list.getEntries().filter((each) => !each.hadRecentInput && !onlyToasts(each))) {
        window.shifted += e.value;
        window.shifts.push(
          ...e.sources.map(({ node }) => `${node?.nodeName} ${node?.className} ${node?.textContent.slice(0, 40)}`),
        );
      }
    }).observe({ type: 'layout-shift', buffered: false });
  });

test('key press to paint with 100 messages a second in other conversations; nothing shifts', async () => {
  const one = await place.open(talk('anna'));
  await one.box.waitFor();
  // Anna has waited so long that a colleague is asked to take over. Without a reply, that bar would vanish at some time.
  await one.me.call('send', { conv: one.anna, text: 'One moment, please.' });
  await one.page.locator('.log').getByText('One moment, please.').waitFor();
  await one.page.locator('.bar.colleague').waitFor({ state: 'detached' });
  const least = await bare(keyToPaint);
  const calm = await keyToPaint(one.page);
  const stop = storm((n) => one.says(n % 2 ? 'maryam' : 'anon', `message ${n} of a storm`));
  await one.page.waitForTimeout(500);
  const stormy = await keyToPaint(one.page);
  await watchShifts(one.page);
  await one.page.waitForTimeout(2_000);
  const shifted = await one.page.evaluate(() => window.shifted);
  await stop();
  const figures = (what, here) => {
    say(what, ms(here.took), ms(least.took), '< 50 ms');
    say('... of the main thread', ms(here.cpu), ms(least.cpu), '');
  };
  figures('key to paint, p95', calm);
  figures('key to paint, 100 messages/s in other conversations', stormy);
  say('layout shift in 2 s of it', shifted, '', '0');
  assert.equal(shifted, 0, `${await one.page.evaluate(() => window.shifts.join('; '))}`);
  await one.leave();
});

for (const [where, count, options] of [
  ['a list', 12, {}],
  ['a list of 190', 190, {}],
  ['a list on a phone', 12, PHONE],
]) {
  test(`${where} that changes its order with 100 messages a second: nothing shifts`, async () => {
    let busy;
    const one = await place.open('/work', {
      ...options,
      before: async ({ centre, ids }) => {
        await centre.put('inbox', 'Nordlicht Outdoor', { style: 'messaging' });
        busy = await many(count, async (i) => {
          const customer = await centre.customer(ids.shop);
          const { conv } = await customer.call('start', {
            text: 'Hello',
            name: `Caller ${i + 1000}`,
            email: 'a@example.org',
          });
          await centre.agents.Ines.call('assign', { conv, agent: centre.agents.Marta.id, forced: true });
          // The first twelve wait for an answer, and stand on the screen.
          if (i >= 12) await centre.agents.Marta.call('send', { conv, text: 'Hello' });
          return { customer, conv };
        });
      },
    });
    const { page, me } = one;
    await page.locator('a.cv').first().waitFor();
    await page.mouse.move(5, 5); // no hand holds the rows still
    await watchShifts(page);
    const order = () => page.locator('a.cv').evaluateAll((all) => all.map((each) => each.dataset.conv).join());
    const orders = new Set();
    // Customers write and are answered, on the agent's phone for one: each row goes to the other group and back.
    const stop = storm((n) => {
      const { customer, conv } = busy[(n * 5) % 12];
      return (Math.floor(n / 12) % 2 ? me : customer).call('send', { conv, text: `message ${n}` });
    });
    for (let i = 0; i < 10; i++) {
      orders.add(await order());
      await page.waitForTimeout(200);
    }
    await until(async () => orders.add(await order()).size > 3, 'the fourth order of the rows');
    await stop();
    const shifted = await page.evaluate(() => window.shifted);
    say(`layout shift in 2 s of ${where} that changes its order`, shifted, '', '0');
    assert.equal(shifted, 0, await page.evaluate(() => window.shifts.slice(0, 20).join('; ')));
    await one.leave();
  });
}

test('a list of 50,000 rows: opening and scrolling', async () => {
  // The server does not know these rows. If it answered the check for deleted ones, the page would remove them meanwhile.
  const one = await place.open('/me', { init: keepSockets, hold: { list: () => new Promise(() => {}) } });
  const { page } = one;
  await page.getByRole('heading', { name: 'My settings' }).waitFor();
  const took = await rowsOfDone(page, 50_000, { id: one.me.id, name: one.me.name });
  await page.locator('a[href="/work/done"] .count', { hasText: '50001' }).waitFor();
  say('50,000 rows arrive, a thousand a frame', ms(took), '', '');
  const opened = [];
  for (let i = 0; i < ROUNDS; i++) {
    opened.push(await opening(page, 'a[href="/work/done"]', 'a.cv'));
    const drawn = await page.locator('a.cv').count();
    assert.ok(drawn > 0 && drawn < 200, `${drawn} rows are drawn`);
    if (i < ROUNDS - 1) {
      await page.goBack();
      await page.getByRole('heading', { name: 'My settings' }).waitFor();
    }
  }
  sayOpened('list of 50,000 rows', opened);
  await scrolling(page, '.rows');
  await one.leave();
});

test('a thread of 10,000 messages: opening and scrolling', async () => {
  const long = async ({
    centre: {
      agents: { Marta },
    },
    anna,
    says,
  }) => {
    await many(10_000, (i) =>
      i % 3
        ? says('anna', `line ${i} of a very long story that goes on and on`)
        : Marta.call('send', { conv: anna, text: `answer ${i}` }),
    );
    // The customer has the last word: the row stands where the next lines leave it.
    await says('anna', 'Are you there?');
    const { seq } = (await Marta.call('view', { conv: anna })).row;
    await Marta.call('marks', { conv: anna, delivered: seq, seen: seq });
  };
  const one = await place.open('/work', { before: long });
  const { page } = one;
  await one.row('Anna').waitFor();
  const opened = [];
  for (let i = 0; i < ROUNDS; i++) {
    opened.push(await opening(page, `a.cv[data-conv="${one.anna}"]`, '.log .b'));
    if (i < ROUNDS - 1) {
      await page.goBack();
      await page.locator('.log').waitFor({ state: 'detached' });
    }
  }
  sayOpened('thread of 10,000 messages', opened);
  await scrolling(page, '.log', -1);
  // Reading within what is loaded: no older page comes in while shifts are counted.
  await page.evaluate(() => (document.querySelector('.log').scrollTop += 2_000));
  await page.waitForTimeout(500);
  const stop = storm((n) => one.says('anna', `message ${n} of a storm`));
  await watchShifts(page);
  await page.waitForTimeout(2_000);
  await stop();
  const shifted = await page.evaluate(() => window.shifted);
  say('layout shift, 100 messages/s into the thread that is read above', shifted, '', '0');
  assert.equal(shifted, 0, await page.evaluate(() => window.shifts.join('; ')));
  await one.leave();
});

/** Init script: the page's sockets can be spoken to from inside, without a round trip for each frame. */
function keepSockets() {
  const Own = window.WebSocket;
  window.sockets = [];
  window.WebSocket = class extends Own {
    constructor(...of) {
      super(...of);
      window.sockets.push(this);
    }
  };
}

/** Pushes n rows of what this agent has done: such rows ask for nothing more, so the list alone is measured. Answers ms. */
function rowsOfDone(page, n, owner) {
  return page.evaluate(
    async ([count, self]) => {
      const socket = window.sockets.at(-1);
      const now = Date.now();
      const at = performance.now();
      for (let i = 0; i < count; i++) {
        const hex = (0x100000 + i).toString(16).padStart(32, '0');
        const row = {
          conv: `cnv_${hex}`,
          number: 10_000 + i,
          status: 'resolved',
          route: 'idle',
          contact: `ctc_${hex}`,
          inbox: 'inb_1',
          queue: { id: 'que_1', name: 'Sales' },
          name: `Customer ${i}`,
          owner: self,
          seq: 1,
          started_at: now - i * 1000,
          ended_at: now,
          last: { text: `line of ${i}`, at: now - i * 1000, from: 'customer' },
        };
        socket.dispatchEvent(new MessageEvent('message', { data: JSON.stringify({ ev: 'row', body: { row } }) }));
        if (i % 1000 === 999) await new Promise((resolve) => requestAnimationFrame(resolve));
      }
      return performance.now() - at;
    },
    [n, owner],
  );
}

function sayOpened(what, rounds) {
  const { took, cpu } = medians(rounds);
  say(`${what}: opening`, ms(took), '', '< 300 ms');
  say('... of the main thread', ms(cpu), '', '');
}

/**
 * Frames of a scroll, medians of five, and what they cost the page's main thread by the processor's own clock: the
 * frames are the machine's with all that runs beside, the processor's time is the page's alone.
 */
async function scrolling(page, selector, by) {
  const least = await bare((empty) => scrollRounds(empty, '#long'));
  const here = await scrollRounds(page, selector, by);
  say('... scrolling, frame p95', ms(here.p95), ms(least.p95), '');
  say('... scrolling, frames over 50 ms', `${here.slow} of 100`, `${least.slow} of 100`, '5 of 100');
  say('... scrolling, main thread a frame, p95', ms(here.cpu), ms(least.cpu), '');
  say(
    '... scrolling, frames with over 50 ms of the main thread',
    `${here.full} of 100`,
    `${least.full} of 100`,
    '5 of 100',
  );
}
