import { loadWithRetry } from '../ui/loadWithRetry';
import type { Note, Notifications } from './notifications';

export type Permission = 'granted' | 'denied' | 'default' | 'none';

/**
 * Whether this page may show notifications. none: the browser does not support them, or the page was loaded without
 * TLS.
 */
export function permission(): Permission {
  return typeof Notification === 'undefined' ? 'none' : Notification.permission;
}

/**
 * Name in the browser's storage: the agent whose push subscription it has. It is here because push.ts is loaded only if
 * there is one.
 */
export const PUSH_OWNER = 'parley.push';

/** Desktop notifications. Their script is loaded only if they are allowed. */
export class Desktop {
  /** Opens an address for a notification that was shown by another page or by the worker. */
  go: (url: string) => void = () => {};
  #loaded: Promise<Notifications> | null = null;

  /** null if notifications are not allowed. */
  #notifications(): Promise<Notifications> | null {
    if (permission() !== 'granted') return null;
    return (this.#loaded ??= loadWithRetry(() => import('./notifications')).then(
      (m) => new m.Notifications((url) => this.go(url)),
    ));
  }

  /** The worker; null if notifications are not allowed or not supported. */
  get worker(): Promise<ServiceWorkerRegistration | null> {
    return this.#notifications()?.then((n) => n.worker) ?? Promise.resolve(null);
  }

  /** Requests the permission. Call it from a click. */
  async ask(): Promise<Permission> {
    if (permission() !== 'none') await Notification.requestPermission();
    this.start();
    return permission();
  }

  /** Starts the worker if notifications are already allowed. */
  start(): void {
    void this.#notifications();
  }

  async show(note: Note): Promise<void> {
    await (await this.#notifications())?.show(note);
  }

  /** Nobody is signed in any more: no notifications are shown, even if the server was not informed. */
  async leave(): Promise<void> {
    await (await this.#loaded)?.leave();
  }

  /** Removes it after it was answered or is over. */
  async hide(tag: string): Promise<void> {
    await (await this.#loaded)?.hide(tag);
  }
}
