// The push service of a browser's maker, and the part of a browser that no machine without a network has: a subscription.
import { createDecipheriv, createECDH, hkdfSync, randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer as proxy } from 'node:http';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { until } from './listen.mjs';

/** Certificate and key of a service of that name, which nobody believes but a node that is told to. */
const PEM = join(import.meta.dirname, '../fake/push.pem');
const HOST = 'fcm.googleapis.com';

/** Starts the service. `env` leads a node there, as a centre's proxy does to the real one; `phone()` is a browser's subscription; `take()` waits for what the centre sends it next, decrypted. */
export async function makers() {
  const pem = readFileSync(PEM);
  const came = [];
  const phones = new Map();
  const server = createServer({ cert: pem, key: pem }, async (request, response) => {
    const parts = [];
    for await (const part of request) parts.push(part);
    came.push(open(phones.get(request.url), Buffer.concat(parts)));
    response.writeHead(201).end();
  });
  const way = proxy();
  way.on('connect', ({ url }, socket) => {
    if (url !== `${HOST}:443`) return void socket.end('HTTP/1.1 403 Forbidden\r\n\r\n');
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    server.emit('connection', socket);
  });
  await new Promise((up) => way.listen(0, '127.0.0.1', up));
  way.unref(); // a test that fails before it closes this ends all the same
  return {
    env: { SSL_CERT_FILE: PEM, HTTPS_PROXY: `http://127.0.0.1:${way.address().port}` },
    phone() {
      const path = `/${randomBytes(8).toString('hex')}`;
      const phone = { ecdh: createECDH('prime256v1'), auth: randomBytes(16) };
      phone.ecdh.generateKeys();
      phones.set(path, phone);
      return {
        endpoint: `https://${HOST}${path}`,
        p256dh: phone.ecdh.getPublicKey('base64'),
        auth: phone.auth.toString('base64'),
      };
    },
    async take() {
      await until(() => came.length > 0, 'the centre sends a notification');
      return came.shift();
    },
    close: () => (way.close(), way.closeAllConnections(), server.closeAllConnections()),
  };
}

/** What was sent, as text: RFC 8188 and 8291. */
function open({ ecdh, auth }, body) {
  const sender = body.subarray(21, 21 + body[20]);
  const derive = (secret, salt, info, size) => Buffer.from(hkdfSync('sha256', secret, salt, info, size));
  const input = derive(
    ecdh.computeSecret(sender),
    auth,
    Buffer.concat([Buffer.from('WebPush: info\0'), ecdh.getPublicKey(), sender]),
    32,
  );
  const salt = body.subarray(0, 16);
  const decipher = createDecipheriv(
    'aes-128-gcm',
    derive(input, salt, 'Content-Encoding: aes128gcm\0', 16),
    derive(input, salt, 'Content-Encoding: nonce\0', 12),
  );
  const sealed = body.subarray(21 + body[20]);
  decipher.setAuthTag(sealed.subarray(-16));
  const plain = Buffer.concat([decipher.update(sealed.subarray(0, -16)), decipher.final()]);
  return plain.subarray(0, plain.lastIndexOf(2)).toString();
}

/** Run in a page before its scripts: this browser can be subscribed, without its maker. */
export function subscribable({ endpoint, p256dh, auth }) {
  const bytes = (text) => Uint8Array.from(atob(text), (c) => c.charCodeAt(0)).buffer;
  let now = null;
  PushManager.prototype.getSubscription = async () => now;
  PushManager.prototype.subscribe = async ({ applicationServerKey, userVisibleOnly }) => {
    const raw = bytes(applicationServerKey.replace(/-/g, '+').replace(/_/g, '/'));
    if (!userVisibleOnly || raw.byteLength !== 65) throw new DOMException('refused', 'NotAllowedError');
    now = {
      endpoint,
      options: { applicationServerKey: raw },
      getKey: (name) => bytes(name === 'auth' ? auth : p256dh),
      unsubscribe: async () => ((now = null), true),
    };
    return now;
  };
}

/** Runs in a service worker. Returns how many notifications it has shown since the first call. */
function countShown() {
  if (self.shownCount === undefined) {
    const show = self.registration.showNotification.bind(self.registration);
    self.shownCount = 0;
    self.registration.showNotification = async (...args) => {
      await show(...args);
      self.shownCount++;
    };
  }
  return self.shownCount;
}

/** What a browser does with a push while no page of the console is open. base: address of the gateway there, without a slash at the end. */
export function pocket({ page, context }, base) {
  const worker = () => context.serviceWorkers().findLast((one) => one.url().startsWith(`${base}/console/`));
  return {
    worker,
    /**
     * Returns a function that delivers a push through Chromium's test hook, and waits until it was shown.
     * Chromium loses a notification if the list is read before that.
     */
    async line() {
      const cdp = await context.newCDPSession(page);
      const found = new Promise((resolve) =>
        cdp.on('ServiceWorker.workerRegistrationUpdated', ({ registrations }) => {
          const console = registrations.find((r) => r.scopeURL === `${base}/console/` && !r.isDeleted);
          if (console) resolve(console.registrationId);
        }),
      );
      await cdp.send('ServiceWorker.enable');
      const registrationId = await found;
      return async (data) => {
        const before = await worker().evaluate(countShown);
        await cdp.send('ServiceWorker.deliverPushMessage', { origin: new URL(base).origin, registrationId, data });
        await until(async () => (await worker().evaluate(countShown)) > before, 'the worker to show the push');
      };
    },
    shown: () =>
      page.evaluate(async (scope) => {
        const all = await (await navigator.serviceWorker.getRegistration(scope)).getNotifications();
        return all.map(({ tag, title, body, data, icon, actions }) => ({ tag, title, body, data, icon, actions }));
      }, `${base}/console/`),
    /** Presses a notification, or its button; answers what the worker opens. No test can press a real one. */
    press: (action) =>
      worker().evaluate(async (pressed) => {
        const [notification] = await self.registration.getNotifications();
        const event = new NotificationEvent('notificationclick', { notification, action: pressed });
        let done;
        Object.defineProperty(event, 'waitUntil', { value: (work) => (done = work) });
        let opened;
        Clients.prototype.openWindow = async (url) => void (opened = url);
        self.dispatchEvent(event);
        await done;
        return opened;
      }, action),
  };
}
