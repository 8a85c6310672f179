// @vitest-environment happy-dom
import { NEW } from '@parley/client';
import { expect, test } from 'vitest';
import { settle, World } from '../client/fake';
import { entryListener } from '../loader/entries';
import type { Remembered } from '../loader/messages';
import { Host } from './host';
import { PageStore } from './pageStore';
import { resume } from './remember';
import { Session } from './session';
import { guardUnload } from './unloadGuard';
import { waitStatus } from './wait';

const [SHOP, CHAT] = ['https://shop.example', 'https://chat.example'];
const INBOX = { id: 'inb_1', name: 'Shop', anonymous: true, peek: false, rating: true, centre: 'Shop' };
const CONV = { conv: 'cnv_1', number: 1, status: 'open', seq: 0, started_at: 1, unread: 0 } as never;
const SECRET = 's'.repeat(43);

/** Returns a storage whose own properties are its entries. changed gets each change. */
function storage(entries: Record<string, string>, changed = (_key: string, _value: string | null) => {}) {
  const methods = {
    getItem: (key: string) => entries[key] ?? null,
    setItem: (key: string, value: string) => changed(key, (entries[key] = value)),
    removeItem: (key: string) => (delete entries[key], changed(key, null)),
  };
  return new Proxy(entries, { get: (_, name) => methods[name as 'getItem'] });
}

let loads = 0;

/** Returns a browser that gives frames no storage. remembered is what the shop has stored of the visitor. */
function browser(remembered: Remembered = {}) {
  const site: Record<string, string> = {};
  const listeners = new Set<(event: Event) => void>();

  async function load({ on = true, convs = [CONV], user = '', tab = {}, full = false } = {}) {
    const changed = (key: string, newValue: string | null) => {
      if (full) throw new Error('full');
      for (const other of listeners) if (other !== keeper) other({ type: 'storage', key, newValue } as never);
    };
    const post = (data: object) =>
      queueMicrotask(() =>
        frame.dispatchEvent(Object.assign(new Event('message'), { data, source: parent, origin: SHOP })),
      );
    const source = { postMessage: post } as never;
    const shop = { localStorage: storage(site, changed), sessionStorage: storage(tab) };
    const keeper = entryListener(shop as never, 'inb_1', CHAT, () => source);
    listeners.add(keeper);
    const parent = {
      postMessage(data: { parley: string; change?: Remembered }) {
        Object.assign(remembered, data.change);
        if (data.parley === 'resume') post({ parley: 'resume', visitor: remembered.visitor });
        keeper({ type: 'message', origin: CHAT, source, data } as never);
      },
    };
    const frame = Object.assign(new EventTarget(), { parent, location: { search: '?resume' } }) as unknown as Window;
    const world = new World();
    world.random(new Uint8Array(100 * ++loads)); // so that each frame makes other secrets and keys
    const host = new Host(frame);
    const page = new PageStore(frame, 'inb_1');
    const remember = await resume(frame, 'inb_1', page.store);
    const { store } = page;
    const session = new Session({ key: 'inb_1', origin: CHAT, host, store, tab: page.tab, lasting: false, env: world });
    remember(session);
    page.follow(session);
    guardUnload(session, frame);
    post({ parley: 'mode', open: true });
    if (user) post({ parley: 'user', user: { id: user, token: `x.${btoa(`{"sub":"${user}"}`)}.x` } });
    await settle();
    session.start();
    const hello = { inbox: { ...INBOX, remember_on_site: on }, self: { id: `ctc_${user}` } as never };
    const peer = await world.connect({ ...hello, conversations: convs });
    return {
      session,
      world,
      peer,
      post: (data: object) => (post(data), settle()),
      sent: () => world.peer.frames.flatMap(({ body }) => (body.text ? [body.text] : [])),
      /** Writes a line without a connection, and begins the next one. */
      async writeOffline(text: string) {
        if (session.connection.online) peer.drop();
        session.send(text, []);
        session.drafts.edit('cnv_1', `after ${text}`);
        await settle();
      },
      async reconnect() {
        session.connection.retry();
        await world.connect({ ...hello, conversations: convs });
      },
      /** Leaves the page, and returns whether the browser would ask first. */
      leave() {
        listeners.delete(keeper);
        return !frame.dispatchEvent(new Event('beforeunload', { cancelable: true }));
      },
    };
  }
  return { site, load };
}

test.each(['', 'anna'])('lines, drafts and files of the visitor %j are on the next page', async (user) => {
  const { site, load } = browser(user ? {} : { visitor: SECRET });
  const tab = {};
  const first = await load({ user, tab });
  await first.writeOffline('one');
  first.session.files.set('cnv_1', '[1]');
  expect([first.session.keepsUnsent, first.leave()]).toEqual([true, false]);
  expect(JSON.stringify([site, tab])).not.toContain(first.peer.frames[0]!.body.secret);

  const next = await load({ user, tab });
  expect([next.sent(), next.session.drafts.get('cnv_1')]).toEqual([['one'], 'after one']);
  expect(next.session.files.get('cnv_1')).toBe('[1]');
  next.peer.ok(next.peer.of('send')[0]!, { seq: 1, at: 1 });
  await settle();
  next.leave();
  const otherTab = await load({ user });
  expect([otherTab.sent(), otherTab.session.files.get('cnv_1')]).toEqual([[], null]);
});

test('the form of a new visitor is on the next page, and so is a first message without an answer', async () => {
  const remembered: Remembered = {};
  const { load } = browser(remembered);
  const first = await load({ convs: [] });
  first.session.drafts.edit(NEW, 'Is the tent');
  first.leave();
  expect(remembered.visitor).toBeUndefined();
  const second = await load({ convs: [] });
  expect(second.session.drafts.get(NEW)).toBe('Is the tent');
  second.session.begin({ name: 'Anna', email: '' }, 'Is the tent warm?');
  await settle();
  second.leave();
  const third = await load({ convs: [] });
  const [before, after] = [second, third].map(({ peer }) => [peer.frames[0]!.body.secret, peer.of('start')[0]!.key]);
  expect([after, third.session.current]).toEqual([before, NEW]);
});

test('a draft follows an anonymous visitor who signs in', async () => {
  const { site, load } = browser({ visitor: SECRET });
  const anonymous = await load();
  await anonymous.writeOffline('one');
  anonymous.leave();
  const anna = await load({ user: 'anna' });
  expect([anna.sent(), anna.session.drafts.get('cnv_1')]).toEqual([['one'], 'after one']);
  expect(Object.keys(site).filter((name) => !name.includes('ctc_anna'))).toEqual([]);
});

test('what one customer has written reaches no other, and a logout removes it', async () => {
  const { site, load } = browser();
  const anna = await load({ user: 'anna' });
  await anna.writeOffline('one');
  anna.leave();
  for (const user of ['ben', '']) {
    const other = await load({ user });
    expect([other.sent(), other.session.drafts.get('cnv_1')]).toEqual([[], '']);
    other.leave();
  }
  expect(JSON.stringify(site)).toContain('after one');
  await (await load({ convs: [] })).post({ parley: 'logout' });
  expect(JSON.stringify(site)).toBe('{}');
});

test('the draft of a conversation that was erased is removed from the page', async () => {
  const { site, load } = browser({ visitor: SECRET });
  const first = await load();
  await first.writeOffline('one');
  first.leave();
  await load({ convs: [] });
  expect(JSON.stringify(site)).toBe('{}');
});

test('lines of two tabs keep their order', async () => {
  const { load } = browser({ visitor: SECRET });
  const [one, two] = [await load(), await load()];
  await one.writeOffline('one');
  two.world.time += 10;
  await two.writeOffline('two');
  await two.reconnect();
  two.world.peer.ok(two.world.peer.of('send')[0]!, { seq: 1, at: 1 });
  await settle();
  expect(two.sent()).toEqual(['one', 'two']);
});

test('without remember_on_site the page gets no text and brings none, and the chat promises nothing', async () => {
  const { site, load } = browser();
  site['parley_inb_1:new: out:1'] = JSON.stringify({ key: '1', conv: 'cnv_1', text: 'planted' });
  const page = await load({ on: false });
  expect(waitStatus(page.session, { unstaffed: true } as never).more).toContain('only while this page stays open');
  await page.writeOffline('one');
  expect([site, page.sent(), page.session.keepsUnsent, page.leave()]).toEqual([{}, [], false, true]);
});

test('the chat promises nothing if the storage of the page is full', async () => {
  const page = await browser({ visitor: SECRET }).load({ full: true });
  await page.writeOffline('one');
  expect([page.session.keepsUnsent, page.leave()]).toEqual([false, true]);
});
