// Canned responses as an agent uses them, who does not wait for a list.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible } from './lib/axe.mjs';
import { desk, talk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const put = (who, short, text, scope = 'own') => who.call('put_answer', { short, text, scope });
const slow = (ms) => () => new Promise((go) => setTimeout(go, ms));

test('ci: typed in a hurry, a short name is inserted before it can be sent, with its variables filled in (also delayed)', async () => {
  const one = await place.open(talk('anna'), {
    hold: { answers: slow(300) },
    before: async ({
      centre: {
        agents: { Marta, Jonas },
      },
    }) => {
      await put(
        Marta,
        'hello',
        'Hello {{customer.name|there}}, this is {{agent.first_name}}. Your number is {{number}}.',
      );
      await Jonas.call('sign_out', { all: true });
      await Marta.call('put_answer', {
        short: 'over',
        text: 'Jonas will help you.',
        scope: 'own',
        actions: [{ do: 'assign', value: Jonas.id }],
      });
      await Marta.call('put_answer', {
        short: 'later',
        text: 'I will ask.',
        scope: 'own',
        actions: [
          { do: 'set_status', value: 'pending' },
          { do: 'assign', value: Jonas.id },
        ],
      });
    },
  });
  await one.box.pressSequentially('/hello');
  await one.box.press('Enter');
  await until(async () => (await one.box.inputValue()).startsWith('Hello Anna'), 'inserted');
  assert.deepEqual(one.line.sent('send'), []);
  // What could not be filled in is selected, and typed over.
  await one.box.press('End');
  await one.box.press('Enter');
  assert.deepEqual(one.line.sent('send'), []);
  await one.page.keyboard.type('4821');
  assert.match(await one.box.inputValue(), /^Hello Anna.*, this is Marta\. Your number is 4821\.$/);
  await one.box.press('Enter');
  await until(() => one.line.sent('send').length === 1, 'sent');
  assert.match(one.line.sent('send')[0].answer, /^ans_/);
  await one.box.pressSequentially('/unknown');
  await one.box.press('Enter');
  await one.page.getByRole('alert').getByText('No canned response matches').waitFor();
  await one.box.press('Enter');
  assert.equal(await one.box.inputValue(), '/unknown');
  await one.box.press('Escape');
  await one.box.press('Enter');
  await until(() => one.line.sent('send').length === 2, 'after Escape, a word that is no short name is sent');
  assert.equal(one.line.sent('send')[1].text, '/unknown');
  // An action that the server refuses later is shown in the timeline.
  await one.box.pressSequentially('/over');
  await one.box.press('Enter');
  await one.page.getByRole('button', { name: 'Leave out: Assign to Jonas' }).waitFor();
  await one.box.press('Enter');
  await one.page.getByText('Not done: Assign to Jonas Berger. The agent is not connected.').waitFor();
  // What a response does stands beside it, and can be taken out.
  await one.box.pressSequentially('/later');
  await one.box.press('Enter');
  await one.page.getByRole('button', { name: 'Leave out: Assign to Jonas' }).click();
  assert.ok(await one.box.evaluate((at) => at === document.activeElement), 'the text has the focus');
  // The actions are part of the draft.
  await one.page.reload();
  const chips = one.page.getByRole('list', { name: 'When it is sent' });
  await chips.getByText('Set status: Pending').waitFor();
  assert.equal(await chips.evaluate((at) => getComputedStyle(at).display), 'flex');
  await one.box.press('Enter');
  await until(() => one.line.sent('send').length === 4, 'sent with its actions');
  assert.deepEqual(one.line.sent('send')[3].actions, [{ do: 'set_status', value: 'pending' }]);
  assert.equal(one.line.sent('set_status').length, 0);
  await one.leave();
});

test('Enter after a short name is not lost while the code of the canned responses is loading', async () => {
  const one = await place.open(talk('anna'), { before: (s) => put(s.centre.agents.Marta, 'hello', 'Good morning') });
  let load;
  const loading = new Promise((resolve) => (load = resolve));
  await one.page.route('**/InsertLists-*.js', (route) => loading.then(() => route.continue()));
  await one.page.reload({ waitUntil: 'commit' });
  await one.box.pressSequentially('/hello');
  await one.page.getByText('Draft saved').waitFor(); // the last change that renders the composer
  await one.box.press('Enter');
  load();
  await until(async () => (await one.box.inputValue()) === 'Good morning', 'inserted');
  assert.deepEqual(one.line.sent('send'), []);
  await one.leave();
});

test('arrows, Tab and Escape; a response is written and changed where it is needed', async () => {
  const evil = '<img src=x onerror=alert(1)><script>alert(2)</script>';
  const one = await place.open(talk('anna'), {
    before: async (s) => {
      await put(s.centre.agents.Marta, 'a', 'The first');
      await put(s.centre.agents.Marta, 'b', 'The second');
      await put(s.centre.agents.Marta, '<img/src=x/onerror=alert(3)>', evil);
    },
  });
  const { page } = one;
  await one.box.pressSequentially('Well, /');
  const options = page.getByRole('listbox', { name: 'Canned responses' }).getByRole('option', { disabled: false });
  await options.first().waitFor();
  assert.equal(await options.count(), 3);
  await accessible(one, 'the list');
  await one.box.press('Escape');
  assert.equal(await options.count(), 0);
  await one.box.press('Backspace');
  await one.box.pressSequentially('/');
  await options.first().waitFor();
  await one.box.press('ArrowUp');
  await one.box.press('Tab');
  assert.equal(await one.box.inputValue(), 'Well, The second');

  await page.getByRole('button', { name: 'Canned responses' }).click();
  const sheet = page.getByRole('dialog', { name: 'Canned responses' });
  await sheet.getByText(evil).waitFor();
  await accessible(one, 'the sheet');
  await sheet.getByRole('button', { name: 'Save your text' }).click();
  await sheet.getByLabel('Short name').fill('A');
  await accessible(one, 'the form');
  await sheet.getByRole('button', { name: 'Save' }).click();
  await sheet.getByText('Another response has the short name A').waitFor();
  await sheet.getByLabel('Short name').fill('/well');
  await sheet.getByRole('button', { name: 'Save' }).click();
  await sheet.getByRole('searchbox').fill('well');
  await sheet.getByText('Well, The second').click();
  await sheet.waitFor({ state: 'detached' });
  assert.equal(await one.box.inputValue(), 'Well, The secondWell, The second');

  await page.getByRole('button', { name: 'Canned responses' }).click();
  await sheet.getByRole('button', { name: 'Edit /well' }).click();
  await sheet.getByRole('button', { name: 'Delete' }).click();
  await sheet.getByRole('button', { name: 'Press again' }).click();
  await sheet.getByText('/b').waitFor();
  assert.equal(await sheet.getByText('/well').count(), 0);

  // A file as a spreadsheet saves it.
  const file =
    'Our answers;;\r\n\r\nShort name;Text;\r\na;The first, changed;\r\nnew;"Grüße; bis bald";\r\ntwo words;x;\r\n';
  await sheet
    .getByLabel('Import a CSV file')
    .setInputFiles({ name: 'a.csv', mimeType: 'text/csv', buffer: Buffer.from(`\uFEFF${file}`, 'utf16le') });
  await sheet.getByText('Row 6: "two words" is no short name').waitFor();
  await sheet.getByLabel('Character encoding').selectOption('utf-16be');
  await sheet.getByText('The file needs a row with the names of its columns').waitFor();
  await sheet.getByLabel('Character encoding').selectOption('utf-16le');
  await sheet.getByRole('cell', { name: 'Grüße; bis bald' }).waitFor();
  await accessible(one, 'a file');
  await sheet.getByRole('button', { name: 'Import' }).click();
  await sheet.getByText('1 added, 1 changed').waitFor();
  await sheet.getByRole('button', { name: 'Done' }).click();
  await sheet.getByText('Grüße; bis bald').waitFor();
  await one.leave();
});
