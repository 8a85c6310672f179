/**
 * The loader: one plain script on somebody else's page. It draws the launcher and,
 * when that is wanted, the frame with the widget. It knows nothing of conversations;
 * the frame tells it what to show. Everything it draws lives in a shadow root, and is
 * styled by constructed sheets, so that neither the page's styles nor a strict
 * Content-Security-Policy reach it.
 */
import { pick } from '../kit/locale';
import { api } from './api';
import { type Description, type Facts, type FromFrame, type Loaded, PHONE, type ToFrame } from './messages';
import { siteStorage } from './siteStorage';
import { type Settings, draw } from './view';
import { WORDS } from './words';

const script = document.currentScript as HTMLScriptElement | null;
const page = window as unknown as { parleySettings?: Settings; $parley?: { isOpen?: unknown }; parleyLoaded?: Loaded };
const set: Settings = { ...page.parleySettings, ...script?.dataset };
const key = set.key ?? '';

function load(): void {
  if (!script || !key) return console.warn('parley: no key');
  if (page.$parley?.isOpen) {
    if ((page.parleyLoaded?.key ?? key) === key) return; // the page contains the script twice
    page.parleyLoaded!.remove();
  }
  const loaded = { key, remove };
  page.parleyLoaded = loaded;
  const base = new URL('.', script.src);
  const phone = matchMedia(PHONE);
  const kept = recall();
  const site = siteStorage(key, set.cookieDomain);
  /** Whether the visitor has a conversation. The chat is then loaded at once, also that of an archived inbox. */
  const known = kept.known || site.read().known;
  let { locale = '', theme = 'auto' } = set;
  let open = false;
  let hidden = !!set.launcher;
  let unread = 0;
  let news = '';
  let facts: Facts | null = null;
  let user: ToFrame | null = null;
  /** For a frame that is not ready. */
  let later: ToFrame[] = [];
  let frame: HTMLIFrameElement | null = null;
  /** The window of popout(). */
  let popped: Window | null = null;
  /** Whether the app in the frame is ready for messages. */
  let ready = false;
  let leaving = false;

  const emit = api(
    {
      open: () => show(true),
      close: () => show(false),
      toggle: (want) => show(want ? want === 'open' : !open),
      isOpen: () => open,
      popout,
      toggleBubbleVisibility(want) {
        hidden = want === 'hide';
        paint();
      },
      setUser(id, about) {
        user = { parley: 'user', user: { ...about, id } };
        post(user);
      },
      setCustomAttributes: (values) => describe({ values }),
      removeCustomAttribute: (name) => describe({ values: { [name]: null } }),
      addLabel: (name) => describe({ add: [name] }),
      removeLabel: (name) => describe({ remove: [name] }),
      logout() {
        popped?.close();
        user = null;
        // Not left to the frame, because the page may be gone before it answers.
        site.logout();
        leaving = !ready; // a frame that is not ready gets the message later
        boot();
        post({ parley: 'logout' });
      },
      setLocale(want) {
        locale = want;
        paint();
        tell();
      },
      setColorScheme(want) {
        theme = want;
        tell();
      },
      get: (what) => (what === 'state' ? { open, ready, unread, locale: spoken() } : (facts?.[what] ?? null)),
    },
    base.href,
  );

  const view = draw(set, () => show(!open), boot);
  view.tint(set.color ?? kept.brand);
  paint();
  // Answered without a keeper where the inbox does not allow this site: nothing is drawn. A page or a server that does
  // not know it goes without.
  import(/* @vite-ignore */ `${base.href}widget-page.js?key=${key}`).then(
    (keeper) => page.parleyLoaded === loaded && keeper.default?.(attach, show, '', known),
    () => page.parleyLoaded === loaded && attach(),
  );

  /** Makes room for the script of another inbox. */
  function remove(): void {
    show(false, true);
    if (unread) emit('unread', { count: 0 });
    phone.onchange = null;
    removeEventListener('message', hear);
    view.remove();
  }

  /**
   * Adds the chat to the page, also after a framework has replaced the document. The app is then loaded again. brand is
   * the colour of the inbox, if the server knows one (gateway/launcher.go).
   */
  function attach(brand?: string): Element {
    ready = false;
    if (brand) view.tint(set.color ?? brand);
    addEventListener('message', hear);
    return view.attach();
  }

  function spoken() {
    return pick(WORDS, [locale, ...navigator.languages]);
  }

  function paint(): void {
    const [toOpen, toClose, chat] = WORDS[spoken()];
    // Full screen only when the app is loaded, because it has the button to close it.
    const full = phone.matches && ready;
    view.cover(open && full);
    const label = set.title || (open ? toClose : toOpen);
    view.paint({
      open,
      unread,
      hidden,
      phone: full,
      name: set.title || chat,
      label: open || !news ? label : `${label}, ${news}`,
    });
  }

  const address = () => `${base.href}widget/?key=${key}&lang=${locale}`;

  /** Loads the app: when the visitor comes near the launcher, or at once if there is a conversation. */
  function boot(): void {
    if (frame) return;
    frame = view.frame(address() + (site.read().visitor ? '&resume' : ''));
    // The frame shows the browser's error page instead of the app, so it is loaded again: at once if the chat is open.
    frame.onload = () =>
      setTimeout(() => {
        if (ready) return;
        frame = null;
        if (open) boot();
      }, 5e3);
    paint();
  }

  /** quiet: without taking the focus. */
  function show(want: boolean, quiet?: boolean): void {
    if (want === open) return;
    boot();
    open = want;
    paint();
    tell();
    if (!quiet) (open ? frame! : view).focus();
    emit('visibility_changed', { visible: open });
  }

  function popout(): void {
    boot();
    if (!ready) return addEventListener('parley:ready', popout, { once: true });
    popped = window.open(`${address()}&popout`, `${key}:popout`, 'popup,width=400,height=680');
    show(!popped); // in the page if the browser has blocked the window
  }

  function post(message: ToFrame): void {
    if (ready) frame!.contentWindow!.postMessage(message, base.origin);
  }

  function describe(about: Description): void {
    const message: ToFrame = { parley: 'describe', about };
    if (ready) post(message);
    else later.push(message);
  }

  function tell(): void {
    post({ parley: 'mode', open, phone: phone.matches, theme, locale, page: location.href.slice(0, 2000) });
  }

  const heard: { [K in FromFrame['parley']]: (message: Extract<FromFrame, { parley: K }>) => void } = {
    resume() {
      ready = false; // also after the frame has loaded itself again
      const answer: ToFrame = { parley: 'resume', visitor: site.read().visitor };
      frame!.contentWindow!.postMessage(answer, base.origin);
    },
    remember: ({ change }) => site.write(change),
    ready() {
      ready = true;
      paint();
      view.refocus();
      tell();
      if (leaving) post({ parley: 'logout' });
      leaving = false;
      if (user) post(user);
      later.forEach(post);
      later = [];
      emit('ready', {});
    },
    close: () => show(false),
    unread({ count, words }) {
      unread = count;
      news = words;
      paint();
      emit('unread', { count });
    },
    known(message) {
      remember(message);
      view.tint(set.color ?? message.brand);
    },
    facts: (message) => (facts = message.facts),
    event: ({ type, data }) => emit(type, data),
  };

  function hear({ source, origin, data }: MessageEvent): void {
    if (frame && source === frame.contentWindow && origin === base.origin) heard[data?.parley as 'ready']?.(data);
  }
  phone.onchange = () => {
    paint();
    tell();
  };
  if (known) boot();
}

/** Stored for the next page: whether this visitor has a conversation, and the colour of the launcher. */
type Kept = Partial<Extract<FromFrame, { parley: 'known' }>>;

const PLACE = `parley:${key}`;

function recall(): Kept {
  try {
    return JSON.parse(localStorage.getItem(PLACE) ?? '{}') as Kept;
  } catch {
    return {};
  }
}

function remember(kept: Kept): void {
  try {
    localStorage.setItem(PLACE, JSON.stringify(kept));
  } catch {
    // If nothing can be stored, the frame is loaded on the first click.
  }
}

if (document.body) load();
else addEventListener('DOMContentLoaded', load);
