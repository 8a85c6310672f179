import { unmarked } from '../kit/markup';
import { shorten } from '../kit/shorten';

// Only for notifications: their buttons need a worker, and while no page is open nobody else is there. It fetches
// nothing and keeps nothing, so it can never serve an old console.
self.addEventListener('install', () => self.skipWaiting());
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));

/** Path of the gateway on its host: `/`, or `/support/` behind a proxy. */
const ROOT = new URL('..', self.location.href).pathname;

/**
 * Words of the console in its language; its pages write them into this script's address
 * (console/notifications/desktop.ts). None: English.
 */
const WORDS = Object.fromEntries(new URL(self.location.href).searchParams);

/** The open pages of the console. */
async function consoles() {
  const windows = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  const path = (w) => new URL(w.url).pathname;
  return windows.filter(
    (w) => path(w).startsWith(ROOT) && !/^(shop|demo|widget|help)\b/.test(path(w).slice(ROOT.length)),
  );
}

// What the server sends (gateway/webpush/notification.go). A hidden page gives it the same tag, so that it stands there
// once. A page in front has told it already; shown it is all the same, and taken away: Safari takes the permission from
// who shows nothing.
self.addEventListener('push', (event) => event.waitUntil(inTurn(() => told(event.data.json()))));

// One after the other: Chromium loses a notification that is being shown while another call reads the list.
let last = Promise.resolve();
function inTurn(work) {
  return (last = last.then(work).catch(() => {}));
}

/** Phones show fewer characters. The server sends more, so that no mark loses its counterpart. */
const MOST = 160;

/** What the server says in English, in the language of the console. */
function reworded({ title, body, queue, lasts, unnamed, by, reason }) {
  const own = (text) => (unnamed && WORDS.anonymous ? text.replace('Anonymous', () => WORDS.anonymous) : text);
  const offer =
    queue &&
    WORDS.offer?.replace(/\{(queue|seconds)\}/g, (_, place) => (place === 'queue' ? queue : Math.round(lasts / 1000)));
  const mention = reason ? WORDS[reason] : by && WORDS.mention?.replace('{name}', () => by);
  return { title: offer || mention || own(title), body: shorten(unmarked(own(body)), MOST) };
}

async function told({ tag, url, accept, lasts, ...said }) {
  const { title, body } = reworded({ lasts, ...said });
  const silent = (await consoles()).some((w) => w.visibilityState === 'visible');
  const actions = accept ? [{ action: 'accept', title: WORDS.accept || 'Accept' }] : [];
  const data = { url, accept, until: silent ? Date.now() : lasts && Date.now() + lasts };
  await self.registration.showNotification(title, {
    tag,
    body,
    data,
    actions,
    silent,
    icon: `${ROOT}console/icon-192.png`,
    requireInteraction: accept !== undefined,
  });
  await closeOver();
  // Not awaited: the browser delivers the next push when this one's event has ended. If the worker is stopped before
  // the time is over, the next push closes the notification.
  if (lasts && !silent) setTimeout(() => inTurn(closeOver), lasts);
}

/** Closes the notifications whose time is over. */
async function closeOver() {
  for (const n of await self.registration.getNotifications()) if (n.data?.until <= Date.now()) n.close();
}

self.addEventListener('notificationclick', (event) => {
  const { action, notification } = event;
  const { tag, data } = notification;
  const url = (action === 'accept' && data?.accept) || data?.url;
  notification.close();
  event.waitUntil(
    (async () => {
      const pages = await consoles();
      if (pages.length === 0) return self.clients.openWindow(ROOT + (url ?? '/work').slice(1));
      // Any page may have shown it and know what to do; an address is for the one that was in front last.
      for (const w of pages) w.postMessage({ tag, action, url: w === pages[0] ? url : undefined }, []);
      if (action !== 'accept' || pages[0].visibilityState !== 'visible') await pages[0].focus().catch(() => {});
    })(),
  );
});
