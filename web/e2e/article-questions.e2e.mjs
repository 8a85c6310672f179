// An editor turns what customers have asked into example questions and new articles.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const UNANSWERED = ['Gift cards?', 'Do you sell gift cards?', 'Is a <b>refund</b> possible?', 'Is there parking?'];

async function customersAsk({ centre }) {
  const { Lindiwe, Marta } = centre.agents;
  const advice = (await centre.config).inboxes.find((inbox) => inbox.name === 'Nordlicht advice').id;
  const ask = async (text) => (await (await centre.customer(advice)).call('start', { text })).conv;
  const { article } = await Lindiwe.call('put_article', { title: 'Returns', text: 'Send it back within 30 days.' });
  const conv = await ask('Hello! Can I swap the boots for Kim?');
  await Lindiwe.call('assign', { conv, agent: Marta.id, forced: true });
  await Marta.call('send', { conv, article });
  for (const text of UNANSWERED) await ask(text);
  const read = async (kind) => (await Lindiwe.call('customer_questions', { kind })).read;
  const indexed = async () => (await read('proposed')) === 1 && (await read('unanswered')) === UNANSWERED.length;
  await until(indexed, 'the search index');
}

test('ci: an editor approves, assigns and dismisses questions, and begins an article', async () => {
  const one = await place.open('/settings/articles', { self: 'Lindiwe', calm: true, before: customersAsk });
  const { page, me } = one;
  const row = (text) => page.locator('.questions > ul > li', { hasText: text });
  const press = (within, name) => within.getByRole('button', { name }).click();

  await page.getByRole('link', { name: 'Customer questions' }).click();
  const field = page.getByRole('textbox', { name: 'Question' });
  assert.equal(await field.inputValue(), 'Can I swap the boots for Kim?');
  await field.fill('Can I swap the boots?');
  await accessible(one, 'proposed questions');
  await press(page, 'Approve');
  await page.getByText('Added to Returns').waitFor();

  await press(page, 'No article found');
  await row('gift cards').getByText('Asked 2 times').waitFor();
  await press(row('refund'), 'Add to an article');
  await press(page.getByRole('dialog'), 'Returns');
  await row('refund').getByText('Added to Returns').waitFor();
  const { articles } = await me.call('articles', { query: 'Returns' });
  assert.deepEqual(articles[0].questions, ['Can I swap the boots?', 'Is a <b>refund</b> possible?']);

  await press(row('gift cards'), 'Dismiss');
  await press(row('gift cards'), 'Undo');
  await row('gift cards').getByRole('button', { name: 'Dismiss' }).waitFor();
  await press(row('parking'), 'Dismiss');
  await row('parking').getByText('Dismissed.').waitFor();
  await press(page, 'Refresh list');
  await row('gift cards').waitFor();
  assert.equal(await field.count(), 1);

  await page.setViewportSize({ width: 360, height: 740 });
  await narrow(one, 'unanswered questions');

  // An unsaved article of this tab does not take the place of the question.
  const questions = page.url();
  page.removeAllListeners('dialog');
  page.on('dialog', (dialog) => dialog.accept());
  await page.goto(new URL('new', questions).href);
  await page.getByRole('textbox', { name: 'Title' }).fill('Unfinished');
  await page.goto(questions);
  await field.fill('Gift cards');
  await page.getByRole('link', { name: 'Write an article' }).click();
  assert.equal(await page.getByRole('textbox', { name: 'Title' }).inputValue(), 'Gift cards');
  const inbox = page.getByRole('combobox', { name: 'Inbox' }).locator('option:checked');
  assert.equal(await inbox.textContent(), 'Nordlicht advice');
  await one.leave();
});
