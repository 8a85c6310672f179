// A customer whom the site has signed in keeps the conversation in another browser.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { after, before, test } from 'node:test';
import { centre } from './lib/centre.mjs';
import { identityToken } from './lib/identity.mjs';
import { until } from './lib/listen.mjs';
import { administrator } from './lib/rest.mjs';
import { settled } from './lib/settled.mjs';

const secret = randomBytes(32).toString('hex');
let place;
let inbox;
before(async () => {
  place = await centre();
  const boss = await administrator(place.demo);
  const look = await place.visitor();
  inbox = await look.page.locator('script[data-key]').getAttribute('data-key');
  await look.context.close();
  await boss.call('put_identity_key', { inbox, secret });
});
after(() => place.close());

const sign = (claims) => identityToken(secret, { aud: inbox, ...claims });

const signIn = ({ page }, token) =>
  page.evaluate((t) => (window.$parley ??= []).push(['setUser', 'u-1842', { token: t }]), token);

test('ci: the conversation follows a signed-in customer from one browser to another', async () => {
  const agent = await place.agent();
  await agent.presence('Online');
  const laptop = await place.visitor();
  await laptop.open();
  await laptop.begin({ name: 'Anna', email: 'anna@posteo.example', text: 'Where is my tent?' });
  await agent.accept();
  await agent.say('One moment');
  await laptop.line('One moment').waitFor();
  await signIn(laptop, sign({ sub: 'u-1842', name: 'Anna Vogel' }));

  const phone = await place.visitor();
  const token = sign({ sub: 'u-1842', name: 'Anna Vogel' });
  await signIn(phone, token);
  await phone.open();
  await phone.line('Where is my tent?').waitFor();
  await phone.say('Now I write on my phone');
  await laptop.line('Now I write on my phone').waitFor();
  await phone.page.reload(); // without a token: the browser stays signed in
  await phone.line('Now I write on my phone').waitFor();

  // Somebody else with the same token stays a stranger, and the page is told why.
  const thief = await place.visitor();
  await thief.open();
  await thief.page.evaluate(() => window.$parley.on('identity_wanted', ({ data }) => (window.wanted = data)));
  await thief.frame.getByLabel('How can we help?').waitFor();
  await signIn(thief, token);
  await until(() => thief.page.evaluate(() => window.wanted?.why === 'used'), 'a word about the used token');
  await thief.frame.getByLabel('How can we help?').waitFor();
  assert.equal(await thief.line('Where is my tent?').count(), 0);

  await agent.line('Now I write on my phone').waitFor();
  await agent.page.locator('.thead .sub', { hasText: 'Verified' }).waitFor();
  await agent.page.getByRole('link', { name: 'Customers' }).click();
  await settled(agent.page);
  // The list of conversations has her name too, and stays until the next page is rendered.
  await agent.page.getByRole('region', { name: 'Customers' }).getByRole('link', { name: /Anna/ }).first().click();
  await agent.page.getByRole('region', { name: 'About the customer' }).getByText('u-1842').waitFor();
});
