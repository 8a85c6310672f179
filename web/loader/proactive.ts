/**
 * The card above the closed launcher with a proactive message for visitors without an open conversation (F13). It is
 * a separate script that contains the message, so that other sites load nothing of it and the loader stays small.
 */
import { bright } from '../kit/contrast';
import { type Locale, pick } from '../kit/locale';
import { applyStyles } from './styles';
import type { Loaded, ToFrame } from './messages';
import type { Settings } from './view';
import { ANSWERS } from './words';

/** A message from the server (gateway/proactive.go). */
interface Message {
  /** The id of its rule; none for the inbox's own message. */
  rule?: string;
  text: string;
  /** The author. */
  from: string;
  after_ms?: number;
}

/** The inbox with its own message, whose text is empty if it has none. */
interface Inbox extends Message {
  key: string;
  /** Addresses on which its own message is shown, `*` matches anything; none = all. */
  pages?: string[];
  /** Whether rules have messages for it, too. */
  rules?: boolean;
  /** Sites that may show the chat; none = any. */
  origins?: string[];
  brand?: string;
  /** Where the launcher stands, if not at the right with the usual distances. */
  place?: { left?: boolean; x?: number; y?: number };
}

interface Chat {
  open(): void;
  isOpen(): boolean;
  get(what: 'state'): { ready: boolean; locale: Locale };
}

const SHEET = `
:host{all:initial!important;--b:#0b6c80;--on:#fff;--z:2147483000;--x:24px;--y:24px;--card:#fff;--ink:#121a1c;--edge:#1020241f}
section{position:fixed;bottom:calc(74px + var(--y));right:var(--x);z-index:var(--z);box-sizing:border-box;width:21.43em;max-width:calc(100vw - 48px);max-height:calc(100vh - 98px - var(--y));overflow:auto;padding:14px 16px 12px;border-radius:16px;background:var(--card);color:var(--ink);box-shadow:0 0 0 1px var(--edge),0 16px 40px #10202433;font:.875em/1.45 system-ui,sans-serif}
section:empty{display:none}
.left{right:auto;left:var(--x)}.low{bottom:var(--y)}
b{font-weight:600}p{margin:2px 0 12px;overflow-wrap:anywhere;white-space:pre-line}
div{display:flex;gap:8px}
button{min-height:44px;padding:0 14px;border:0;border-radius:8px;background:none;color:inherit;font:600 1em/1 system-ui,sans-serif;cursor:pointer}
button:first-child{background:var(--b);color:var(--on)}
button:focus-visible{outline:2px solid var(--ink);outline-offset:2px}
.dark{--card:#1b2325;--ink:#e6ecee;--edge:#ffffff24}
@media(prefers-reduced-motion:no-preference){section{animation:in .18s ease-out}@keyframes in{from{opacity:0;transform:translateY(8px)}}}
@media(forced-colors:active){section,button{border:1px solid}}
@media print{section{display:none}}
`;

/** Whether this page is one of those. A pattern may contain the host and the query, or neither. */
export function here(
  pages: readonly string[],
  { origin, pathname, search }: Pick<Location, 'origin' | 'pathname' | 'search'>,
): boolean {
  const path = plain(pathname);
  const names = [path, path + search, origin + path, origin + path + search];
  const like = (pattern: string) =>
    new RegExp(
      `^${plain(pattern)
        .replace(/[.+?^${}()|[\]\\]/g, '\\$&')
        .replace(/\*/g, '.*')}$`,
      'i',
    );
  return pages.length === 0 || pages.some((p) => names.some((name) => like(p).test(name)));
}

function plain(address: string): string {
  try {
    return decodeURI(address);
  } catch {
    return address;
  }
}

/** Whether somebody is typing, also in a frame or a custom element. */
function writing(): boolean {
  let at = document.activeElement;
  while (at?.shadowRoot?.activeElement) at = at.shadowRoot.activeElement;
  return at?.matches('input,textarea,select,iframe,[contenteditable]') === true;
}

function pageSettings(key: string): Settings {
  const script = document.querySelector<HTMLScriptElement>(`script[data-key="${key}"]`);
  return { ...(window as { parleySettings?: Settings }).parleySettings, ...script?.dataset };
}

/** Returns the visitor's language as a conversation would get it, which may be one that the chat has no texts for. */
function visitorLanguage(key: string, chat: Chat): string {
  const [{ locale }, current] = [pageSettings(key), chat.get('state').locale];
  const changed = pick(ANSWERS, [locale, ...navigator.languages]) !== current; // by setLocale
  return changed ? current : locale || navigator.language;
}

let requests = Date.now();

/** Asks the server by importing a module, which a strict page allows. Browsers import each address only once. */
function request<T>(script: string, query: Record<string, string>): Promise<T | undefined> {
  const search = new URLSearchParams({ ...query, n: `${++requests}` });
  return import(/* @vite-ignore */ `${import.meta.url.replace(/[^/]*$/, '')}${script}?${search}`).then(
    (module: { default?: T }) => module.default,
    () => undefined,
  );
}

const SECRET_NAME =
  /token|secret|passw|pwd|signature|session|jwt|credential|api_?key|^(o?auth|pass|pin|otp|key|code|sig|sid|hash|hmac|nonce|state|ticket)$/i;

/** Removes what service/pageaddress.go removes, because a proxy may log the request before parley gets it. */
export function withoutSecrets(address: string): string {
  return address.replace(/([?&;#])([^=&;#]*)=([^&;#]+)/g, (all, mark: string, name: string, value: string) => {
    const run = /[a-z\d]{20,}/i.exec(value)?.[0] ?? '';
    return SECRET_NAME.test(plain(name)) || (/\d/.test(run) && /\D/.test(run)) ? `${mark}${name}=` : all;
  });
}

/** How often one load of a page asks for messages. Browsers never free a module. */
const MAX_VISITS = 200;
let visits = 0;

/** Returns the messages for the present page, in their order. */
async function messagesFor(inbox: Inbox, language: string): Promise<Message[]> {
  const own = inbox.text && here(inbox.pages ?? [], location) ? [inbox] : [];
  const query = { key: inbox.key, page: withoutSecrets(location.href).slice(0, 2000), language };
  const asks = inbox.rules && ++visits <= MAX_VISITS;
  return [...((asks && (await request<Message[]>('proactive-visit.js', query))) || []), ...own];
}

/** Returns the entry of the storage for a message that was answered or dismissed. A rule has one for all languages. */
const entryOf = (key: string, { rule, text }: Message): [name: string, value: string] =>
  rule ? [`parley:${key}:said:${rule}`, '1'] : [`parley:${key}:said`, text];

/** The inboxes whose script has run. */
const begun = new Set<string>();

/**
 * Checks twice a second until no card is needed any more, because pages can change their address without being loaded.
 * Each address shows at most one message.
 */
export default function greet(inbox: Inbox): void {
  const ours = new URL(import.meta.url).origin;
  if (begun.has(inbox.key) || (inbox.origins?.length && ![...inbox.origins, ours].includes(location.origin))) return;
  const { key } = inbox;
  begun.add(key);
  const closed = new Set<string>(); // if nothing can be stored
  const isNew = (message: Message) => {
    const [name, value] = entryOf(key, message);
    return !closed.has(name) && kept(name) !== value;
  };
  let visit: { href: string; language: string; since: number; messages?: Message[]; done?: boolean } | undefined;
  let card: { message: Message; remove(): void } | undefined;
  const timer = setInterval(() => {
    // The loader has stored that there is a conversation.
    const known = /"known":true/.test(kept(`parley:${key}`) ?? '');
    const replaced = ((window as { parleyLoaded?: Loaded }).parleyLoaded?.key ?? key) !== key;
    if (known || replaced) {
      card?.remove();
      card = undefined;
    }
    if (known || (!inbox.rules && !isNew(inbox))) return clearInterval(timer);
    if (replaced) return;
    const chat = (window as { $parley?: Chat }).$parley;
    if (!chat?.isOpen) return;
    const now = { href: location.href, language: visitorLanguage(key, chat) };
    if (visit?.href !== now.href || visit.language !== now.language) {
      const next = (visit = { ...(visit?.href === now.href ? visit : { since: Date.now() }), ...now });
      void messagesFor(inbox, now.language).then((messages) => Object.assign(next, { messages }));
    }
    if (!visit.messages) return;
    const message = visit.messages.find(isNew);
    // The card stays while its message is the one for the page. The inbox's own message stays until a rule has one.
    const same = card?.message.rule === message?.rule && (!message || card?.message.text === message.text);
    if (card && !same) {
      card.remove();
      card = undefined;
    }
    if (card || !message || visit.done || Date.now() - visit.since < (message.after_ms ?? 0)) return;
    if (chat.isOpen() || writing()) return;
    const remember = () => {
      const [name, value] = entryOf(key, message);
      keep(name, value);
      closed.add(name);
      visit!.done = true;
      card = undefined;
    };
    card = { message, remove: show(inbox, message, chat, remember, ours) };
    if (message.rule) void request('proactive-shown.js', { key, rule: message.rule });
  }, 500);
}

/** Shows the card, and returns a function that removes it. */
function show(inbox: Inbox, message: Message, chat: Chat, remember: () => void, ours: string): () => void {
  const set = pageSettings(inbox.key);
  const { locale } = chat.get('state');
  const [answer, later] = ANSWERS[pick(ANSWERS, [locale])];
  const host = document.createElement('div');
  const root = host.attachShadow({ mode: 'open' });
  applyStyles(root, SHEET);
  const brand = set.color ?? inbox.brand;
  if (brand) host.style.setProperty('--b', brand);
  if (brand && bright(brand)) host.style.setProperty('--on', '#121a1c');
  if (set.zIndex) host.style.setProperty('--z', set.zIndex);
  for (const side of ['x', 'y'] as const)
    if (inbox.place?.[side]) host.style.setProperty(`--${side}`, `${inbox.place[side]}px`);

  const card = root.appendChild(document.createElement('section'));
  card.setAttribute('role', 'status'); // as attributes: Firefox before 119 has no such properties
  card.setAttribute('aria-label', message.from);
  card.dir = locale === 'ar' ? 'rtl' : 'ltr';
  const dark = set.theme === 'dark' || (set.theme !== 'light' && matchMedia('(prefers-color-scheme:dark)').matches);
  for (const [name, on] of Object.entries({
    dark,
    left: set.position ? set.position === 'left' : !!inbox.place?.left,
    low: !!set.launcher,
  }))
    card.classList.toggle(name, on);

  const gone = () => {
    // If a key was pressed here, the focus moves to the launcher.
    if (root.activeElement) document.getElementById('parley')?.shadowRoot?.querySelector('button')?.focus();
    host.remove();
    removeEventListener('parley:visibility_changed', opened);
  };
  // Opened with the launcher: the card was seen and is no longer needed.
  const opened = () => {
    remember();
    gone();
  };
  const done = (how: string) => {
    remember();
    gone();
    tell(how);
  };
  const add = <K extends keyof HTMLElementTagNameMap>(to: HTMLElement, tag: K, text = '') => {
    const one = to.appendChild(document.createElement(tag));
    one.textContent = text;
    return one;
  };
  card.onkeydown = ({ key }) => {
    if (key === 'Escape') done('dismissed');
  };
  addEventListener('parley:visibility_changed', opened);
  document.documentElement.append(host);
  // Screen readers read changes only in a status element that already exists.
  requestAnimationFrame(() => {
    add(card, 'b', message.from).dir = 'auto';
    add(card, 'p', message.text).dir = 'auto';
    const buttons = add(card, 'div');
    add(buttons, 'button', answer).onclick = () => {
      done('answered');
      open(message, chat, ours);
    };
    add(buttons, 'button', later).onclick = () => done('dismissed');
    tell('shown');
  });
  return gone;
}

/** Opens the chat and shows the answered message above the form. */
function open({ text, from }: Message, chat: Chat, ours: string): void {
  const ask = () => {
    const frame = document.getElementById('parley')?.shadowRoot?.querySelector('iframe');
    frame?.contentWindow?.postMessage({ parley: 'proactive', text, from } satisfies ToFrame, ours);
  };
  if (chat.get('state').ready) ask();
  else addEventListener('parley:ready', ask, { once: true });
  chat.open();
}

/** Sent like the chat's own events (api.ts). */
function tell(how: string): void {
  const detail = { id: `proactive ${how}`, at: Date.now(), type: 'proactive', data: { how } };
  for (const type of ['proactive', '*']) dispatchEvent(new CustomEvent(`parley:${type}`, { detail }));
}

function kept(name: string): string | null {
  try {
    return localStorage.getItem(name);
  } catch {
    return null; // if nothing can be stored, it is shown on each page
  }
}

function keep(name: string, value: string): void {
  try {
    localStorage.setItem(name, value);
  } catch {
    // as above
  }
}
