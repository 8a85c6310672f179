/** Windows in which the chat uses the full screen. */
export const PHONE = '(max-width:480px),(max-height:420px)';

/**
 * By this name, the window of popout() finds the frame from which it takes the conversation over (widget/popout.ts).
 */
export const frameName = (key = ''): string => `parley:${key}`;

/**
 * The messages between loader and frame. The page can read them, so they contain nothing that it does not know, except
 * for `remember`.
 */
export type ToFrame =
  | {
      parley: 'mode';
      open: boolean;
      /** Full screen on a small page, which the frame cannot detect from its own width. */
      phone: boolean;
      /** light, dark or auto. */
      theme: string;
      /** Address of the page with the widget. */
      page: string;
      /** The page's choice of language; empty = the visitor's own. */
      locale: string;
    }
  /** The visitor's name and e-mail from the page. They fill in the form and prove nothing. */
  | { parley: 'user'; user: User }
  /** The visitor answers the proactive message; from: its author. */
  | { parley: 'proactive'; text: string; from: string }
  /** What the page tells agents: attributes (null removes one), labels, and the page itself. */
  | { parley: 'describe'; about: Description }
  /** The answer to the frame's `resume`; see Remembered. */
  | { parley: 'resume'; visitor?: string }
  /** Another person may use this browser next: everything of this visitor is removed. */
  | { parley: 'logout' };

export interface Description {
  values?: Record<string, string | number | boolean | null>;
  add?: string[];
  remove?: string[];
  /** The page that the visitor looks at, for the agents of an open conversation. */
  visit?: { page: string; title: string };
}

export interface User {
  /** The page's own id of the visitor; another id starts with a new visitor. */
  id: string;
  name?: string;
  email?: string;
  /** Signed by the site's server: proves who the visitor is. */
  token?: string;
}

/** What the page's origin stores for the frame if the inbox has remember_on_site (widget/remember.ts). */
export interface Remembered {
  /** The secret of an anonymous visitor, followed by the id of setUser; or a mark that begins with SIGNED_OUT. */
  visitor?: string;
  /** Whether the visitor has a conversation, for which the frame is loaded at once. */
  known?: boolean;
}

/** An entry that the page stores for a frame without storage. The value null removes it. */
export interface Entry {
  name: string;
  value: string | null;
  /** Whether the entry is for this tab alone. */
  tab?: boolean;
}

/** What a frame without storage asks of the keeper (widget/pageStore.ts): all entries, or a change of one. */
export type ToKeeper = { parley: 'entries' } | ({ parley: 'entry' } & Entry);

/** All entries, which are null if the page cannot store any; or a change that another tab has made. */
export type FromKeeper = { parley: 'entries'; entries: Record<string, string> | null } | ({ parley: 'entry' } & Entry);

/** Replaces a secret, so that frames on other subdomains forget it too and do not store it again. */
export const SIGNED_OUT = '-';

/** What the page stores in place of a secret. It says which one has ended, and is too short to be used. */
export const signedOutMark = (secret: string): string => SIGNED_OUT + secret.slice(0, 8);

/** The loader that runs on the page, as `window.parleyLoaded`. It is no part of the page API. */
export interface Loaded {
  key: string;
  /** Removes its chat from the page. */
  remove(): void;
}

/** The event by which the element of a chat tells the keeper that another inbox has taken its place. */
export const REMOVED = 'removed';

export type FromFrame =
  /** Sent before `ready` by a frame whose address has the parameter `resume`. */
  | { parley: 'resume' }
  /** Fields that are left out stay as they are. */
  | { parley: 'remember'; change: Remembered }
  | { parley: 'ready' }
  | { parley: 'close' }
  /** words: the count as text in the frame's language, for the launcher's label. */
  | { parley: 'unread'; count: number; words: string }
  | { parley: 'known'; known: boolean; brand?: string }
  | { parley: 'facts'; facts: Facts }
  | { parley: 'event'; type: string; data: object };

/** The data of $parley.get that the loader does not have itself. */
export interface Facts {
  chat: { conversation: string; number: number; status: string; agent: string | null } | null;
  customer: { id: string | null; name: string; email: string; status: CustomerStatus };
}

/** Browsing, waiting, chatting, or finished. */
export type CustomerStatus = 'browsing' | 'queued' | 'chatting' | 'ended';
