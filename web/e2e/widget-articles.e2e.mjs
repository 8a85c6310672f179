// Customers search and read articles in the widget, in their language, and agents send them as cards.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessibleInBothSchemes } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { png } from './lib/picture.mjs';
import { administrator } from './lib/rest.mjs';

const PHONE = { width: 340, height: 700 };

const FORMATTED = `You can return any unused item **within 30 days** of delivery.

## What a return costs

| Country | Carrier | Cost | Refund after | Reference |
|---|---|---|---|---|
| Germany | DHL | Free | 3 days | 00340434161094042557 |
| Switzerland | Swiss Post | CHF 9.00 | 10 days | 996012345612345678 |

## How to send it back

1. Pack the item.
   - Use the original box if you can.
   - Remove old labels.
2. Print the return label.

![Where the label goes](https://shop.example/favicon.svg)

Read our [returns policy](https://shop.example/policy). <script>alert(1)</script>`;

let place;
let admin;
let shop;

before(async () => {
  place = await centre();
  admin = await administrator(place.demo);
  shop = (await admin.call('config')).inboxes.find(({ name }) => name === 'Nordlicht Outdoor');
});
after(() => place.close());

/** Creates an inbox with articles of its own, and returns its id. */
async function newInbox(name, settings, articles) {
  await admin.call('put_inbox', { name, queue: shop.queue, style: shop.style, ...settings });
  const { id } = (await admin.call('config')).inboxes.find((inbox) => inbox.name === name);
  for (const article of articles) await admin.call('put_article', { ...article, inbox: id });
  return id;
}

const visit = (inbox, options, query = '') =>
  place.visitor({ url: `${place.demo.base}/chat/${inbox}${query}`, viewport: PHONE, ...options });

const button = (within, name) => within.getByRole('button', { name, exact: true });

async function ask(within, question) {
  await within.locator('textarea').fill(question);
  await within.locator('textarea').press('Enter');
}

async function check(one, name) {
  await accessibleInBothSchemes(one, name);
  for (const colorScheme of process.env.SHOTS ? ['dark', 'light'] : []) {
    await one.page.emulateMedia({ colorScheme });
    await one.page.screenshot({ path: `${process.env.SHOTS}/${name}-${colorScheme}.png`, animations: 'disabled' });
  }
}

test('ci: an inbox without published articles shows no search', async () => {
  const inbox = await newInbox('Empty', {}, [{ title: 'Margins', text: 'Secret', state: 'internal' }]);
  const { page, context } = await visit(inbox);
  await page.getByLabel('How can we help?').waitFor();
  assert.equal(await button(page, 'Search for help').count(), 0);
  await context.close();
});

test('ci: a customer browses, searches and reads while nobody is available, and keeps the draft', async () => {
  const { category } = await admin.call('put_article_category', {
    name: 'Orders',
    description: 'Delivery and returns',
  });
  const { picture } = await admin.call('upload_article_picture', { content: png(900, 300).toString('base64') });
  const inbox = await newInbox('Reading', {}, [
    { title: 'Return a parcel', text: `${FORMATTED}\n\n![The box](picture:${picture})`, category },
    ...Array.from({ length: 22 }, (_, n) => ({ title: `Shop ${n + 10}`, text: 'It opens at nine.' })),
  ]);
  const one = await visit(inbox);
  const { page } = one;
  await page.getByLabel('How can we help?').fill('Half a question');
  await check(one, 'help-form');
  await button(page, 'Search for help').click();
  await button(page, /^Orders/).waitFor();
  await check(one, 'help-home');
  await button(page, 'Show more').click();
  await button(page, /^Shop 31/).waitFor();
  assert.equal(await button(page, /^Shop/).count(), 22);

  await button(page, /^Orders/).click();
  await button(page, /^Return a parcel/).press('Enter');
  await page.getByRole('heading', { name: 'What a return costs' }).waitFor();
  await check(one, 'help-article');
  assert.equal(await page.locator('.document ol ul li').count(), 2);
  const overflows = (selector) => page.locator(selector).evaluate((box) => box.scrollWidth > box.clientWidth);
  assert.deepEqual([await overflows('.table'), await overflows('.pad:visible')], [true, false]);
  assert.equal(await page.getByRole('link', { name: 'Where the label goes' }).getAttribute('target'), '_blank');
  await page.getByText('<script>alert(1)</script>').scrollIntoViewIfNeeded();
  await page.waitForFunction(() => document.querySelector('.document img').naturalWidth === 900);
  await button(page, 'Back').click();
  await page.locator('button:focus', { hasText: 'Return a parcel' }).waitFor();
  await button(page, 'Back').click();

  await page.getByRole('searchbox').fill('xylophone');
  await page.getByText('No articles found.').waitFor();
  await button(page, /^Orders/).waitFor();
  await page.getByRole('searchbox').fill('original box');
  await button(page, /^Return a parcel.*original box/).click();
  await button(page, 'Write to us').click();
  assert.equal(await page.getByLabel('How can we help?').inputValue(), 'Half a question');
  await one.context.close();
});

test('ci: an agent finds an article with a slash, and sends it as a card', async () => {
  const put = (article) => admin.call('put_article', { ...article, inbox: shop.id });
  const { article } = await put({ title: 'Send a kayak back', text: FORMATTED });
  await put({ title: 'Goodwill', text: 'Give up to 20 euros.', state: 'internal' });
  await admin.call('put_answer', { short: 'kayak', text: 'We sell kayaks.', scope: 'everyone' });
  const { anna, marta } = await place.conversation();
  const { page } = marta;
  const field = page.locator('.comp textarea');
  // Keys that are faster than the search open the article. The customer's lines are checked below.
  await field.fill('/goodwill');
  assert.equal(await page.locator('.unmatched').count(), 0);
  await page.keyboard.press('Enter');
  await page.keyboard.press('Control+Enter');
  await page.getByRole('dialog').getByText('Give up to 20 euros.').waitFor();
  await button(page.getByRole('dialog'), 'Close').click();

  await field.fill('Unsent /kay');
  await page.getByRole('option', { name: /^Send a kayak back/ }).waitFor();
  await field.press('ArrowDown'); // the canned response
  await field.press('ArrowDown');
  await check(marta, 'card-slash');
  await field.press('Control+Enter');
  await page.getByRole('dialog').getByRole('cell', { name: 'Swiss Post' }).waitFor();
  await check(marta, 'card-sheet');
  await page.keyboard.press('Control+Enter');
  await page.getByRole('link', { name: /^Send a kayak back/ }).waitFor();
  await page.waitForFunction(() => document.activeElement.value === 'Unsent ');
  await check(marta, 'card-console');

  await field.fill('See .');
  await field.press('ArrowLeft');
  await field.pressSequentially('/kay');
  await page.getByRole('option', { name: /^Send a kayak back/ }).click();
  await button(page, /^Insert link/).waitFor();
  await page.keyboard.press('Shift+Enter');
  const sentence = `See [Send a kayak back](${place.demo.base}/articles/${shop.id}/${article}).`;
  await page.waitForFunction((text) => document.activeElement.value === text, sentence);

  await field.fill('/kayak');
  await field.press('Control+Enter');
  assert.equal(await field.inputValue(), 'We sell kayaks.');

  await field.fill('/goodwill');
  await page.getByRole('option', { name: 'Goodwill Internal article' }).waitFor();
  await field.press('Enter');
  await button(page, 'Insert in a note').waitFor();
  await page.keyboard.press('Control+Enter');
  await page.keyboard.press('Enter');
  await page.waitForFunction(() => document.querySelector('.is-note textarea')?.value === 'Give up to 20 euros.');
  await page.locator('.comp').getByRole('tab', { name: 'Reply' }).click();
  assert.equal(await field.inputValue(), '');

  const card = anna.frame.getByRole('link', { name: /^Send a kayak back/ });
  await anna.box.fill('Thank');
  await check(anna, 'card-widget');
  await card.click();
  await anna.frame.getByRole('cell', { name: 'Swiss Post' }).waitFor();
  await ask(page.locator('.comp'), 'Does it help?');
  await button(anna.frame, '1 new message').click();
  assert.deepEqual(await anna.lines(), ['Hello', 'Does it help?']);
  assert.equal(await anna.box.inputValue(), 'Thank');

  await page.setViewportSize(PHONE);
  await page.locator('.comp .line textarea').fill('/kayak back');
  await page.getByRole('option', { name: /^Send a kayak back/ }).click();
  await page.getByRole('dialog').getByRole('cell', { name: 'Swiss Post' }).waitFor();
  await check(marta, 'card-phone');
  await button(page, 'Insert in the reply').click();
  await page.waitForFunction(() => document.querySelector('.comp textarea').value.startsWith('You can return'));
  assert.doesNotMatch(await field.inputValue(), /##|\|---/, 'a message has no headings or tables');

  await admin.call('delete_article', { article });
  await card.click();
  await anna.frame.getByText('This article is no longer available.').waitFor();
  for (const one of [anna, marta]) await one.context.close();
});

test('ci: a link to another article opens in the chat', async () => {
  const inbox = await newInbox('Linked', {}, []);
  const { article } = await admin.call('put_article', { inbox, title: 'Customs', text: 'We pay the duty.' });
  const text = `See [the fees](${place.demo.base}/articles/${inbox}/${article}-fees).`;
  await admin.call('put_article', { inbox, title: 'Abroad', text });
  const { page, context } = await visit(inbox);
  await button(page, 'Search for help').click();
  await button(page, /^Abroad/).click();
  await page.getByRole('link', { name: 'the fees' }).click();
  await page.getByRole('heading', { name: 'Customs' }).waitFor();
  await button(page, 'Back').click();
  await page.locator('a:focus', { hasText: 'the fees' }).waitFor();
  await context.close();
});

test('ci: the default greeting is shown if the script that translates it fails', async () => {
  const inbox = await newInbox('Untranslated', { greeting: 'Welcome in\n[fr]\nBonjour', no_form: true }, []);
  const { page, context } = await visit(inbox, {}, '?lang=fr');
  await page.getByText('Bonjour').waitFor();
  await page.route('**/background-*.js', (route) => route.fulfill({ contentType: 'text/javascript', body: 'throw 0' }));
  await page.reload();
  await page.getByText('Welcome in').waitFor();
  await context.close();
});

test('ci: fr_FR is French in the greeting and in suggestions, on a site and on the hosted page', async () => {
  const inbox = await newInbox('French', { greeting: 'Hello\n[fr]\nBonjour', no_form: true, articles: true }, [
    { title: 'Retourner un colis', text: 'Les retours sont gratuits.', language: 'fr' },
    { title: 'Return a parcel', text: 'Returns are free.', language: 'en' },
  ]);
  const hosted = await visit(inbox, {}, '?lang=fr_FR');
  const site = await place.visitor();
  await site.page.locator('#parley button').waitFor();
  await site.page.evaluate((key) => {
    const script = Object.assign(document.createElement('script'), { src: '/widget.js' });
    Object.assign(script.dataset, { key, locale: 'fr_FR' });
    document.body.append(script);
  }, inbox);
  await button(site.page, /^Ouvrir le chat/).click();
  for (const chat of [hosted.page, site.frame]) {
    await chat.getByText('Bonjour').waitFor();
    await ask(chat, 'Retourner un colis');
    await chat.locator('summary[lang=fr]').waitFor();
    await button(chat, 'Parler à une personne').click();
    await chat.locator('.wo .ft:not(.sending)').waitFor();
    await chat.getByRole('log').getByText('Bonjour').waitFor();
  }
  for (const one of [hosted, site]) await one.context.close();
});

test('ci: a language without articles falls back, a choice stays, and the article gives the direction', async () => {
  const inbox = await newInbox('Languages', { no_form: true, articles: true, language: 'en' }, [
    { title: 'Return a parcel', text: FORMATTED, language: 'en' },
    { title: 'التحديث', text: 'iPhone لا يعمل بعد التحديث.\n\nاضغط على الزر ثم انتظر.', language: 'ar' },
  ]);
  const one = await visit(inbox, { locale: 'nl-NL' });
  const { page } = one;
  await ask(page, 'Return a parcel');
  await page.locator('summary', { hasText: 'Return a parcel' }).click();
  await page.getByRole('heading', { name: 'What a return costs' }).waitFor();
  await check(one, 'help-suggested');

  await button(page, 'Search for help').click();
  await page.getByLabel('Language of the articles').selectOption('ar');
  await page.reload();
  await button(page, 'Search for help').click();
  await button(page, /^التحديث/).click();
  const paragraph = page.locator('.document[lang=ar] p').first();
  assert.equal(await paragraph.evaluate((p) => getComputedStyle(p).direction), 'rtl');
  await check(one, 'help-arabic');
  await one.context.close();
});
