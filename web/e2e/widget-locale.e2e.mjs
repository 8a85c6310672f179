// The chat in its languages, each state without a violation, and without loss at 320 px, at 200 % and in forced colours.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { conversation, host, MARTA, serve, talk } from './fake/gateway.mjs';
import { accessible, narrow, COLOURS } from './lib/axe.mjs';
import { launch } from './lib/browser.mjs';
import { guest, leave } from './lib/host.mjs';

let browser;
let gateway;
let site;

before(async () => {
  gateway = await serve();
  site = await host(gateway.base);
  browser = await launch();
});
after(async () => {
  await browser.close();
  gateway.close();
  site.close();
});

const waits = {
  conversations: [conversation({ status: 'new', agent: undefined, delivered: 0, seen: 0, seq: 2 })],
  history: { cnv_1: talk().slice(0, 2) },
};
const talks = { conversations: [conversation()], history: { cnv_1: talk() } };
const resolved = { ev: 'resolved', conv: 'cnv_1', seq: 8, at: Date.now(), body: { by: 'agent', survey: true } };
const ended = {
  conversations: [conversation({ status: 'resolved', survey: true, seq: 8, ended_at: Date.now() })],
  history: { cnv_1: [...talk(), resolved] },
};
const several = {
  conversations: [
    conversation(),
    conversation({
      conv: 'cnv_2',
      number: 4711,
      status: 'closed',
      ended_at: Date.now() - 9e8,
      last: { text: 'Thank you!', at: Date.now() - 9e8, from: 'customer' },
    }),
  ],
  history: { cnv_1: talk() },
};

/** Each state: what is played, and how it is reached. */
const STATES = {
  form: [
    undefined,
    async ({ frame }) => {
      await frame.locator('[name=email]').fill('anna@posteo');
      await frame.locator('button[type=submit]').click();
      await frame.locator('.err').first().waitFor();
    },
  ],
  waiting: [
    waits,
    async ({ frame, game }) => {
      await frame.getByText('pole set is missing').waitFor();
      game.push('queue', 'cnv_1', { position: 2, wait_ms: 61_000 });
      game.push('queue', 'cnv_1', { position: 3, wait_ms: 81_000 });
      await frame.locator('.pos b').waitFor();
    },
  ],
  chat: [
    talks,
    async ({ frame, game }) => {
      await frame.getByText('we leave at 6').waitFor();
      game.push('typing', 'cnv_1', { who: { kind: 'agent', ...MARTA }, on: true });
      await frame.locator('.dots').waitFor();
    },
  ],
  cut: [
    talks,
    async ({ frame, game }) => {
      await frame.getByText('we leave at 6').waitFor();
      game.refuse = true;
      await game.socket.close({ code: 1001 });
      await frame.locator('.strip').waitFor();
    },
  ],
  rating: [ended, ({ frame }) => frame.locator('.faces').waitFor()],
  list: [
    several,
    async ({ frame }) => {
      await frame.locator('.back').click();
      await frame.locator('.wl').waitFor();
    },
  ],
};

/** Brings a state up, looks at it, and goes. */
async function look(state, options, check = async () => {}) {
  const [script, reach] = STATES[state];
  const one = await guest(browser, site, { script, ...options });
  await reach(one);
  await check(one);
  await leave(one);
}

const SMALL = { viewport: { width: 320, height: 640 }, hasTouch: true };

const ALL = Object.keys(STATES);
const LONG = ['form', 'waiting', 'rating'];
for (const [locale, colorScheme, states, rules] of [
  ['ar', 'light', ALL],
  ['ar', 'dark', ALL, COLOURS],
  ['pl', 'light', LONG],
  ['de', 'dark', LONG],
]) {
  test(`${locale}, ${colorScheme}, 320 px: ${states.join(', ')} pass axe and nothing is wider than the window`, async () => {
    for (const state of states) {
      await look(state, { locale, colorScheme, ...SMALL }, async (one) => {
        assert.equal(await one.frame.locator('html').getAttribute('lang'), locale);
        assert.equal(await one.frame.locator('html').getAttribute('data-theme'), colorScheme);
        await narrow(one, `${state} ${locale}`);
        await accessible(one, `${state} ${locale} ${colorScheme}`, rules);
      });
    }
  });
}

for (const [locale, form, place] of [
  ['fr', 'Démarrer le chat', 'Vous êtes en deuxième position'],
  ['es', 'Iniciar el chat', 'Está en segundo lugar'],
  ['pt-BR', 'Start the chat', 'You are second in line'],
]) {
  test(`${locale} is answered in ${form.slice(0, 8)}…`, async () => {
    await look('form', { locale }, ({ frame }) => frame.getByRole('button', { name: form }).waitFor());
    await look('waiting', { locale }, ({ frame }) => frame.getByText(place).first().waitFor());
  });
}

test('right to left: the send button stands left, own lines too, Latin names keep to the right', async () => {
  await look('chat', { locale: 'ar' }, async ({ frame }) => {
    const x = async (selector) => (await frame.locator(selector).first().boundingBox()).x;
    assert.ok((await x('.go')) < (await x('.tx')), 'send is left of the text');
    assert.ok((await x('.wo .b')) < (await x('.wm .b')), 'own lines are left');
    const [name, head] = [await frame.locator('.wh h1 bdi').boundingBox(), await frame.locator('.wh h1').boundingBox()];
    assert.ok(head.x + head.width - (name.x + name.width) < 2, 'the name ends where the line begins');
    assert.equal(
      await frame
        .locator('.wo .b')
        .first()
        .evaluate((b) => getComputedStyle(b).direction),
      'ltr',
      'an English line reads from the left',
    );
  });
});

test('the text follows the font size of the browser', async () => {
  await look('chat', {}, async (one) => {
    const size = await one.frame
      .locator('.wo .b')
      .first()
      .evaluate((bubble) => {
        document.documentElement.style.fontSize = '200%';
        return getComputedStyle(bubble).fontSize;
      });
    assert.equal(size, '28px');
    await narrow(one, 'large text');
  });
});

test('zoomed to 200 %, send and text are in reach; forced colours keep edges', async () => {
  // At 200 % a window of 1280 x 720 has 640 x 360 CSS pixels.
  await look('chat', { viewport: { width: 640, height: 360 }, deviceScaleFactor: 2 }, async (one) => {
    await narrow(one, '200 %');
    const frame = await one.page.locator('#parley iframe').boundingBox();
    const send = await one.frame.locator('.go').boundingBox();
    assert.ok(frame.y >= 0 && send.y + send.height <= 360, 'the composer is inside the window');
  });
  for (const state of ['waiting', 'chat', 'rating']) {
    await look(state, { forcedColors: 'active' }, async ({ frame }) => {
      const edge = frame.locator(state === 'waiting' ? '.queue' : state === 'chat' ? '.wo .b' : '.faces label').first();
      assert.equal(await edge.evaluate((e) => getComputedStyle(e).borderTopStyle), 'solid');
    });
  }
});
