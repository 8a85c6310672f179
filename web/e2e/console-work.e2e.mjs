// What an agent does all day with list, keys, palette and composer, over a centre in memory.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { aim, desk, talk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const order = ({ page }) => page.locator('a.cv .nm').allTextContents();
const sent = ({ line }, cmd) => line.sent(cmd);

test('the order holds under the hand; what would change is counted, marked, and applied by a key (also delayed)', async () => {
  const one = await place.open(talk('anna'));
  const { page } = one;
  await one.row('Lucía').waitFor(); // the last to be loaded
  const held = await order(one);
  const rest = await aim(page, '.rows');
  await one.me.call('send', { conv: one.maryam, text: 'Yes, until it is packed.' });
  await one.give(one.anon, 'Jonas');
  const pill = page.getByRole('button', { name: '2 changes' });
  await pill.waitFor();
  assert.deepEqual(await order(one), held, 'nothing moved');
  assert.equal(await one.row('Anonymous').locator('.why').textContent(), 'with Jonas Berger');
  assert.equal(await page.locator('.cvx.moves').count(), 1);
  await page.keyboard.press('.');
  await pill.waitFor({ state: 'detached' });
  assert.equal(await one.row('Anonymous').count(), 0);
  await one.me.call('send', { conv: one.anna, text: 'On its way.' });
  await page.getByRole('button', { name: '1 change' }).waitFor();
  await rest();
  await page.getByRole('button', { name: '1 change' }).waitFor({ state: 'detached' });
  await one.leave();
});

test('a page that is loaded under the pointer holds nothing back', async () => {
  const one = await place.open('/work', { hold: { view: () => new Promise((go) => setTimeout(go, 300)) } });
  await one.row('Jürgen').hover();
  await one.page.getByRole('heading', { name: 'Done today' }).waitFor();
  assert.equal(await one.page.getByRole('button', { name: /change/ }).count(), 0);
  await one.leave();
});

test('the selected row never leaves by itself', async () => {
  const one = await place.open(talk('anon'));
  await one.row('Anonymous').waitFor();
  await one.give(one.anon, 'Jonas');
  await one.page.getByText('Read only: Jonas Berger has it').waitFor();
  assert.equal(await one.row('Anonymous').locator('.why').textContent(), 'with Jonas Berger');
  await one.page.keyboard.press('k');
  await until(async () => (await one.row('Anonymous').count()) === 0, 'it goes once another is selected');
  await one.leave();
});

test('filters stand in the address, also beside a conversation, and Back undoes them', async () => {
  const one = await place.open('/work');
  const { page } = one;
  await one.row('Jürgen').waitFor();
  await page.getByRole('button', { name: 'Filter' }).click();
  await page.getByRole('menuitemradio', { name: 'Waiting for the customer' }).click();
  await until(
    async () => page.url().endsWith('/work/active') && (await one.row('Anna').count()) === 0,
    'the bucket in the path',
  );
  assert.deepEqual(await order(one), ['Oluwaseun Adébáyọ̀-Thompson', 'Jürgen Krämer']);
  await one.row('Jürgen').click();
  await until(() => /\/c\/\d+\?in=active$/.test(page.url()), 'the bucket in the search');
  await page.goBack();
  await page.goBack();
  await one.row('مريم').waitFor();
  await page.goto(`${one.url}/work/done`);
  await one.row('Lucía').waitFor();
  assert.equal((await order(one)).length, 1);
  await one.leave();
});

test('the list that a conversation was opened from stands beside it, and J and K walk it', async () => {
  const one = await place.open('/all?status=new');
  const { page } = one;
  const at = async (who) => {
    await page.getByRole('heading', { level: 1, name: who }).waitFor();
    await page.locator('.listpane [aria-current]', { hasText: who }).waitFor();
  };
  await page.getByRole('link', { name: /Hotel/ }).click();
  await at('Hotel');
  await page.keyboard.press('j');
  await at('Tomasz');
  await page.keyboard.press('Escape');
  await until(() => page.url().endsWith('/all?status=new'), 'back at the list with its filter');
  await page.goto(`${one.url}/queues/all`);
  await page.locator('.qrow').first().waitFor();
  await page.keyboard.press('j');
  await at('Tomasz');
  await page.keyboard.press('j');
  await at('Hotel');
  await page.keyboard.press('k');
  await at('Tomasz');
  await one.leave();
});

test('the focus of a row that is taken away goes to its neighbour', async () => {
  const one = await place.open('/queues/all');
  const pick = (who) => one.page.locator('.qrow', { hasText: who }).getByRole('button', { name: 'Pick' });
  await pick('Hotel').focus();
  await one.customers.hotel.call('end', { conv: one.hotel });
  await until(() => pick('Priya').evaluate((at) => at === document.activeElement), 'the next one');
  await one.leave();
});

test('several at once: picked by keys, resolved together, the one refused is named', async () => {
  const one = await place.open(talk('anna'));
  const { page } = one;
  await one.row('Anna').waitFor();
  await page.keyboard.press('x');
  await page.keyboard.press('j');
  await page.keyboard.press('j');
  await page.getByRole('heading', { level: 1, name: 'Anonymous' }).waitFor();
  await page.keyboard.press('Shift+X');
  await page.getByText('3 selected').waitFor();
  one.line.refuse.set('resolve', ({ conv }) =>
    conv === one.maryam
      ? { code: 'not_owner', message: 'This conversation is not yours. Take it over first.' }
      : undefined,
  );
  await page.getByRole('toolbar').getByRole('button', { name: 'Resolve' }).click();
  await page.getByText(`2 resolved, 1 not. #${one.numbers.maryam}: This conversation is not yours`).waitFor();
  await page.getByRole('heading', { name: 'My work' }).waitFor();
  await one.leave();
});

test('several at once: snoozed together, and back with one click', async () => {
  const one = await place.open(talk('anna'));
  const { page } = one;
  await one.row('Anna').waitFor();
  await page.keyboard.press('x');
  await page.keyboard.press('j');
  await page.keyboard.press('x');
  await page.getByText('2 selected').waitFor();
  const other = page.getByRole('button', { name: 'Other status' });
  await other.click();
  await other.click();
  await page.getByRole('menu').waitFor({ state: 'detached' });
  await other.click();
  await page.getByRole('menuitem', { name: /Snooze/ }).click();
  await page.getByRole('button', { name: 'Until the customer writes' }).click();
  await page.getByText('2 set to Snoozed').waitFor();
  await page.locator('.toast').getByRole('button', { name: /^Undo/ }).click();
  await page.getByText('2 reopened').waitFor();
  await one.leave();
});

test('X J X faster than the page is drawn picks two rows', async () => {
  const one = await place.open(talk('anna'));
  const { page } = one;
  await one.row('Anna').waitFor();
  await page.evaluate(() => {
    for (const key of ['x', 'j', 'x'])
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
  });
  await page.getByText('2 selected').waitFor();
  await page.keyboard.press('Escape');
  await page.getByText('2 selected').waitFor({ state: 'detached' });
  await one.leave();
});

test('the palette: the selection first, places, conversations, people; it remembers', async () => {
  const one = await place.open(talk('anna'));
  const { page } = one;
  await one.row('Anna').waitFor();
  await one.box.waitFor(); // the conversation adds its commands
  const found = () =>
    page
      .getByRole('listbox')
      .getByRole('option')
      .evaluateAll((all) => all.map((o) => o.querySelector('.grow').textContent));
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: /^Find a command/ }).waitFor();
  assert.match((await found()).slice(0, 4).join(), /Reply,Note for the team,Forward…,Resolve/);
  await page.keyboard.type('jurgen');
  await until(async () => (await found())[0]?.includes('Jürgen'), 'without the dots');
  await page.keyboard.press('Enter');
  await until(() => page.url().includes(`/c/`) && !page.url().includes(one.anna), 'opened');
  await page.locator('.comp textarea:focus').waitFor();
  await page.keyboard.press('Escape');
  await page.keyboard.press('/');
  await page.getByRole('combobox', { name: /^Find a command/ }).waitFor();
  assert.match((await found())[0], /Jürgen/, 'what was used last comes first');
  await page.keyboard.type('assign elodie');
  await page.keyboard.press('Enter');
  await until(() => sent(one, 'assign').length === 1, 'assigned');
  assert.equal(sent(one, 'assign')[0].agent, one.centre.agents.Élodie.id);
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: /^Find a command/ }).fill('hotel alpen');
  await until(async () => (await found())[0]?.includes('Hotel'), 'somebody who waits elsewhere');
  for (const words of ['lucia fern', 'lucia@example.org', `#${one.numbers.done}`, `${one.numbers.done}`]) {
    await page.getByRole('combobox', { name: /^Find a command/ }).fill(words);
    await until(
      async () => (await found()).some((text) => text.includes('Lucía')),
      `who was served a while ago, by ${words}`,
    );
  }
  await page.getByRole('combobox', { name: /^Find a command/ }).fill('zzz');
  await page.getByText('Nothing found').waitFor();
  await page.keyboard.press('Escape');
  await page.locator('dialog').waitFor({ state: 'detached' });
  await page.keyboard.press('g');
  await page.keyboard.press('q');
  await until(() => page.url().endsWith('/queues'), 'one key after the other');
  await one.leave();
});

test('keys can be changed and switched off, and everything shows the new one', async () => {
  const one = await place.open('/me');
  const { page } = one;
  await page.getByRole('button', { name: /^Resolve: E/ }).click();
  await page.keyboard.press('r');
  await page.getByText('Used for “Reply”').waitFor();
  await page.keyboard.press('q');
  await page.getByRole('button', { name: /^Resolve: Q/ }).waitFor();
  await page.goto(one.url + talk('anna')(one));
  await page.getByRole('button', { name: 'Resolve', exact: true }).waitFor();
  assert.equal(await page.getByRole('button', { name: 'Resolve', exact: true }).getAttribute('title'), 'Resolve (Q)');
  await page.keyboard.press('e');
  await page.locator('.thead h1').click(); // or the two would be a word
  await page.keyboard.press('q');
  await until(() => sent(one, 'resolve').length === 1, 'resolved by the new key, not by the old one');
  await page.goto(`${one.url}/me`);
  await page.getByRole('switch', { name: 'Single-letter shortcuts' }).click();
  await page.locator('h1').click();
  await page.keyboard.press('?');
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: /^Find a command/ }).waitFor();
  assert.equal(await page.getByRole('dialog', { name: 'Keyboard shortcuts' }).count(), 0);
  await one.leave();
});

test('a colleague answered meanwhile: the first press warns, the second sends', async () => {
  const one = await place.open(talk('anna'));
  await one.box.fill('It left Hamburg yesterday');
  await one.answers(one.anna, 'It is on its way.');
  await one.page.getByText('Jonas Berger answered').waitFor();
  await one.box.press('Enter');
  await one.page.getByText('Press again').waitFor();
  assert.equal(sent(one, 'send').length, 0);
  await one.box.press('Enter');
  await until(() => sent(one, 'send').length === 1, 'the second press');
  await one.leave();
});

test('writing: emoji by name, Enter turned round, files that stay with their conversation, the last line by Up', async () => {
  const one = await place.open(talk('anna'), { permissions: ['clipboard-read', 'clipboard-write'] });
  const { page } = one;
  await one.box.pressSequentially('Thank you :parc');
  await page.getByRole('option', { name: 'parcel' }).waitFor();
  await one.box.press('Enter');
  assert.equal(await one.box.inputValue(), 'Thank you 📦 ');
  await page
    .getByLabel('Files to attach')
    .setInputFiles({ name: 'a.txt', mimeType: 'text/plain', buffer: Buffer.from('abc') });
  await page.getByRole('list', { name: 'Files to send' }).getByText('3 B').waitFor();
  await page.getByText('Draft saved').waitFor();
  await one.row('Jürgen').click();
  await page.getByRole('heading', { level: 1, name: 'Jürgen' }).waitFor();
  assert.equal(await page.getByRole('list', { name: 'Files to send' }).count(), 0);
  await page.goBack();
  await page.getByRole('list', { name: 'Files to send' }).getByText('a.txt').waitFor();
  assert.equal(await one.box.inputValue(), 'Thank you 📦 ');
  await one.box.press('Enter');
  await until(() => sent(one, 'send').length === 1, 'sent with its file');
  assert.equal(sent(one, 'send')[0].files.length, 1);
  await page.getByRole('list', { name: 'Files to send' }).waitFor({ state: 'detached' });
  await page.locator('.m.out').last().waitFor();
  await one.box.press('ArrowUp');
  await page.locator('.m.out:focus').waitFor();
  await page.keyboard.press('c');
  await page.getByText('Message copied').waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), 'Thank you 📦');
  await page.keyboard.press('Escape');
  await page.locator('.comp textarea:focus').waitFor();
  await page.goto(`${one.url}/me`);
  await page.getByRole('switch', { name: 'Enter sends' }).click();
  await page.goto(one.url + talk('anna')(one));
  await one.box.fill('one');
  await one.box.press('Enter');
  await one.box.press('Control+Enter');
  await until(() => sent(one, 'send').length === 2, 'Ctrl and Enter send');
  assert.equal(sent(one, 'send')[1].text, 'one');
  await one.leave();
});

test('opens at the first unread line where that is above the window, also if something happens before the lines are there (also delayed)', async () => {
  // All that is unread is in the first page of the history.
  const long = async ({ says }) => {
    for (let i = 0; i < 30; i++) await says('anna', `line ${i} of a long story`);
  };
  let load;
  const loaded = new Promise((go) => (load = go));
  const one = await place.open(talk('anna'), { before: long, hold: { history: () => loaded } });
  await one.row('Anna').waitFor();
  await one.centre.agents.Ines.call('note', { conv: one.anna, text: 'Who takes this?' });
  await one.page.locator('.log').getByText('Who takes this?').waitFor();
  // The history is ahead of the live events, so it adds lines at both ends.
  const catchUp = one.line.lag();
  await one.centre.agents.Ines.call('note', { conv: one.anna, text: 'Marta does.' });
  load();
  const divider = one.page.locator('.day.new');
  await divider.waitFor();
  const at = async () => (await divider.boundingBox())?.y ?? -1;
  await until(async () => (await at()) > 40 && (await at()) < 300, 'the divider near the top');
  catchUp();
  const { seq } = await one.says('anna', 'Hello?');
  assert.deepEqual(await readWith(one, seq), [], 'not seen yet');
  await one.page.keyboard.press('End');
  await until(() => sent(one, 'marks').some((m) => m.seen >= seq), 'seen at the end');
  await one.leave();
});

/** Waits until the page has confirmed the delivery of this event of Anna's conversation, and returns what it has marked as seen by then. */
async function readWith(one, seq) {
  const marks = () => sent(one, 'marks').filter((m) => m.conv === one.anna);
  await until(() => marks().some((m) => m.delivered >= seq), 'delivered');
  return marks()
    .map((m) => m.seen)
    .filter(Boolean);
}

test('earlier lines that could not be loaded are not seen, and can be asked for again', async () => {
  // The page asks for the history before it draws the conversation, and the refusal comes after that.
  let refuse;
  const refused = new Promise((go) => (refuse = go));
  const one = await place.open(talk('anna'), { hold: { history: () => refused } });
  await one.box.waitFor();
  one.line.refuse.set('history', { code: 'invalid', message: 'It failed.' });
  refuse();
  const failed = one.page.locator('.conv').getByText('The messages could not be loaded');
  await failed.waitFor();
  const { seq } = await one.says('anna', 'Hello?');
  await one.page.locator('.log').getByText('Hello?').waitFor();
  await failed.waitFor();
  assert.deepEqual(await readWith(one, seq), []);
  one.line.refuse.clear();
  await one.page.locator('.conv').getByRole('button', { name: 'Try again' }).click();
  await one.page.locator('.log').getByText('I need it on Friday').waitFor();
  await until(() => sent(one, 'marks').some((m) => m.seen >= seq), 'seen');
  await one.leave();
});

test('opens at the first unread line also if they are more than a page of the history, and no strip that appears later covers it', async () => {
  const lines =
    (n) =>
    async ({ says }) => {
      for (let i = 0; i < n; i++) await says('anna', `line ${i} of a long story`);
    };
  const long = await place.open(talk('anna'), { before: lines(70) });
  const top = ({ page }) =>
    page.evaluate(() => {
      const divider = document.querySelector('.conv .log .day.new');
      return divider ? divider.getBoundingClientRect().top - divider.closest('.log').getBoundingClientRect().top : -1;
    });
  await until(async () => (await top(long)) >= 0, 'the divider');
  await long.page.locator('.log').getByText('line 0 of a long story').waitFor();
  // The heights of the lines above are measured after they are drawn, and move the divider until then.
  await until(() => top(long).then((y) => y >= 0 && y < 40), 'at the top');
  await long.leave();

  const short = await place.open(talk('anna'), { before: lines(6) });
  const { seq } = (await short.me.call('view', { conv: short.anna })).row;
  await until(() => sent(short, 'marks').some((m) => m.seen >= seq), 'all of it is in the window');
  await until(async () => (await top(short)) >= 0, 'the divider');
  const { width, height } = short.page.viewportSize();
  await short.page.setViewportSize({ width, height: Math.floor(height - (await top(short)) - 20) });
  await until(async () => (await top(short)) >= 0, 'the divider is visible with less room');
  await short.leave();
});

test('F6 goes round the panes', async () => {
  const one = await place.open(talk('anna'));
  await one.row('Anna').waitFor();
  await one.page.locator('aside[data-pane] :is(a[href], button:enabled)').first().waitFor(); // the card is loaded later
  const where = () =>
    one.page.evaluate(
      () =>
        document.activeElement.closest('[data-pane]')?.className.split(' ')[0] ||
        document.activeElement.closest('[data-pane]')?.tagName,
    );
  const seen = [];
  for (let i = 0; i < 4; i++) {
    await one.page.keyboard.press('F6');
    seen.push(await where());
  }
  assert.deepEqual(seen, ['side', 'listpane', 'conv', 'ASIDE']);
  await one.page.keyboard.press('Shift+F6');
  assert.equal(await where(), 'conv');
  await one.leave();
});

test('the card shows nothing of the customer before while it waits for its own', async () => {
  const one = await place.open(talk('anna'), { past: true });
  const card = one.page.getByRole('region', { name: 'Customer card' });
  await card.getByText('Wrong size of hiking boots').waitFor();
  one.line.refuse.set('card', { code: 'busy', message: 'A lot is going on.' });
  await one.row('Anonymous').click();
  await card.getByText('Not loaded: A lot is going on').waitFor();
  await card.getByText('No e-mail address').waitFor();
  assert.equal(await card.getByText('Wrong size of hiking boots').count(), 0);
  await one.leave();
});

test('a supervisor takes over what a colleague has', async () => {
  const one = await place.open(talk('anna'), { self: 'Ines' });
  await one.box.waitFor();
  await one.give(one.anna, 'Jonas');
  await one.page.getByText('Read only: Jonas Berger has it').waitFor();
  await one.page.getByRole('button', { name: 'Take over' }).click();
  await until(() => sent(one, 'assign').length === 1, 'asked for');
  assert.deepEqual(sent(one, 'assign'), [
    { conv: one.anna, expect_owner: one.centre.agents.Jonas.id, agent: one.me.id },
  ]);
  await one.page
    .getByRole('textbox', { name: /^Reply to/ })
    .and(one.page.locator(':focus'))
    .waitFor();
  await one.leave();
});

test('a note stays a note when the conversation is handed over in the middle of it', async () => {
  const one = await place.open(talk('tomasz'));
  await one.box.pressSequentially('He is a ');
  await one.give(one.tomasz, 'Marta');
  await one.page.getByRole('tab', { name: 'Reply' }).waitFor();
  await one.box.pressSequentially('friend');
  await one.box.press('Enter');
  await until(() => sent(one, 'note').length === 1, 'a note');
  assert.deepEqual([sent(one, 'note')[0].text, sent(one, 'send')], ['He is a friend', []]);
  await one.leave();
});

test('whoever comes back to a half-written note goes on with the note', async () => {
  const one = await place.open(talk('anna'));
  await one.page.getByRole('tab', { name: 'Note' }).click();
  await one.box.pressSequentially('She called ');
  await one.row('Jürgen').click();
  await one.page.getByRole('heading', { level: 1, name: 'Jürgen' }).waitFor();
  await one.row('Anna').click();
  await one.page.getByRole('heading', { level: 1, name: 'Anna' }).waitFor();
  await one.box.pressSequentially('twice');
  await one.box.press('Enter');
  await until(() => sent(one, 'note').length === 1, 'a note');
  assert.deepEqual([sent(one, 'note')[0].text, sent(one, 'send')], ['She called twice', []]);
  await one.leave();
});

test('"The server is busy" comes after a while of refusals, and stays from one slow line to the next', async () => {
  const one = await place.open(talk('anna'));
  const strip = one.page.getByText('The server is busy').first();
  one.line.refuse.set('send', { code: 'busy', message: 'Busy.', retry_after_ms: 500 });
  await one.box.fill('It left Hamburg yesterday.');
  const began = Date.now();
  await one.box.press('Enter');
  await strip.waitFor();
  assert.ok(Date.now() - began > 2_500, 'not for a moment of it');
  one.line.refuse.delete('send');
  await one.page
    .locator('.log')
    .getByText('Sent', { exact: true })
    .or(one.page.locator('.log').getByText('Delivered'))
    .waitFor();
  const through = Date.now();
  assert.equal(await strip.count(), 1, 'still said');
  await strip.waitFor({ state: 'detached' });
  assert.ok(Date.now() - through > 2_500, 'for a while');
  await one.leave();
});

test('who sends by mouse writes on, and can end the conversation with a line', async () => {
  const one = await place.open(talk('anna'));
  await one.box.fill('It left Hamburg yesterday.');
  await one.page.getByRole('button', { name: /^Send/ }).click();
  await one.page.keyboard.type('And');
  await until(async () => (await one.box.inputValue()) === 'And', 'the next line');
  await one.page.getByRole('button', { name: 'After sending' }).click();
  await one.page.getByRole('menuitem', { name: 'Send and resolve' }).click();
  await one.page.getByText(/#\d+ resolved$/).waitFor();
  assert.deepEqual(
    sent(one, 'send').map((m) => m.text),
    ['It left Hamburg yesterday.', 'And'],
  );
  await one.leave();
});

test('one tab rings: the one that was touched last; the other when that one closes', async () => {
  const count = () => {
    window.notes = 0;
    const { start } = OscillatorNode.prototype;
    OscillatorNode.prototype.start = function begin(...args) {
      window.notes++;
      return start.apply(this, args);
    };
  };
  const one = await place.open('/work', { init: count });
  const { page } = one;
  await one.row('Anna').waitFor();
  const second = await one.context.newPage();
  await second.addInitScript(count);
  await second.goto(`${one.url}/work`);
  await second.locator('a.cv').first().waitFor();
  const notes = () => Promise.all([page, second].map((p) => p.evaluate(() => window.notes)));
  await page.locator('h1').first().click();
  await second.locator('h1').first().click();
  await one.offer(20_000);
  await until(async () => (await notes())[1] >= 2, 'the second rings');
  assert.equal((await notes())[0], 0, 'the first is silent');
  await second.close();
  await until(async () => (await page.evaluate(() => window.notes)) >= 2, 'the first takes over');
  await one.leave();
});

test('the customer ends it in the middle of an answer: the text stands there, and a note can be left', async () => {
  const one = await place.open(talk('anna'));
  await one.page.getByRole('textbox', { name: /^Reply to/ }).pressSequentially('It leaves tomor');
  await one.customers.anna.call('end', { conv: one.anna });
  await one.page.getByText('Your answer was not sent: It leaves tomor').waitFor();
  await one.page.getByRole('tab', { name: 'Note' }).click();
  await one.box.fill('Poles are missing');
  await one.box.press('Enter');
  await until(() => sent(one, 'note').length === 1, 'a note');
  await one.page.getByRole('button', { name: 'Discard your answer' }).click();
  await one.page.getByText('Your answer was not sent').waitFor({ state: 'detached' });
  await one.leave();
});

test('a file that could not be stored is not left out in silence', async () => {
  const one = await place.open(talk('anna'));
  await one.page
    .getByLabel('Files to attach')
    .setInputFiles({ name: 'empty.pdf', mimeType: 'application/pdf', buffer: Buffer.alloc(0) });
  await one.page.getByText('This file is empty').waitFor();
  await one.box.fill('Here is your invoice');
  await one.box.press('Enter');
  await one.page.getByText('empty.pdf is not attached').waitFor();
  assert.equal(sent(one, 'send').length, 0);
  await one.box.press('Enter');
  await until(() => sent(one, 'send').length === 1, 'the line alone');
  await one.leave();
});

test('an offer is taken with a sheet open, and left alone by letters that were meant for nothing', async () => {
  const one = await place.open(talk('anna'));
  await one.box.waitFor();
  await one.offer();
  await one.page.locator('section.offer').waitFor();
  await one.page.locator('.thead h1').click();
  await one.page.keyboard.press('d');
  await one.page.keyboard.press('?');
  await one.page.getByRole('dialog').waitFor();
  await one.page.keyboard.press('Control+Shift+Y');
  await until(() => sent(one, 'accept').length === 1, 'accepted');
  assert.equal(sent(one, 'decline').length, 0);
  await one.leave();
});

test('rows are picked by mouse, and by a finger that rests', async () => {
  const one = await place.open('/work');
  await one.row('Anna').hover();
  await one.page.getByRole('checkbox', { name: /^Select Anna/ }).click();
  await one.page.getByText('1 selected').waitFor();
  await one.leave();
  const phone = await place.open('/work', { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  const { x, y } = await phone.row('Anna').boundingBox();
  const cdp = await phone.context.newCDPSession(phone.page);
  await cdp.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: x + 120, y: y + 30 }] });
  await phone.page.getByText('1 selected').waitFor();
  await cdp.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  assert.match(phone.page.url(), /\/work$/, 'nothing was opened');
  await phone.leave();
});

test('who opens a conversation by a click writes at once, and the letters of a text are never commands (also delayed)', async () => {
  const one = await place.open('/work');
  const { page } = one;
  const writing = page.locator('.comp:not(.is-note) textarea:focus');
  await one.row('Anna').click();
  await writing.waitFor();
  await page.keyboard.type('Can you send a photo of the pole?');
  await page.keyboard.press('Enter');
  await until(() => sent(one, 'send').length === 1, 'an answer');
  // Beside the field, as after a click into the text.
  await page.keyboard.press('Escape');
  await page.keyboard.type('there are ten of them, try each');
  await page.keyboard.press('Escape');
  assert.equal(await page.getByRole('menu').count(), 0);
  assert.deepEqual([sent(one, 'send')[0].text, sent(one, 'resolve')], ['Can you send a photo of the pole?', []]);
  await one.row('Jürgen').click();
  await writing.waitFor();
  await page.keyboard.press('Escape');
  await page.keyboard.press('e');
  await until(() => sent(one, 'resolve').length === 1, 'a lone letter is one');
  await one.leave();
});

test('keys act on all that are selected, also while another conversation is open, and one key takes it back', async () => {
  const one = await place.open(talk('anna'));
  await one.row('Oluwaseun').waitFor();
  for (const key of ['x', 'j', 'x', 'e']) await one.page.keyboard.press(key);
  await one.page.getByText('2 resolved').waitFor();
  assert.equal(sent(one, 'resolve').length, 2);
  await one.page.keyboard.press('z');
  await until(() => sent(one, 'reopen').length === 2, 'both are back');
  await one.leave();
});

test('the key of a toast works after "Send and resolve", and the answers that follow go to the customer', async () => {
  const one = await place.open(talk('anna'));
  const { page } = one;
  await one.offer(undefined, 4); // room for who comes back
  const reply = page.getByRole('textbox', { name: /^Reply to/ });
  await reply.fill('On its way');
  await page.keyboard.press('Control+Shift+Enter');
  const key = page.locator('.toast').getByRole('button', { name: 'Undo' }).locator('kbd');
  await page
    .getByRole('textbox', { name: /^Reply to مريم/ })
    .and(page.locator(':focus'))
    .waitFor();
  await page.keyboard.press('Escape');
  await key.waitFor();
  await page.keyboard.press('z');
  await until(() => sent(one, 'reopen').length === 1, 'reopened');
  await page.getByRole('textbox', { name: /^Reply to Anna-Lena/ }).waitFor();
  await page.getByRole('button', { name: 'Resolve', exact: true }).click();
  const note = page.getByRole('textbox', { name: 'Note for the team' });
  await note.fill('z');
  await key.waitFor({ state: 'hidden' });
  await note.fill('');
  await one.says('anna', 'And the receipt?');
  await reply.fill('In the box');
  await reply.press('Enter');
  await until(() => sent(one, 'send').length === 2, 'to the customer');
  assert.deepEqual(sent(one, 'note'), []);
  await one.leave();
});

test('a conversation taken over in the middle of a sentence keeps all that its writer types', async () => {
  const one = await place.open(talk('anna'));
  const { page } = one;
  await one.box.pressSequentially('You are welc');
  await one.give(one.anna, 'Ines');
  await page.getByText('Your answer was not sent: You are welc').waitFor();
  await page.keyboard.type('ome, Anna');
  await page.keyboard.press('Enter');
  await page.getByText('Your answer was not sent: You are welcome, Anna').waitFor();
  assert.deepEqual(
    [await one.box.inputValue(), sent(one, 'note'), sent(one, 'send'), await page.getByRole('menu').count()],
    ['', [], [], 0],
  );
  await one.leave();
});
