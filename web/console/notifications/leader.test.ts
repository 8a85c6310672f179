import { expect, test } from 'vitest';
import { Leader, type Locks } from './leader';

/** The browser's lock manager as the standard describes it: a line per name, and stealing. */
class FakeLocks implements Locks {
  #holder: { reject: (e: Error) => void } | null = null;
  #line: (() => void)[] = [];

  request(_: string, { steal }: { steal?: boolean }, held: () => Promise<void>): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const take = () => {
        const me = { reject };
        this.#holder = me;
        void held().then(() => {
          if (this.#holder === me) {
            this.#holder = null;
            this.#line.shift()?.();
          }
          resolve(undefined);
        });
      };
      if (steal) {
        this.#holder?.reject(new Error('AbortError'));
        take();
      } else if (this.#holder) this.#line.push(take);
      else take();
    });
  }
}

const settle = async () => {
  for (let i = 0; i < 10; i++) await Promise.resolve();
};

test('one tab leads; the one touched last takes it; the next follows when it closes', async () => {
  const locks = new FakeLocks();
  const tabs = [0, 1, 2].map(() => new Leader(locks, 'agt_1'));
  const leads = () => tabs.map((t) => (t.leads ? 1 : 0)).join('');
  tabs.forEach((t) => t.start());
  await settle();
  expect(leads()).toBe('100');
  tabs[2]!.touched();
  await settle();
  expect(leads()).toBe('001');
  tabs[2]!.touched();
  tabs[2]!.stop();
  await settle();
  expect(leads()).toBe('010');
  tabs[1]!.stop();
  await settle();
  expect(leads()).toBe('100');
});

test('without locks each tab speaks', () => {
  const one = new Leader(undefined, 'a');
  one.start();
  one.touched();
  expect(one.leads).toBe(true);
});

test('a refused request is not repeated: a page that unloads is refused every time', async () => {
  let asked = 0;
  const one = new Leader({ request: () => (asked++, Promise.reject(new Error('InvalidStateError'))) }, 'agt_1');
  one.start();
  await settle();
  expect([asked, one.leads]).toEqual([1, false]);
  one.touched();
  await settle();
  expect(asked).toBe(2);
});
