// Phone calls: an agent's own button, and the reports of a telephone system.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { administrator } from './lib/rest.mjs';
import { ANNA } from './lib/visitor.mjs';

let place;
before(async () => {
  place = await centre();
});
after(() => place.close());

test('a call blocks new chats, and the current one goes on', async () => {
  const { marta, anna } = await place.conversation({ text: 'Hello' });
  await marta.presence('On a call');
  const bar = marta.page.locator('.bar', { hasText: 'On a call for' }).first();
  await bar.waitFor();
  await accessible(marta, 'a call');
  if (process.env.SHOTS) await marta.page.screenshot({ path: `${process.env.SHOTS}/call.png` });
  await marta.say('One moment, please.');
  await anna.line('One moment, please.').waitFor();

  const ben = await place.visitor();
  await ben.open();
  await ben.begin({ ...ANNA, name: 'Ben', email: 'ben@posteo.example', text: 'Anybody there?' });
  await ben.frame.getByText('Nobody is available at the moment').first().waitFor();
  assert.equal(await marta.offer.count(), 0);
  await narrow(marta, 'a call');

  await bar.getByRole('button', { name: 'End the call' }).click();
  await marta.stands('Online');
  await marta.accept('Ben');
});

test('ci: a telephone system reports the call of an agent', async () => {
  const jonas = await place.agent(1);
  await jonas.presence('Away');
  const admin = await administrator(place.demo);
  const { agents } = await admin.call('config');
  const report = { state: 'call', agent: agents.find((a) => a.name.startsWith('Jonas')).id, call: '4711' };
  await admin.call('presence', report);
  await jonas.stands('On a call');
  await admin.call('presence', { ...report, ended: true });
  await jonas.stands('Away');
});
