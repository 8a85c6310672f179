// A server that stood still for longer than silence is taken for absence: nobody was away.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await centre();
});
after(() => place.close());

test('a server that stood still for 13 s: who was there is there, and gets the next customer', async () => {
  const { anna, marta } = await place.conversation();
  // A page whose request gets no answer connects again after 7 s, so it must have finished opening the conversation.
  const lastAnswer = () => marta.arrivals.findLast(({ frame }) => frame.re).at;
  await until(() => Date.now() - lastAnswer() > 2_000, 'the console has no more requests');
  const known = marta.heard('me').length;
  await place.demo.freeze(13_000);
  // Longer than the silence and its repair together.
  await new Promise((resolve) => setTimeout(resolve, 15_000));
  assert.deepEqual(
    marta
      .heard('me')
      .slice(known)
      .filter((m) => !m.connected),
    [],
    'nobody was taken for gone',
  );
  const me = marta.heard('me').at(-1);
  assert.deepEqual([me.connected, me.presence, me.work.length], [true, 'accepting', 1]);
  const priya = await place.visitor();
  await priya.open();
  await priya.begin({ name: 'Priya', email: 'priya@example.org', text: 'Is anybody there?' });
  await marta.offer.filter({ hasText: 'Priya' }).waitFor();
  await anna.say('Still here');
  await until(async () => (await marta.line('Still here').count()) === 1, 'the talk goes on');
});
