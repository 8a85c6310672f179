// Connects a Telegram bot to an inbox of parley. README.md says how to run it.
import { createServer } from 'node:http';
import { Buttons } from './buttons.mjs';
import { poll } from './incoming.mjs';
import { replyHandler } from './outgoing.mjs';
import { Parley } from './parley.mjs';
import { Telegram } from './telegram.mjs';

function setting(name, fallback) {
  const value = process.env[name] || fallback;
  if (value !== undefined) return value;
  console.error(`Set the environment variable ${name}.`);
  process.exit(2);
}

const botToken = setting('TELEGRAM_TOKEN');
/** @typedef {typeof connector} Connector */
const connector = {
  telegram: new Telegram(setting('TELEGRAM_URL', 'https://api.telegram.org'), botToken),
  parley: new Parley(setting('PARLEY_URL'), setting('PARLEY_TOKEN'), setting('PARLEY_SECRET')),
  inbox: setting('PARLEY_INBOX'),
  buttons: new Buttons(),
  // The bot's token is part of every address, and errors can quote addresses.
  log: (text) => console.error(text.replaceAll(botToken, '…')),
};

const server = createServer(replyHandler(connector));
server.listen(Number(setting('PORT', '8090')), setting('HOST', '127.0.0.1'), () => {
  const { address, port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  console.log(`Taking replies at http://${address}:${port}/`);
  void poll(connector);
});
