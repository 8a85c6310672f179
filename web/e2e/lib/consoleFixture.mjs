// The built console over a centre in memory, with the morning of scene.mjs behind it and a line that a test can cut.
import { setTimeout } from 'node:timers/promises';
import { launch, person } from './browser.mjs';
import { peaceful } from './centre.mjs';
import { startPagetest } from './pagetest.mjs';
import { listen, until } from './listen.mjs';
import { scene } from './scene.mjs';

/** The scene happens in the last half hour. In the first hour of a day, the pages are in a time zone where all of it is today. */
function zone() {
  if (new Date().getHours() > 0) return undefined;
  const ahead = 12 - new Date().getUTCHours(); // to noon
  return `Etc/GMT${ahead > 0 ? '-' : '+'}${Math.abs(ahead)}`; // the sign of these names is the other way round
}

/** `open(path, options)` answers a person who has entered the console; see enter. */
export async function desk() {
  const [browser, centres] = await Promise.all([launch(), startPagetest()]);
  const people = [];
  return {
    browser,
    people,
    async open(path, { self, past, calm, before, hold, init, signedOut, ...options } = {}) {
      const one = listen(await person(browser, { timezoneId: zone(), ...options }));
      people.push(one);
      return enter(centres, one, path, { self, past, calm, before, hold, init, signedOut });
    },
    /** allow: more than what Chromium writes when the line sends to a server that has just closed it. */
    async close(allow = /already in CLOSING or CLOSED state/) {
      await browser.close();
      await centres.close();
      for (const one of people) peaceful(one, allow);
    },
  };
}

/**
 * Opens a page of the console with the scene behind it, signed in (or at the door: signedOut). path may be made of the scene.
 * self: first name of who looks; past, calm: the scene has them; before(scene, line): goes on with the scene until the page opens;
 * hold: as wire's. Answers the person with all of the scene.
 */
export async function enter(
  centres,
  one,
  path = '/work',
  { self = 'Marta', past, calm, before = () => {}, hold, init, signedOut = false } = {},
) {
  const s = await scene(centres, { past, calm });
  const { centre } = s;
  const { page, context } = one;
  const line = await wire(one, hold);
  await before(s, line);
  const me = centre.agents[self];
  if (!signedOut)
    await page.addInitScript(
      (session) => localStorage.setItem('parley.session', session),
      JSON.stringify({ token: me.token, agent: { id: me.id, name: me.name, role: me.role } }),
    );
  if (init) await page.addInitScript(typeof init === 'string' ? { content: init } : init);
  await page.goto(centre.url + (typeof path === 'function' ? await path(s) : path));
  if (!signedOut) {
    await page.locator('.app').waitFor();
    await until(() => line.said.some((f) => f.cmd === 'hello'), 'hello');
    await me.disconnect();
  }
  return Object.assign(one, s, {
    me,
    line,
    url: centre.url,
    row: (name) => page.locator('a.cv', { hasText: name }),
    box: page.locator('.comp textarea'),
    /** Offers Marta those who wait the longest, by a higher limit. ms: how long an offer lasts, 5 s at least. */
    async offer(ms, n = 1) {
      if (ms) await centre.put('queue', 'Sales', { offer_ms: ms });
      const { limit } = (await centre.config).agents.find((a) => a.id === centre.agents.Marta.id);
      await centre.put('agent', 'Marta Kowalczyk', { limit: limit + n });
    },
    /** The supervisor gives a conversation to somebody. */
    give: (conv, to) => centre.agents.Ines.call('assign', { conv, agent: centre.agents[to].id, forced: true }),
    /** Jonas is invited to somebody else's conversation, and answers in it. */
    async answers(conv, text) {
      const { Ines, Jonas } = centre.agents;
      await Ines.call('invite', { conv, agent: Jonas.id });
      const offered = async () =>
        (await Ines.call('view', { conv })).row.invited?.find((i) => i.agent.id === Jonas.id)?.offer;
      await Jonas.call('accept', { conv, offer: await until(offered, 'the invitation') });
      await Jonas.call('send', { conv, text });
    },
    /**
     * A customer writes, and Marta misses the offer, which sets her to a break after 5 s. Returns the conversation. The scene must be
     * calm: after the clock was set forward, timers are late.
     */
    async missOffer() {
      await centre.put('queue', 'Support', { misses: 1, offer_ms: 5_000 });
      const customer = await centre.customer(s.ids.shop);
      return (await customer.call('start', { text: 'Hello', name: 'Ada', email: 'ada@example.org' })).conv;
    },
    async leave() {
      await context.close();
      await centre.close();
    },
  });
}

/**
 * Stands between a browser's pages and their gateway. It makes up no event and no push, which a real one could overwrite.
 *
 * - `said` has what the pages sent, and `unanswered` the commands that wait for their answer, by id.
 * - `answered()` says whether the newest page has subscribed, and has all its answers and first results.
 * - `loading` has the HTTP requests of the first page that have not ended.
 * - `bytes` counts what the server has sent.
 * - `refuse` maps a command to an error, or to a function of its body that may return one. The server does not get the command.
 * - `amend` maps a command to a function that changes the server's answer, for what only a cluster of several nodes reports.
 * - `down` and `cut()` interrupt the line.
 * - `delay` is the time in ms that each frame takes to the page. It is DELAY_MS of the environment at first, or 0.
 * - After `lag()` the pages get answers only, until the function that it returns is called.
 *
 * hold: by command, what its frames wait for. For `sent`, `refuse`, `amend` and `hold`, a subscription also counts as the command that it
 * reads; its whole values are amended, and its patches are then left out.
 */
async function wire({ page: first, context }, hold = {}) {
  let late;
  /** The commands and subscriptions of the newest socket that have no answer yet. */
  let newest;
  const line = {
    said: [],
    bytes: 0,
    refuse: new Map(),
    amend: new Map(),
    unanswered: new Map(),
    loading: new Set(),
    down: false,
    delay: Number(process.env.DELAY_MS ?? 0),
    sockets: new Set(),
    sent: (cmd) =>
      line.said
        .flatMap(commandsOf)
        .filter((f) => f.cmd === cmd)
        .map((f) => f.body),
    answered: () => newest?.subscribed.size > 0 && newest.awaited.size === 0,
    lag() {
      late = [];
      return () => {
        for (const deliver of late) deliver();
        late = undefined;
      };
    },
    cut() {
      for (const end of line.sockets) end();
      line.sockets.clear();
      line.unanswered.clear();
    },
  };
  first.on('request', (request) => line.loading.add(request));
  for (const end of ['requestfinished', 'requestfailed']) first.on(end, (request) => line.loading.delete(request));
  await context.routeWebSocket(/\/ws\b/, (page) => {
    if (line.down) return void page.close({ code: 4408 });
    const server = page.connectToServer();
    line.sockets.add(() => {
      void page.close({ code: 4408 });
      void server.close();
    });
    const subscribed = new Map();
    const awaited = new Set();
    newest = { subscribed, awaited };
    let earlier = Promise.resolve();
    server.onMessage(async (text) => {
      line.bytes += Buffer.byteLength(text);
      await (earlier = Promise.all([earlier, line.delay > 0 && setTimeout(line.delay)]));
      const frame = JSON.parse(text);
      awaited.delete(frame.ev === 'result' ? `sub ${frame.body.sub}` : frame.re);
      const amendValue = frame.ev === 'result' && !frame.body.error && line.amend.get(subscribed.get(frame.body.sub));
      if (amendValue && !frame.body.value) return;
      if (amendValue)
        text = JSON.stringify({ ...frame, body: { sub: frame.body.sub, value: amendValue(frame.body.value) } });
      if (!('re' in frame)) return late ? late.push(() => page.send(text)) : page.send(text);
      const amend = frame.ok && line.amend.get(line.unanswered.get(frame.re));
      line.unanswered.delete(frame.re);
      page.send(amend ? JSON.stringify({ ...frame, ok: amend(frame.ok) }) : text);
    });
    page.onMessage(async (text) => {
      const frame = JSON.parse(text);
      line.said.push(frame);
      if (frame.cmd === 'subscribe') subscribed.set(frame.body.sub, frame.body.cmd);
      let error;
      for (const { cmd, body } of commandsOf(frame)) {
        if (hold[cmd]) await hold[cmd]();
        const refusal = line.refuse.get(cmd);
        error ||= typeof refusal === 'function' ? refusal(body) : refusal;
      }
      if (frame.id && error) page.send(JSON.stringify({ re: frame.id, error }));
      if (frame.id && !error) line.unanswered.set(frame.id, frame.cmd);
      if (frame.cmd === 'subscribe' && !error) awaited.add(`sub ${frame.body.sub}`);
      if (frame.id && !error) awaited.add(frame.id);
      if (frame.cmd === 'unsubscribe') awaited.delete(`sub ${frame.body.sub}`);
      if (!error) server.send(text);
    });
  });
  return line;
}

const commandsOf = (frame) => (frame.cmd === 'subscribe' ? [frame, frame.body] : [frame]);

/** The address of a conversation of the scene. */
export const talk = (who) => (s) => `/c/${s.numbers[who]}?id=${s[who]}`;

/** A pointer that moves about in a list, as one that looks for its row, until it is told to rest. */
export async function aim(page, list) {
  const at = page.locator(list);
  await at.hover();
  // By the page's own clock: on a busy machine the test's would be late, and the pointer would rest.
  const timer = await at.evaluate((pane) =>
    setInterval(
      () =>
        (pane.querySelector('a') ?? pane).dispatchEvent(
          new PointerEvent('pointermove', { bubbles: true, pointerType: 'mouse' }),
        ),
      100,
    ),
  );
  return () => page.evaluate((id) => clearInterval(id), timer);
}
