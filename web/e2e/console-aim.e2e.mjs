// Keys and clicks reach the conversation for which they were meant, also while the page changes.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { desk, talk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

test('an offer moves no row under the pointer, and what is typed after accepting it goes to its customer', async () => {
  let answer;
  const answered = new Promise((resolve) => (answer = resolve));
  const one = await place.open(talk('jurgen'), { hold: { accept: () => answered } });
  const { page, box, row, line } = one;
  await box.click();
  const { x, y } = await row('Anna-Lena').boundingBox();
  // By the page's own clock: on a busy machine the test's would be late, and the pointer would rest.
  const moving = await row('Anna-Lena').evaluate((at, clientY) => {
    const move = () =>
      at.dispatchEvent(new PointerEvent('pointermove', { bubbles: true, pointerType: 'mouse', clientY }));
    move();
    return setInterval(move, 100);
  }, y + 20);
  await one.offer();
  await page.locator('.offers[data-over=end] .offer', { hasText: 'Tomasz' }).waitFor();
  assert.equal((await row('Anna-Lena').boundingBox()).y, y);
  assert.ok(
    await page.evaluate(
      ([left, top]) => document.elementFromPoint(left, top).closest('a.cv') !== null,
      [x + 100, y + 20],
    ),
  );
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/offer-over.png` });
  await page.evaluate((id) => clearInterval(id), moving);
  await until(async () => (await row('Anna-Lena').boundingBox()).y > y, 'the offer takes its place');

  await page.keyboard.press('Control+Shift+Y');
  await page.keyboard.type('Hello dear, ');
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/ahead.png` });
  answer();
  await page.keyboard.type('do you need help?', { delay: 20 });
  await page.getByRole('textbox', { name: /^Reply to Tomasz/ }).waitFor();
  await until(async () => (await box.inputValue()) === 'Hello dear, do you need help?', 'the whole sentence');

  await row('Jürgen').click();
  await page.keyboard.type('Size 43?');
  await page.getByRole('textbox', { name: /^Reply to Jürgen/ }).waitFor();
  await until(async () => (await box.inputValue()) === 'Size 43?', 'only what was typed for Jürgen');

  await row('Anna-Lena').focus();
  await page.keyboard.press('Control+Shift+Enter');
  assert.deepEqual([await box.inputValue(), line.sent('send'), line.sent('resolve')], ['Size 43?', [], []]);
  await one.leave();
});

test('accepting leaves a draft with its customer, Enter sends the greeting, and a half-written note goes on', async () => {
  let answer;
  const answered = new Promise((resolve) => (answer = resolve));
  const one = await place.open(talk('jurgen'), { hold: { accept: () => answered } });
  const { page, box, row, line } = one;
  await page.getByRole('tab', { name: 'Note' }).click();
  await box.fill('Seems ');
  await one.offer();
  await page.locator('.offer', { hasText: 'Tomasz' }).waitFor();
  await page.keyboard.press('Control+Shift+Y');
  await page.keyboard.type('Hello\nand more');
  answer();
  await page.getByRole('textbox', { name: /^Reply to Tomasz/ }).waitFor();
  await until(async () => (await box.inputValue()) === 'and more', 'the unfinished message');
  await page.locator('.log').getByText('Hello', { exact: true }).waitFor();

  // In one task, so that the text is there before the conversation is.
  await row('Jürgen').evaluate((at) => (at.click(), document.execCommand('insertText', false, 'to be fraud')));
  await until(async () => (await box.inputValue()) === 'Seems to be fraud', 'the whole note');
  await page.getByRole('tab', { name: 'Reply' }).click();
  assert.deepEqual([await box.inputValue(), line.sent('send').length], ['', 1]);
  await one.leave();
});

test('on a slow connection, all that is typed after Accept belongs to the new conversation (also delayed)', async () => {
  const one = await place.open(talk('jurgen'), {
    before: ({ centre }) =>
      centre.agents.Marta.call('put_answer', { short: 'refund', text: 'It is refunded, {{order}}', scope: 'own' }),
  });
  const { page, box, row, line } = one;
  await box.waitFor();
  await one.offer();
  const accept = page.locator('.offer', { hasText: 'Tomasz' }).getByRole('button', { name: /^Accept/ });
  await accept.waitFor();
  // Enter at the earliest moment after the canned response was inserted.
  await page.evaluate(() => {
    const { setRangeText } = HTMLTextAreaElement.prototype;
    HTMLTextAreaElement.prototype.setRangeText = function (...range) {
      setRangeText.apply(this, range);
      queueMicrotask(() => this.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true })));
    };
  });
  line.delay = 1_500;
  // The reply field of Jürgen gets the focus before the page has changed, as it does after a click on a slow machine.
  const focused = await accept.evaluate((button) => {
    button.click();
    document.querySelector('.comp textarea').focus();
    return document.activeElement.ariaLabel;
  });
  assert.doesNotMatch(focused, /Jürgen/);
  await page.keyboard.type('Hello\n');
  await page
    .getByRole('textbox', { name: /^Reply to Tomasz/ })
    .and(page.locator(':focus'))
    .waitFor();
  await page.keyboard.type('/refund\n');
  const refused = page.getByRole('alert').getByText('Replace or delete {{order}}');
  await refused.waitFor();
  line.delay = 0;
  await row('Jürgen').click();
  await page.getByRole('textbox', { name: /^Reply to Jürgen/ }).waitFor();
  await row('Tomasz').click();
  await page.getByRole('textbox', { name: /^Reply to Tomasz/ }).press('Enter');
  await refused.waitFor();
  await page.keyboard.type('order 7\n');
  const texts = async () =>
    (await one.me.call('history', { conv: one.tomasz })).events.flatMap(({ ev, body }) =>
      ev === 'message' && body.from.kind === 'agent' ? [body.text] : [],
    );
  await until(async () => (await texts()).length === 2, 'both messages');
  assert.deepEqual([await texts(), line.sent('send').length], [['Hello', 'It is refunded, order 7'], 2]);
  await one.leave();
});

test('of two simultaneous assignments, the second is refused', async () => {
  const one = await place.open(talk('anna'), {
    self: 'Lindiwe',
    before: ({ centre }) => centre.agents.Élodie.call('presence', { state: 'accepting' }),
  });
  const { page, line } = one;
  await page.locator('.thead').getByRole('button', { name: 'Assign' }).click();
  const colleague = page.getByRole('menuitem', { name: /Élodie/ });
  await colleague.locator('.slots').waitFor();
  line.lag();
  await one.give(one.anna, 'Jonas');
  await colleague.click();
  await page.getByText('An agent has taken this conversation in the meantime.').waitFor();
  assert.match((await one.me.call('view', { conv: one.anna })).row.owner.name, /^Jonas/);
  await one.leave();
});

test('a name alone is not sent as a note, and a mention that gives access says so', async () => {
  const one = await place.open(talk('jurgen'), {
    before: ({ centre }) => centre.put('agent', 'Jonas Berger', { queues: [] }),
  });
  const { page, box, line } = one;
  await page.getByRole('tab', { name: 'Note' }).click();
  await box.pressSequentially('@J');
  await page.getByRole('option', { name: /Jonas/ }).waitFor();
  await box.pressSequentially('onas Berger\n');
  await page.getByText(/Jonas Berger\. The mention lets them read/).waitFor();
  assert.deepEqual([await box.inputValue(), line.sent('note')], ['@Jonas Berger ', []]);
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/mention.png` });
  await one.leave();
});

test('what is typed right after Pick is the beginning of the reply', async () => {
  let answer;
  const answered = new Promise((resolve) => (answer = resolve));
  const one = await place.open(talk('tomasz'), { self: 'Ines', hold: { pick: () => answered } });
  await one.page.getByRole('button', { name: 'Pick', exact: true }).click();
  await one.page.keyboard.type('Hello, ');
  answer();
  await one.page.keyboard.type('it is in stock', { delay: 20 });
  await until(async () => (await one.box.inputValue()) === 'Hello, it is in stock', 'the whole sentence');
  await one.page.getByRole('textbox', { name: /^Reply to Tomasz/ }).waitFor();
  await one.leave();
});

test('a customer who comes back during the break waits for the agent in a list', async () => {
  const one = await place.open(talk('jurgen'));
  const { page } = one;
  await one.box.waitFor();
  await one.me.call('set_status', { conv: one.jurgen, status: 'pending' });
  const { break_reasons: reasons } = (await one.centre.config).settings;
  await one.me.call('presence', { state: 'break', reason: reasons?.[0] });
  await page.locator('.me .l2', { hasText: /^Break/ }).waitFor();
  await one.says('jurgen', 'One more thing');
  await page.getByText('Waiting until you are back from your break.').waitFor();
  await page.getByText('The customer waits for the end of your break.').waitFor();
  await page.locator('.thead').getByText('Waiting', { exact: true }).waitFor();
  await page.getByRole('link', { name: 'Waiting for you 1' }).click();
  await page.locator('.arow', { hasText: 'Jürgen' }).getByText('Came back').waitFor();
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/returning.png` });
  await page.goBack();
  await page.locator('.thead').getByRole('button', { name: 'Pick' }).click();
  await page.getByRole('tab', { name: 'Reply' }).waitFor();
  await one.leave();
});

test('a click opens a row that changes between press and release', async () => {
  const one = await place.open(talk('anna'));
  const { page } = one;
  const line = one.row('Jürgen').locator('.sn');
  await one.box.waitFor();
  await line.hover({ force: true });
  await page.mouse.down();
  // As another tab would store it. The row shows it when it is drawn again, as it is when the pointer comes or goes.
  await page.evaluate(
    (name) => localStorage.setItem(name, 'One moment'),
    `parley.draft.${one.me.id}.${one.jurgen}.reply`,
  );
  await one.row('Jürgen').dispatchEvent('pointerout');
  await line.getByText('One moment').waitFor();
  await page.mouse.up();
  await page.getByRole('heading', { level: 1, name: /Jürgen/ }).waitFor();
  await one.leave();
});

test('a digit right after B changes the status', async () => {
  const one = await place.open('/work');
  await one.row('Jürgen').waitFor();
  await one.page.keyboard.type('b2');
  await one.page.getByRole('button', { name: /^Marta.*Away/ }).waitFor();
  assert.equal(one.line.sent('presence').length, 1);
  await one.leave();
});

test('a conversation that is deleted while the agent writes leaves a reason and the text', async () => {
  const one = await place.open(talk('jurgen'));
  await one.box.fill('Size 43, then');
  await one.centre.agents.Ines.call('delete', { conv: one.jurgen });
  await one.page.getByText(/is no longer available to you/).waitFor();
  await one.page.locator('.conv').getByText('Size 43, then').waitFor();
  if (process.env.SHOTS) await one.page.screenshot({ path: `${process.env.SHOTS}/gone.png` });
  await one.leave();
});

test('a reply that is on its way when the conversation is deleted stays until it is discarded', async () => {
  const one = await place.open(talk('jurgen'));
  await one.box.fill('Size 43, then');
  const catchUp = one.line.lag();
  await one.centre.agents.Ines.call('delete', { conv: one.jurgen });
  await one.box.press('Enter');
  catchUp();
  const unsent = one.page.locator('.conv .empty').getByText('Size 43, then');
  await unsent.waitFor();
  await one.page.getByRole('button', { name: 'Discard' }).click();
  await unsent.waitFor({ state: 'detached' });
  await one.leave();
});

test('an error in a component leaves a way back, and the draft', async () => {
  const one = await place.open(talk('jurgen'));
  const { page, box } = one;
  await box.fill('Size 43');
  await page.evaluate(() => {
    console.error = () => {};
    // The timeline calls it outside of its rows, which catch their own errors.
    // oxlint-disable-next-line no-extend-native -- the test breaks it on purpose
    Object.defineProperty(Date.prototype, 'toDateString', {
      get() {
        throw new Error('broken');
      },
    });
  });
  await one.says('jurgen', 'Are you there?');
  await page.getByRole('alert').getByText('The console stopped because of an error').waitFor();
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/crashed.png` });
  await page.getByRole('button', { name: 'Reload' }).click();
  assert.equal(await box.inputValue(), 'Size 43');
  await one.leave();
});

test('an agent without a free slot is told so in the second person', async () => {
  const one = await place.open(talk('tomasz'));
  await one.page.getByRole('button', { name: 'Pick', exact: true }).click();
  await one.page.getByRole('alert').getByText('Not picked. You have no free slot').waitFor();
  await one.leave();
});
