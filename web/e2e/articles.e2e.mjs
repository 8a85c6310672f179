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
after(() => place.close(/status of (415|503)/));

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
  await page.getByLabel('Example questions').fill('Can I swap it?');
  await accessible(one, 'an article');
  await shot(page, 'article-edited');
  await page.getByRole('button', { name: 'Save as draft' }).click();
  await page.getByRole('link', { name: /^Returning an item.*Draft/ }).click();
  await page.getByRole('radio', { name: /^Published/ }).check();
  assert.equal(await page.getByRole('link', { name: 'Public page' }).count(), 0);
  await page.getByRole('button', { name: 'Publish', exact: true }).click();
  await page.getByRole('link', { name: /^Returning an item.*Published/ }).waitFor();
  await page.getByRole('button', { name: 'Draft', exact: true }).click();
  await page.getByText('No articles found.').waitFor();
  await page.getByRole('button', { name: 'Published', exact: true }).click();
  await page.getByRole('link', { name: /^Returning an item/ }).click();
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
  await one.page.getByRole('button', { name: 'Insert in the reply' }).click();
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
    page.getByRole('link', { name: /^Gift cards/ }),
    page.getByRole('button', { name: 'Save article' }),
  ];
  await open.click();
  await save.waitFor();
  await boss.call('put_article', { article, title: 'Gift cards and vouchers', text: 'They are valid for two years.' });
  await page.getByRole('combobox', { name: 'Language' }).fill('English');
  await save.click();
  await open.click();
  await save.waitFor();
  const merged = await saved();
  assert.deepEqual(
    [merged.title, merged.text, merged.language],
    ['Gift cards and vouchers', 'They are valid for two years.', 'en'],
  );

  await boss.call('put_article', { article, title: merged.title, text: 'They never expire.' });
  await page.getByLabel('Text', { exact: true }).fill('They are valid for three years.');
  await save.click();
  await page.getByRole('alert').filter({ hasText: 'Someone else has changed this article' }).waitFor();
  assert.equal((await saved()).text, 'They never expire.');
  await save.click();
  await open.waitFor();
  assert.equal((await saved()).text, 'They are valid for three years.');

  await open.click();
  await page.getByRole('radio', { name: /^Draft/ }).check();
  await page.getByRole('button', { name: 'Unpublish' }).click();
  await page.getByRole('link', { name: /^Gift cards.*Draft/ }).click();
  await page.getByLabel('Title').waitFor();
  await boss.call('put_article', { article, title: merged.title, text: 'They never expire.', state: 'published' });
  await page.getByLabel('Title').fill('Gift cards, unfinished');
  await page.getByRole('button', { name: 'Save as draft' }).click();
  await page.getByRole('alert').filter({ hasText: 'Someone else has changed this article' }).waitFor();
  assert.equal((await saved()).title, merged.title, 'changes to a draft do not become public by surprise');
  await context.close();
});

/** Opens a page below the list of articles as the supervisor, who cannot read the audit log. */
async function openAsEditor(path) {
  const { agents } = await boss.call('config');
  const { link } = await boss.call('issue_link', { agent: agents.find((a) => a.role === 'supervisor').id });
  const one = await place.agent(0, { url: `${place.demo.base}/login#link=${link}` });
  await one.page.goto(`${place.demo.base}/settings/articles${path}`);
  const button = (name) => one.page.getByRole('button', { name, exact: true });
  const text = one.page.getByLabel('Text', { exact: true });
  return { one, page: one.page, button, text };
}

/** Pastes or drops texts, by their media types, and a PNG file that is given in base64. */
function transfer(field, type, { png, ...texts }) {
  const dispatch = (element, given) => {
    const data = new DataTransfer();
    for (const [format, text] of Object.entries(given.texts)) data.setData(format, text);
    const bytes = Uint8Array.from(atob(given.png ?? ''), (c) => c.charCodeAt(0));
    if (given.png) data.items.add(new File([bytes], 'label.png', { type: 'image/png' }));
    const init = { clipboardData: data, dataTransfer: data, bubbles: true, cancelable: true };
    element.focus();
    element.dispatchEvent(new (given.type === 'paste' ? ClipboardEvent : DragEvent)(given.type, init));
  };
  return field.evaluate(dispatch, { type, png, texts });
}

test('the editor names what pasted text has lost, until the author has checked it', async () => {
  const { one, page, button, text } = await openAsEditor('/new');
  const preview = page.getByRole('group', { name: 'Preview' });
  const paste = (html) => transfer(text, 'paste', { 'text/plain': 'plain', 'text/html': html });
  await paste('25 <span style="font-family:Symbol">m</span>g <span class=msoDel>or 50</span>');
  await preview.getByText('25 µg').waitFor();
  await paste(`<ol type=a><li>unused goods<li>faulty goods</ol>
    <table><tr><td>Box<td>Pieces<tr><td>S<td rowspan=2>10<br>100<tr><td>M</table>`);
  await preview.getByText('b. faulty goods').waitFor();
  const losses = page.getByRole('status').getByRole('listitem');
  assert.deepEqual(await losses.allTextContents(), [
    'Tracked changes that were accepted: 1. or 50',
    'Merged cells whose content is now in each cell: 1. 10 100',
  ]);
  await accessible(one, 'the losses of pasted text');
  await shot(page, 'article-losses');
  await button('Done').click();
  assert.equal(await losses.count(), 0);
  await one.context.close();
});

test('ci: the editor formats text, takes pasted documents and pictures, and loses nothing', async () => {
  const { one, page, button, text } = await openAsEditor('/new');
  const preview = page.getByRole('group', { name: 'Preview' });
  await page.getByLabel('Title').fill('Shipping abroad');
  await text.fill('Prices');
  for (const key of ['Shift+Tab', 'ArrowRight', 'Enter']) await page.keyboard.press(key);
  assert.equal(await text.inputValue(), '### Prices');
  await page.keyboard.press('Control+z');
  assert.equal(await text.inputValue(), 'Prices');
  await button('Heading (H2)').click();
  await button('Table').click();
  await page.keyboard.type('Country');
  await preview.getByRole('columnheader', { name: 'Country' }).waitFor();

  const buffer = await page.getByRole('toolbar').screenshot();
  const png = buffer.toString('base64');
  await page.keyboard.press('Control+End');
  const html = `<h2>Customs</h2><img alt="Form" src="data:image/png;base64,${png}">
    <img alt="Map" src="https://shop.example/map.png"><img src="file:///clip.png">`;
  await transfer(text, 'paste', { 'text/plain': 'Customs', 'text/html': html, png });
  await preview.getByRole('heading', { name: 'Customs' }).waitFor();
  await page.getByText('shown only as a link').waitFor();
  await page.getByText('could not be pasted with the text: 1').waitFor();
  await page.keyboard.press('Control+z');
  assert.match(await text.inputValue(), /\nCustoms$/);
  await page.keyboard.press('Control+Shift+z');

  const describe = async (description) => {
    await page.getByLabel('Description').fill(description);
    await shot(page, 'article-picture');
    await button('Insert picture').click();
  };
  for (const type of ['paste', 'drop']) {
    await transfer(text, type, { png });
    await describe(`[${type}]`);
  }
  await page.locator('input[type=file]').setInputFiles([
    { name: 'logo.svg', mimeType: 'image/svg+xml', buffer: Buffer.from('<svg/>') },
    { name: 'large.png', mimeType: 'image/png', buffer: Buffer.alloc(11 << 20) },
    { name: 'damaged.png', mimeType: 'image/png', buffer: Buffer.from('no picture') },
    { name: 'label.png', mimeType: 'image/png', buffer },
  ]);
  for (const error of ['cannot be used', 'is larger than', 'cannot be used']) {
    await page.getByRole('dialog').filter({ hasText: error }).getByRole('button', { name: 'Cancel' }).click();
  }
  await accessible(one, 'the sheet of a picture');
  await describe('chosen');
  for (const name of ['chosen', 'Form', '[paste]', '[drop]']) {
    await preview.getByRole('img', { name }).evaluate((image) => image.decode());
  }
  await shot(page, 'article-editor');

  await page.route('**/convert_article', (route) => route.fulfill({ status: 503 }));
  const lines = 'Duties  <b> &amp;\n'.repeat(60);
  await transfer(text, 'paste', { 'text/plain': lines, 'text/html': '<b>Duties</b>' });
  await page.getByText('pasted without formatting').waitFor();
  const written = await text.inputValue();
  assert.ok(written.endsWith(lines));
  await button('Cancel').click();
  await page.getByRole('button', { name: /^Stay/ }).click();
  page.removeAllListeners('dialog');
  page.once('dialog', (dialog) => dialog.accept());
  await page.reload();
  await page.getByText('Your unsaved changes were recovered').waitFor();
  assert.equal(await text.inputValue(), written);
  await text.fill('word '.repeat(4_001));
  await page.getByText('20,005 of 20,000 characters').waitFor();
  await text.fill(written);
  await button('Save as draft').click();
  await button('New article').click();
  assert.equal(await text.inputValue(), '');
  await one.context.close();
});

test('ci: the editor links words to another article, and completes the name of a language', async () => {
  const { article } = await boss.call('put_article', { title: 'Customs', text: 'We pay the duty.', state: 'draft' });
  const { one, page, button, text } = await openAsEditor('/new');
  await text.fill('the fees');
  await text.selectText();
  await button('Link to an article').click();
  await page.getByRole('searchbox', { name: 'Search articles' }).fill('customs');
  await page.getByRole('button', { name: /^Customs/ }).click();
  await page
    .getByRole('group', { name: 'Preview' })
    .locator(`a[href$="/${article}"]`, { hasText: 'the fees' })
    .waitFor();

  const language = page.getByRole('combobox', { name: 'Language' });
  await language.fill('germ');
  await language.blur();
  assert.equal(await language.inputValue(), 'German');
  await one.context.close();
});

test('ci: a supervisor restores an earlier version and a deleted article', async () => {
  const { article } = await boss.call('put_article', { title: 'Warranty', text: 'Two years.' });
  await boss.call('put_article', { article, title: 'Guarantee', text: 'One year.', questions: ['Is it covered?'] });
  const { one, page, button, text } = await openAsEditor(`/${article}`);
  await button('History').click();
  await page.getByText('Read this version').last().click();
  await page.getByRole('dialog').getByText('Two years.').waitFor();
  await accessible(one, 'the history of an article');
  await shot(page, 'article-history');
  await page.getByRole('button', { name: /^Restore the version/ }).click();
  await page.getByText('The form shows the version').waitFor();
  await button('Save article').click();
  await page.getByRole('link', { name: /^Warranty.*Published/ }).click();
  await button('Delete article').click();
  await button('Press again to delete').click();
  await button('Deleted').click();
  await button('Restore “Warranty”').click();
  assert.equal(await text.inputValue(), 'Two years.');
  assert.equal(await page.getByLabel('Example questions').inputValue(), 'Is it covered?');

  await text.fill('Three years.');
  await boss.call('delete_article', { article });
  await button('Save as draft').click();
  await page.getByText('Someone has deleted this article').waitFor();
  page.removeAllListeners('dialog');
  page.once('dialog', (dialog) => dialog.accept());
  await page.reload();
  await page.getByText('Someone has deleted this article').waitFor();
  await button('Save as draft').click();
  await page.getByRole('link', { name: /^Warranty.*Draft/ }).click();
  assert.equal(await text.inputValue(), 'Three years.');
  await one.context.close();
});

test('ci: categories are added, renamed and ordered, and a deleted one leaves its articles', async () => {
  await boss.call('put_article_category', { name: 'Orders', description: 'Delivery and returns' });
  const { article } = await boss.call('put_article', { title: 'Invoices', text: 'They come by e-mail.' });
  const { one, page, button } = await openAsEditor(`/${article}`);
  const name = async (text) => {
    await page.getByLabel('Name', { exact: true }).fill(text);
    await page.keyboard.press('Enter');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
  };
  await button('New category').click();
  await name('Money');
  await button('Save article').click();
  await page.getByRole('link', { name: /^Invoices.*Money/ }).waitFor();
  await accessible(one, 'the list of articles');
  await shot(page, 'article-list');
  await page.getByRole('link', { name: 'Categories' }).click();
  await button('Edit “Money”').click();
  await name('Payment');
  // A move keeps what somebody else has changed meanwhile.
  const { category } = (await boss.call('article_categories')).categories.at(-1);
  await boss.call('put_article_category', { category, name: 'Payment', description: 'Cards and cash' });
  await page.getByRole('button', { name: /Payment.* up/ }).click();
  await page.locator('.article-categories li').first().getByText('Cards and cash').waitFor();
  await accessible(one, 'the categories');
  await shot(page, 'article-categories');
  await page.getByRole('link', { name: 'Articles: 1' }).click();
  await page.getByRole('link', { name: /^Invoices.*Payment/ }).waitFor();
  assert.equal(await page.locator('.articles li').count(), 1);
  await page.goBack();
  await button('Delete “Payment”').click();
  await page.getByText('Its articles stay').waitFor();
  await button('Delete category').click();
  await button('Edit “Payment”').waitFor({ state: 'detached' });
  await page.goBack();
  await page.getByLabel('Category').selectOption('No category');
  await page.getByRole('link', { name: /^Invoices/ }).waitFor();
  const [first, second] = (await boss.call('config')).inboxes;
  await boss.call('put_article', { article, title: 'Invoices', text: 'By e-mail.', inbox: first.id });
  await page.locator('.article-tools').getByLabel('Inbox').selectOption(second.id);
  await page.getByRole('link', { name: /^Invoices/ }).waitFor({ state: 'detached' });
  await narrow(one, 'the list of articles');
  await one.context.close();
});
