// @vitest-environment happy-dom
import { memory, type Store } from '@parley/client';
import { afterEach, expect, test, vi } from 'vitest';
import { World } from '../client/fake';
import { Host } from './host';
import { Session } from './session';
import { soundForMessages } from './sound';

afterEach(() => vi.unstubAllGlobals());

/** Returns a tab with a closed chat and an open conversation. */
async function tab(store: Store) {
  const played = vi.fn<() => void>();
  const node = {
    frequency: {},
    gain: { setValueAtTime() {}, exponentialRampToValueAtTime() {} },
    connect: () => node,
    start: played,
    stop() {},
  };
  const world = new World();
  const host = new Host(window);
  host.mode.open = false;
  const session = new Session({ key: 'inb_1', origin: 'http://x', host, store, env: world });
  soundForMessages(session, store, 'sounded');
  session.start();
  const conv = { conv: 'cnv_1', number: 1, status: 'open' as const, survey: false, started_at: 1 };
  const peer = await world.connect({ conversations: [{ ...conv, seq: 1, delivered: 0, seen: 0, unread: 0 }] });
  let seq = 1;
  const body = { from: { kind: 'agent', id: 'agt_1', name: 'Marta' }, text: 'Hello' };
  return {
    session,
    world,
    played,
    message: () => peer.say({ ev: 'message', conv: 'cnv_1', seq: ++seq, at: 1, body } as never),
    click() {
      vi.stubGlobal(
        'AudioContext',
        class {
          state = 'running';
          resume = () => Promise.resolve();
          createOscillator = () => node;
          createGain = () => node;
        },
      );
      session.tick.wake();
    },
  };
}

test('a message sounds only after a gesture, not more often than every 3 s, and not when the sound is off', async () => {
  const { session, world, played, message, click } = await tab(memory());
  const sounds = async (ms: number) => (message(), await world.pass(ms), played.mock.calls.length);
  expect(await sounds(3000)).toBe(0);
  click();
  expect([await sounds(2999), await sounds(1), await sounds(3000)]).toEqual([1, 1, 2]);
  session.tick.on = false;
  expect(await sounds(3000)).toBe(2);
});

test.each([false, true])('one of two tabs sounds; both have claimed it at the same moment: %s', async (racing) => {
  const store = memory();
  const tabs = [await tab(store), await tab(store)];
  for (const one of tabs) {
    if (racing) store.remove('sounded');
    one.click();
    one.message();
  }
  for (const one of tabs) await one.world.pass(1000);
  expect(tabs.flatMap((one) => one.played.mock.calls).length).toBe(1);
});

test('a message that is read at once, here or in another tab, does not sound', async () => {
  const { session, world, played, message, click } = await tab(memory());
  click();
  message();
  session.host.mode.open = true;
  session.markSeen();
  await world.pass(1000);
  expect(played).not.toHaveBeenCalled();
});
