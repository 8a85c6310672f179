import { expect, test } from 'vitest';
import { Connection } from './connection';
import { event, World } from './fake';
import { watchStreams } from './streamed';

const from = { kind: 'system', id: 'key_1', name: 'Writer' };

async function streaming() {
  const world = new World();
  const connection = new Connection({ url: 'ws://x/ws', hello: () => ({ role: 'customer' }), env: world });
  const shown: (string | null)[] = [];
  watchStreams(connection, (_, stream) => shown.push(stream && stream.text));
  connection.start();
  const peer = await world.connect();
  const chunk = (text: string) => peer.say({ ev: 'stream', conv: 'cnv_1', body: { from, text } });
  chunk('Your');
  return { world, peer, chunk, shown };
}

test('the next message of its author ends a stream, and that of somebody else does not', async () => {
  const { peer, chunk, shown } = await streaming();
  peer.say(event('message', 1, { from: { kind: 'customer', id: 'ctc_1' }, text: 'Hello?' }));
  chunk('Your parcel');
  peer.say(event('message', 2, { from, text: 'Your parcel has left.' }));
  expect(shown).toEqual(['Your', 'Your parcel', null]);
});

test('a stream ends 10 s after its last chunk', async () => {
  const { world, chunk, shown } = await streaming();
  await world.pass(9_000);
  chunk('Your parcel');
  await world.pass(9_999);
  expect(shown).toEqual(['Your', 'Your parcel']);
  await world.pass(1);
  expect(shown.at(-1)).toBe(null);
});

test('an empty chunk and a change of the status end a stream', async () => {
  const { peer, chunk, shown } = await streaming();
  chunk('');
  chunk('Again');
  peer.say(event('other', 1, {}, { set: { status: 'new' } }));
  expect(shown).toEqual(['Your', null, 'Again', null]);
});
