import { type BodyOf, Refusal } from '@parley/client';

type Watch = BodyOf<'watch'>;
type View = Watch['view'];

/** The server's limit for the agents of one watch. */
const AGENTS_MOST = 500;
/** A refused watch is sent again after this time: the server may have been busy, or not have known a new team yet. */
const RETRY_MS = 2_000;

/** Combines what the parts of a page want to watch, because a session has one subscription for each view. */
export class Watches {
  readonly #send: (cmd: 'watch' | 'unwatch', body: Watch) => Promise<unknown>;
  readonly #selective: () => boolean;
  #wanted = new Set<Watch>();
  #sent = new Map<View, string>();
  #paused = new Set<View>();
  /** False while the connection is to a node of release 0.4.0 or older. */
  #knowsWaitingOnly = true;

  /** selective: whether the node can send only some agents. One of an older release refuses the fields for that. */
  constructor(send: (cmd: 'watch' | 'unwatch', body: Watch) => Promise<unknown>, selective: () => boolean) {
    this.#selective = selective;
    this.#send = send;
  }

  has(view: View): boolean {
    return this.#sent.has(view);
  }

  /** The returned function ends it. */
  add(watch: Watch): () => void {
    this.#wanted.add(watch);
    this.#update(watch.view);
    return () => {
      this.#wanted.delete(watch);
      // An effect that runs again adds its next watch at once, and the states that are shown stay meanwhile.
      queueMicrotask(() => this.#update(watch.view));
    };
  }

  /** Stops watching a view although the page wants it, or begins again. */
  setPaused(view: View, paused: boolean): void {
    if (paused === this.#paused.has(view)) return;
    if (paused) this.#paused.add(view);
    else this.#paused.delete(view);
    this.#update(view);
  }

  /** Subscribes again on a new connection. */
  resume(): void {
    const views = [...this.#sent.keys()];
    this.#sent.clear();
    this.#knowsWaitingOnly = true;
    for (const view of views) this.#update(view);
  }

  #update(view: View): void {
    const wanted = [...this.#wanted].filter((w) => w.view === view);
    if (wanted.length === 0 || this.#paused.has(view)) {
      if (this.#sent.delete(view)) this.#send('unwatch', { view }).catch(() => {});
      return;
    }
    const agents = [...new Set(wanted.flatMap((w) => w.agents ?? []))].slice(0, AGENTS_MOST);
    const wall = wanted.find((w) => w.wall)?.wall;
    const body: Watch = this.#selective() && (wall || agents.length > 0) ? { view, agents, wall } : { view };
    if (this.#knowsWaitingOnly && wanted.every((w) => w.waiting_only)) body.waiting_only = true;
    const key = JSON.stringify(body);
    if (this.#sent.get(view) === key) return;
    this.#sent.set(view, key);
    this.#send('watch', body).catch((error: unknown) => {
      if (this.#sent.get(view) !== key) return;
      if (body.waiting_only && error instanceof Refusal && error.code === 'unknown_field') {
        this.#knowsWaitingOnly = false;
        this.#update(view);
        return;
      }
      this.#sent.set(view, '');
      setTimeout(() => this.#update(view), RETRY_MS);
    });
  }
}
