// @vitest-environment happy-dom
import { memory, type Store } from '@parley/client';
import { expect, test } from 'vitest';
import { settle, World } from '../client/fake';
import { type FromFrame, type Remembered, SIGNED_OUT, signedOutMark } from '../loader/messages';
import { Host } from './host';
import { resume } from './remember';
import { Session } from './session';

const [WWW, APP, OTHER] = ['https://www.shop.example', 'https://app.shop.example', 'https://other.example'];
const INBOX = { id: 'inb_1', name: 'Shop', anonymous: true, peek: false, rating: true, centre: 'Shop' };
const CONV = { conv: 'cnv_1', number: 1, status: 'open', seq: 0, started_at: 1, unread: 0 } as never;
const PLANTED = 'p'.repeat(43);
const TOKEN = `x.${btoa('{"sub":"u-1"}')}.x`;

/** The secrets for which the server has a conversation. */
const customers = new Set<string>();
let loads = 0;

/** Loads the frame with its store in a page. site is what the page stores; on is the inbox's setting. */
async function load(origin: string, site: Remembered, store: Store, on = true, lasting = true) {
  const told: FromFrame[] = [];
  const parent = {
    postMessage(message: FromFrame) {
      told.push(message);
      if (message.parley === 'remember') Object.assign(site, message.change);
      if (message.parley === 'resume') post({ parley: 'resume', visitor: site.visitor });
    },
  };
  const location = { search: site.visitor ? '?resume' : '', ancestorOrigins: [origin] };
  const frame = Object.assign(new EventTarget(), { parent, location }) as unknown as Window;
  const post = (data: object) =>
    void frame.dispatchEvent(Object.assign(new Event('message'), { data, source: parent, origin }));
  const world = new World();
  world.random(new Uint8Array(100 * ++loads)); // so that each frame makes other secrets
  const host = new Host(frame);
  const remember = await resume(frame, 'inb_1', store);
  const session = new Session({ key: 'inb_1', origin: 'http://x', host, store, lasting, env: world });
  remember(session);
  post({ parley: 'mode', open: true });
  session.start();
  const inbox = { ...INBOX, remember_on_site: on };
  const hello = world.opened().of('hello')[0]!;
  const secret = hello.body.secret as string;
  world.peer.ok(hello, { now: 0, limits: {}, inbox, conversations: customers.has(secret) ? [CONV] : [] });
  await settle();
  return {
    secret,
    session,
    /** Whether any message to the page has contained the text. */
    revealed: (text: string) => JSON.stringify(told).includes(text),
    post: (data: object) => (post(data), settle()),
    async write() {
      customers.add(secret);
      session.begin({ name: '', email: '' }, 'Hello');
      world.peer.say({ ev: 'started', conv: 'cnv_1', seq: 1, at: 1, body: { number: 1 } });
      await settle();
    },
    /** Sends the first message, and returns the function with which the server answers it. */
    async begin() {
      session.begin({ name: '', email: '' }, 'Hello');
      await settle();
      const { id } = world.peer.of('start')[0]!;
      return (answer: object) => (world.peer.say({ re: id, ...answer }), settle());
    },
    /** What the loader was told last; it decides where the inbox does not remember visitors. */
    known: () => told.flatMap((message) => (message.parley === 'known' ? [message.known] : [])).at(-1),
    async signIn() {
      post({ parley: 'user', user: { id: 'u-1', token: TOKEN } });
      await settle();
      await world.connect({ inbox, self: { id: 'ctc_1' } as never, conversations: [CONV] });
      return world.peer.of('hello')[0]!.body.secret as string;
    },
  };
}

/** A visitor who has begun a conversation on WWW. */
async function customer(on = true) {
  const site: Remembered = {};
  const store = memory();
  const page = await load(WWW, site, store, on);
  expect(page.revealed(page.secret)).toBe(false);
  await page.write();
  return { site, store, page, secret: page.secret };
}

test('a visitor is the same after the browser has lost the storage of the frame', async () => {
  const { site, secret } = await customer();
  expect(site).toEqual({ known: true, visitor: secret });
  const store = memory();
  expect((await load(WWW, site, store)).secret).toBe(secret);
  expect((await load(WWW, site, store)).secret).toBe(secret);
  expect((await load(APP, site, store)).secret, 'with a cookie').toBe(secret);
});

test.each([
  { name: 'accepts', answer: { ok: { conv: 'cnv_1', number: 1, seq: 2, at: 1 } }, want: true },
  { name: 'refuses', answer: { error: { code: 'banned', message: 'Banned' } }, want: false },
])('the page knows of a first message at once, and whether the server $name it', async ({ answer, want }) => {
  const site: Remembered = {};
  const page = await load(WWW, site, memory());
  const respond = await page.begin();
  expect([site.known, page.known()]).toEqual([true, true]);
  await respond(answer);
  expect([site.known, page.known()]).toEqual([want, want]);
});

test('without storage in the frame, a visitor is remembered only by the page or by a sign-in', async () => {
  const blocked = (origin: string, on: boolean) => load(origin, {}, memory(), on, false);
  expect((await blocked(WWW, true)).session.remembered).toBe(true);
  expect((await blocked('null', true)).session.remembered, 'a page without an origin').toBe(false);
  const page = await blocked(WWW, false);
  expect(page.session.remembered).toBe(false);
  await page.signIn();
  expect(page.session.remembered).toBe(true);
});

test('a site that has emptied its storage gets the secret again', async () => {
  const { store, secret } = await customer();
  const site = {};
  expect((await load(WWW, site, store)).secret).toBe(secret);
  expect(site).toEqual({ known: true, visitor: secret });
});

test('without the setting a page gets no secret, and cannot bring one', async () => {
  const { page, secret } = await customer(false);
  expect(page.revealed(secret)).toBe(false);
  const [site, store] = [{ visitor: PLANTED }, memory()];
  expect((await load(WWW, site, store, false)).session.state.kind).toBe('idle');
  expect((await load(WWW, site, store, false)).secret).not.toBe(PLANTED);
  expect(site.visitor).toBe('');
});

test.each([OTHER, APP, 'null'])('a page of %s neither gets nor replaces the secret of another one', async (origin) => {
  const { store, secret } = await customer();
  for (const site of [{}, { visitor: PLANTED }, { visitor: SIGNED_OUT }]) {
    const page = await load(origin, site, store);
    await page.write();
    expect([page.secret, page.revealed(secret)]).toEqual([secret, false]);
  }
});

test('a secret that one origin has brought is not used on another', async () => {
  const store = memory();
  await load(OTHER, { visitor: PLANTED }, store);
  const { secret } = await load(WWW, {}, store);
  expect(secret).not.toBe(PLANTED);
  expect((await load(OTHER, { visitor: PLANTED }, store)).revealed(secret)).toBe(false);
});

test.each([`ctc_1.${PLANTED}`, 'short', 7, { length: 43 }])('%j from the page is no secret', async (visitor) => {
  const { secret } = await load(WWW, { visitor } as Remembered, memory());
  expect(secret).toMatch(/^[\w-]{43}$/);
});

test('signing in removes the anonymous secret from the page, which gets and replaces no other', async () => {
  const { site, store, page } = await customer();
  const secret = await page.signIn();
  expect([site.visitor, page.revealed(secret)]).toEqual([SIGNED_OUT, false]);
  const next = await load(WWW, { visitor: PLANTED }, store);
  expect([next.secret, next.revealed(secret)]).toEqual([`ctc_1.${secret}`, false]);
});

test('another user of the site is noticed after a restart', async () => {
  const { site, page } = await customer();
  await page.post({ parley: 'user', user: { id: 'anna' } });
  const next = await load(WWW, site, memory());
  expect(next.session.customer.id).toBe('anna');
  await next.post({ parley: 'user', user: { id: 'ben' } });
  expect(site).toEqual({ known: false, visitor: SIGNED_OUT });
});

test('a logout on a subdomain that shares the storage of the frame is not undone by the first one', async () => {
  const { site, store, secret } = await customer();
  await (await load(APP, {}, store)).post({ parley: 'logout' });
  expect((await load(WWW, site, store)).secret).not.toBe(secret);
  expect(site.visitor).toBe(SIGNED_OUT);
});

test('a logout on a subdomain that shares only the cookie reaches the first one', async () => {
  const { site, store, secret } = await customer();
  await (await load(APP, site, memory())).post({ parley: 'logout' });
  const next = await load(WWW, site, store);
  expect(next.secret).not.toBe(secret);
  await next.write();
  expect((await load(WWW, site, store)).secret).toBe(next.secret);
});

test('a logout that only the cookie has recorded holds on every subdomain', async () => {
  const { store, secret } = await customer();
  expect((await load(APP, { visitor: signedOutMark(secret) }, store)).secret).not.toBe(secret);
});
