// One agent with two tabs: both show one truth.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { administrator } from './lib/rest.mjs';
import { ANNA } from './lib/visitor.mjs';

let place;
let one;
let two;
let anna;

before(async () => {
  place = await centre();
  one = await place.agent(0);
  two = await place.agent(0, { url: `${place.demo.base}/work`, context: one.context });
});
after(() => place.close());

test('presence set in one stands in the other', async () => {
  await one.presence('Online');
  await two.stands('Online');
  await two.presence('Break');
  await one.stands('Break');
  await one.presence('Online');
  await two.stands('Online');
});

test('an offer comes to both and ends in both when one accepts', async () => {
  anna = await place.visitor();
  await anna.open();
  await anna.begin({ ...ANNA, text: 'Hello' });
  await one.offer.filter({ hasText: ANNA.name }).waitFor();
  await two.offer.filter({ hasText: ANNA.name }).waitFor();
  await one.accept();
  await two.offer.waitFor({ state: 'detached' });
  await two.row(ANNA.name).click();
  await two.line('Hello').waitFor();
});

test('what is written in one stands in the other, once', async () => {
  await two.say('From the second tab');
  await one.line('From the second tab').waitFor();
  await one.note('Seen by both');
  await two.page.locator('.log .nt', { hasText: 'Seen by both' }).waitFor();
  await anna.say('Thank you');
  await one.line('Thank you').waitFor();
  await two.line('Thank you').waitFor();
  assert.deepEqual(await one.lines(), ['Hello', 'From the second tab', 'Thank you']);
  assert.deepEqual(await two.lines(), await one.lines());
});

test('a draft that is sent in one leaves the field of the other', async () => {
  const [first, second] = [one, two].map(({ page }) => page.locator('.comp textarea'));
  await two.page.getByRole('link', { name: /^My work/ }).click();
  await second.waitFor({ state: 'detached' });
  await one.page.getByRole('tab', { name: 'Reply' }).click();
  await first.fill('One moment');
  await one.page.getByText('Draft saved').waitFor();
  await two.page.goBack();
  await until(async () => (await second.inputValue()) === 'One moment', 'the other tab has the draft');
  await first.fill('One moment, please');
  await first.press('Enter');
  await two.line('One moment, please').waitFor();
  await until(async () => (await second.inputValue()) === '', 'and is empty');
});

test('a tab that leaves a conversation keeps the draft that the other has just stored', async () => {
  const [first, second] = [one, two].map(({ page }) => page.locator('.comp textarea'));
  await first.fill('Let me check');
  await one.page.getByText('Draft saved').waitFor();
  await two.page.getByRole('link', { name: /^My work/ }).click();
  await second.waitFor({ state: 'detached' });
  await two.page.goBack();
  await until(async () => (await second.inputValue()) === 'Let me check', 'the draft is still stored');
  assert.equal(await first.inputValue(), 'Let me check');
  await first.fill('');
  await until(async () => (await second.inputValue()) === '', 'the draft is removed in both');
});

test('read in one, read in the other, and on another device', async () => {
  const admin = await administrator(place.demo);
  const { agents } = await admin.call('config');
  const { link } = await admin.call('issue_link', { agent: agents.find((a) => a.name.startsWith('Marta')).id });
  const phone = await place.agent(0, { url: `${place.demo.base}/login#link=${link}` });
  const unread = (at) => at.row(ANNA.name).locator('.unread').count();
  await Promise.all([one, two].map(({ page }) => page.getByRole('link', { name: /^My work/ }).click()));
  // A tab that still shows the conversation would read the message.
  for (const { page } of [one, two]) await page.locator('.comp textarea').waitFor({ state: 'detached' });
  await anna.say('One more thing');
  for (const at of [one, phone]) await until(async () => (await unread(at)) === 1, 'it is new there');
  await two.row(ANNA.name).click();
  await two.line('One more thing').waitFor();
  for (const at of [one, phone]) await until(async () => (await unread(at)) === 0, 'and not any more');
  await one.row(ANNA.name).click();
});

test('resolved too early: undone in the other tab, or by the customer who writes on', async () => {
  const reply = two.page.getByRole('textbox', { name: /^Reply to/ });
  await two.resolve();
  await one.page.getByRole('button', { name: 'Reopen' }).first().click();
  await reply.waitFor();
  await two.resolve();
  await reply.waitFor({ state: 'detached' });
  await anna.say('Wait, there is more');
  await reply.waitFor();
  await two.say('I am here');
  await anna.line('I am here').waitFor();
});

test('resolved in one, done in both; signed out in one, out in both', async () => {
  await two.resolve();
  await one.page.getByRole('button', { name: 'Reopen' }).first().waitFor();
  await one.page.locator('button.me').click();
  await one.page.getByRole('menuitem', { name: 'Sign out' }).click();
  await one.page.getByRole('heading', { name: /Sign in/ }).waitFor();
  await two.page.getByRole('heading', { name: /Sign in/ }).waitFor();
});
