// Rules and service level policies: an administrator makes them in the editor, and customers and agents see their effect.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { person } from './lib/browser.mjs';
import { desk, talk } from './lib/consoleFixture.mjs';
import { leave } from './lib/host.mjs';
import { listen, until } from './lib/listen.mjs';

const HOUR = 3_600_000;
const ALL = 'Meet all conditions';
const ANY = 'Meet any condition';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const clause = (page, name) => page.getByRole('group', { name, exact: true });
const control = (within, name) => within.getByLabel(name, { exact: true }).last();
const choose = (within, name, label) => control(within, name).selectOption({ label });
const entry = (page, name) => page.locator('.rule-list > li', { hasText: name });

async function fromTemplate(page, name) {
  await page.getByRole('button', { name: 'New rule' }).click();
  await page.getByRole('dialog').getByRole('link', { name }).click();
}

async function addCondition(page, field, value) {
  const all = clause(page, ALL);
  await all.getByRole('button', { name: 'Add condition' }).click();
  await choose(all, 'Field', field);
  await choose(all, 'Value', value);
}

async function save(page) {
  await page.getByRole('button', { name: /^Save/ }).click();
  await page.locator('.rule-list').waitFor();
}

/** Opens the chat of an inbox, and sends the first message. */
async function chat(centre, inbox, text, options) {
  const one = listen(await person(place.browser, options));
  await one.page.goto(`${centre.url}/chat/${inbox.id}`);
  await one.page.getByLabel('How can we help?').fill(text);
  await one.page.getByRole('button', { name: 'Start the chat' }).click();
  await one.page.locator('.wo .b', { hasText: text }).waitFor();
  return one;
}

// The inbox itself would keep a resolved conversation for 28 days. The customer comes back after each of the pauses.
for (const [template, reopensAfter, closedAfter] of [
  ['Live chat: close when resolved', [], 0],
  ['Reopen window: close after 2 hours', [1.5, 1.5], 2.1],
  ['Messaging: close after 4 days', [95], 97],
]) {
  test(`the style “${template}” is made of a rule`, async () => {
    let inbox;
    const admin = await place.open('/settings/rules', {
      self: 'Lindiwe',
      calm: true,
      before: async ({ centre }) => {
        const settings = { style: 'messaging', close_after_ms: 28 * 24 * HOUR, rating: false };
        inbox = await centre.put('inbox', 'Nordlicht advice', settings);
      },
    });
    const { centre } = admin;
    await fromTemplate(admin.page, template);
    await addCondition(admin.page, 'the inbox', 'Nordlicht advice');
    await save(admin.page);
    await admin.context.close();
    for (const agent of Object.values(centre.agents)) if (agent !== centre.agents.Marta) await agent.disconnect();
    await centre.agents.Marta.call('presence', { state: 'not_accepting' });

    const customer = await chat(centre, inbox, 'Where is my tent?');
    const { page } = customer;
    const rows = async () => (await centre.agents.Ines.call('list', {})).rows;
    const { conv } = await until(async () => (await rows())[0], 'the conversation');
    const row = async (id = conv) => (await centre.agents.Ines.call('view', { conv: id })).row;
    await centre.agents.Marta.call('pick', { conv });
    await centre.agents.Marta.call('send', { conv, text: 'On its way' });
    const address = page.url();
    const resolveAndReturn = async (hours, status, text) => {
      await page.goto('about:blank');
      await centre.agents.Marta.call('resolve', { conv });
      await centre.agents.Marta.disconnect();
      await centre.pass(hours * HOUR);
      await centre.signIn();
      await centre.agents.Marta.connect();
      await centre.agents.Marta.call('presence', { state: 'accepting' });
      await until(async () => (await row()).status === status, `${status} after ${hours} h`);
      await page.goto(address);
      await page.locator('.b', { hasText: 'On its way' }).waitFor();
      await page.getByLabel('Write a message').fill(text);
      await page.getByLabel('Write a message').press('Enter');
      await page.locator('.wo .b', { hasText: text }).waitFor();
    };

    for (const [i, hours] of reopensAfter.entries()) {
      await resolveAndReturn(hours, 'resolved', `Question ${i + 2}`);
      await until(async () => (await row()).status === 'open', 'the same conversation');
      await page.getByRole('heading', { level: 1, name: 'Marta Kowalczyk' }).waitFor();
      assert.equal((await rows()).length, 1);
    }
    await resolveAndReturn(closedAfter, 'closed', 'And the poles?');
    const next = await until(async () => (await rows()).find((r) => r.conv !== conv), 'another conversation');
    assert.equal((await row(next.conv)).previous, conv);
    await leave(customer);
    await centre.close();
  });
}

test('a condition that never matches is marked until it is corrected', async () => {
  const one = await place.open('/settings/rules', {
    self: 'Lindiwe',
    before: ({ centre }) => centre.put('label', 'Partner', {}),
  });
  const { page } = one;
  const shot = (name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/rules-${name}.png` });
  await fromTemplate(page, 'VIP: high priority by e-mail domain');
  await addCondition(page, 'a customer label', 'Partner');
  await addCondition(page, 'the message extra', 'a product');
  const any = clause(page, ANY);
  await choose(any, 'Operator', 'is');
  await control(any, 'Value').fill('@big.example');
  await save(page);
  const warning = page
    .locator('.rule-problem')
    .getByText('A condition tests for something that cannot occur: the customer’s e-mail address.');
  await warning.waitFor();
  await shot('list');
  await entry(page, 'VIP: high priority by e-mail domain').getByRole('link').click();
  await choose(any, 'Operator', 'does not contain');
  await page.emulateMedia({ colorScheme: 'dark' });
  await shot('dark');
  await page.setViewportSize({ width: 380, height: 900 });
  await shot('phone');
  await save(page);
  await entry(page, 'does not contain').waitFor();
  await warning.waitFor({ state: 'detached' });
  await one.leave();
});

test('a rule whose patterns cost too much is not saved', async () => {
  const one = await place.open('/settings/rules', {
    self: 'Lindiwe',
    before: ({ centre }) => centre.put('label', 'Order', {}),
  });
  const { page } = one;
  await fromTemplate(page, 'Label by keyword');
  await choose(clause(page, 'Then'), 'Value', 'Order');
  const any = clause(page, ANY);
  for (const more of [true, false]) {
    await choose(any, 'Operator', 'matches the pattern');
    await control(any, 'Value').fill('.{0,400}\\d{6}');
    if (!more) break;
    await any.getByRole('button', { name: /^Add/ }).click();
    await choose(any, 'Field', 'the message');
  }
  await page.getByRole('button', { name: /^Save/ }).click();
  await page.getByRole('alert').getByText('up to 180 ms of CPU time').waitFor();
  await control(any, 'Value').fill('\\d{6}');
  await save(page);
  await one.context.close();
});

test('ci: a keyword rule is tried, saved, and named in the timeline', async () => {
  const one = await place.open('/settings/rules', {
    self: 'Lindiwe',
    before: ({ centre }) => centre.put('label', 'Deadline', {}),
  });
  const { page, says } = one;
  await fromTemplate(page, 'Label by keyword');
  const [any, then] = [clause(page, ANY), clause(page, 'Then')];
  const tryIt = () => page.getByRole('button', { name: 'Test on the last 1,000 conversations' }).click();
  await page.getByRole('button', { name: 'Test this rule' }).click();
  await tryIt();
  await then.getByText('Enter or choose a value').waitFor();
  await choose(then, 'Value', 'Deadline');
  await choose(any, 'Operator', 'matches the pattern');
  await control(any, 'Value').fill('a'.repeat(10_000));
  await tryIt();
  await any.getByText('Use at most 500 characters (now 10,000)').waitFor();
  await control(any, 'Value').fill('(Friday');
  await tryIt();
  await any.getByText('The pattern has an error').waitFor();
  await choose(any, 'Operator', 'contains');
  await control(any, 'Value').fill('friday');
  await then.getByRole('button', { name: 'Add action' }).click();
  await choose(then, 'Action', 'reply');
  await control(then, 'Text').fill('We will hurry');
  await control(then, 'Add language').fill('German');
  await page.keyboard.type('Wir beeilen uns, ');
  await choose(then, 'Insert variable', '{{customer.first_name}}');
  await page.getByText('When the customer writes and the message contains “friday”, add the label Deadline').waitFor();
  await tryIt();
  await page.getByText('Matching conversations: 2 of 9').waitFor();
  const example = await page.getByRole('link', { name: /Anna-Lena/ }).getAttribute('href');
  assert.equal(example, talk('anna')(one));
  await accessible(one, 'the editor');
  await save(page);

  await says('anna', 'Still before Friday?');
  await page.goto(one.url + example);
  const reply = page.locator('.m', { hasText: 'Wir beeilen uns, Anna-Lena' });
  await reply.getByText('Automatic reply').waitFor();
  await page.locator('.act', { hasText: /Label by keyword \(rule\) added.*Deadline/ }).waitFor();
  await page.getByRole('button', { name: 'Why here?', exact: true }).click();
  await page.locator('.why-here').getByRole('link', { name: 'Label by keyword' }).waitFor();
  await says('anna', 'Friday is my last day');
  await page.locator('.why-here').getByRole('link', { name: 'Label by keyword' }).nth(1).waitFor();
  await accessible(one, 'the timeline');
  await one.leave();
});

test('the customer reads an automatic reply as a message of the centre', async () => {
  const one = await place.open('/settings/rules', { self: 'Lindiwe', calm: true });
  const { centre } = one;
  const actions = [{ do: 'reply', value: 'Hello {{customer.name|there}}' }];
  await centre.agents.Lindiwe.call('put_rule', { name: 'Internal name', on: 'customer_message', actions });
  const { inboxes, settings } = await centre.config;
  const inbox = inboxes.find((i) => i.name === 'Nordlicht advice');
  const customer = await chat(centre, inbox, 'Anybody there?');
  await customer.page.locator('.wb:not(.wo) .b', { hasText: 'Hello there' }).waitFor();
  const log = await customer.page.getByRole('log').textContent();
  assert.ok(log.includes(settings.name) && !log.includes('Internal name'), log);
  await leave(customer);
  await one.page.reload();
  await entry(one.page, 'Internal name').getByText('Ran once in 30 days').waitFor();
  await one.leave();
});

test('among 500 rules one is found, marked, moved, switched off, changed by two people, and deleted', async () => {
  const one = await place.open('/settings/rules', {
    self: 'Lindiwe',
    calm: true,
    before: async ({ centre }) => {
      const { id } = await centre.put('label', 'Old offer', {});
      for (let n = 1; n <= 500; n++)
        await centre.agents.Lindiwe.call('put_rule', {
          name: `Rule ${n}`,
          on: 'customer_message',
          all: [{ field: 'text', op: 'contains', value: `word${n}` }],
          actions: [n === 400 ? { do: 'add_label', value: id } : { do: 'set_priority', value: 'high' }],
        });
      await centre.put('label', 'Old offer', { archived: true });
    },
  });
  const { page, centre } = one;
  const rules = async () => (await centre.agents.Lindiwe.call('rules')).rules;
  await page.getByText('1 to 25 of 500').waitFor();
  await page.getByRole('button', { name: 'Move down: Rule 25' }).click();
  await page.getByText('26 to 50 of 500').waitFor();
  await entry(page, 'Rule 25').locator(':focus').waitFor();
  await page.getByRole('searchbox').fill('archived');
  await entry(page, 'Rule 400').getByText('“Old offer” is archived.').waitFor();
  assert.equal(await page.locator('.rule-list > li').count(), 1);
  await page.getByLabel('Position of Rule 400').fill('397');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Move down: Rule 400' }).click();
  await page.getByRole('switch', { name: 'Active: Rule 400' }).click();
  await entry(page, 'Rule 400').getByText('Off', { exact: true }).waitFor();
  await accessible(one, 'the list');
  const names = (await rules()).slice(396, 401).map((r) => r.name);
  assert.deepEqual(names, ['Rule 397', 'Rule 400', 'Rule 398', 'Rule 399', 'Rule 401']);

  await page.getByRole('searchbox').fill('word450');
  await page.getByRole('link', { name: 'Rule 450' }).click();
  await page.getByRole('textbox', { name: 'Name' }).fill('Mine');
  const { id, on, actions } = (await rules())[449];
  await centre.agents.Lindiwe.call('put_rule', { id, name: 'Theirs', on, actions });
  await page.keyboard.press('Control+s');
  await page.getByText('Someone else has changed this').waitFor();
  await save(page);
  await page.locator('a:focus', { hasText: 'Mine' }).waitFor();
  await page.keyboard.press('Enter');
  await page.setViewportSize({ width: 360, height: 740 });
  await page.getByRole('button', { name: 'Delete', exact: true }).click();
  await narrow(one, 'the editor');
  await page.getByRole('dialog', { name: 'Delete “Mine”?' }).getByRole('button', { name: 'Delete' }).click();
  await page.locator('.rule-list').waitFor();
  assert.equal((await rules()).length, 499);

  await page.goto(`${one.url}/settings/audit`);
  await page.locator('.audit > li', { hasText: /Rule Mine deleted/i }).waitFor();
  await page.locator('.audit b', { hasText: 'the message contains “word450”' }).waitFor();
  await one.leave();
});

test('ci: a policy sets the targets of urgent conversations, and the list sorts by the time left', async () => {
  const one = await place.open('/settings/service-levels', { self: 'Lindiwe', calm: true });
  const { page, centre, ids } = one;
  await page.getByRole('button', { name: 'New policy' }).click();
  await page.getByRole('link', { name: 'Start without a template' }).click();
  await page.getByRole('textbox', { name: 'Name' }).fill('Gold');
  await addCondition(page, 'the priority', 'Urgent');
  await page.getByLabel('First reply time').fill('soon');
  await page.keyboard.press('Control+s');
  await page.getByText('Enter a time between 10 seconds and 28 days').waitFor();
  await page.getByLabel('First reply time').fill('90 s');
  await page.getByLabel('Resolution time').fill('2 h');
  await accessible(one, 'the editor');
  await save(page);
  await entry(page, 'If the priority is Urgent, reply first within 90 seconds and resolve within 2 hours').waitFor();

  const { Marta } = centre.agents;
  await Marta.call('presence', { state: 'not_accepting' });
  const convs = {};
  for (const name of ['Anna', 'Bo', 'Cem']) {
    const customer = await centre.customer(ids.shop);
    convs[name] = (await customer.call('start', { text: 'Hello', name, email: 'a@example.org' })).conv;
    await Marta.call('pick', { conv: convs[name] });
  }
  await Marta.call('set_priority', { conv: convs.Bo, priority: 'urgent' });
  await page.goto(`${one.url}/all`);
  await page.getByRole('button', { name: 'Newest activity first' }).click();
  await page.getByRole('menuitemradio', { name: 'Time left' }).click();
  await page
    .locator('a.arow')
    .first()
    .filter({ hasText: /Bo.*due in/ })
    .click();
  await page.locator('.kv', { hasText: /SLA policyGoldReply by.*Resolve by/ }).waitFor();
  await one.give(convs.Bo, 'Lindiwe');
  await page.locator('.thead .chip', { hasText: /due in.*Gold/ }).waitFor();

  await centre.pass(100_000);
  await centre.agents.Ines.call('note', { conv: convs.Bo, text: 'Who answers?' });
  await page.locator('.act', { hasText: 'The first reply SLA was breached.' }).waitFor();
  await until(async () => {
    await page.goto(`${one.url}/reports?figure=first_reply_target&by=queue&open=of.${ids.support}&missed=1`);
    await page.locator('.rep-figure').waitFor();
    return page.getByRole('heading', { name: 'Breached' }).isVisible();
  }, 'the missed target in the report');
  await page.locator('.rep-behind').getByRole('link', { name: /Bo$/ }).waitFor();
  await one.leave();
});

test('what is typed while a new rule is being saved stays in the editor', async () => {
  let release;
  const typed = new Promise((resolve) => (release = resolve));
  const one = await place.open('/settings/rules', { self: 'Lindiwe', calm: true, hold: { put_rule: () => typed } });
  const { page, centre } = one;
  await fromTemplate(page, 'Live chat: close when resolved');
  const name = page.getByRole('textbox', { name: 'Name' });
  await name.fill('Close');
  await page.keyboard.press('Control+s');
  await page.keyboard.type(' at once');
  release();
  await page.getByRole('button', { name: 'Delete' }).waitFor();
  assert.equal(await name.inputValue(), 'Close at once');
  await save(page);
  const { rules } = await centre.agents.Lindiwe.call('rules');
  assert.deepEqual(
    rules.map((r) => r.name),
    ['Close at once'],
  );
  await one.leave();
});

test('a switch moves before the answer, and a double click does not replace the version of a colleague', async () => {
  let release;
  const answered = new Promise((resolve) => (release = resolve));
  const rule = { name: 'Hurry', on: 'started', actions: [{ do: 'set_priority', value: 'high' }] };
  const one = await place.open('/settings/rules', {
    self: 'Lindiwe',
    calm: true,
    hold: { put_rule: () => answered },
    before: async ({ centre }) => (rule.id = (await centre.agents.Lindiwe.call('put_rule', rule)).id),
  });
  const { page, centre } = one;
  await page.getByRole('switch').uncheck();
  release();
  await entry(page, 'Hurry').getByText('Off', { exact: true }).waitFor();

  await page.getByRole('link', { name: 'Hurry' }).click();
  await page.getByRole('textbox', { name: 'Name' }).fill('Mine');
  await centre.agents.Lindiwe.call('put_rule', { ...rule, actions: [{ do: 'set_priority', value: 'low' }] });
  const button = page.getByRole('button', { name: /^Save/ });
  await button.click();
  await page.locator('.rule-theirs', { hasText: 'set the priority to Low' }).waitFor();
  await button.dispatchEvent('click', { detail: 2 });
  await accessible(one, 'the conflict');
  assert.equal((await centre.agents.Lindiwe.call('rules')).rules[0].name, 'Hurry');
  await one.leave();
});

test('a supervisor reads the rules and cannot change them', async () => {
  const rule = { name: 'Hurry', on: 'started', actions: [{ do: 'set_priority', value: 'high' }] };
  const one = await place.open('/settings/rules', {
    self: 'Ines',
    calm: true,
    before: ({ centre }) => centre.agents.Lindiwe.call('put_rule', rule),
  });
  const { page } = one;
  await entry(page, 'When a conversation starts, set the priority to High.').waitFor();
  assert.equal(await page.locator('.set .form').getByRole('button').count(), 0);
  await page.getByRole('link', { name: 'Hurry' }).click();
  await page.getByText('Only administrators can change this.').waitFor();
  assert.ok(await control(page, 'Event').isDisabled());
  assert.equal(await page.locator('.set .form').getByRole('button').count(), 0);
  await one.leave();
});
