// What somebody presses in the console, and what is said where they pressed it.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { aim, desk, talk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const sent = ({ line }, cmd) => line.sent(cmd);

test('one’s own password: a refusal stands at the field, what was typed stays in it', async () => {
  const one = await place.open('/me', { viewport: { width: 320, height: 640 } });
  const { page, line } = one;
  const field = page.getByLabel('New password');
  line.refuse.set('set_password', { code: 'invalid', message: 'A password has 12 to 128 characters.' });
  await field.fill('short');
  await field.press('Enter');
  await page.locator('#password-said', { hasText: 'A password has 12 to 128 characters.' }).waitFor();
  assert.deepEqual([await field.getAttribute('aria-invalid'), await field.inputValue()], ['true', 'short']);
  await accessible(one, 'a refused password');
  await narrow(one, 'a refused password');
  line.refuse.set('set_password', {
    code: 'password_needed',
    message: 'Your present password is needed as well: you signed in a while ago.',
  });
  await field.fill('correct horse battery');
  await field.press('Enter');
  const present = page.getByLabel('Current password');
  await present.waitFor();
  assert.equal(await present.evaluate((e) => e === document.activeElement), true);
  await accessible(one, 'the present password');
  await narrow(one, 'the present password');
  line.refuse.delete('set_password');
  await present.fill('tent pegs and 4 poles');
  await page.getByRole('button', { name: 'Set', exact: true }).click();
  await page.getByText('Password changed. You were signed out everywhere else').waitFor();
  assert.deepEqual(
    [sent(one, 'set_password').at(-1), await field.inputValue()],
    [{ password: 'correct horse battery', present: 'tent pegs and 4 poles' }, ''],
  );
  await one.leave();
});

test('signed out everywhere only when asked twice, and only when the server has done it', async () => {
  const one = await place.open('/me');
  const { page, line } = one;
  const everywhere = page.getByRole('button', { name: 'Sign out everywhere' });
  await everywhere.dblclick();
  await everywhere.waitFor();
  assert.deepEqual(sent(one, 'sign_out'), [], 'a second click takes it back');
  await everywhere.click();
  line.refuse.set('sign_out', { code: 'internal', message: 'Something failed on our side. Nothing was changed.' });
  await everywhere.click();
  await page.getByRole('alert').getByText('Something failed on our side').waitFor();
  line.refuse.delete('sign_out');
  await everywhere.click();
  await page.getByRole('button', { name: 'Sign in' }).waitFor();
  assert.deepEqual(sent(one, 'sign_out').at(-1), { all: true });
  await until(() => page.evaluate(() => localStorage.getItem('parley.session') === null), 'nothing is kept');
  await one.leave();
});

test('an agent who gives a conversation away sees who is there, and is asked before somebody gets it who is not', async () => {
  const one = await place.open(talk('anna'));
  const { page } = one;
  const item = (name) => page.getByRole('menuitem', { name });
  await page.getByRole('button', { name: 'Assign', exact: true }).click();
  await item(/^Jonas Berger.*Break/).dblclick();
  await page.getByText('Jonas Berger is on a break').waitFor();
  assert.equal(await item(/^Give it back/).count(), 1);
  await accessible(one, 'the question');
  await item('Somebody else').click();
  assert.equal(await item(/^دانا.*On a call/).isDisabled(), true, 'the server would refuse it');
  assert.equal(await item(/^Lindiwe/).count(), 0, 'she is not connected');
  await item(/^Jonas Berger/).click();
  assert.deepEqual([sent(one, 'assign'), sent(one, 'unassign')], [[], []], 'nothing by a second click');
  await item('Assign to Jonas Berger').click();
  await until(() => sent(one, 'assign').length === 1, 'given all the same');
  assert.deepEqual(sent(one, 'assign'), [
    { conv: one.anna, expect_owner: one.me.id, agent: one.centre.agents.Jonas.id },
  ]);
  await one.row('مريم').click();
  await page.getByRole('heading', { level: 1, name: 'مريم' }).waitFor();
  await page.getByRole('button', { name: 'Assign', exact: true }).click();
  await item(/^Jonas Berger.*Break/).click();
  await page.keyboard.press('Enter');
  await until(() => sent(one, 'unassign').length === 1, 'back in its queue');
  assert.deepEqual(sent(one, 'unassign'), [{ conv: one.maryam }]);
  await one.leave();
});

test('only a supervisor is offered to assign beyond the limit', async () => {
  const one = await place.open(talk('anna'), {
    before: ({ centre }) =>
      centre
        .put('agent', 'Jonas Berger', { limit: 0 })
        .then(() => centre.agents.Jonas.call('presence', { state: 'accepting' })),
  });
  const { page } = one;
  await page.getByRole('button', { name: 'Assign', exact: true }).click();
  await page.getByRole('menuitem', { name: /^Jonas Berger.* of 0 slots/ }).click();
  await page
    .locator('.toast')
    .getByRole('button', { name: /^Give it back/ })
    .waitFor();
  assert.deepEqual(sent(one, 'assign'), [
    { conv: one.anna, expect_owner: one.me.id, agent: one.centre.agents.Jonas.id },
  ]);
  assert.equal(await page.getByText(/over capacity/i).count(), 0);
  await one.centre.agents.Jonas.call('presence', { state: 'not_accepting' });
  await page.getByRole('button', { name: 'Assign', exact: true }).click();
  await page.getByRole('menuitem', { name: /^Jonas Berger.*Away/ }).click();
  await page.getByRole('group', { name: 'Jonas Berger is away' }).getByText('has no free slot').waitFor();
  assert.equal(await page.getByRole('menuitem', { name: /^Assign/ }).count(), 0, 'the server would refuse it');
  await one.leave();
});

const BUSY = { code: 'internal', message: 'Something failed on our side. Nothing was changed.' };

test('a refused Resolve stands in the conversation, with another try; one that cannot help is not offered', async () => {
  const one = await place.open(talk('anna'));
  const { page, line } = one;
  const bar = page.locator('.pane .bar.bad');
  line.refuse.set('resolve', { code: 'not_owner', message: 'This conversation is not yours. Take it over first.' });
  const resolve = page.getByRole('button', { name: 'Resolve', exact: true });
  await resolve.click();
  await bar.getByText('Not resolved. This conversation is not yours. Take it over first.').waitFor();
  assert.equal(await bar.getByRole('button', { name: 'Try again' }).count(), 0);
  line.refuse.set('resolve', BUSY);
  await resolve.click();
  await bar.getByText('Not resolved. Something failed on our side.').waitFor();
  await accessible(one, 'refused');
  assert.equal(await page.locator('.toast').count(), 0);
  line.refuse.delete('resolve');
  await bar.getByRole('button', { name: 'Try again' }).click();
  await page.getByText(/#\d+ resolved$/).waitFor();
  await bar.waitFor({ state: 'detached' });
  // From the list, beside another one that is open: it is named, with the same way on.
  await one.row('مريم').click();
  line.refuse.set('resolve', BUSY);
  await one.row('Anonymous').hover();
  await page.getByRole('checkbox', { name: /^Select Anonymous/ }).waitFor();
  assert.equal(
    await page.getByRole('button', { name: `Resolve #${one.numbers.anon}` }).count(),
    0,
    'who waits for an answer',
  );
  await one.row('Oluwaseun').hover();
  await page.getByRole('button', { name: `Resolve #${one.numbers.olu}` }).click();
  const toast = page.locator('.toast', { hasText: `#${one.numbers.olu}: Not resolved.` });
  line.refuse.delete('resolve');
  await toast.getByRole('button', { name: 'Try again' }).click();
  await page.getByText(`#${one.numbers.olu} resolved`).waitFor();
  await one.leave();
});

test('a refused presence stands in its menu, with another try', async () => {
  const one = await place.open('/work');
  const { page, line } = one;
  const me = page.getByRole('button', { name: /Change status$/ });
  const item = (name) => page.getByRole('menuitemradio', { name });
  line.refuse.set('presence', BUSY);
  await me.click();
  await item('Break, Lunch').click();
  await page.getByRole('alert').getByText('Not changed. Something failed on our side.').waitFor();
  await accessible(one, 'refused');
  line.refuse.delete('presence');
  await page.getByRole('menuitem', { name: 'Try again' }).click();
  await page.locator('.me .l2', { hasText: 'Break, Lunch' }).waitFor();
  await item('Online').first().waitFor({ state: 'detached' });
  await one.leave();
});

test('a menu in a list lies over the rows below it', async () => {
  const one = await place.open('/queues/all', {
    self: 'Ines',
    before: async ({ centre, ids }) => {
      await centre.put('queue', 'Sales', { pull_only: true });
      const queues = [ids.support, ids.sales].map((queue) => ({ queue, rank: 1 }));
      await centre.put('agent', 'Élodie Desrosiers', { queues });
    },
  });
  await one.page.getByRole('button', { name: `Assign #${one.numbers.tomasz}` }).click();
  await one.page.getByRole('menuitem', { name: /^Élodie/ }).click();
  await until(() => sent(one, 'assign').length === 1, 'assigned');
  assert.deepEqual(sent(one, 'assign'), [
    { conv: one.tomasz, expect_owner: 'none', agent: one.centre.agents.Élodie.id },
  ]);
  await one.leave();
});

test('a list tells at once what became of a conversation, keeps its place for a hand, and lets it go once the pointer rests', async () => {
  const one = await place.open('/all?status=open', { self: 'Ines' });
  const { page } = one;
  const line = page.getByRole('link', { name: /Jürgen/ });
  await line.waitFor();
  const rest = await aim(page, '[role=region][aria-label="All conversations"]');
  const order = () => page.locator('.arow b').allTextContents();
  const stood = await order();
  await one.centre.agents.Marta.call('resolve', { conv: one.jurgen });
  await line.getByText('Resolved').waitFor();
  assert.deepEqual(await order(), stood);
  await rest();
  await line.waitFor({ state: 'detached' });
  await one.leave();
});

test('a row of a queue opens its conversation beside the queue, and keys go on to the next', async () => {
  const one = await place.open('/queues/all', { self: 'Ines' });
  const { page } = one;
  const open = (name) => page.getByRole('heading', { level: 1, name }).waitFor();
  await page.getByRole('region', { name: 'Waiting' }).getByText('Tomasz').click();
  await open(/^Tomasz/);
  await page.locator('.listpane').getByText('Priya').waitFor();
  await page.keyboard.press('j');
  await open(/^Hotel/);
  await one.leave();
});

test('a supervisor is asked about an agent who takes nothing or has no room, and undoes an assignment', async () => {
  const one = await place.open('/queues/all', { self: 'Ines' });
  const { page, centre } = one;
  const item = (name) => page.getByRole('menuitem', { name });
  const assign = () => page.getByRole('button', { name: `Assign #${one.numbers.tomasz}` }).click();
  const owner = async () => (await centre.agents.Ines.call('view', { conv: one.tomasz })).row.owner?.name;
  await centre.agents.Marta.call('presence', { state: 'not_accepting' });
  await assign();
  await item(/^Marta.*Away/).click();
  await page.getByText('Marta Kowalczyk is away').waitFor();
  await centre.put('agent', 'Marta Kowalczyk', { limit: 0 }); // while the question is open
  await page.getByText('Marta Kowalczyk has no free slot').waitFor();
  await item('Assign over capacity').waitFor();
  await item('Somebody else').click();
  await centre.agents.Marta.call('presence', { state: 'accepting' });
  await item(/^Marta(?!.*Away)/).click();
  await page.getByText('Marta Kowalczyk has no free slot').waitFor();
  await accessible(one, 'the question');
  assert.deepEqual(sent(one, 'assign'), []);
  await item('Assign over capacity').click();
  await page.locator('.toast').getByText('assigned to Marta Kowalczyk').waitFor();
  assert.equal(await owner(), 'Marta Kowalczyk');
  await page.locator('.toast').getByRole('button', { name: /^Undo/ }).click();
  await page.locator('.toast').getByText('is back in Sales').waitFor();
  assert.equal(await owner(), undefined);
  await one.leave();
});

test('whoever takes an agent out of a queue is told what goes back, and the conversation names the cause', async () => {
  const one = await place.open((s) => `/settings/queues/${s.ids.support}`, { self: 'Lindiwe' });
  const { page } = one;
  await page.getByRole('button', { name: 'Remove Marta Kowalczyk' }).click();
  await page
    .getByRole('alert')
    .getByText('Marta Kowalczyk will no longer serve Support. 5 open conversations go back')
    .waitFor();
  await page.getByRole('button', { name: /^Save/ }).click();
  await page
    .getByRole('status')
    .getByText(/changes? saved$/)
    .waitFor();
  await page.goto(one.url + talk('anna')(one));
  await page.locator('.log').getByText('Marta Kowalczyk no longer serves the queue.').waitFor();
  await one.leave();
});

test('who is taken out of a queue is no longer told to pick from it', async () => {
  const one = await place.open(talk('anna'));
  const { page, centre } = one;
  const pick = page.getByRole('button', { name: 'Pick', exact: true });
  await centre.agents.Marta.call('unassign', { conv: one.anna });
  await pick.waitFor();
  await centre.put('agent', 'Marta Kowalczyk', { queues: [] });
  await page.getByText('Read only: you are not in Support').waitFor();
  assert.equal(await pick.count(), 0);
  await one.leave();
});

test('an administrator who is not in the queue joins it to take a conversation over', async () => {
  const one = await place.open(talk('anna'), {
    self: 'Lindiwe',
    before: async ({ centre }) => {
      const { id } = (await centre.config).queues.find((q) => q.name === 'Support');
      await centre.agents.Lindiwe.call('put_member', { queue: id, agent: centre.agents.Lindiwe.id, gone: true });
    },
  });
  await one.page.getByRole('button', { name: 'Join Support and take over' }).click();
  await until(async () => (await one.me.call('view', { conv: one.anna })).row.owner.id === one.me.id, 'the new owner');
  await one.page.getByText(/^Read.only/).waitFor({ state: 'detached' });
  await one.leave();
});

test('the loser of an assignment race gets no button that would be refused', async () => {
  const one = await place.open(talk('anna'));
  const { page, line, centre } = one;
  await centre.agents.Marta.call('unassign', { conv: one.anna });
  line.refuse.set('pick', { code: 'assigning', message: 'The conversation is being assigned. Trying again.' });
  await page.getByRole('button', { name: 'Pick', exact: true }).click();
  const refused = page.locator('.bar.bad', { hasText: 'being assigned' });
  await refused.waitFor();
  assert.equal(await refused.getByRole('button', { name: 'Try again' }).count(), 0);
  await one.leave();
});

test('what is typed while a dialog is loading arrives in its field', async () => {
  const one = await place.open(talk('anna'));
  const { page } = one;
  let arrive;
  const arrived = new Promise((resolve) => (arrive = resolve));
  await page.route(/BanSheet.*\.js/, (route) => arrived.then(() => route.continue()));
  await page.locator('.thead').getByRole('button', { name: /^More/ }).click();
  await page.getByRole('menuitem', { name: /^Ban/ }).click();
  await page.locator('input.ahead:focus').waitFor();
  await page.keyboard.type('Sends spam');
  arrive();
  assert.equal(await page.getByRole('dialog').getByLabel('Reason').inputValue(), 'Sends spam');
  await one.leave();
});

test('who signs out is told what becomes of their conversations', async () => {
  const one = await place.open('/work');
  const { page } = one;
  const dialog = page.getByRole('dialog', { name: 'Sign out now?' });
  const ask = async () => {
    await page.getByRole('button', { name: /Change status$/ }).click();
    await page.getByRole('menuitem', { name: 'Sign out' }).click();
    await dialog.getByText(/customers? waits? for your answer/).waitFor();
  };
  await ask();
  await accessible(one, 'signing out');
  await dialog.getByRole('button', { name: 'Stay signed in' }).click();
  await dialog.waitFor({ state: 'detached' });
  assert.deepEqual(sent(one, 'sign_out'), []);
  await ask();
  await dialog.getByRole('button', { name: 'Sign out' }).click();
  await page.getByRole('button', { name: 'Sign in' }).waitFor();
  await one.leave();
});
