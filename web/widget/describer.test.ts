import { Connection, memory } from '@parley/client';
import { expect, test, vi } from 'vitest';
import { settle, World } from '../client/fake';
import { Describer } from './describer';

test('the page that a visitor looks at is reported to the open conversation, and is not kept for a later one', async () => {
  const world = new World();
  const connection = new Connection({ url: 'ws://x', hello: () => ({ role: 'customer' }), env: world });
  let conv: string | undefined;
  const describer = new Describer(connection, memory(), 'about', () => conv);
  connection.start();
  const peer = await world.connect();
  describer.add({ visit: { page: 'https://shop.example/before', title: 'Before' } });
  conv = 'cnv_1';
  describer.send();
  describer.add({ visit: { page: 'https://shop.example/tents', title: 'Tents' } });
  await settle();
  expect(peer.of('visit').map((f) => f.body)).toEqual([{ conv, page: 'https://shop.example/tents', title: 'Tents' }]);
});

test('attributes and labels wait for a conversation; an attribute of the customer is set there', async () => {
  const world = new World();
  const connection = new Connection({ url: 'ws://x', hello: () => ({ role: 'customer' }), env: world });
  let conv: string | undefined;
  const describer = new Describer(connection, memory(), 'about', () => conv);
  connection.start();
  const peer = await world.connect();
  describer.add({ values: { plan: 'gold' }, add: ['Trial', 'VIP'] });
  describer.add({ remove: ['VIP'] });
  expect(peer.of('label')).toHaveLength(0);
  conv = 'cnv_1';
  describer.send();
  expect(peer.of('label').map((f) => f.body)).toEqual([
    { conv, add: ['Trial'] },
    { conv, remove: ['VIP'] },
  ]);
  const [first] = peer.of('set_attributes');
  expect(first!.body).toEqual({ conv, values: { plan: 'gold' } });
  peer.refuse(first!, 'invalid');
  await settle();
  const [, second] = peer.of('set_attributes');
  expect(second!.body).toEqual({ values: { plan: 'gold' } });
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  peer.refuse(second!, 'invalid');
  await settle();
  expect(warn.mock.calls.join()).toContain('plan');
  warn.mockRestore();
});

test('the warning about a value that does not fit names the type of the attribute', async () => {
  const world = new World();
  const connection = new Connection({ url: 'ws://x', hello: () => ({ role: 'customer' }), env: world });
  connection.start();
  const peer = await world.connect();
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  new Describer(connection, memory(), 'about', () => 'cnv_1').add({ values: { seats: 'many' } });
  peer.say({ re: peer.of('set_attributes')[0]!.id, error: { code: 'invalid', details: { type: 'number' } } });
  await settle();
  expect(warn.mock.calls).toEqual([['parley: seats was not set. Its type is number.']]);
  warn.mockRestore();
});
