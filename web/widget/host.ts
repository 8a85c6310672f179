import { Emitter } from '@parley/client';
import { type Description, type FromFrame, PHONE, type ToFrame, type User } from '../loader/messages';

export interface Mode {
  open: boolean;
  phone: boolean;
  theme: string;
  page: string;
  /** The language set by the page; empty for the visitor's own. */
  locale: string;
}

/** A message shown by the inbox before the visitor has written, and its sender. */
export interface Proactive {
  text: string;
  from: string;
}

/**
 * The page around the frame. Only its loader sends messages to the frame, by postMessage. A hosted page has no loader:
 * the chat fills a window, or a frame that a site has made itself, and is always open.
 */
export class Host extends Emitter<{
  mode: Mode;
  user: User;
  proactive: Proactive;
  describe: Description;
  logout: null;
}> {
  mode: Mode;
  readonly hosted: boolean;
  #window: Window;
  /** Origin of the page; empty until its loader has sent a message. */
  #origin = '';
  /** The last message of each kind, so that the same one is not sent twice. */
  #told = new Map<string, string>();

  constructor(self: Window, hosted = self.parent === self, locale = '') {
    super();
    this.#window = self;
    this.hosted = hosted;
    this.mode = { open: hosted, phone: false, theme: 'auto', page: '', locale };
    if (hosted) this.#fit(self.matchMedia(PHONE));
    self.addEventListener('message', (event: MessageEvent) => {
      const data = event.data as ToFrame | null;
      if (event.source !== self.parent || typeof data?.parley !== 'string') return;
      // A page opened from a file has no origin.
      this.#origin = event.origin === 'null' ? '*' : event.origin;
      this.#hear(data);
    });
  }

  /** The language set by the page or the address, or else the browser's. The chat may have no texts for it. */
  get language(): string {
    return this.mode.locale || navigator.language;
  }

  /**
   * Whether a field may take the focus: the chat is open and the visitor is using it. A chat that was left open on
   * the previous page must not take the focus on the next one.
   */
  get focused(): boolean {
    return this.mode.open && this.#window.document.hasFocus();
  }

  /** The origin of the page; empty if it has none, or its loader has not sent a message. */
  get origin(): string {
    return this.#origin === '*' ? '' : this.#origin;
  }

  get framed(): boolean {
    return this.#window.parent !== this.#window;
  }

  /** Tells the loader that the frame is listening; the loader replies with the mode. */
  ready(): void {
    // The message contains no data, so it can be sent before the origin is known.
    if (this.framed) this.#window.parent.postMessage({ parley: 'ready' } satisfies FromFrame, '*');
  }

  say(message: FromFrame): void {
    if (!this.framed || !this.#origin) return;
    if (message.parley !== 'event' && message.parley !== 'close') {
      const text = JSON.stringify(message);
      if (this.#told.get(message.parley) === text) return;
      this.#told.set(message.parley, text);
    }
    this.#window.parent.postMessage(message, this.#origin);
  }

  close(): void {
    this.say({ parley: 'close' });
  }

  /** What the button to close the chat does; a hosted page has none. */
  get shut(): (() => void) | undefined {
    return this.hosted ? undefined : () => this.close();
  }

  #fit(phone: MediaQueryList): void {
    const fit = () => {
      this.mode = { ...this.mode, phone: phone.matches };
      this.emit('mode', this.mode);
    };
    phone.addEventListener('change', fit);
    fit();
  }

  #hear(data: ToFrame): void {
    if (data.parley === 'mode') {
      this.mode = {
        open: data.open === true,
        phone: data.phone === true,
        theme: String(data.theme),
        page: plain(data.page),
        locale: plain(data.locale),
      };
      this.emit('mode', this.mode);
    } else if (data.parley === 'user' && data.user) {
      this.emit('user', {
        id: plain(data.user.id),
        name: plain(data.user.name),
        email: plain(data.user.email),
        token: plain(data.user.token),
      });
    } else if (data.parley === 'describe' && data.about) {
      this.emit('describe', data.about);
    } else if (data.parley === 'proactive') {
      this.emit('proactive', { text: plain(data.text), from: plain(data.from) });
    } else if (data.parley === 'logout') this.emit('logout', null);
  }
}

/** Converts a value to a string, because the page may pass anything. */
function plain(value: unknown): string {
  return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
}

/** Returns the URL of the server from which this page came, without a trailing slash. */
export const baseURL = (): string => location.origin + location.pathname.replace(/\/widget\/.*$/, '');
