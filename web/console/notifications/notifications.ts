import { t } from '../i18n';
import { ROOT } from '../root';

/** The actions of a desktop notification. */
export interface Note {
  /** A notification replaces an earlier one with the same tag. */
  tag: string;
  title: string;
  body: string;
  /** Only offers have the button. */
  accept?: () => void;
  /** The system plays its sound, because the page may not. */
  loud?: boolean;
  open: () => void;
}

/**
 * A message of the worker to a page: a click on a notification, with the address to open if the page does not know it.
 */
interface Press {
  tag?: string;
  action?: string;
  url?: string;
}

/**
 * Desktop notifications, through the service worker if there is one, because only those have buttons and appear while
 * no page is open (push.ts). It is created only if notifications are allowed.
 */
export class Notifications {
  #notes = new Map<string, Note>();
  #plain = new Map<string, Notification>();
  /** The worker; null if it is not supported. */
  readonly worker: Promise<ServiceWorkerRegistration | null>;
  /**
   * The last operation on the worker's notifications. Chromium loses a notification that is shown while another call
   * reads the list.
   */
  #last: Promise<void> = Promise.resolve();

  /** go opens an address for a notification that was shown by another page or by the worker. */
  constructor(go: (url: string) => void) {
    if (!('serviceWorker' in navigator)) {
      this.worker = Promise.resolve(null);
      return;
    }
    // While no page is open, the worker has only the texts in its address. Another language is another address.
    const words = {
      offer: t('offerFromSeconds', { queue: '{queue}', seconds: '{seconds}' }),
      accept: t('accept'),
      anonymous: t('anonymous'),
      mention: t('mentionedYou', { name: '{name}' }),
      side_reply: t('sideAnswered'),
      side_failed: t('sideFailed'),
      reply_failed: t('replyFailed'),
      merged: t('mergedIntoYours'),
    };
    this.worker = navigator.serviceWorker.register(`${ROOT}console/sw.js?${new URLSearchParams(words)}`).then(
      (r) => r,
      () => null,
    );
    navigator.serviceWorker.addEventListener('message', ({ data }: MessageEvent<Press | null>) => {
      const note = this.#notes.get(data?.tag ?? '');
      if (note) (data?.action === 'accept' && note.accept ? note.accept : note.open)();
      else if (data?.url) go(data.url);
    });
    void this.#tidy();
    document.addEventListener('visibilitychange', () => void this.#tidy());
  }

  #inTurn(work: (worker: ServiceWorkerRegistration | null) => Promise<void>): Promise<void> {
    return (this.#last = this.#last.then(async () => work(await this.worker)).catch(() => {}));
  }

  /** Closes the worker's notifications that `over` selects. */
  #close(over: (tag: string) => boolean): Promise<void> {
    return this.#inTurn(async (worker) => {
      for (const n of (await worker?.getNotifications()) ?? []) if (over(n.tag)) n.close();
    });
  }

  /** Notifications that were shown while no page was open are no longer needed when one is visible. */
  async #tidy(): Promise<void> {
    if (document.visibilityState === 'visible') await this.#close((tag) => !this.#notes.has(tag));
  }

  async show(note: Note): Promise<void> {
    this.#notes.set(note.tag, note);
    const { tag, title, body, accept, loud = false } = note;
    const options = { tag, body, icon: `${ROOT}console/icon-192.png`, silent: !loud };
    await this.#inTurn(async (worker) => {
      // It ended while the worker was starting.
      if (this.#notes.get(tag) !== note) return;
      if (worker?.active) {
        const actions = accept ? { actions: [{ action: 'accept', title: t('accept') }], requireInteraction: true } : {};
        return worker.showNotification(title, { ...options, ...actions } as NotificationOptions);
      }
      // Android supports only notifications of the worker and throws an exception. The card in the page is shown in any
      // case.
      const plain = new Notification(title, options);
      plain.onclick = () => (window.focus(), note.open(), plain.close());
      this.#plain.set(tag, plain);
    });
  }

  /** Nobody is signed in any more: no notifications are shown, even if the server was not informed. */
  async leave(): Promise<void> {
    const worker = await this.worker;
    await (await worker?.pushManager?.getSubscription())?.unsubscribe();
    await this.#close(() => true);
  }

  /** Removes it after it was answered or is over. */
  async hide(tag: string): Promise<void> {
    if (!this.#notes.delete(tag)) return;
    this.#plain.get(tag)?.close();
    this.#plain.delete(tag);
    await this.#close((shown) => shown === tag && !this.#notes.has(tag));
  }
}
