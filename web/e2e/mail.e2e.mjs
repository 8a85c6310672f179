// A customer writes by e-mail, and an agent reads it as a ticket.
import assert from 'node:assert/strict';
import { createHmac, randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { centre } from './lib/centre.mjs';
import { administrator } from './lib/rest.mjs';

const secret = randomBytes(32).toString('hex');
let place;
let inbox;
before(async () => {
  place = await centre();
  const boss = await administrator(place.demo);
  const look = await place.visitor();
  inbox = await look.page.locator('script[data-key]').getAttribute('data-key');
  await look.context.close();
  await boss.call('put_mail', { inbox, push: { secret, checked_by: 'mx.shop.example' } });
});
after(() => place.close());

/** Delivers a message as a mail server does. */
async function deliver(message) {
  const time = Math.floor(Date.now() / 1000);
  const signature = createHmac('sha256', secret).update(`${time}.`).update(message).digest('hex');
  const answer = await fetch(`${place.demo.base}/mail/${inbox}`, {
    method: 'POST',
    body: message,
    headers: { 'Parley-Time': time, 'Parley-Signature': signature },
  });
  assert.equal(answer.status, 204, await answer.text());
}

test('an e-mail is a ticket with its files, and its quoted part is collapsed', async () => {
  const agent = await place.agent();
  await agent.presence('Accepting');
  const message = await readFile(new URL('../../channel/mail/receive/testdata/outlook-de.eml', import.meta.url));
  await deliver(message);
  await agent.accept();
  await agent.line('die Rechnung fehlt.').waitFor();
  await agent.page.getByText('by e-mail').waitFor();
  await agent.page.getByText('It may be forged').waitFor(); // no server has checked it
  const quoted = agent.page.getByText('Was fehlt Ihnen?');
  assert.equal(await quoted.isVisible(), false);
  await agent.page.getByText('Quoted text').click();
  await quoted.waitFor();
  await agent.page.locator('.log .b img').waitFor();
});
