// An administrator sets up the e-mail of an inbox, with mistakes; then conversations are sent by it, and answers come back.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { agent } from './lib/agent.mjs';
import { accessible, narrow } from './lib/axe.mjs';
import { launch, person } from './lib/browser.mjs';
import { peaceful } from './lib/centre.mjs';
import { listen, until } from './lib/listen.mjs';
import { startPagetest } from './lib/pagetest.mjs';

const ANNA = { name: 'Anna Vogel', email: 'anna@posteo.example' };
const people = [];
let browser;
let centres;
let centre;
let inbox;
before(async () => {
  [browser, centres] = await Promise.all([launch(), startPagetest()]);
  centre = await centres.open();
  inbox = (await centre.put('inbox', 'Nordlicht advice', { rating: true })).id;
});
after(async () => {
  await browser.close();
  await centres.close();
  for (const one of people) peaceful(one);
});

/** Somebody of the centre in the console. */
async function signedIn(name, options, { agents, url } = centre) {
  const { link } = await agents.Lindiwe.call('issue_link', { agent: agents[name].id });
  const one = await agent(browser, `${url}/login#link=${link}`, options);
  people.push(one);
  return one;
}

const shot = async ({ page }, name) =>
  process.env.SHOTS && (await page.screenshot({ path: `${process.env.SHOTS}/${name}.png` }));

/** Sets the inbox's accounts for sending and receiving. */
const account = (password, from = 'help@shop.example') => {
  const server = { host: '127.0.0.1', security: 'tls', user: 'help@shop.example', password };
  return centre.agents.Lindiwe.call('put_mail', {
    inbox,
    smtp: { ...server, port: centre.mail.smtp, from },
    imap: { ...server, port: centre.mail.imap, checked_by: 'none' },
  });
};

/** The n-th e-mail that was sent, as a receiver reads it. */
async function mail(n) {
  const all = await until(async () => {
    const sent = await centre.mails();
    return sent.length >= n && sent;
  }, `e-mail ${n}`);
  return all[n - 1].replace(/=\r\n/g, '');
}

test('ci: the page explains a wrong port and a wrong password, and shows that the right ones work', async () => {
  const boss = await signedIn('Lindiwe', { viewport: { width: 1360, height: 1100 } });
  const { page } = boss;
  await page.goto(`${centre.url}/settings/inboxes/${inbox}/mail`);
  const sending = page.getByRole('group', { name: 'Sending e-mail' });
  const field = (group, name) => group.getByLabel(name, { exact: true });
  const button = (group, name) => group.getByRole('button', { name, exact: true });
  await button(sending, 'Save account').click();
  await sending.getByText('This is missing').waitFor();
  await shot(boss, 'empty');
  await field(sending, 'Sender address').fill('help@shop.example');
  await field(sending, 'Server').fill('127.0.0.1');
  await field(sending, 'Port').fill(String(centre.mail.imap));
  await field(sending, 'Username').fill('help@shop.example');
  await field(sending, 'Password').fill('wrong');
  await button(sending, 'Save account').click();
  await sending.getByText('Saved. Send a test e-mail').waitFor();
  assert.equal(await field(sending, 'Password').inputValue(), '');
  await field(sending, 'Send a test e-mail to').fill('boss@shop.example');
  await button(sending, 'Test').click();
  await sending.getByText('The server cannot be reached').waitFor();
  await shot(boss, 'port');
  await field(sending, 'Port').fill(String(centre.mail.smtp));
  await button(sending, 'Test').click(); // saves as well
  await sending.getByText('The server refuses the sign-in').waitFor();
  await shot(boss, 'password');
  await field(sending, 'Password').fill('right');
  await button(sending, 'Test').click();
  await sending.getByText('The server has accepted the e-mail').waitFor();
  assert.match(await mail(1), /To: <boss@shop\.example>/);

  const receiving = page.getByRole('group', { name: 'Receiving e-mail' });
  await field(receiving, 'Server').fill('127.0.0.1');
  await field(receiving, 'Username').fill('help@shop.example');
  await field(receiving, 'Password').fill('wrong');
  await receiving.getByText('More settings').click();
  await field(receiving, 'Port').fill(String(centre.mail.imap));
  await button(receiving, 'Save account').click();
  await receiving.getByText('Enter the name of the server, or choose').waitFor();
  await shot(boss, 'senders');
  await receiving.getByLabel('Do not check senders').check();
  await button(receiving, 'Save account').click();
  await receiving.getByText('The server refuses the sign-in').waitFor();
  await field(receiving, 'Password').fill('right');
  await field(receiving, 'Password').press('Enter');
  await receiving.getByText('The mailbox can be read').waitFor();

  await field(page, 'E-mail signature').fill('Nordlicht, Kiel');
  await page.locator('.mailpreview', { hasText: 'Nordlicht, Kiel' }).waitFor();
  await accessible(boss, 'the page of the e-mail');
  await shot(boss, 'light');
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.locator('html[data-theme=dark]').waitFor();
  await accessible(boss, 'in the dark');
  await shot(boss, 'dark');
  await page.getByRole('button', { name: 'Discard' }).click();
  await page.setViewportSize({ width: 360, height: 740 });
  await page.reload();
  await field(sending, 'Server').waitFor();
  await narrow(boss, 'on a phone');
  await shot(boss, 'phone');
});

test('ci: a mailbox whose senders nobody checks needs attention until its server is named', async () => {
  const older = await centres.open(0, 7); // a later cluster version accepts no such mailbox
  const advice = await older.put('inbox', 'Nordlicht advice', {});
  await older.agents.Lindiwe.call('put_mail', { inbox: advice.id, push: { secret: 'sixteen characters' } });
  const boss = await signedIn('Lindiwe', { viewport: { width: 1360, height: 1100 } }, older);
  const { page } = boss;
  await page.goto(`${older.url}/wall`);
  await page.getByText(/^No server is set to check the senders/).waitFor();
  await shot(boss, 'unchecked-wall');
  await page.getByRole('link', { name: /^E-mail settings/ }).click();
  await page.getByText(/^No server is set to check senders/).waitFor();
  const push = page.getByRole('group', { name: 'Receiving by HTTP' });
  await push.getByLabel('Name of the server that checks senders').fill('mx.shop.example');
  await accessible(boss, 'the check of senders');
  await shot(boss, 'unchecked');
  await push.getByRole('button', { name: 'Save account' }).click();
  await page.getByText('No delivery problems.').waitFor();
});

test('ci: a conversation is sent by its agent and by its customer, without notes', async () => {
  const marta = await signedIn('Marta');
  await marta.presence('Online');
  const anna = listen(await person(browser, { viewport: { width: 360, height: 640 } }));
  people.push(anna);
  await anna.page.goto(`${centre.url}/chat/${inbox}`);
  await anna.page.getByLabel('How can we help?').fill('Where is my tent?');
  await anna.page.getByRole('button', { name: 'Start the chat' }).click();
  await marta.accept();
  await marta.say('It is on its way');
  await marta.note('SECRET-NOTE');
  await marta.page.locator('.thead').getByRole('button', { name: 'More' }).click();
  await marta.page.getByRole('menuitem', { name: 'Send by e-mail' }).click();
  const sheet = marta.page.getByRole('dialog', { name: 'Send the conversation by e-mail' });
  await sheet.getByRole('textbox').fill('partner@posteo.example');
  await accessible(marta, 'the dialog');
  await shot(marta, 'dialog');
  await sheet.getByRole('button', { name: 'Send' }).click();
  const sent = await mail(2);
  assert.match(sent, /To: <partner@posteo\.example>/);
  assert.match(sent, /Where is my tent\?[^]*It is on its way/);
  await marta.page.getByText('The transcript was sent to partner@posteo.example').waitFor();
  await shot(marta, 'sent');

  await marta.resolve();
  await anna.page.getByRole('button', { name: 'Send by e-mail' }).click();
  await shot(anna, 'asks');
  await anna.page.getByLabel('E-mail').fill(ANNA.email);
  await anna.page.locator('.strip').getByRole('button', { name: 'Send by e-mail' }).click();
  await anna.page.getByText(`Sent by e-mail ${ANNA.email}`).waitFor();
  await shot(anna, 'customer');
  const own = await mail(3);
  assert.match(own, /To: <anna@posteo\.example>/);
  assert.match(own, /Where is my tent\?[^]*It is on its way/);
  assert.doesNotMatch(sent + own, /SECRET/);
});

test('ci: a reply to a ticket is sent, and the answer to the e-mail is in the conversation', async () => {
  const { Marta } = centre.agents;
  const customer = await centre.customer(inbox);
  const { conv, number } = await customer.call('ticket', {
    ...ANNA,
    subject: 'Boots in 43',
    text: 'Do they come in 43?',
  });
  await Marta.connect();
  await Marta.call('pick', { conv });
  await Marta.call('send', { conv, text: 'Yes, they do.' });
  const earlier = (await centre.mails()).length;
  await centre.pass(20_000); // after which replies to tickets are sent
  const sent = await mail(earlier + 1);
  assert.match(sent, /Yes, they do\./);
  const [, id] = /^Message-Id: (<.+>)/im.exec(sent);
  await centre.deliver(
    `From: Anna <${ANNA.email}>\r\nTo: help@shop.example\r\nSubject: Re: Boots in 43\r\nMessage-ID: <1@posteo.example>\r\nIn-Reply-To: ${id}\r\n\r\nThen I take two pairs.\r\n`,
  );
  const marta = await signedIn('Marta');
  await marta.page.goto(`${centre.url}/c/${number}?id=${conv}`);
  await marta.line('Then I take two pairs.').waitFor();
  await shot(marta, 'ticket');
});

test('somebody in copy joins a ticket, and gets a reply to all', async () => {
  const { Marta } = centre.agents;
  await account('right');
  // A new account is read from the first e-mail after the node has connected to it.
  await until(async () => {
    await centre.deliver('From: a@posteo.example\r\nSubject: Probe\r\nMessage-ID: <0@posteo.example>\r\n\r\nProbe\r\n');
    return (await Marta.call('list', { text: 'Probe' })).total > 0;
  }, 'the mailbox is read');
  await Marta.connect();
  const customer = await centre.customer(inbox);
  const { conv, number } = await customer.call('ticket', { ...ANNA, subject: 'Invoice', text: 'It is missing.' });
  await Marta.call('pick', { conv });
  /** Lets the reply that was written be sent, and returns its e-mail. */
  const sent = async (write) => {
    const earlier = (await centre.mails()).length;
    await write();
    await centre.pass(20_000);
    return mail(earlier + 1);
  };
  const [, id] = /^Message-Id: (<.+>)/im.exec(await sent(() => Marta.call('send', { conv, text: 'For whom?' })));
  const reply = (from, cc, text) =>
    centre.deliver(
      `From: ${from}\r\nTo: help@shop.example\r\nCc: ${cc}\r\nSubject: Re: Invoice\r\nIn-Reply-To: ${id}\r\n\r\n${text}\r\n`,
    );
  await reply(ANNA.email, 'per@accounts.example', 'For my accountant.');
  await reply('Per Holm <per@accounts.example>', ANNA.email, 'As a PDF, please.');
  await reply('Per Holm <per@accounts.example>', '', 'She pays late.\r\n\r\n> For whom?');
  const marta = await signedIn('Marta');
  const { page } = marta;
  await page.goto(`${centre.url}/c/${number}?id=${conv}`);
  await page.locator('.m', { hasText: 'As a PDF, please.' }).getByText('Per Holm <per@accounts.example>').waitFor();
  const note = page.locator('.nt', { hasText: 'She pays late.' });
  await note.getByText('Per Holm', { exact: true }).waitFor();
  await note.getByRole('button', { name: 'Show original' }).waitFor();
  await page.getByLabel('Reply to all per@accounts.example').check();
  const toAll = await sent(async () => {
    await marta.note('SECRET-NOTE');
    await page.getByRole('tab', { name: 'Reply' }).click();
    await marta.say('Here it is.');
    await page.locator('.m.out', { hasText: 'Here it is.' }).locator('.st:not(.going)').waitFor();
  });
  assert.match(toAll, /^Cc: <per@accounts\.example>/m);
  assert.doesNotMatch(toAll, /SECRET|For whom/);
  await accessible(marta, 'a ticket with people in copy');
  await shot(marta, 'copy');
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize({ width: 390, height: 740 });
  await page.getByLabel('Reply to all').waitFor();
  await narrow(marta, 'people in copy on a phone');
  await shot(marta, 'copy-phone');
});

test('e-mails that are not sent and a mailbox that cannot be read are shown, and Send now sends', async () => {
  const { Marta, Lindiwe } = centre.agents;
  const row = async (conv) => (await Marta.call('view', { conv })).row;
  const answered = async (name) => {
    const { conv } = await (
      await centre.customer(inbox)
    ).call('ticket', { name, email: `${name.toLowerCase()}@posteo.example`, subject: 'Tent', text: 'Where is it?' });
    await Lindiwe.call('assign', { conv, agent: Lindiwe.id });
    await Lindiwe.call('send', { conv, text: `It is on its way, ${name}.` });
    return conv;
  };
  await Lindiwe.connect();
  await account('right', 'offers@shop.example'); // the server refuses each e-mail of this sender for good
  const failed = [await answered('Ben'), await answered('Dora'), await answered('Emil')];
  await Lindiwe.call('resolve', { conv: failed[0] });
  await centre.pass(20_000);
  for (const conv of failed) await until(async () => (await row(conv)).mail_failed_at, 'the e-mail has failed');
  await until(async () => (await row(failed[0])).status === 'open', 'the resolved ticket is back with its agent');
  await account('wrong');
  const late = await answered('Cleo');
  await centre.pass(20_000);
  await until(
    async () => (await Marta.call('history', { conv: late })).events.some((e) => e.ev === 'mail'),
    'the e-mail to Cleo is requested',
  );
  await centre.pass(6 * 60_000);
  await Lindiwe.call('transcript', { conv: late, to: 'boss@shop.example' }); // makes the next attempt begin
  await until(async () => (await row(late)).mail_next, 'the e-mail to Cleo is late');
  await until(async () => (await Lindiwe.call('mailboxes')).mailboxes[0].failing_since, 'the mailbox fails');

  const boss = await signedIn('Lindiwe', { viewport: { width: 1360, height: 1100 } });
  const { page } = boss;
  const look = async (name, at) => {
    await at.scrollIntoViewIfNeeded();
    await accessible(boss, name);
    await shot(boss, name);
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.setViewportSize({ width: 360, height: 740 });
    await at.scrollIntoViewIfNeeded();
    await narrow(boss, name);
    await shot(boss, `${name}-phone`);
    await page.emulateMedia({ colorScheme: 'light' });
    await page.setViewportSize({ width: 1360, height: 1100 });
  };
  await page.goto(`${centre.url}/wall`);
  const needs = page.getByRole('region', { name: 'Needs attention' });
  await needs.getByText('The mailbox of Nordlicht advice cannot be read').waitFor();
  await needs.getByText('The mail server refuses the account of Nordlicht advice').waitFor();
  await needs.getByText('An e-mail of the conversation with Cleo is not sent yet').waitFor();
  await look('wall', needs.getByText('Replies to Ben could not be sent'));
  await needs.getByRole('link', { name: 'E-mail settings' }).first().click();
  const problems = page.getByRole('list', { name: 'Problems' });
  await problems.getByText(/The mailbox cannot be read since.*sign in/).waitFor();
  await problems.getByText(/The server has refused the account since.*535/).waitFor();
  await look('problems', problems);

  await problems.getByRole('button', { name: /^Send now.*Cleo/ }).click();
  await page.getByText('Sending has failed again.').first().waitFor();
  await shot(boss, 'failed-again');

  const earlier = (await centre.mails()).length;
  await account('right');
  await problems.getByRole('button', { name: /^Send now.*Cleo/ }).click();
  assert.match((await mail(earlier + 1)) + (await mail(earlier + 2)), /It is on its way, Cleo/);
  await problems.getByText('Cleo').first().waitFor({ state: 'detached' });
  await problems.getByRole('link', { name: 'Ben' }).click();
  await page.getByText('Replies could not be sent by e-mail.').waitFor();
  assert.equal(
    await page.locator('.comp .tools').evaluate((at) => getComputedStyle(at).position),
    'static',
    'styles of the settings stay there',
  );
  const reply = page.locator('.m.out', { hasText: 'It is on its way, Ben.' });
  await reply.getByText('Saved, not delivered').waitFor();
  await page.locator('.cv', { hasText: 'Ben' }).getByText('Not sent').waitFor();
  await look('card', page.locator('.log').getByText('The reply has not reached the customer'));
  await page.getByRole('button', { name: 'Send now' }).click();
  assert.match(await mail(earlier + 3), /It is on its way, Ben/);
  await reply.getByText('Sent by e-mail').waitFor();
  await page.getByText('Replies could not be sent by e-mail.').waitFor({ state: 'detached' });
  await page.goto(`${centre.url}/settings/inboxes/${inbox}/mail`);
  await problems.getByRole('button', { name: 'Send all now' }).click();
  await mail(earlier + 5);
  await page.getByText('No delivery problems').waitFor();
});

test('an account is removed only after a question', async () => {
  await account('right');
  const boss = await signedIn('Lindiwe');
  await boss.page.goto(`${centre.url}/settings/inboxes/${inbox}/mail`);
  const sending = boss.page.getByRole('group', { name: 'Sending e-mail' });
  await sending.getByRole('button', { name: 'Remove account' }).click();
  await sending.getByText('Without this account, e-mail stops at once.').waitFor();
  await shot(boss, 'remove');
  await sending.getByRole('button', { name: 'Remove account' }).click();
  await sending.getByText('Removed.').waitFor();
});

test('an administrator connects a Microsoft account, after declining and after a wrong secret', async () => {
  const other = await centres.open();
  const { id } = await other.put('inbox', 'Nordlicht advice', {});
  const { link } = await other.agents.Lindiwe.call('issue_link', { agent: other.agents.Lindiwe.id });
  const boss = await agent(browser, `${other.url}/login#link=${link}`, { viewport: { width: 1360, height: 1100 } });
  people.push(boss);
  const { page } = boss;
  await page.goto(`${other.url}/settings/inboxes/${id}/mail`);
  const form = page.getByRole('group', { name: 'Microsoft 365 and Google' });
  const go = async (address, secret) => {
    await form.getByLabel('Mailbox address').fill(address);
    await form.getByLabel('Client secret').fill(secret);
    await form.getByRole('button', { name: 'Continue to Microsoft' }).click();
  };
  await form.getByRole('button', { name: 'Connect with Microsoft' }).click();
  await form.getByLabel('Client ID').fill('parley');
  await go('help@shop.example', '');
  await form.getByText('This is missing').waitFor();
  await go('boss@shop.example', 'registered-secret');
  await form.getByText('The user has declined.').waitFor();
  await go('help@shop.example', 'mistyped');
  await form.getByText('invalid_client: The secret … is not valid.').waitFor();
  await accessible(boss, 'the form of a provider');
  await shot(boss, 'connect-light');
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize({ width: 390, height: 1100 });
  await narrow(boss, 'on a phone');
  await shot(boss, 'connect-phone');
  await page.setViewportSize({ width: 1360, height: 1500 });
  await go('help@shop.example', 'registered-secret');
  await form.getByText('The account is connected').waitFor();

  await page.getByRole('group', { name: 'Receiving e-mail' }).getByRole('button', { name: 'Test' }).click();
  await page.getByText('The mailbox can be read').waitFor();
  const sending = page.getByRole('group', { name: 'Sending e-mail' });
  await sending.getByLabel('Send a test e-mail to').fill('boss@shop.example');
  await sending.getByRole('button', { name: 'Test' }).click();
  await sending.getByText('customers reply has arrived').waitFor();
  await shot(boss, 'connected');
  const shown = [await other.agents.Lindiwe.call('audit', {}), await other.agents.Lindiwe.call('config', {})];
  assert.doesNotMatch(JSON.stringify(shown), /registered-secret|refresh-|access-/);
});
