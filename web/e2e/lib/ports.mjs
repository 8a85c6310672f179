// Ports for servers that cannot take port 0, chosen as internal/freeport does.
import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';

const FIRST = 20_000;
const COUNT = 10_000;

/** Resolves to a server that listens on a port of loopback, or to undefined if the port is taken. */
const listen = (port) =>
  new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(undefined));
    server.listen(port, '127.0.0.1', () => resolve(server));
  });

/** Returns a free port that no other test gets until this process has ended. */
export async function reservePort() {
  for (let attempt = 0; attempt < 1000; attempt++) {
    const port = FIRST + randomInt(COUNT);
    const lock = await listen(port - COUNT);
    lock?.unref();
    const probe = lock && (await listen(port));
    if (probe) {
      await new Promise((closed) => probe.close(closed));
      return port;
    }
  }
  throw new Error('no port is free');
}
