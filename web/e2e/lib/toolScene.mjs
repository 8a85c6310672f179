// An assistant with two tools: a scripted model, the shop that answers the tools, and a signed-in customer.
import { randomBytes } from 'node:crypto';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { identityToken } from './identity.mjs';
import { ANNA } from './visitor.mjs';

async function serve(handle) {
  const server = createServer(async (request, response) => handle(await json(request), response, request));
  await new Promise((listens) => server.listen(0, '127.0.0.1', listens));
  return { url: `http://127.0.0.1:${server.address().port}`, close: () => server.close() };
}

/** A model that writes the entries of `script` in their order: a text, a promise of one, or a `toolCall`. */
export async function scriptedModel(script) {
  const { url, close } = await serve(async (_, response) => {
    const next = await script.shift();
    const [delta, reason] =
      typeof next === 'object' ? [{ tool_calls: [next] }, 'tool_calls'] : [{ content: next }, 'stop'];
    const chunk = (choice) => `data: ${JSON.stringify({ choices: [choice] })}\n\n`;
    response.writeHead(200, { 'Content-Type': 'text/event-stream' });
    response.write(chunk({ delta, finish_reason: null }) + chunk({ delta: {}, finish_reason: reason }));
    response.end('data: {"choices":[],"usage":{"total_tokens":120}}\n\ndata: [DONE]\n\n');
  });
  return { url: `${url}/v1`, close };
}

const toolCall = (name, given) => ({ index: 0, id: 'call', function: { name, arguments: JSON.stringify(given) } });

export const LOOKUP = toolCall('look_up_order', { order: '4711' });
export const REFUND = toolCall('refund_order', { order: '4711', amount: 49 });

/** The other side of the tools. `requests` has what it got. `/refuse` and `/broken` fail. */
export async function shop() {
  const requests = [];
  const server = await serve(({ data }, response, { url: path, headers }) => {
    requests.push({ path, headers, data });
    if (path === '/broken') return response.writeHead(500).end();
    if (path === '/refuse') return response.writeHead(422).end('{"error":"The order was refunded before."}');
    response.writeHead(200, { 'Content-Type': 'application/json' });
    response.end(JSON.stringify(path === '/refund' ? { refund: 'R-88' } : { status: 'lost', street: 'Hafenweg 3' }));
  });
  return { ...server, requests };
}

/** Lets a signed-in customer ask for an order and confirm its refund. Marta then accepts the conversation. */
export async function confirmRefund(place, boss, script) {
  const marta = await place.agent(0, { viewport: { width: 1280, height: 860 } });
  await marta.presence('Online');
  const anna = await place.visitor();
  const inbox = await anna.page.locator('script[data-key]').getAttribute('data-key');
  const secret = randomBytes(32).toString('hex');
  await boss.call('put_identity_key', { inbox, secret });
  const token = identityToken(secret, { aud: inbox, sub: 'u-1842', name: ANNA.name, email: ANNA.email });
  await anna.page.evaluate((t) => (window.$parley ??= []).push(['setUser', 'u-1842', { token: t }]), token);
  let answer;
  script.push(LOOKUP, new Promise((resolve) => (answer = resolve)), REFUND);
  await anna.open();
  await anna.begin({ text: 'Where is my order 4711?' });
  const dots = anna.frame.locator('.wm', { has: anna.frame.locator('.av.bot') }).locator('.dots');
  await dots.waitFor();
  answer('I am sorry, the carrier has lost it.');
  await anna.line('the carrier has lost it').waitFor();
  await dots.waitFor({ state: 'detached' });
  await anna.say('Then I would like my money back.');
  await anna.frame.getByRole('button', { name: /^Refund an order/ }).click();
  await marta.page.getByText('Refund an order (Amount: 49, Order: 4711): awaiting approval').waitFor();
  await marta.accept();
  await marta.page.getByRole('button', { name: 'Approve' }).waitFor();
  return { anna, marta };
}
