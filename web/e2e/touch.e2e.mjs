// What a keyboard does in the text fields of customers and agents: on a phone, and with an input method.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { conversation, host, serve, talk as told } from './fake/gateway.mjs';
import { desk, talk } from './lib/consoleFixture.mjs';
import { guest, leave } from './lib/host.mjs';

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const TABLET = { viewport: { width: 1180, height: 820 }, hasTouch: true, isMobile: true };

let place;
let gateway;
let site;
before(async () => {
  [place, gateway] = await Promise.all([desk(), serve()]);
  site = await host(gateway.base);
});
after(async () => {
  await place.close();
  gateway.close();
  site.close();
});

/** iOS enlarges the page when a field with a smaller text gets the focus. */
async function readable(fields, where) {
  const small = await fields.evaluateAll((all) =>
    all
      .filter((f) => f.checkVisibility() && !/^(checkbox|radio|range|color|file|hidden)$/.test(f.type))
      .map((f) => [
        f.ariaLabel || f.name || f.id || f.placeholder || f.outerHTML.slice(0, 80),
        parseFloat(getComputedStyle(f).fontSize),
      ])
      .filter(([, size]) => size < 16),
  );
  assert.deepEqual(small, [], where);
}

const FIELDS = 'input, textarea, select, [contenteditable=true]';

for (const [name, device] of [
  ['phone', PHONE],
  ['tablet', TABLET],
]) {
  test(`the chat on a ${name}: large fields, and Enter begins a line`, async () => {
    const form = await guest(place.browser, site, { script: {}, ...device });
    await form.frame.getByLabel('How can we help?').waitFor();
    await readable(form.frame.locator(FIELDS), 'the form');
    await leave(form);
    const one = await guest(place.browser, site, {
      script: { conversations: [conversation()], history: { cnv_1: told() } },
      ...device,
    });
    const box = one.frame.getByLabel('Write a message');
    await box.pressSequentially('two');
    await box.press('Enter');
    await box.pressSequentially('lines');
    assert.equal(await box.inputValue(), 'two\nlines');
    assert.deepEqual(one.game.of('send'), []);
    await readable(one.frame.locator(FIELDS), 'the chat');
    await leave(one);
  });

  test(`the console on a ${name}: large fields, and Enter begins a line`, async () => {
    const marta = await place.open(talk('anna'), device);
    await marta.box.pressSequentially('two');
    await marta.box.press('Enter');
    await marta.box.pressSequentially('lines');
    assert.equal(await marta.box.inputValue(), 'two\nlines');
    assert.deepEqual(marta.line.sent('send'), []);
    await readable(marta.page.locator(FIELDS), 'the conversation');
    await marta.leave();
    const { page, url, centre, leave: close } = await place.open('/work', { self: 'Lindiwe', ...device });
    const { queues, inboxes, agents } = await centre.config;
    for (const path of [
      '/settings/centre',
      `/settings/queues/${queues[0].id}`,
      `/settings/inboxes/${inboxes[0].id}`,
      `/settings/agents/${agents[0].id}`,
    ]) {
      await page.goto(url + path);
      await page.locator(FIELDS).filter({ visible: true }).first().waitFor();
      await readable(page.locator(FIELDS), path);
    }
    await close();
  });
}

test('keys belong to an input method in every field, and shortcuts work with a Russian layout', async () => {
  const one = await place.open('/search');
  const { page } = one;
  const press = (init) =>
    page.evaluate((more) => {
      const event = new KeyboardEvent('keydown', { bubbles: true, cancelable: true, ...more });
      return document.activeElement.dispatchEvent(event);
    }, init);
  const field = page.locator('.finder input').first();
  await field.fill('发票 ');
  assert.equal(await press({ key: 'ArrowDown', keyCode: 229, isComposing: true }), true);
  const input = await page.context().newCDPSession(page);
  const compose = (text) =>
    input.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
  await compose('tuihuo');
  await input.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', key: 'Escape', windowsVirtualKeyCode: 229 });
  await compose('');
  assert.equal(await field.inputValue(), '发票 ', 'Escape removes only the composed word');
  await press({ key: 'л', code: 'KeyK', keyCode: 75, ctrlKey: true });
  await page.getByRole('dialog').getByRole('combobox').waitFor();
  await one.leave();
});

test('Enter that confirms the word of an input method sends nothing, also in Safari', async () => {
  const one = await place.open(talk('anna'));
  await one.box.fill('にほん');
  const enter = (init) =>
    one.box.evaluate(
      (box, more) =>
        box.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true, ...more })),
      init,
    );
  assert.equal(await enter({ isComposing: true }), true, 'it goes on to the input method');
  assert.equal(await enter({ keyCode: 229 }), true, 'Safari ends the composition before it');
  assert.deepEqual(one.line.sent('send'), []);
  assert.equal(await enter({ keyCode: 13 }), false);
  await one.page.locator('.log .b', { hasText: 'にほん' }).waitFor();
  await one.leave();
});
