import type { Centre, Item, Limits, Named, Role, Row, State as Net, VisitedPage } from '@parley/client';
import type { Streamed } from '../../client/streamed';
import { useSyncExternalStore } from 'react';
import type { Line } from '../conversation/timeline/timelineItems';
import type { ListRow } from '../lists/listTypes';
import type { OfferCard } from '../offers/offerCards';
import type { Forwarding } from '../side/threads';
import type { Properties } from './centre';
import type { AgentsPush, AgentView, Me, QueueView, WallSummary } from './me';

/** A saved list of conversations. */
export interface SavedView {
  view: string;
  name: string;
  /** Its filters, columns and order, as in the address of the list. */
  query: string;
  /** Everybody has it. */
  shared: boolean;
  /** Whether this agent may change it. */
  editing: boolean;
}

export interface Saved {
  views: readonly SavedView[];
  /** The agent's own choice; empty: the default columns. */
  columns: readonly string[];
}

/** One page of a colleague that shows a conversation, or the text that they are writing. */
export interface Viewer {
  id: string;
  name: string;
  tab: string;
  does: 'isViewing' | 'writesReply' | 'writesNote';
  until: number;
}

/** Whether the cause of a message on the page still exists. */
export type Cause = (state: State) => boolean;

export interface Toast {
  id: number;
  words: string;
  bad?: boolean;
  /** command: its key does the same while the message is shown. */
  action?: { name: string; run: () => void; command?: string };
  /** It is removed with its cause. */
  cause?: Cause;
}

/** Shows a short message at the edge of the page. */
export type ShowToast = (text: string, more?: Omit<Toast, 'id' | 'words'>) => void;

/**
 * The state that the pages show. Parts are replaced and never changed in place, so that the results of selectors can be
 * compared.
 */
export interface State {
  net: Net;
  /** Messages that arrived with the last reconnect, shown for a moment. */
  back: { lines: number; at: number } | null;
  self: (Named & { role: Role }) | null;
  /** Of a large centre it has only some agents; `useAgents` loads others. */
  centre: Centre | null;
  /** Deactivated agents, who have had conversations but get no new ones. */
  former: readonly Named[];
  /** null until the configuration has arrived. */
  properties: Properties | null;
  /** Saved views, and the columns of lists. */
  saved: Saved | null;
  limits: Limits;
  me: Me | null;
  rows: ReadonlyMap<string, Row>;
  /** The conversations that the agent has ended today, as the server last listed them. */
  done: readonly ListRow[];
  /** Conversations whose row the server has refused. `me.done` still names an erased one. */
  notFound: ReadonlyMap<string, true>;
  /** Unread customer messages, by conversation. */
  unread: ReadonlyMap<string, number>;
  /** The conversations whose customer is typing; until = server's time at which it expires. */
  typing: ReadonlyMap<string, { until: number }>;
  peek: ReadonlyMap<string, { text: string; until: number }>;
  /** The messages that bots and programs are still writing. */
  streams: ReadonlyMap<string, Streamed>;
  /** Colleagues who have a conversation on the screen or write in it. */
  viewers: ReadonlyMap<string, readonly Viewer[]>;
  /** The pages that the customer visited last, newest first. */
  visits: ReadonlyMap<string, readonly VisitedPage[]>;
  /** Increases when the loaded messages of a conversation change. */
  lines: ReadonlyMap<string, number>;
  offers: readonly OfferCard[];
  /** The conversations whose offer the agent has accepted, until the server has answered. */
  accepting: ReadonlyMap<string, true>;
  outbox: readonly Item[];
  notes: readonly Item[];
  queues: readonly QueueView[] | null;
  agents: ReadonlyMap<string, AgentView> | null;
  /** `agents` came from a node of an older release, which sends every agent and no `wall`. */
  allAgents: boolean;
  /** The sums and the team of the wall that is watched. */
  wall: WallSummary | null;
  wallTeam: AgentsPush['team'];
  /** Server's time of the newest figures. */
  figuresAt: number;
  toast: Toast | null;
  /** The last refused action in the open conversation, which is shown there. */
  refused: {
    conv: string;
    words: string;
    again?: () => void;
    /** What `again` does, if it is not another attempt. */ way?: string;
    cause?: Cause;
  } | null;
  /** The message that is deleted once the agent has confirmed it. */
  deleting: { conv: string; line: Line } | null;
  /** The message of which the agent chooses a part to mask. */
  masking: { conv: string; seq: number } | null;
  /** The e-mail to a third party that is being written. */
  forwarding: Forwarding | null;
  /** By conversation: the seq from which messages are shown with a translation. */
  translating: Readonly<Record<string, number | undefined>>;
  /** The transfer that is declined once the agent has been asked for a reason, and who requested it. */
  declining: { offer: string; by: Named } | null;
  /** The open conversation in the main pane. */
  current: string | null;
  /** The server has a newer version of the console. */
  stale: boolean;
  /** The browser did not allow a sound. */
  silenced: boolean;
}

export const DEFAULT_LIMITS: Limits = {
  text: 10_000,
  file_bytes: 26_214_400,
  files: 10,
  ping_ms: 25_000,
  frame_bytes: 65_536,
};

export function empty(): State {
  return {
    net: { kind: 'idle' },
    back: null,
    self: null,
    centre: null,
    former: [],
    properties: null,
    saved: null,
    limits: DEFAULT_LIMITS,
    me: null,
    rows: new Map(),
    done: [],
    notFound: new Map(),
    unread: new Map(),
    typing: new Map(),
    peek: new Map(),
    streams: new Map(),
    viewers: new Map(),
    visits: new Map(),
    lines: new Map(),
    offers: [],
    accepting: new Map(),
    outbox: [],
    notes: [],
    queues: null,
    agents: null,
    allAgents: false,
    wall: null,
    wallTeam: undefined,
    figuresAt: 0,
    toast: null,
    refused: null,
    deleting: null,
    masking: null,
    forwarding: null,
    translating: {},
    declining: null,
    current: null,
    stale: false,
    silenced: false,
  };
}

/**
 * Runs once with the next animation frame; or soon if there is none, because a hidden tab draws nothing but has a
 * title.
 */
function nextFrame(run: () => void): void {
  if (typeof requestAnimationFrame === 'undefined') return queueMicrotask(run);
  let done = false;
  const once = () => {
    if (!done) run();
    done = true;
  };
  requestAnimationFrame(once);
  setTimeout(once, 80);
}

/**
 * How often events of conversations that are not open update the page. A list that changes with each frame cannot be
 * read.
 */
const ASIDE_MS = 125;

/**
 * The state is always up to date. Subscribers are notified once per animation frame, and eight times a second of events
 * in conversations that are not open. A hundred messages a second then cost as much as eight, and the page stays
 * responsive.
 */
export class Store {
  state: State = empty();
  #listeners = new Set<() => void>();
  #due = false;
  /** Subscribers were notified a moment ago, so further changes wait. */
  #resting = false;
  #waiting = false;
  /** Maps that were copied since the last read and can be changed in place. */
  #own = new Set<string>();

  subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  };

  set(change: Partial<State>): void {
    this.state = { ...this.state, ...change };
    this.#tell();
  }

  #tell(): void {
    if (this.#due) return;
    this.#due = true;
    nextFrame(() => {
      this.#due = this.#waiting = false;
      for (const listener of this.#listeners) listener();
    });
  }

  #tellAside(): void {
    this.#waiting = true;
    if (this.#resting) return;
    this.#resting = true;
    this.#tell();
    setTimeout(() => {
      this.#resting = false;
      if (this.#waiting) this.#tellAside();
    }, ASIDE_MS);
  }

  /** The state for a reader who will compare parts of it later. From now on they are not changed in place. */
  read(): State {
    this.#own.clear();
    return this.state;
  }

  /**
   * Replaces one entry of a map; undefined removes it. The map is copied once between two reads, so fifty thousand rows
   * do not cause fifty thousand copies.
   */
  put<K extends MapName>(name: K, key: string, value: ValueOf<State[K]> | undefined): void {
    const old = this.state[name] as ReadonlyMap<string, unknown>;
    if (old.get(key) === value) return;
    const next = this.#own.has(name) ? (old as Map<string, unknown>) : new Map(old);
    if (value === undefined) next.delete(key);
    else next.set(key, value);
    this.#own.add(name);
    this.state = { ...this.state, [name]: next };
    if (key === this.state.current) this.#tell();
    else this.#tellAside();
  }
}

type MapName =
  'rows' | 'notFound' | 'unread' | 'typing' | 'peek' | 'streams' | 'lines' | 'viewers' | 'visits' | 'accepting';

type ValueOf<M> = M extends ReadonlyMap<string, infer V> ? V : never;

/** Reads a part of the store. select must return the same object as long as nothing has changed. */
export function useStore<T>(store: Store, select: (state: State) => T): T {
  return useSyncExternalStore(store.subscribe, () => select(store.read()));
}
