// The conversation by e-mail, after its end: what its customer sees from the click to the result.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { conversation, host, INBOX, serve, talk } from './fake/gateway.mjs';
import { launch } from './lib/browser.mjs';
import { guest, leave } from './lib/host.mjs';

let browser;
let gateway;
let site;
before(async () => {
  gateway = await serve();
  [site, browser] = await Promise.all([host(gateway.base), launch()]);
});
after(async () => {
  await browser.close();
  gateway.close();
  site.close();
});

test('a transcript: asks for an address that is not known, then says how far it is; a refused address can be corrected', async () => {
  let known = false;
  const answers = {
    give_email({ id }, game) {
      known = true;
      game.say({ re: id, ok: {} });
    },
    transcript({ id }, game) {
      game.say(
        known
          ? { re: id, ok: {} }
          : { re: id, error: { code: 'address_missing', message: 'No e-mail address is known.', do: 'fix' } },
      );
    },
  };
  const over = conversation({ status: 'resolved', survey: true, ended_at: Date.now() - 5000 });
  const one = await guest(browser, site, {
    script: { inbox: { ...INBOX, mail: true }, conversations: [over], history: { cnv_1: talk() }, answers },
  });
  const { frame, game } = one;
  const report = (seq, state, why) => game.event('mail', 'cnv_1', seq, { kind: 'transcript', state, why });
  await frame.getByRole('button', { name: 'Send by e-mail' }).click();
  const strip = frame.locator('.strip');
  await strip.getByLabel('E-mail').fill('anna@posteo.exmaple');
  await strip.getByRole('button', { name: 'Send by e-mail' }).click();
  await strip.getByText('Requested').waitFor();
  report(8, 'requested');
  await strip.getByText('Being sent by e-mail anna@posteo.exmaple').waitFor();
  report(9, 'failed', 'mail_refused');
  await strip.getByText('The mail server has refused anna@posteo.exmaple').waitFor();
  await strip.getByRole('button', { name: 'Change e-mail address' }).click();
  await strip.getByLabel('E-mail').fill('anna@posteo.example');
  await strip.getByRole('button', { name: 'Send by e-mail' }).click();
  await game.wait('transcript', 3);
  report(10, 'requested');
  report(11, 'sent');
  await strip.getByText('Sent by e-mail anna@posteo.example').waitFor();
  assert.equal(await frame.getByRole('heading', { name: /How was it/ }).isVisible(), true);
  await strip.getByRole('button', { name: 'Close' }).click();
  await strip.waitFor({ state: 'detached' });
  await frame.getByRole('button', { name: 'Send by e-mail' }).click();
  await game.wait('transcript', 4);
  await leave(one);
});
