// What customers bring along: a second tab, and a browser that translates.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { ANNA } from './lib/visitor.mjs';

let place;
let anna;
let marta;

before(async () => {
  place = await centre();
  marta = await place.agent(0);
  await marta.presence('Online');
  anna = await place.visitor();
  await anna.open();
});
after(() => place.close());

/** What a browser does that translates: each text node gives way to elements with other words. */
const translate = () => {
  const skipped = (node) => node.parentElement.closest('[translate=no], .notranslate, script, style, textarea');
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const texts = [];
  while (walker.nextNode())
    if (walker.currentNode.data.trim() && !skipped(walker.currentNode)) texts.push(walker.currentNode);
  for (const text of texts) {
    const font = document.createElement('font');
    font.append(document.createElement('font'));
    font.firstChild.textContent = `${text.data} (fr)`;
    text.replaceWith(font);
  }
  return texts.length;
};
const chatOf = ({ page }) => page.frames().find((frame) => frame.url().includes('/widget/'));

test('a browser translates both pages: they go on, and say what is', async () => {
  await anna.begin({ ...ANNA, text: 'Bonjour' });
  await marta.offer.waitFor();
  assert.ok((await chatOf(anna).evaluate(translate)) > 3);
  assert.ok((await marta.page.evaluate(translate)) > 10);
  await marta.accept();
  await anna.with('Marta Kowalczyk');
  await marta.page.evaluate(translate);
  await chatOf(anna).evaluate(translate);
  await marta.say('Good morning');
  await anna.line('Good morning').waitFor();
  await anna.say('Merci');
  await marta.line('Merci').waitFor();
  assert.equal(
    (await anna.frame.getByText('Nobody is available').count()) + (await anna.frame.getByText('next in line').count()),
    0,
    'what was translated goes when it is over',
  );
  for (const page of [marta.page, chatOf(anna)]) {
    await page.evaluate(translate);
    const words = await page.locator('font > font').allTextContents();
    for (const data of [
      ANNA.name,
      'Marta Kowalczyk',
      'Support',
      'Nordlicht Outdoor',
      'Bonjour',
      'Merci',
      'Good morning',
    ])
      assert.ok(!words.includes(`${data} (fr)`), `${data} is data`);
  }
  await marta.page
    .getByRole('link', { name: /Support/ })
    .first()
    .click();
  await marta.page
    .getByRole('link', { name: /My work/ })
    .first()
    .click();
  await marta.row(ANNA.name).click();
  await marta.line('Merci').waitFor();
});

test('the agent sees which pages the customer visits, live, without fragments and secrets', async () => {
  const pages = marta.page.getByRole('region', { name: 'Customer card' }).getByRole('listitem').getByRole('link');
  const visited = async () =>
    Promise.all(
      (await pages.all()).map(
        async (link) => `${await link.textContent()} ${new URL(await link.getAttribute('href')).search}`,
      ),
    );
  const shows = (want) => until(async () => (await visited())[0] === want, `${want} as the newest page`);
  const title = await anna.page.title();
  await shows(`${title} `);
  await anna.page.evaluate(() => {
    history.pushState(null, '', '?size=2&token=abc#top');
    document.title = 'Tents for two';
  });
  await shows('Tents for two ?size=2&token=');
  await anna.page.goto(new URL('?boots', anna.page.url()).href);
  // Two pages have this title, so the addresses tell them apart.
  await shows(`${new URL(anna.page.url()).pathname}?boots ?boots`);
  assert.equal(await pages.count(), 3);
});

test('two tabs agree; closing one says nothing about the customer; one rating is enough', async () => {
  const tab = await anna.context.newPage();
  await tab.goto(anna.page.url());
  await tab.getByRole('button', { name: /^Open chat/ }).click();
  const second = tab.frameLocator('iframe[title=Chat]');
  await second.getByText('Merci', { exact: true }).waitFor();

  await second.getByLabel('Write a message').fill('From the second tab');
  await second.getByLabel('Write a message').press('Enter');
  await anna.line('From the second tab').waitFor();
  await marta.line('From the second tab').waitFor();
  const third = await anna.context.newPage();
  await third.goto(anna.page.url());
  await third.getByRole('button', { name: /^Open chat/ }).waitFor();
  await third.close();
  await marta.say('Still there?');
  await second.getByText('Still there?', { exact: true }).waitFor();
  const card = marta.page.getByRole('region', { name: 'Customer card' });
  assert.equal(await card.getByText('On the page').count(), 1);
  assert.equal(await card.getByText('Away', { exact: true }).count(), 0);

  await anna.frame.getByRole('button', { name: 'More' }).click();
  await anna.frame.getByRole('menuitem', { name: 'End the chat' }).click();
  await anna.frame.getByRole('button', { name: 'End', exact: true }).click();
  await anna.frame.getByRole('button', { name: 'Send rating' }).waitFor();
  await second.getByRole('button', { name: 'Send rating' }).waitFor();
  await anna.rate('Good');
  await second.getByRole('button', { name: 'Send rating' }).waitFor({ state: 'detached' });
  await anna.page.reload();
  await anna.frame.getByText('You rated this: Good').waitFor();
  assert.equal(await anna.frame.getByRole('button', { name: 'Send rating' }).count(), 0);
});
