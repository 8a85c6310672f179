import type { Locale } from '../kit/locale';
import { entryListener } from './entries';
import { type Facts, REMOVED, type ToFrame } from './messages';
import { applyStyles } from './styles';
import { STATES } from './words';

const SELF = new URL(import.meta.url);
const KEY = SELF.searchParams.get('key') ?? '';
const PLACE = `parley:${KEY}:open`;

/** How often the keeper looks whether the address of the page has changed. */
const LOOK_MS = 1000;

/** Elements of the page that open the chat: links, buttons and pictures. */
const OPENERS = '[data-parley]';

/**
 * Keeps the chat across pages: open as on the previous page, and in the document after a framework has replaced it.
 * Elements of the page with the attribute `data-parley` open the chat. This is a separate module, so that the loader
 * stays small. If the inbox does not allow the site, the gateway returns an empty one.
 *
 * attach adds the chat to the document and returns its element; show opens it, without taking the focus if quiet. state
 * is chat, wait or message, as it was when the page was loaded; the frame reports when it changes.
 */
export default function keep(attach: () => Element, show: (open: boolean, quiet?: boolean) => void, state = ''): void {
  const chat = attach() as HTMLElement;
  /** The element that opened the chat gets the focus back. */
  let opener: HTMLElement | null = null;
  const listening = new AbortController();
  const frame = () => chat.shadowRoot!.querySelector('iframe')?.contentWindow;
  const storeEntries = entryListener(window, KEY, SELF.origin, frame);
  style(chat.shadowRoot!);
  tell();
  const observer = new MutationObserver(() => {
    if (!document.documentElement) return; // being written
    if (!chat.isConnected) {
      attach();
      remember();
      tell();
    }
    watch();
  });

  function watch(): void {
    observer.disconnect();
    observer.observe(document, { childList: true });
    observer.observe(document.documentElement, { childList: true });
  }

  /** The listeners are lost with the document; adding them twice has no effect. */
  function remember(): void {
    const { signal } = listening;
    addEventListener('parley:visibility_changed', changed, { signal });
    addEventListener('parley:visibility_changed', back, { signal });
    addEventListener('parley:availability_changed', available, { signal });
    addEventListener('message', storeEntries, { signal });
    addEventListener('storage', storeEntries, { signal });
    document.addEventListener('click', clicked, { signal });
  }

  function clicked(event: MouseEvent): void {
    const at = (event.target as Element).closest<HTMLElement>(OPENERS);
    // A link can be opened in a new tab, where it leads to the hosted page.
    if (!at || event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    opener = at;
    show(true);
    chat.shadowRoot!.querySelector('iframe')?.focus(); // also if it was open
  }

  function available(event: Event): void {
    state = (event as CustomEvent<{ data: { state?: string } }>).detail.data.state ?? state;
    tell();
  }

  /** The launcher shows the state with its icon. The page can style its own links by the attribute of the root. */
  function tell(): void {
    if (!state) return;
    chat.dataset.state = document.documentElement.dataset.parleyState = state;
    chat.shadowRoot!.querySelector('button')!.title = STATES[parley().get('state').locale][state as 'wait'] ?? '';
  }

  let before = '';
  let told = '';

  /**
   * Tells the chat which page the visitor looks at while a conversation is open. Frameworks change the address without
   * an event that all browsers have, and the title a moment later.
   */
  function look(): void {
    const talk = parley().get('chat');
    const page = withoutAnchor(location.href).slice(0, 2000);
    const now = `${talk?.conversation} ${page}`;
    if (
      page === before &&
      now !== told &&
      talk &&
      !/resolved|closed/.test(talk.status) &&
      !document.hidden &&
      parley().get('state').ready
    ) {
      told = now;
      const message: ToFrame = {
        parley: 'describe',
        about: { visit: { page, title: [...document.title.trim()].slice(0, 200).join('') } },
      };
      frame()!.postMessage(message, SELF.origin);
    }
    before = page;
  }

  function back(event: Event): void {
    if (visible(event)) return;
    opener?.focus({ preventScroll: true });
    opener = null;
  }

  watch();
  remember();
  const looking = setInterval(look, LOOK_MS);
  chat.addEventListener(REMOVED, () => {
    observer.disconnect();
    listening.abort();
    clearInterval(looking);
    delete document.documentElement.dataset.parleyState;
  });
  try {
    if (sessionStorage.getItem(PLACE)) show(true, true);
  } catch {
    // Without storage the chat starts closed.
  }
}

/** Removes the part from # on, except for a route without its parameters, as service/pageaddress.go does. */
function withoutAnchor(address: string): string {
  const [page, fragment = ''] = address.split('#');
  const route = /^!?\/[^?&;=]*(?=[?&;]|$)/.exec(fragment);
  return route ? `${page}#${route[0]}` : page!;
}

interface Parley {
  get(what: 'state'): { locale: Locale; ready: boolean };
  get(what: 'chat'): Facts['chat'];
}

const parley = () => (window as unknown as { $parley: Parley }).$parley;

/** Styles that most visitors do not need, after those of the loader. */
function style(root: ShadowRoot): void {
  const before = [...(root.adoptedStyleSheets ?? [])];
  applyStyles(
    root,
    `@media(prefers-reduced-motion:no-preference){.open iframe{transition:opacity .18s}}
:host([data-state=wait]) div:not(.open) i{background:var(--on);clip-path:path(evenodd,'M12 4a8 8 0 100 16 8 8 0 000-16zM11.2 7.5h1.7v4.1l2.8 1.9-.9 1.4-3.6-2.4z')}
:host([data-state=message]) div:not(.open) i{background:var(--on);clip-path:path(evenodd,'M5.5 6h13A1.5 1.5 0 0120 7.5v9a1.5 1.5 0 01-1.5 1.5h-13A1.5 1.5 0 014 16.5v-9A1.5 1.5 0 015.5 6zM5.5 8v1.7L12 14l6.5-4.3V8L12 12.3z')}
@media(forced-colors:active){button,iframe{outline:1px solid CanvasText}i{background:ButtonText}}
@media print{div{display:none}}`,
  );
  if (before.length > 0) root.adoptedStyleSheets = [...before, ...root.adoptedStyleSheets];
}

const visible = (event: Event) => (event as CustomEvent<{ data: { visible: boolean } }>).detail.data.visible;

function changed(event: Event): void {
  try {
    if (visible(event)) sessionStorage.setItem(PLACE, '1');
    else sessionStorage.removeItem(PLACE);
  } catch {
    // as above
  }
}
