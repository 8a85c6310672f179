import { memory, Refusal } from '@parley/client';
import { beforeEach, expect, test } from 'vitest';
import { DEFAULTS } from '../session/prefs';
import { subscribe } from './push';

const KEY = 'BAQE';

/** A browser with a maker that gives a new address each time. */
function browser() {
  let made = 0;
  let now: { endpoint: string } | null = null;
  let deaf = false;
  const pushManager = {
    getSubscription: async () => now,
    subscribe: async ({ applicationServerKey }: { applicationServerKey: string }) => {
      if (deaf) throw new DOMException('no', 'AbortError');
      const bytes = Uint8Array.from(atob(applicationServerKey), (c) => c.charCodeAt(0)).buffer;
      now = {
        endpoint: `https://maker/${++made}`,
        options: { applicationServerKey: bytes },
        getKey: () => bytes,
        unsubscribe: async () => ((now = null), true),
      } as never;
      return now;
    },
  };
  return {
    worker: Promise.resolve({ pushManager, installing: null, waiting: null } as never),
    deafen: () => (deaf = true),
    has: () => now?.endpoint,
  };
}

let asked: [string, Record<string, unknown>][];
let key: string;
const call = async <T>(cmd: string, body: object): Promise<T> => {
  asked.push([cmd, body as Record<string, unknown>]);
  return { key } as T;
};
const at = (more: object) =>
  ({ kept: memory(), agent: 'agt_1', prefs: { push: true, desktop: DEFAULTS.desktop }, call, ...more }) as Parameters<
    typeof subscribe
  >[0];

beforeEach(() => {
  asked = [];
  key = KEY;
  globalThis.location = { origin: 'https://support.example.com' } as Location;
});

test('the server hears what the browser has, again at each sign-in', async () => {
  const b = browser();
  const page = at({ worker: b.worker });
  await subscribe(page);
  await subscribe(page);
  const said = {
    endpoint: 'https://maker/1',
    p256dh: KEY,
    auth: KEY,
    site: 'https://support.example.com',
    offers: true,
    messages: true,
  };
  expect(asked).toEqual([
    ['push_key', {}],
    ['subscribe_push', said],
    ['push_key', {}],
    ['subscribe_push', said],
  ]);
});

test('another person, or another centre, gets a new address', async () => {
  const b = browser();
  const page = at({ worker: b.worker });
  await subscribe(page);
  await subscribe({ ...page, agent: 'agt_2' });
  expect(b.has()).toBe('https://maker/2');
  key = 'BAQF';
  await subscribe({ ...page, agent: 'agt_2' });
  expect(b.has()).toBe('https://maker/3');
});

test.each([
  ['switched off', { push: false, desktop: DEFAULTS.desktop }],
  ['of nothing', { push: true, desktop: { offer: false, message: false, queue: true } }],
])('%s: neither the browser nor the server keeps anything', async (_, prefs) => {
  const b = browser();
  const page = at({ worker: b.worker });
  await subscribe(page);
  await subscribe({ ...page, prefs });
  expect(b.has()).toBeUndefined();
  expect(asked.at(-1)![0]).toBe('unsubscribe_push');
});

test('a browser without it, and one that does not reach its maker, say so', async () => {
  await expect(subscribe(at({ worker: Promise.resolve(null) }))).rejects.toMatchObject({ code: 'no_push' });
  const b = browser();
  b.deafen();
  await expect(subscribe(at({ worker: b.worker }))).rejects.toThrow(Refusal);
  expect(asked.map(([cmd]) => cmd)).toEqual(['push_key']);
});
