import type { Description, User } from './messages';

/** The functions of window.$parley. Their names are those of other chat widgets. */
export interface Verbs {
  open(): void;
  close(): void;
  toggle(want?: 'open' | 'close'): void;
  isOpen(): boolean;
  /** Continues the conversation in a window of its own. Browsers allow it only after a click or key press. */
  popout(): void;
  /** Shows or hides the launcher; open() still opens the chat. */
  toggleBubbleVisibility(want: 'show' | 'hide'): void;
  setUser(id: string, about?: Omit<User, 'id'>): void;
  setCustomAttributes(values: Description['values']): void;
  removeCustomAttribute(key: string): void;
  addLabel(name: string): void;
  removeLabel(name: string): void;
  logout(): void;
  setLocale(locale: string): void;
  setColorScheme(scheme: string): void;
  get(what: 'state' | 'chat' | 'customer'): object | null;
}

interface Told {
  id: string;
  /** Unix milliseconds. */
  at: number;
  type: string;
  data: object;
}

/** Methods of other chat widgets (names.ts). */
const FOREIGN = 'setLabel deleteCustomAttribute setConversationCustomAttributes boot update shutdown show hide'.split(
  ' ',
);

/**
 * Creates window.$parley and returns the function that sends events to the page. They are DOM events, so that an
 * exception in one listener does not affect others. Calls that the page queued before this script was loaded (`$parley
 * = $parley || []`, then `$parley.push(['open'])`) are executed now, in order.
 */
export function api(verbs: Verbs, base: string): (type: string, data: object) => void {
  const page = window as unknown as { $parley?: unknown };
  const early = Array.isArray(page.$parley) ? (page.$parley as [string, ...unknown[]][]) : [];
  let count = 0;
  const parley = {
    ...verbs,
    reset: verbs.logout,
    /** Listens to one type of event, or to all with '*'. Returns a function that removes the listener. */
    on(type: string, listener: (told: Told) => void): () => void {
      const name = `parley:${type}`;
      const hear = (event: Event) => listener((event as CustomEvent<Told>).detail);
      addEventListener(name, hear);
      return () => removeEventListener(name, hear);
    },
    push([name, ...values]: [string, ...unknown[]]): void {
      const verb = (parley as unknown as Record<string, ((...values: unknown[]) => void) | undefined>)[name];
      if (verb) verb(...values);
      else explain(name);
    },
  };
  const explain = (name: string) =>
    void import(/* @vite-ignore */ `${base}widget-names.js`).then(
      (names) => names.default(name),
      () => console.warn(`parley: no ${name}`),
    );
  // Calls that existing pages make directly, because only the name of the object was replaced.
  for (const name of FOREIGN) (parley as Record<string, unknown>)[name] = () => explain(name);
  page.$parley = parley;
  queueMicrotask(() => early.forEach(parley.push));
  return (type, data) => {
    const detail: Told = { id: `${++count}`, at: Date.now(), type, data };
    for (const name of [type, '*']) dispatchEvent(new CustomEvent(`parley:${name}`, { detail }));
  };
}
