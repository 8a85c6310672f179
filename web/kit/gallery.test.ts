// @vitest-environment happy-dom
import { Connection, type FileRef } from '@parley/client';
import { afterEach, expect, test, vi } from 'vitest';
import { event, settle, World } from '../client/fake';
import { openGallery } from './gallery';

const picture = (name: string): FileRef => ({ hash: name, name, type: 'image/png', size: 1 });
const message = (seq: number, name: string) => event('message', seq, { text: '', files: [picture(name)] });
/** The name and the place of the picture on screen; undefined if there is none. */
const shown = () => document.querySelector('dialog .gallery-bar')?.textContent;

afterEach(() => document.body.replaceChildren());

/** Enlarges a picture of a conversation that has the pictures a and b. */
async function enlarge(name: string, unsent: FileRef[] = []) {
  const world = new World();
  const connection = new Connection({ url: 'ws://x', hello: () => ({ role: 'customer' }), env: world });
  connection.start();
  const peer = await world.connect();
  connection.streams.follow('cnv_1', 2);
  void openGallery({
    language: 'en',
    first: picture(name),
    conv: 'cnv_1',
    connection,
    unsent: () => [{ files: unsent }],
    load: async () => 'blob:picture',
  });
  await vi.waitUntil(() => peer.of('history')[0], { timeout: 40_000 });
  peer.ok(peer.of('history')[0]!, { events: [message(1, 'a'), message(2, 'b')], more: false });
  await settle();
  const say = (frame: object) => (peer.say(frame), settle());
  return { world, peer, connection, say };
}

test('a deleted picture leaves the gallery, which closes if it shows that one', async () => {
  const { say } = await enlarge('b');
  expect(shown()).toBe('b2 / 2');
  await say(event('message_deleted', 3, { seq: 1 }));
  expect(shown()).toBe('b');
  await say(event('message_deleted', 4, { seq: 2 }));
  expect(shown()).toBeUndefined();
});

test('the gallery closes when its conversation is deleted or erased', async () => {
  const { say } = await enlarge('a');
  await say({ ev: 'hidden', conv: 'cnv_2', body: {} });
  expect(shown()).toBe('a1 / 2');
  await say({ ev: 'hidden', conv: 'cnv_1', body: { erased: true } });
  expect(shown()).toBeUndefined();
});

test('the gallery stays during an outage, and closes if the conversation was erased meanwhile', async () => {
  const { world, peer } = await enlarge('a');
  peer.drop();
  await world.pass(1000);
  const next = await world.connect();
  expect(shown()).toBe('a1 / 2');
  next.refuse(next.of('history')[0]!, 'not_found');
  await settle();
  expect(shown()).toBeUndefined();
});

test('the gallery closes when the session ends', async () => {
  const { peer } = await enlarge('a');
  peer.drop(4401);
  await settle();
  expect(shown()).toBeUndefined();
});

test('a picture that is in no stored message is shown only while it is being sent', async () => {
  await enlarge('c');
  expect(shown()).toBeUndefined();
  await enlarge('c', [picture('c')]);
  expect(shown()).toBe('c');
});
