// The e-mail that asks for a rating, from a centre in memory.
import { until } from './listen.mjs';

/**
 * Resolves a ticket, and returns its id and the HTML of the e-mail that follows.
 * @param {Awaited<ReturnType<Awaited<ReturnType<typeof import('./pagetest.mjs').startPagetest>>['open']>>} centre
 * @param {string} language
 */
export async function ratingMail(centre, language) {
  const admin = centre.agents.Lindiwe;
  const { id: inbox } = await centre.put('inbox', 'Nordlicht Outdoor', { rating_by_email: true });
  const from = 'help@shop.example';
  const smtp = { host: '127.0.0.1', port: centre.mail.smtp, user: from, password: 'right', from };
  await admin.call('put_mail', { inbox, smtp });
  const customer = await centre.customer(inbox);
  const { conv } = await customer.call('ticket', {
    name: 'Anna Vogel',
    email: 'anna@example.org',
    subject: 'Tent poles',
    text: 'The poles are missing.',
    language,
  });
  await admin.connect();
  await admin.call('pick', { conv });
  await admin.call('send', { conv, text: 'They arrive tomorrow.' });
  await admin.call('resolve', { conv });
  await centre.pass(61 * 60_000);
  await admin.call('note', { conv, text: 'A command makes the late timers run.' });
  const mail = await until(async () => (await centre.mails()).find((m) => m.includes('/rate/')), 'the e-mail');
  const [encoded] = /<!doctype.*<\/html>/s.exec(mail.replaceAll('=\r\n', ''));
  return { conv, html: decodeURIComponent(encoded.replaceAll('%', '%25').replaceAll('=', '%')) };
}
