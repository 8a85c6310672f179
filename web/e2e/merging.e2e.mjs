// A customer writes from two browsers and leaves a ticket. Agents merge the conversations, and undo it.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { centre } from './lib/centre.mjs';
import { look } from './lib/look.mjs';
import { png } from './lib/picture.mjs';
import { administrator, replyAsProgram } from './lib/rest.mjs';
import { ANNA } from './lib/visitor.mjs';

let place, admin, marta, supervisor, laptop, phone, first, second, ticket;

/** Starts a chat in a new browser, which Marta accepts. Returns the visitor and the row. */
async function chat(name, text) {
  const visitor = await place.visitor();
  await visitor.open();
  await visitor.begin({ ...ANNA, name, text });
  await marta.accept(name);
  await marta.line(text).waitFor();
  const number = Number(/\/c\/(\d+)/.exec(marta.page.url())[1]);
  return [visitor, (await admin.call('find', { number })).row];
}

const button = (name, within = marta.page) => within.getByRole('button', { name, exact: true });
const frameOf = ({ number }, within = marta.page) => within.getByRole('group', { name: `Merged from #${number}` });
const dialog = () => marta.page.getByRole('dialog', { name: 'Merge conversations' });
const open = ({ number }, { page } = marta) => page.goto(`${place.demo.base}/c/${number}`);

before(async () => {
  place = await centre();
  admin = await administrator(place.demo);
  marta = await place.agent(0);
  await marta.presence('Online');
  [laptop, first] = await chat(ANNA.name, 'Where is my tent?');
  [phone, second] = await chat('Anna V.', 'Me again, from the phone');
  await phone.attach({ name: 'tent.png', mimeType: 'image/png', buffer: png() });
  await phone.say('This is the one');
  await marta.page.locator('.log img').waitFor();
});
after(() => place.close());

test('ci: a merge keeps what agent and customer are typing', async () => {
  await marta.box.fill('It arrives tomorrow.');
  await phone.box.fill('The order is 4711');
  await button('Merge conversations…').waitFor();
  const dot = await marta.page.locator('.card-button').evaluate((e) => getComputedStyle(e, '::after').content);
  assert.equal(dot, '""', 'the button of the card marks the duplicate');
  await look(marta, 'duplicate');
  await button('Merge conversations…').click();
  await dialog().getByText(`Replies go to the chat of #${second.number}.`).waitFor();
  await dialog().locator('.merge-consequences:focus').waitFor();
  await button('Swap').click();
  await dialog().getByText('Required to merge.').waitFor();
  await dialog().getByLabel('This is the same person').check();
  await button(`Merge #${second.number} into #${first.number}`).click();
  await frameOf(second).getByText('Me again, from the phone').waitFor();
  await frameOf(second).locator('img').waitFor();
  assert.equal(await marta.box.inputValue(), 'It arrives tomorrow.');

  await phone.frame.getByRole('log').getByText('and will answer there').waitFor();
  await phone.box.press('Enter');
  await marta.page.getByText(`Written in #${second.number}`).waitFor();
  await marta.box.press('Enter');
  await laptop.line('It arrives tomorrow.').waitFor();
  assert.equal(await marta.line('The order is 4711').count(), 1);
});

test('ci: neither browser reads the conversation of the other', async () => {
  assert.deepEqual(await laptop.lines(), ['Where is my tent?', 'It arrives tomorrow.']);
  assert.equal((await phone.lines()).at(-1), 'The order is 4711');
  assert.equal(await phone.frame.getByRole('button', { name: /Go to that|Rate/ }).count(), 0);
});

test('ci: the chat goes on after an undo', async () => {
  await frameOf(second).getByRole('link', { name: 'Merged from' }).click();
  await button(`Open #${first.number}`).waitFor();
  await button('Undo merge').click();
  await phone.frame.getByRole('log').getByText('This conversation continues here').waitFor();
  await marta.page.getByRole('region', { name: 'Customer card' }).getByText('On the page').waitFor();
  await marta.say('Back with you');
  await phone.line('Back with you').waitFor();
  await phone.say('Thanks');
  await marta.line('Thanks').waitFor();
});

test('ci: the agent of the target is told of a colleague’s merge', async () => {
  await marta.box.fill('Half a sentence');
  // The undo has separated the records too.
  await admin.call('merge_contacts', { contact: first.contact, with: second.contact });
  await admin.call('merge_conversations', { conv: second.conv, into: first.conv });
  await marta.page
    .getByRole('link', { name: /^Waiting for you/ })
    .locator('.t-warn')
    .waitFor();
  await button(`Open #${first.number}`).click();
  await frameOf(second).getByText('Back with you').waitFor();
  assert.equal(await marta.box.inputValue(), 'Half a sentence');
});

test('ci: the keyboard keeps its place after an undo, and when a merge wakes the target', async () => {
  await marta.box.fill('');
  await button('Undo merge', frameOf(second)).press('Enter');
  await frameOf(second).waitFor({ state: 'detached' });
  await marta.page.waitForFunction(() => document.activeElement.closest('main, [data-pane]'));

  await admin.call('set_status', { conv: first.conv, status: 'on_hold' });
  await marta.page.locator('.log').getByText('On hold').waitFor();
  await marta.box.focus();
  await admin.call('merge_conversations', { conv: second.conv, into: first.conv });
  await frameOf(second).waitFor();
  await marta.page.locator('.thead .sub').getByText('Open', { exact: true }).waitFor();
  await marta.page.keyboard.type('Both are here now');
  await marta.page.keyboard.press('Enter');
  await laptop.line('Both are here now').waitFor();

  await marta.box.fill('One more');
  await admin.call('unmerge_conversation', { conv: second.conv });
  await marta.page.getByText('The merge was undone, so your reply goes to').waitFor();
  assert.equal(await marta.box.evaluate((box) => box === document.activeElement), false);
  await look(marta, 'reply-after-undo');
  await marta.box.fill('');
  await admin.call('merge_conversations', { conv: second.conv, into: first.conv });
  await frameOf(second).waitFor();
});

test('ci: search shows that a source is merged', async () => {
  supervisor = await place.supervisor();
  await supervisor.page.goto(`${place.demo.base}/search?q=${encodeURIComponent('"Me again, from the phone"')}`);
  await supervisor.page.getByRole('main').getByText('Merged', { exact: true }).waitFor();
});

test('ci: a chain is shown, and the customer follows it to an own ticket', async () => {
  ticket = await admin.call('ticket', { conv: first.conv, subject: 'Missing tent', text: 'Ask the carrier' });
  await replyAsProgram(place.demo, admin, ticket.conv, 'We are asking the carrier.');
  await laptop.box.fill('One more thing');
  await button('More').click();
  await marta.page.getByRole('menuitem', { name: 'Merge conversations…' }).click();
  // The ticket is preselected if the card knows of it already.
  await button('Choose another').or(button('Find')).waitFor();
  if (await button('Choose another').count()) await button('Choose another').click();
  await dialog().getByLabel('Conversation number').fill(`#${second.number}`);
  await button('Find').click();
  await dialog().getByText('is already merged').waitFor();
  await dialog().getByLabel('Conversation number').fill(String(ticket.number));
  await button('Find').click();
  await button('Swap').click();
  await button(`Merge #${first.number} into #${ticket.number}`).click();
  await frameOf(second, frameOf(first)).getByText('Me again, from the phone').waitFor();
  await button('Go to that conversation', laptop.frame).click();
  await laptop.line('We are asking the carrier.').waitFor();
  assert.equal(await laptop.box.inputValue(), 'One more thing');
});

test('ci: an erasure names the sources, and a deleted source leaves the timeline', async () => {
  await open(ticket, supervisor);
  await button('More', supervisor.page).click();
  await supervisor.page.getByRole('menuitem', { name: /^Erase/ }).click();
  await supervisor.page.getByText(`not included: #${first.number}, #${second.number}`).waitFor();
  await admin.call('delete', { conv: second.conv });
  await frameOf(second).getByText('You have no access').waitFor();
  assert.equal(await marta.line('Me again, from the phone').count(), 0);
});

test('ci: the dialog says that the target reopens, and the focus survives the Undo of the confirmation', async () => {
  const [, target] = await chat('Bo Lund', 'My stove leaks');
  await button('Resolve').click();
  await marta.page.locator('.toast').waitFor();
  const [, source] = await chat('Bo L.', 'The stove again');
  await button('More').click();
  await marta.page.getByRole('menuitem', { name: 'Merge conversations…' }).click();
  await button('Choose another').or(button('Find')).waitFor();
  if (await button('Choose another').count()) await button('Choose another').click();
  await dialog().getByLabel('Conversation number').fill(String(target.number));
  await marta.page.keyboard.press('Enter');
  await dialog().locator('.merge-consequences:focus').waitFor();
  assert.equal(await dialog().getByText('reopens').count(), 0);
  await button('Swap').click();
  await dialog().getByText(`#${target.number} reopens`).waitFor();
  await dialog().getByLabel('This is the same person').check();
  await look(marta, 'merge-reopens');
  await button(`Merge #${source.number} into #${target.number}`).click();
  await frameOf(source).waitFor();
  await button('Undo', marta.page.locator('.toast')).press('Enter');
  await frameOf(source).waitFor({ state: 'detached' });
  await marta.page.waitForFunction(() => document.activeElement.closest('main'));
});

test('ci: Forward offers a later message of the source once, and selects it with the others', async () => {
  await place.close();
  place = await centre({ mail: true });
  admin = await administrator(place.demo);
  marta = await place.agent(0);
  await marta.presence('Online');
  const [, target] = await chat('Bo Lund', 'Hello,\n\nmy stove leaks.');
  const [visitor, source] = await chat('Bo L.', 'The stove again');
  await admin.call('merge_contacts', { contact: target.contact, with: source.contact });
  await admin.call('merge_conversations', { conv: source.conv, into: target.conv });
  await visitor.frame.getByRole('log').getByText('and will answer there').waitFor();
  await visitor.say('The order is 4711');
  await button(`Open #${target.number}`).click();
  await marta.page.getByText(`Written in #${source.number}`).waitFor();

  const form = marta.page.getByRole('dialog');
  await button('More').click();
  await marta.page.getByRole('menuitem', { name: 'Forward' }).click();
  await form.getByText(`merged conversation #${source.number}`).click();
  await form.getByText('The stove again').waitFor();
  const own = form.locator('details').first();
  await look(marta, 'forward-merged');
  await own.getByRole('button', { name: 'Select all shown' }).click();
  await form.getByRole('checkbox', { name: 'The order is 4711', checked: true }).waitFor();
  assert.equal(await form.getByText('The order is 4711').count(), 1);
  assert.equal(await form.getByText('something internal').count(), 0);
});
