// An agent looks for a conversation by what was written in it, and reads it at the message found.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';
import { indexed } from './lib/indexed.mjs';
import { until } from './lib/listen.mjs';

/** Hits on a page of results. */
const PAGE = 50;

let place;
/** Marta, with a conversation that the index has. */
let marta;
before(async () => {
  place = await desk();
  marta = await place.open('/work', { before: written });
});
after(async () => {
  await marta?.leave();
  await place.close();
});

const shot = (page, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/search-${name}.png` });

/** Anna-Lena named a serial number long ago; many messages follow it. */
async function written(scene) {
  const { centre, customers, anna } = scene;
  await customers.anna.call('send', {
    conv: anna,
    text: 'The serial number is QX-77310, engraved on the <b>second</b> pole.',
  });
  for (let i = 0; i < 130; i += 1)
    await centre.agents.Marta.call('send', {
      conv: anna,
      text: `Line ${i} of the list of spare parts\nwith its price`,
    });
  await indexed(centre, 'Marta', 'engraved');
}

test('everyday: results while typing, with the match marked; the hit opens at its message', async () => {
  const one = marta;
  const { page, anna, numbers } = one;
  const results = page.getByRole('region', { name: 'Results' });
  const field = page.getByRole('searchbox', { name: /^Words, names/ });

  await one.row('Anna').waitFor();
  // From the palette, with what was typed there.
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: /^Find a command/ }).fill('engraved');
  await page.getByRole('option', { name: 'Search all text for “engraved”' }).click();
  const hit = results.getByRole('link', { name: /Anna-Lena/ });
  await hit.waitFor();
  assert.equal(await field.inputValue(), 'engraved');
  assert.equal(await hit.locator('mark').textContent(), 'engraved');
  assert.match(await hit.textContent(), /QX-77310, engraved on the <b>second<\/b> pole/);
  await results.getByText('1 conversation.').waitFor();
  await accessible(one, 'results');
  await shot(page, 'results');

  // With the keyboard alone: down to the hit, and into the conversation.
  await field.focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await page.waitForURL(`**/c/${numbers.anna}?id=${anna}&in=search&seq=*&q=engraved`);
  const message = page.locator('.log .found', { hasText: 'QX-77310' });
  await until(async () => {
    const [box, log] = [await message.boundingBox().catch(() => null), await page.locator('.log').boundingBox()];
    return box !== null && box.y >= log.y && box.y + box.height <= log.y + log.height;
  }, 'the message is on screen');
  await accessible(one, 'a conversation beside the results');
  await shot(page, 'message');

  await page.keyboard.press('Escape');
  await page.waitForURL('**/search?q=engraved');
  await hit.waitFor();
});

test('filters are explained and completed, and a wrong one is named', async () => {
  const one = marta;
  const { page } = one;
  await page.goto(`${one.url}/search`);
  const results = page.getByRole('region', { name: 'Results' });
  const field = page.getByRole('searchbox', { name: /^Words, names/ });
  await results.getByText('Name of a customer or an agent who took part').waitFor();
  await accessible(one, 'the explanation of the filters');
  await shot(page, 'help');

  await results.getByRole('button', { name: 'queue:' }).click();
  await page.keyboard.type('sal');
  await page.getByRole('button', { name: 'Sales', exact: true }).click();
  assert.equal(await field.inputValue(), 'queue:Sales ');
  await results.getByRole('link', { name: /Tomasz/ }).waitFor();
  assert.equal(await results.getByRole('link', { name: /Anna-Lena/ }).count(), 0);
  await page.keyboard.type('zzzz');
  await results.getByText('No conversation contains all of this').waitFor();
  await field.fill('queue:nowhere');
  await results.getByText('There is no queue with the name “nowhere”.').waitFor();
  await field.fill('before:tomorrow');
  await results.getByText('“tomorrow” is not a date.').waitFor();
  await field.press('Escape');
  assert.equal(await field.inputValue(), '');
  await results.getByText('For example:').waitFor();
});

test('a part that does not answer, a failure, the next page, and erasures on both pages', async () => {
  const one = await place.open('/search', {
    before: async ({ centre, ids, begins }) => {
      for (let n = 0; n <= PAGE; n++)
        await begins(`asks${n}`, ids.shop, 'Where is my refund?', { name: `Customer ${n}` });
      await until(async () => {
        await indexed(centre, 'Marta', 'refund', PAGE);
        return (await centre.agents.Marta.call('search', { query: 'refund' })).total > PAGE;
      }, 'all of them in the index');
    },
  });
  const { page, line, centre } = one;
  line.amend.set('search', (ok) => ({ ...ok, partial: true, behind: centre.now() - 3_600_000, missing: 4 }));
  const results = page.getByRole('region', { name: 'Results' });
  await results.getByText('For example:').waitFor();
  await page.locator('input:focus').fill('refund');
  await results
    .getByText(/51 conversations\. A part of the cluster does not answer.* Messages since .* may be missing\./)
    .waitFor();
  line.refuse.set('search', { code: 'internal', message: 'It failed.' });
  await results.getByRole('button', { name: 'Show more' }).click();
  await results.getByRole('alert').waitFor();
  assert.equal(await results.getByRole('link').count(), PAGE, 'what was found stays');
  line.refuse.delete('search');
  line.amend.clear();
  await results.getByRole('button', { name: 'Try again' }).click();
  await results.getByRole('link').nth(PAGE).waitFor();
  assert.equal(await results.getByRole('button', { name: 'Show more' }).count(), 0);

  for (const [at, left] of [
    [PAGE, PAGE],
    [0, PAGE - 1],
  ]) {
    const conv = /cnv_\w+/.exec(await results.getByRole('link').nth(at).getAttribute('href'))[0];
    await centre.agents.Ines.call('erase', { conv });
    await results.locator(`a[href*=${conv}]`).waitFor({ state: 'detached' });
    assert.equal(await results.getByRole('link').count(), left);
  }
  await one.leave();
});

test('on a phone, in the dark, and from right to left', async () => {
  const one = await place.open('/search', {
    viewport: { width: 360, height: 740 },
    colorScheme: 'dark',
    locale: 'ar',
    before: async ({ centre, says }) => {
      await says('maryam', 'هل يمكنني تغيير photos عنوان التوصيل');
      await indexed(centre, 'Marta', 'photos', 2);
    },
  });
  const { page } = one;
  await page.getByText('from:anna queue:sales').waitFor();
  await shot(page, 'phone-help');
  await narrow(one, 'the explanation of the filters');
  await page.getByRole('searchbox').fill('photos');
  await page.locator('.hits mark').nth(1).waitFor();
  await narrow(one, 'results');
  await accessible(one, 'results in Arabic');
  await shot(page, 'phone');
  await one.leave();
});
