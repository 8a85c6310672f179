import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Connection } from './connection';
import { system } from './env';
import { World } from './fake';

const MINUTE_MS = 60_000;
let world: World;

/** A hidden tab of Chrome, which runs the fifth and later timers of a chain only at full minutes. */
beforeEach(() => {
  world = new World();
  let chain = 0;
  vi.stubGlobal('document', { hidden: true });
  vi.stubGlobal('clearTimeout', (cancel?: () => void) => cancel?.());
  vi.stubGlobal('setTimeout', (run: () => void, ms: number) => {
    const length = chain + 1;
    const due = world.time + ms;
    const at = length < 5 ? due : Math.ceil(due / MINUTE_MS) * MINUTE_MS;
    return world.after(at - world.time, () => {
      chain = length;
      run();
      chain = 0;
    });
  });
  vi.stubGlobal(
    'MessageChannel',
    class {
      port1 = { onmessage() {}, close() {} };
      port2 = { postMessage: () => world.after(0, () => this.port1.onmessage()) };
    },
  );
});
afterEach(() => void vi.unstubAllGlobals());

test('a hidden tab leaves a silent node as soon as a visible one', async () => {
  const env = { ...system(), now: () => world.time, open: (url: string) => world.open(url) };
  new Connection({ url: 'ws://x/ws', hello: () => ({ role: 'agent' }), env }).start();
  const peer = await world.connect({ gateways: ['ws://y/ws'] });
  await world.pass(5 * MINUTE_MS);
  peer.frozen = true;
  await world.pass(26_000);
  expect(world.urls).toEqual(['ws://x/ws', 'ws://y/ws']);
});

test('a timer of a hidden tab can be cancelled before and after it has started', async () => {
  const run = vi.fn();
  system().after(1000, run)();
  const cancel = system().after(1000, run);
  await world.pass(500);
  cancel();
  await world.pass(MINUTE_MS);
  expect(run).not.toHaveBeenCalled();
});
