import { Refusal, type SendCommand, type Store as Kept } from '@parley/client';
import type { Prefs } from '../session/prefs';
import { PUSH_OWNER } from './desktop';

/** What is needed from the page to notify this browser while none is open. */
export interface Surroundings {
  worker: Promise<ServiceWorkerRegistration | null>;
  kept: Kept;
  agent: string;
  prefs: Pick<Prefs, 'push' | 'desktop'>;
  call: SendCommand;
}

/**
 * Updates the browser's push subscription, and the one at the server, according to the agent's preferences. It is
 * called after each sign-in, because the server removes the subscription with the session. Errors: Refusal.
 */
export async function subscribe(at: Surroundings): Promise<void> {
  const worker = await at.worker;
  const { push, desktop } = at.prefs;
  if (!worker?.pushManager) throw new Refusal({ code: 'no_push', message: '' });
  await active(worker);
  const before = await worker.pushManager.getSubscription();
  if (!push || !(desktop.offer || desktop.message)) {
    await before?.unsubscribe();
    at.kept.remove(PUSH_OWNER);
    await at.call('unsubscribe_push', {});
    return;
  }
  const { key } = await at.call('push_key', {});
  const same = at.kept.get(PUSH_OWNER) === at.agent && base64(before?.options.applicationServerKey) === key;
  // With the old address the server might notify this browser for the agent who was signed in before.
  if (before && !same) await before.unsubscribe();
  const now = before && same ? before : await fresh(worker, key);
  at.kept.set(PUSH_OWNER, at.agent);
  await at.call('subscribe_push', {
    endpoint: now.endpoint,
    p256dh: base64(now.getKey('p256dh')),
    auth: base64(now.getKey('auth')),
    site: location.origin,
    offers: desktop.offer,
    messages: desktop.message,
  });
}

/**
 * The worker must be active before a subscription. `ready` waits for a worker that controls this page, and this one
 * controls none.
 */
async function active({ installing, waiting }: ServiceWorkerRegistration): Promise<void> {
  const next = installing ?? waiting;
  if (next && next.state !== 'activated') {
    await new Promise<void>((done) =>
      next.addEventListener('statechange', () => ['activated', 'redundant'].includes(next.state) && done()),
    );
  }
}

async function fresh(worker: ServiceWorkerRegistration, key: string): Promise<PushSubscription> {
  try {
    return await worker.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key });
  } catch {
    throw new Refusal({ code: 'no_push_service', message: '' });
  }
}

/** Keys as the protocol and browsers write them: base64url without padding. */
function base64(bytes: ArrayBuffer | null | undefined): string {
  return btoa(String.fromCharCode(...new Uint8Array(bytes ?? new ArrayBuffer(0))))
    .replace(/\+/g, '-')
    .replace(/\//g, '_')
    .replace(/=+$/, '');
}
