// An administrator writes an article. Customers see it before they reach an agent: one is helped, one goes on to the chat (F11).
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { administrator } from './lib/rest.mjs';

let place;
let boss;

before(async () => {
  place = await centre();
  boss = await administrator(place.demo);
});
after(() => place.close());

const shot = (page, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });

test('ci: an administrator writes an article, and everybody can read it', async () => {
  const state = await (await fetch(`${place.demo.base}/demo/state`)).json();
  const one = await place.agent(0, { url: state.people.find((p) => p.role === 'administrator').url });
  const { page } = one;
  await page.goto(`${place.demo.base}/settings/articles`);
  await page.getByText('No articles yet.').waitFor();
  await page.getByRole('button', { name: 'New article' }).click();
  await page.getByLabel('Title').fill('Returning an item');
  await page
    .getByLabel('Text', { exact: true })
    .fill('Send it back within **30 days**.\nIt is free:\n- pack it\n- put the label on it');
  await page.getByRole('group', { name: 'Preview' }).getByText('30 days').waitFor();
  await accessible(one, 'an article');
  await shot(page, 'article-edited');
  await page.getByRole('button', { name: 'Save as draft' }).click();
  await page.getByRole('button', { name: /^Returning an item.*Draft/ }).click();
  await page.getByRole('radio', { name: /^Published/ }).check();
  assert.equal(await page.getByRole('link', { name: 'Public page' }).count(), 0);
  await page.getByRole('button', { name: 'Publish', exact: true }).click();
  await page.getByRole('button', { name: /^Returning an item.*Published/ }).waitFor();
  await page.getByRole('button', { name: 'Draft', exact: true }).click();
  await page.getByText('No articles found.').waitFor();
  await page.getByRole('button', { name: 'Published', exact: true }).click();
  await page.getByRole('button', { name: /^Returning an item/ }).click();
  const [open] = await Promise.all([
    page.context().waitForEvent('page'),
    page.getByRole('link', { name: 'Public page' }).click(),
  ]);
  await open.locator('main strong', { hasText: '30 days' }).waitFor();
  assert.match(await open.locator('main').innerText(), /30 days\.\nIt is free:/, 'the page adds no empty lines');
  await shot(open, 'article-public');
  await open.getByRole('link', { name: 'All articles' }).click();
  await open.getByRole('searchbox').fill('nothing like this');
  await open.keyboard.press('Enter');
  await open.getByText('Nothing found.').waitFor();
  await open.close();
  await narrow(one, 'an article');
  await one.context.close();
});

test('ci: an agent finds the article among the canned responses and with Ctrl K, and inserts it', async () => {
  const { marta: one } = await place.conversation();
  await one.page.getByRole('button', { name: 'Canned responses' }).click();
  await one.page.getByRole('searchbox').fill('returning');
  await one.page
    .getByRole('dialog')
    .getByRole('button', { name: /^Returning an item/ })
    .click();
  await one.page.waitForFunction(() => document.querySelector('.comp textarea').value.startsWith('Send it back'));

  await one.page.locator('.comp textarea').fill('Hello.');
  await one.page.getByText('Draft saved').waitFor();
  await one.page.keyboard.press('Control+k');
  await one.page.getByRole('combobox', { name: /^Find a command/ }).fill('label on it');
  await one.page.getByRole('option', { name: 'Returning an item', selected: true }).waitFor();
  await one.page.keyboard.press('Enter');
  await one.page.getByRole('dialog', { name: 'Returning an item' }).locator('strong', { hasText: '30 days' }).waitFor();
  await accessible(one, 'an article of the palette');
  await shot(one.page, 'article-palette');
  await one.page.keyboard.press('Enter');
  await one.page.waitForFunction(() => document.activeElement.value?.startsWith('Hello.\nSend it back'));

  // An internal article is marked, and is inserted in a note instead of the reply.
  await boss.call('put_article', { title: 'Goodwill', text: 'Give up to 20 euros.', state: 'internal' });
  const { page } = one;
  await page.getByRole('button', { name: 'Canned responses' }).click();
  await page.getByRole('searchbox').fill('goodwill');
  await page.getByRole('button', { name: /^Goodwill Agents only/ }).click();
  await page.getByRole('dialog', { name: 'Goodwill' }).getByRole('button', { name: 'Insert in a note' }).click();
  await page.waitForFunction(() => document.querySelector('.comp textarea').value === 'Give up to 20 euros.');
  await page.locator('.comp').getByRole('tab', { name: 'Reply' }).click();
  await page.waitForFunction(() => document.querySelector('.comp textarea').value.endsWith('label on it'));
  await page.context().close();
});

test('ci: customers see the article first', async () => {
  const { inboxes } = await boss.call('config');
  for (const inbox of inboxes) await boss.call('put_inbox', { ...inbox, articles: true });
  const starts = [];
  const ask = async (text) => {
    const one = await place.visitor({ viewport: { width: 360, height: 640 } });
    one.page.on('websocket', (socket) =>
      socket.on(
        'framesent',
        ({ payload }) => payload.includes('"cmd":"start"') && starts.push(JSON.parse(payload).body),
      ),
    );
    await one.open();
    const { frame } = one;
    await frame.getByLabel('How can we help?').waitFor();
    for (const [label, value] of [
      [/^Name/, 'Anna'],
      [/^E-mail/, 'anna@posteo.example'],
    ]) {
      if (await frame.getByLabel(label).count()) await frame.getByLabel(label).fill(value);
    }
    await frame.getByLabel('How can we help?').fill(text);
    await frame.getByRole('button', { name: 'Start the chat' }).click();
    return one;
  };
  const helped = await ask('Can I return my tent?');
  await helped.frame.getByText('Returning an item').click();
  await helped.frame.locator('details strong', { hasText: '30 days' }).waitFor();
  await accessible(helped, 'suggested articles');
  await shot(helped.page, 'article-suggested');
  await helped.frame.getByRole('button', { name: 'This solved it' }).click();
  await helped.frame.getByText('Glad we could help.').waitFor();
  await helped.frame.getByRole('button', { name: 'Talk to a person' }).waitFor();
  await helped.frame.getByRole('button', { name: 'Ask something else' }).click();
  assert.equal(await helped.frame.getByLabel('How can we help?').inputValue(), '');

  const other = await ask('I want to return my tent today');
  await other.frame.getByText('Returning an item').waitFor();
  await other.frame.getByText('I want to return my tent today').waitFor();
  await other.frame.getByRole('button', { name: 'Change the question' }).click();
  assert.equal(await other.frame.getByLabel('How can we help?').inputValue(), 'I want to return my tent today');
  await other.page.reload();
  assert.equal(await other.frame.getByLabel('How can we help?').inputValue(), 'I want to return my tent today');
  await other.frame.getByRole('button', { name: 'Start the chat' }).click();
  await other.frame.getByText('Returning an item').waitFor();
  const third = await ask('Do you sell boots?');
  await until(() => starts.length === 1, 'a conversation without an article');
  await other.frame.getByRole('button', { name: 'Talk to a person' }).click();
  await other.frame.getByText('I want to return my tent today').waitFor();
  await until(() => starts.length === 2, 'both conversations begin');
  assert.deepEqual(
    starts.map((start) => Boolean(start.arrival)),
    [false, true],
    'who has read the article keeps the time of the first question',
  );

  const { rows } = await boss.call('list', { text: 'tent' });
  assert.equal(
    rows.filter((r) => r.last?.text === 'Can I return my tent?').length,
    0,
    'no conversation began for the one who was helped',
  );
  const {
    articles: [article],
  } = await boss.call('articles');
  assert.equal(article.solved, 1);
  const { page } = await place.supervisor();
  await page.goto(`${place.demo.base}/reports?figure=deflected&by=queue`);
  await page
    .getByRole('region', { name: 'Solved by articles' })
    .getByRole('cell', { name: '1', exact: true })
    .first()
    .waitFor();
  await shot(page, 'article-report');
  for (const one of [helped, other, third]) await one.context.close();
});

test('of two people who edit an article, neither undoes the change of the other unawares', async () => {
  const { article } = await boss.call('put_article', { title: 'Gift cards', text: 'They are valid for a year.' });
  const saved = async () => (await boss.call('articles', { query: 'Gift' })).articles[0];
  const state = await (await fetch(`${place.demo.base}/demo/state`)).json();
  const { page, context } = await place.agent(0, { url: state.people.find((p) => p.role === 'administrator').url });
  await page.goto(`${place.demo.base}/settings/articles`);
  const [open, save] = [
    page.getByRole('button', { name: /^Gift cards/ }),
    page.getByRole('button', { name: 'Save article' }),
  ];
  await open.click();
  await boss.call('put_article', { article, title: 'Gift cards and vouchers', text: 'They are valid for two years.' });
  await page.getByRole('combobox', { name: 'Language' }).fill('English');
  await save.click();
  await open.click();
  const merged = await saved();
  assert.deepEqual(
    [merged.title, merged.text, merged.language],
    ['Gift cards and vouchers', 'They are valid for two years.', 'en'],
  );

  await boss.call('put_article', { article, title: merged.title, text: 'They never expire.' });
  await page.locator('.article textarea').fill('They are valid for three years.');
  await save.click();
  await page.getByRole('alert').filter({ hasText: 'Someone else has changed this article' }).waitFor();
  assert.equal((await saved()).text, 'They never expire.');
  await save.click();
  await open.waitFor();
  assert.equal((await saved()).text, 'They are valid for three years.');

  await open.click();
  await page.getByRole('radio', { name: /^Draft/ }).check();
  await page.getByRole('button', { name: 'Unpublish' }).click();
  await page.getByRole('button', { name: /^Gift cards.*Draft/ }).click();
  await boss.call('put_article', { article, title: merged.title, text: 'They never expire.', state: 'published' });
  await page.getByLabel('Title').fill('Gift cards, unfinished');
  await page.getByRole('button', { name: 'Save as draft' }).click();
  await page.getByRole('alert').filter({ hasText: 'Someone else has changed this article' }).waitFor();
  assert.equal((await saved()).title, merged.title, 'changes to a draft do not become public by surprise');
  await context.close();
});
