// A bot whose webhooks a test reads, and whose commands it sends.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { ask } from './rest.mjs';

/** Gives an inbox of the demo the bot Nora. `call` returns the body of the answer, also of a refusal. */
export async function scriptedBot(demo, boss, inboxName) {
  const events = [];
  const server = createServer(async (request, answer) => {
    events.push(await json(request));
    answer.end();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${server.address().port}/`;
  const { id, token } = await boss.call('put_bot', { name: 'Nora', url, timeout_ms: 120_000 });
  return {
    inbox: await boss.changeInbox(inboxName, { bot: id }),
    events,
    call: async (command, body) => (await ask(demo.base, command, body, `Bearer ${token}`)).body,
    close: () => void server.close().closeAllConnections(),
  };
}
