// A ticket about a missing parcel, in a centre with a mail server.
import { agent } from './agent.mjs';
import { until } from './listen.mjs';
import { png } from './picture.mjs';

/**
 * Gives the ticket to Marta, and opens it in her console. The inbox has no e-mail account until `connectMail`.
 * @param {import('playwright-core').Browser} browser
 * @param {Awaited<ReturnType<typeof import('./pagetest.mjs').startPagetest>>} centres
 */
export async function sideScene(browser, centres) {
  const centre = await centres.open();
  const { Marta, Lindiwe } = centre.agents;
  const { id: inbox } = await centre.put('inbox', 'Nordlicht advice', {
    forward_domains: ['carrier.example', 'shop.example'],
  });
  const anna = await centre.customer(inbox);
  const { conv, number } = await anna.call('ticket', {
    name: 'Anna Vogel',
    email: 'anna@posteo.example',
    subject: 'Missing poles',
    text: 'The tent came without its poles.',
  });
  const files = [await anna.upload(conv, 'tent.png', 'image/png', png())];
  await anna.call('send', { conv, text: 'The label says parcel 1 of 2.', files });
  await Marta.connect();
  await Marta.call('pick', { conv });
  await Marta.call('note', { conv, text: 'Third loss this month.' });
  await Marta.call('send', { conv, text: 'I am asking our carrier.' });

  /** Opens the ticket as one of the agents. */
  async function open(name, options) {
    const { link } = await Lindiwe.call('issue_link', { agent: centre.agents[name].id });
    const one = await agent(browser, `${centre.url}/login#link=${link}`, options);
    await one.page.goto(`${centre.url}/c/${number}?id=${conv}`);
    await one.box.waitFor();
    return one;
  }

  async function connectMail() {
    const server = { host: '127.0.0.1', security: 'tls', user: 'help@shop.example', password: 'right' };
    await Lindiwe.call('put_mail', {
      inbox,
      smtp: { ...server, port: centre.mail.smtp, from: server.user },
      imap: { ...server, port: centre.mail.imap, checked_by: 'none' },
    });
  }

  /** Waits for a sent e-mail that contains the text. */
  const mail = (text) =>
    until(
      async () => (await centre.mails()).map((one) => one.replace(/=\r\n/g, '')).find((one) => one.includes(text)),
      `an e-mail with ${text}`,
    );

  /** Returns the carrier's answer to an e-mail. */
  function answerTo(question, body, ...headers) {
    const [, id] = /^Message-Id:\s+(<.+>)/im.exec(question);
    const lines = [
      'From: Per Holm <per@carrier.example>',
      'To: help@shop.example',
      'Subject: Re: Missing poles',
      `Message-ID: <${crypto.randomUUID()}@carrier.example>`,
      `In-Reply-To: ${id}`,
      ...headers,
    ];
    return [...lines, '', body, ''].join('\r\n');
  }

  /** Answers an e-mail as the carrier. It is repeated, because a new account skips what came before its first connection. */
  async function answer(question, text, ...headers) {
    const raw = answerTo(question, text, ...headers);
    await until(async () => {
      await centre.deliver(raw);
      return (await Marta.call('history', { conv })).events.some((e) => e.body.text === text);
    }, 'the answer');
  }

  const marta = await open('Marta', { viewport: { width: 1280, height: 860 } });
  await marta.presence('Online');
  return { centre, inbox, conv, anna, marta, open, connectMail, mail, answer, answerTo };
}
