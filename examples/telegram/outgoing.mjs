// From parley to Telegram.
import { Recent } from './recent.mjs';

/** @import { Connector } from './main.mjs' */
/** @import { Schemas } from './parley.mjs' */

const MAX_REQUEST = 256 * 1024;
const MAX_PHOTO = 10 * 1024 * 1024;

/** Returns the handler of parley's requests. Its answer tells parley whether the reply is sent, has failed, or has to come again. */
export function replyHandler(connector) {
  /** By the id of a reply: how many of its parts have left, and the attempt that is under way. */
  const replies = new Recent();
  const sendOnce = (reply) => {
    if (!replies.has(reply.id)) replies.set(reply.id, { sent: 0 });
    const state = replies.get(reply.id);
    return (state.attempt ??= send(connector, reply, state).finally(() => (state.attempt = undefined)));
  };
  return async (request, response) => {
    try {
      const body = await read(request);
      if (!connector.parley.signed(request.headers, body)) return void response.writeHead(401).end();
      /** @type {Schemas['HookChannelReply']} */
      const { type, data } = JSON.parse(body.toString());
      if (type === 'message.created') await sendOnce(data);
      response.writeHead(204).end();
    } catch (error) {
      connector.log(`A reply was not sent: ${error.cause?.message ?? error.message}`);
      if (error.final) response.writeHead(422).end(JSON.stringify({ reason: error.message }));
      else if (error.retryAfter) response.writeHead(429, { 'Retry-After': Math.ceil(error.retryAfter) }).end();
      else response.writeHead(502).end();
    }
  };
}

async function read(request) {
  let body = Buffer.alloc(0);
  for await (const chunk of request) {
    body = Buffer.concat([body, chunk]);
    if (body.length > MAX_REQUEST) throw new Error('the request is too large');
  }
  return body;
}

/**
 * Sends the parts of a reply that have not left yet: each file, and then the text with its buttons.
 * @param {Connector} connector
 * @param {Schemas['ChannelReply']} reply
 */
async function send({ telegram, parley, buttons }, { to, text, files = [], choices }, state) {
  const parts = files.map((file) => async () => sendFile(telegram, to, await parley.download(file)));
  if (text.trim() || choices) {
    const reply_markup = choices && buttons.keyboard(choices);
    parts.push(() => telegram.call('sendMessage', { chat_id: to, text: text.trim() || '…', reply_markup }));
  }
  for (; state.sent < parts.length; state.sent++) await parts[state.sent]();
}

async function sendFile(telegram, chat_id, file) {
  if (['image/jpeg', 'image/png'].includes(file.type) && file.size <= MAX_PHOTO) {
    try {
      return await telegram.call('sendPhoto', { chat_id, photo: file });
    } catch (error) {
      if (error.status !== 400) throw error; // Telegram takes a very long or large picture only as a document
    }
  }
  return telegram.call('sendDocument', { chat_id, document: file });
}
