// Two agents and a customer: a note that mentions somebody, a message that is deleted, and who is viewing.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk, talk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

test('ci: a note mentions a colleague, who finds it and answers', async () => {
  const one = await place.open(talk('anna'));
  const { page, centre, anna, customers, box } = one;
  const { Ines } = centre.agents;
  await page.getByRole('tab', { name: 'Note' }).click();
  await box.fill('@Nobody and @Jonas, can you check this');
  await page.getByRole('status').getByText('Not a mention: @Nobody.').waitFor();
  await box.fill('');
  await box.pressSequentially('Is this right, @ine');
  await page.getByRole('option', { name: 'Ines' }).waitFor();
  await accessible(one, 'the list of colleagues');
  await page.keyboard.press('Enter');
  await until(async () => (await box.inputValue()).includes(`@${Ines.name} `), 'the name');
  await page.keyboard.type('?');
  await page.keyboard.press('Enter');
  await page.locator('.nt', { hasText: `@${Ines.name} ?` }).waitFor();
  // The page shows the note before the server has stored it.
  const note = async () =>
    (await Ines.call('history', { conv: anna })).events.findLast((e) => e.ev === 'message' && e.body.note)?.body;
  await until(async () => (await note())?.text.startsWith('Is this right'), 'the note is stored');
  const { text, mentions } = await note();
  assert.ok(text.includes(`@${Ines.id}`), text);
  assert.deepEqual(mentions, [{ id: Ines.id, name: Ines.name }]);
  assert.ok(!JSON.stringify(await customers.anna.call('history', { conv: anna })).includes('Is this right'));

  // Marta is mentioned while she looks at another conversation.
  await page.goto(`${one.url}${talk('jurgen')(one)}`);
  await box.waitFor();
  await Ines.call('note', { conv: anna, text: `Yes, @${centre.agents.Marta.id}` });
  await page.locator('.toast', { hasText: 'Ines' }).waitFor();
  await page.getByRole('link', { name: /^Waiting for you/ }).click();
  const row = page.locator('.arow', { hasText: /mention.* you/i });
  await row.waitFor();
  await accessible(one, 'mentions');
  await narrow(one, 'mentions');
  await row.click();
  await page.locator('.nt', { hasText: `Yes, @${centre.agents.Marta.name}` }).waitFor();
  await until(async () => one.line.sent('read_mention').length === 1, 'the mention is read');
  await one.leave();
});

test('an agent deletes a message for both sides', async () => {
  const one = await place.open(talk('anna'));
  const { page, anna, customers, box } = one;
  await box.fill('Your password is swordfish');
  await page.keyboard.press('Enter');
  const bubble = page.locator('.m.out', { hasText: 'swordfish' });
  await bubble.locator('.st').waitFor();
  await bubble.hover();
  await bubble.getByRole('button', { name: 'Delete message' }).click();
  const sheet = page.getByRole('dialog', { name: 'Delete message' });
  await sheet.getByText('Your password is swordfish').waitFor();
  await accessible(one, 'the question before deleting');
  await sheet.getByRole('button', { name: 'Delete message' }).click();
  await page.locator('.m.out', { hasText: 'Message deleted' }).waitFor();
  await page.locator('.act', { hasText: 'You deleted a message.' }).waitFor();
  assert.equal(await page.getByText('swordfish').count(), 0);
  const history = JSON.stringify(await customers.anna.call('history', { conv: anna }));
  assert.ok(!history.includes('swordfish') && history.includes('"deleted":true'), history);
  await accessible(one, 'a deleted message');
  await narrow(one, 'a deleted message');
  await one.leave();
});

test('two agents see that both have a conversation open', async () => {
  const one = await place.open(talk('anna'));
  const { page, context, centre, box } = one;
  const { Jonas } = centre.agents;
  const other = await context.browser().newContext();
  await other.addInitScript(
    (session) => localStorage.setItem('parley.session', session),
    JSON.stringify({ token: Jonas.token, agent: { id: Jonas.id, name: Jonas.name, role: Jonas.role } }),
  );
  const colleague = await other.newPage();
  await colleague.goto(`${one.url}${talk('anna')(one)}`);
  await page.locator('.tline', { hasText: `${Jonas.name} is viewing` }).waitFor();
  await colleague.locator('.tline', { hasText: 'Marta Kowalczyk is viewing' }).waitFor();
  await box.pressSequentially('Hello');
  await colleague.locator('.tline', { hasText: 'Marta Kowalczyk is writing a reply' }).waitFor();
  await accessible(one, 'a colleague who is viewing');
  await other.close();
  await page.locator('.viewer').waitFor({ state: 'detached' });
  await one.leave();
});
