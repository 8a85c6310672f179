// Chats and a ticket in a centre in which no setting has its default. A new setting takes part without a change here, unless its
// value needs a format or refers to another object.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { scriptedBot } from './lib/bot.mjs';
import { centre } from './lib/centre.mjs';
import { changedSettings, settingsTable } from './lib/changedSettings.mjs';
import { identityToken } from './lib/identity.mjs';
import { until } from './lib/listen.mjs';
import { administrator } from './lib/rest.mjs';

const SECRET = '5f1c0b7e9a3d48c2b6e07d94a1f3852c5f1c0b7e9a3d48c2b6e07d94a1f3852c';
const LOGO =
  'data:image/png;base64,iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==';

/** Makes an object of every kind, and returns those that the story uses. */
async function configure(boss, base, bot) {
  const [other] = (await boss.call('config')).queues;
  const table = await settingsTable();
  const kinds = new Set();
  const put = async (kind, given) => {
    kinds.add(kind);
    const object = changedSettings(table[kind], given);
    // An object that is out of use carries no conversation, so that flag is set on a copy.
    const retired = ['archived', 'deactivated'].find((flag) => flag in object);
    if (retired) {
      const names = ['name', 'login', 'key'].filter((name) => name in object).map((name) => [name, 'retired']);
      await boss.call(`put_${kind}`, { ...object, ...Object.fromEntries(names) });
      delete object[retired];
    }
    return { ...object, id: (await boss.call(`put_${kind}`, object)).id };
  };
  await put('label');
  await put('attribute', { key: 'plan', name: 'Plan', type: 'choice', subject: 'conversation' });
  const queue = await put('queue', {
    pool: (await put('pool')).id,
    fallback: other.id,
    required_attributes: ['plan'],
    hours: { zone: 'Asia/Tokyo', holidays: [{ date: '2020-01-01' }] },
    overflow: [{ queue: other.id, after_ms: 3_600_000 }],
  });
  const { permissions } = (await boss.call('role_options')).templates.find((role) => role.base === 'agent');
  const role = await put('role', { base: 'supervisor', scope: 'queues', permissions });
  const agent = await put('agent', {
    login: 'kim',
    email: 'kim@shop.example',
    role: role.base,
    custom_role: role.id,
    queues: [{ queue: queue.id, rank: 2 }],
    skills: [{ name: 'en', level: 3 }],
  });
  await put('team', { members: [agent.id], supervisors: [agent.id] });
  const inbox = await put('inbox', {
    queue: queue.id,
    bot,
    origins: [base],
    redact: ['card', 'iban'],
    brand: '#7a1fa2',
    logo: LOGO,
    language: 'de',
    links: ['Returns https://shop.example/returns'],
    proactive_pages: ['/shop*'],
    proactive_agent: agent.id,
    form: ['email', 'name'], // without an attribute, the answers have no values
    form_required: ['name'],
    ticket_form: ['email', 'subject', 'plan', 'text'],
    ticket_required: ['plan'],
    topics: [{ name: 'Returns', queue: queue.id, priority: 'high' }],
    consent_link: 'https://shop.example/privacy',
    mail_text: '{hello} {messages} {link} {signature}',
    mail_page: 'https://shop.example/help',
    forward_domains: ['carrier.example'],
    form_senders: ['form@shop.example'],
  });
  await put('settings', { zone: 'Asia/Tokyo', invitation_inbox: inbox.id });
  assert.deepEqual(kinds, new Set(Object.keys(table)));
  await boss.call('put_identity_key', { inbox: inbox.id, secret: SECRET });
  return { queue, agent, inbox };
}

/** Returns the paths of all nulls, except in `set`, where null means that a field is absent. */
function nulls(value, path = '') {
  if (value === null) return [path];
  if (typeof value !== 'object') return [];
  return Object.entries(value).flatMap(([key, inner]) => (key === 'set' ? [] : nulls(inner, `${path}.${key}`)));
}

test('ci: chats and a ticket are served with every setting away from its default', async (t) => {
  const place = await centre();
  const { base, shop_url } = place.demo;
  let bot;
  t.after(() => (bot?.close(), place.close()));
  const boss = await administrator(place.demo);
  bot = await scriptedBot(place.demo, boss, 'Nordlicht advice');
  const botId = (await boss.call('config')).inboxes.find(({ id }) => id === bot.inbox).bot;
  const { queue, agent, inbox } = await configure(boss, base, botId);
  const { link } = await boss.call('issue_link', { agent: agent.id });
  const kim = await place.agent(0, { url: `${base}/login#link=${link}` });

  const visit = async (sub) => {
    const one = await place.visitor({ url: `${shop_url}?key=${inbox.id}` });
    if (sub) {
      const token = identityToken(SECRET, { aud: inbox.id, iss: inbox.issuer, sub, name: sub });
      await one.page.evaluate((call) => (window.$parley ??= []).push(call), ['setUser', sub, { token }]);
    }
    await one.open();
    return one;
  };
  const submit = async (one, text, button) => {
    await one.frame.getByLabel(inbox.topic_label).selectOption('Returns');
    await one.frame.getByLabel(inbox.text_label).fill(text);
    await one.frame.getByLabel(inbox.consent).check();
    await one.frame.getByRole('button', { name: button }).click();
    return until(() => one.frames.find((frame) => frame.ok?.number)?.ok, 'the conversation');
  };
  const serve = async (one, { conv, number }, { pick, shown }) => {
    await kim.page.goto(`${base}/c/${number}?id=${conv}`);
    if (pick) await kim.page.getByRole('button', { name: 'Pick', exact: true }).click();
    await kim.say('We will help you');
    await one.line('We will help you').waitFor();
    await one.say('Thank you');
    await kim.line('Thank you').waitFor();
    // Folded lines are rendered only when they are opened.
    await kim.page.locator('.k-fold button').evaluateAll((all) => all.forEach((fold) => fold.click()));
    await kim.page.locator('.log').getByText(shown).first().waitFor();
    if (process.env.SHOTS) await kim.page.screenshot({ path: `${process.env.SHOTS}/every-setting-${number}.png` });
    await boss.call('set_attributes', { conv, values: { plan: 'Changed choices' } });
    await kim.resolve();
    await until(() => one.heard('resolved').length > 0, 'the end');
  };

  // The console mounts again when it connects and learns of the custom role, which would close an open menu.
  await kim.stands('Away');
  await kim.presence('Online');
  const anna = await visit('Anna');
  const chat = await submit(anna, 'My tent leaks', 'Start the chat');
  await bot.call('handover', { conv: chat.conv });
  await serve(anna, chat, { pick: true, shown: 'My tent leaks' });

  // These flags hide the fields of the form and automatic acceptance, so the second chat goes without them.
  await boss.call('put_inbox', { ...inbox, no_form: false, verified_only: false, pull_only: false });
  await boss.call('put_queue', { ...queue, pull_only: false });
  const ben = await visit();
  await ben.frame.getByLabel(inbox.name_label).fill('Ben');
  const second = await submit(ben, 'My stove is broken', 'Start the chat');
  await bot.call('handover', { conv: second.conv });
  await ben.with(agent.alias);
  await serve(ben, second, { shown: inbox.name_label });

  // The widget offers the form for tickets while the queue is closed and no bot answers.
  await boss.call('put_inbox', { ...inbox, bot: '' });
  await boss.call('put_queue', { ...queue, hours: { week: {} } });
  const carla = await visit('Carla');
  await carla.frame.getByLabel(inbox.email_label).fill('carla@example.org');
  await carla.frame.getByLabel(inbox.subject_label).fill('Pegs');
  await carla.frame.getByLabel('Plan').selectOption('Changed choices');
  const ticket = await submit(carla, 'Two pegs are missing', 'Send the message');
  await serve(carla, ticket, { pick: true, shown: inbox.subject_label });

  assert.deepEqual(nulls([place.people.map((one) => one.frames), bot.events, await boss.call('config')]), []);
});
