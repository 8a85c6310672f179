// A TCP relay between browser and server that can be cut: Chromium's offline switch leaves WebSockets alone.
import { createHash } from 'node:crypto';
import net from 'node:net';

const CLOSE_DRAINING = 1001;

/** Returns what an overloaded gateway writes to an announced visitor: handshake, `busy` and close. Null for other requests. */
function refusalOf(request) {
  const [, id, key] = /^GET \/ws\?visitor=(\d+).*^sec-websocket-key: (\S+)/ims.exec(request) ?? [];
  if (!id) return null;
  const accept = createHash('sha1').update(`${key}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`).digest('base64');
  const answer = JSON.stringify({ re: Number(id), error: { code: 'busy', message: 'Busy', retry_after_ms: 1000 } });
  return Buffer.concat([
    Buffer.from('HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n'),
    Buffer.from(`Sec-WebSocket-Accept: ${accept}\r\nSec-WebSocket-Protocol: parley.v1\r\n\r\n`),
    Buffer.from([0x81, answer.length, ...Buffer.from(answer)]),
    Buffer.from([0x88, 10, CLOSE_DRAINING >> 8, CLOSE_DRAINING & 0xff, ...Buffer.from('draining')]),
  ]);
}

export async function startProxy(target) {
  const { hostname, port } = new URL(target);
  const pairs = new Set();
  let cut = false;
  let shedding = false;
  const server = net.createServer((client) => {
    if (cut) {
      client.destroy();
      return;
    }
    const upstream = net.connect(Number(port), hostname);
    const pair = { client, upstream };
    pairs.add(pair);
    const close = () => {
      pairs.delete(pair);
      client.destroy();
      upstream.destroy();
    };
    for (const socket of [client, upstream]) socket.on('error', close).on('close', close);
    client.on('data', (chunk) => {
      const refusal = shedding && refusalOf(String(chunk));
      if (refusal) client.write(refusal, close);
    });
    client.pipe(upstream);
    upstream.pipe(client);
  });
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  server.unref(); // a test that fails before it stops this ends all the same
  return {
    base: `http://127.0.0.1:${server.address().port}`,
    /** Through the relay instead of straight to the server. */
    via(url) {
      const u = new URL(url);
      u.host = `127.0.0.1:${server.address().port}`;
      return u.href;
    },
    cut() {
      cut = true;
      for (const { client, upstream } of pairs) {
        client.destroy();
        upstream.destroy();
      }
    },
    /** Refuses visitors until `heal`. */
    shed() {
      shedding = true;
    },
    heal() {
      cut = shedding = false;
    },
    async stop() {
      this.cut();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}
