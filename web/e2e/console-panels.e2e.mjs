// An administrator adds a panel and previews it, and then uses it beside a conversation while the company's system fails and recovers.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk, talk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
let status = 200;
const presses = [];
let refunding; // a press is answered when this promise is fulfilled
let refunded = false;
const shop = createServer((request, response) => {
  void json(request).then(async ({ data: { customer, button } }) => {
    if (button) {
      presses.push(button);
      await refunding;
      refunded = true;
    }
    const refund = { id: 'refund', value: 7731, label: 'Refund', confirm: 'Refund 49 € for order 7731?' };
    const answer = {
      message: refunded ? 'The order is refunded.' : undefined,
      fields: [
        { label: 'Account', value: customer.site_id ?? 'not verified' },
        { label: 'Remark', value: `<b>Gold</b> ${'w'.repeat(60)}` },
      ],
      buttons: [{ id: 'voucher', label: 'Send a voucher' }],
      links: [{ label: 'Open in the CRM', url: 'https://crm.example/1' }],
      sections: [{ title: 'Order 7731', fields: [{ label: 'Total', value: 49 }], buttons: refunded ? [] : [refund] }],
    };
    response.writeHead(status).end(JSON.stringify(answer));
  });
});
before(async () => {
  place = await desk();
  await once(shop.listen(0, '127.0.0.1'), 'listening');
});
after(() => (shop.close(), shop.closeAllConnections(), place.close()));

const shot = (page, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });

test('ci: a panel is previewed, shown beside a conversation, loaded again and pressed', async () => {
  const one = await place.open('/settings/panels/new', { self: 'Lindiwe' });
  const { page } = one;
  const button = (name, within = page) => within.getByRole('button', { name, exact: true });
  await page.getByLabel('Heading').fill('Shop');
  await page.getByLabel('Endpoint URL').fill(`http://127.0.0.1:${shop.address().port}/panel`);
  await button('Create').click();
  await button('Done').click();
  await page.getByLabel('The customer’s id on your site').fill('u-1842');
  await button('Send a test').click();
  await page.locator('.panel-preview').getByText('u-1842').scrollIntoViewIfNeeded();
  await accessible(one, 'the preview of a panel');
  await shot(page, 'panel-settings');

  status = 503;
  await page.goto(`${one.url}${talk('anna')(one)}&card=1`);
  const panel = page.getByRole('group', { name: 'Shop' });
  await panel.getByRole('alert').getByText('The other system has given no usable answer.').waitFor();
  await panel.getByText('Technical details').click();
  await panel.getByText('the answer has the status 503').waitFor();
  await shot(page, 'panel-failed');
  status = 200;
  await button('Load again', panel).click();
  await panel.getByText('<b>Gold</b>').waitFor();
  assert.equal(await panel.getByRole('link').getAttribute('href'), 'https://crm.example/1');
  await accessible(one, 'a panel');
  await shot(page, 'panel');

  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize({ width: 360, height: 740 });
  await button('Refund', panel).dblclick({ delay: 50 });
  const dialog = page.getByRole('dialog', { name: 'Shop' });
  await shot(page, 'panel-confirm');
  await button('Cancel', dialog).click();
  await narrow(one, 'a panel');
  await shot(page, 'panel-narrow');
  assert.deepEqual(presses, []);
  await button('Refund', panel).click();
  await button('Refund', dialog).click();
  await panel.getByRole('status').getByText('The order is refunded.').waitFor();
  assert.deepEqual(presses, [{ id: 'refund', value: '7731' }]);
  assert.equal(await button('Refund', panel).count(), 0);

  // The second click of a double click is no press, even if the answer has come between the two.
  const voucher = button('Send a voucher', panel);
  await voucher.click();
  await until(() => presses.length === 2, 'the press');
  await panel.and(page.locator('[aria-busy=false]')).waitFor();
  await voucher.dispatchEvent('click', { detail: 2 });
  assert.equal(await panel.getAttribute('aria-busy'), 'false');

  // A panel that is folded and unfolded during a press does not offer the button again.
  refunded = false;
  await button('Load again', panel).click();
  let finish;
  refunding = new Promise((resolve) => (finish = resolve));
  await button('Refund', panel).click();
  await button('Refund', dialog).click();
  await page.clock.install();
  await button('Shop').click();
  await button('Shop').click();
  await panel.waitFor();
  await page.clock.runFor(1000);
  await accessible(one, 'a panel that waits for a press');
  finish();
  await panel.getByRole('status').getByText('The order is refunded.').waitFor();
  assert.equal(await button('Refund', panel).count(), 0);
});
