import {
  type Conv,
  type Env,
  type Event,
  type HelloOK,
  type Inbox,
  memory,
  type Socket,
  type Store,
  system,
} from '@parley/client';
import { draw } from '../loader/view';
import type { Session } from './session';

/**
 * The preview of the chat that the settings show beside their form. It is the actual frame with a simulated server:
 * no request is sent and nothing is stored. The appearance is received by postMessage, from our own origin only,
 * whenever something is typed in the form.
 */
export interface Look {
  parley: 'preview';
  inbox: Inbox;
  /** The greeting; '' if there is none. */
  greeting: string;
  /** Where the launcher stands; the distances are in pixels. */
  place: { left: boolean; x: number; y: number };
}

const CONV = 'cnv_preview';
const MARTA = { id: 'agt_preview', name: 'Marta' };
const CUSTOMER = { kind: 'customer' as const, id: 'ctc_preview', name: 'Anna' };
const LIMITS = { text: 10_000, file_bytes: 25 * 2 ** 20, files: 10, ping_ms: 25_000, frame_bytes: 65_536 };
/** How long the simulated connection lasts before it is lost. */
const CUT_AFTER_MS = 200;

/**
 * Returns the environment of a preview session and a function that applies the settings to it. state is form, message,
 * waiting, chat, rating, offline or closed.
 */
export function stage(
  state: string,
  self: Window,
): { env: Env; store: Store; lasting: boolean; direct: (session: Session) => void } {
  const real = system();
  const start = real.now();
  let look: Look | null = null;
  let opened = 0;
  const waiting: (() => void)[] = [];
  /** Runs a function once the appearance is known; the simulated server answers only then. */
  const known = (run: () => void) => (look ? run() : void waiting.push(run));
  const open = (): Socket => {
    const socket = new Played((frame, say) => known(() => answer(state, look!, start, frame, say)));
    // A lost connection is not restored: further attempts do not succeed.
    if (state !== 'offline' || opened++ === 0) real.after(0, () => socket.onopen?.());
    if (state === 'offline' && opened === 1)
      known(() => void real.after(CUT_AFTER_MS, () => socket.onclose?.({ code: 1006, reason: '' })));
    return socket;
  };
  return {
    env: { ...real, open },
    store: memory(),
    lasting: true,
    direct(session) {
      const launcher = state === 'closed' ? shut(self.document) : null;
      self.addEventListener('message', ({ source, origin, data }: MessageEvent) => {
        if (source !== self.parent || origin !== self.location.origin || (data as Look | null)?.parley !== 'preview')
          return;
        look = data as Look;
        if (!/^#[0-9a-f]{6}$/iu.test(look.inbox.brand ?? '')) delete look.inbox.brand; // no server has checked it
        for (const run of waiting.splice(0)) run();
        launcher?.view.tint(look.inbox.brand || undefined);
        launcher?.move(look.place);
        dress(session, look);
      });
    },
  };
}

/** Shows the launcher in place of the chat, rendered by the loader's own code. */
function shut(page: Document) {
  page.getElementById('root')!.hidden = true;
  const view = draw(
    {},
    () => {},
    () => {},
  );
  const host = view.attach() as HTMLElement;
  view.paint({ open: false, unread: 1, phone: false, hidden: false, name: '', label: '' });
  const move = ({ left, x, y }: Look['place']) => {
    host.classList.toggle('left', left);
    host.style.setProperty('--x', `${x}px`);
    host.style.setProperty('--y', `${y}px`);
  };
  return { view, move };
}

/** Applies a changed appearance to the chat on screen. */
function dress(session: Session, { inbox, greeting }: Look): void {
  if (!session.inbox) return; // hello will contain it
  session.inbox = inbox;
  const begun = session.thread?.events.find((e) => e.ev === 'started');
  if (begun) begun.body.greeting = greeting;
  session.emit('change', null);
}

/** A socket that is connected to the simulated server. */
class Played implements Socket {
  onopen: (() => void) | null = null;
  onmessage: ((event: { data: unknown }) => void) | null = null;
  onclose: ((event: { code: number; reason: string }) => void) | null = null;
  #hear: (frame: Frame, say: (frame: object) => void) => void;

  constructor(hear: (frame: Frame, say: (frame: object) => void) => void) {
    this.#hear = hear;
  }

  send(text: string): void {
    this.#hear(JSON.parse(text) as Frame, (frame) => this.onmessage?.({ data: JSON.stringify(frame) }));
  }

  close(): void {}
}

interface Frame {
  id?: number;
  cmd: string;
}

function answer(state: string, look: Look, start: number, { id, cmd }: Frame, say: (frame: object) => void): void {
  if (id === undefined) return;
  const ok = (body: object) => say({ re: id, ok: body });
  if (cmd === 'history') return ok({ events: events(state, look, start), more: false });
  if (cmd !== 'hello') return ok({});
  const begun = state !== 'form' && state !== 'message';
  ok({
    now: start,
    session: 'preview',
    self: { id: CUSTOMER.id, name: CUSTOMER.name, role: 'customer' },
    limits: LIMITS,
    inbox: look.inbox,
    ...(state === 'message' && { availability: { state, ticket: true } }),
    conversations: begun ? [conversation(state, look, start)] : [],
    resumed: [],
  } satisfies HelloOK);
  if (state === 'waiting') say({ ev: 'queue', conv: CONV, body: { position: 2, wait_ms: 90_000 } });
}

function conversation(state: string, look: Look, start: number): Conv {
  const { seq } = events(state, look, start).at(-1)!;
  const agent = state === 'waiting' ? undefined : MARTA;
  const status = state === 'waiting' ? 'new' : state === 'rating' ? 'resolved' : 'open';
  const ended = state === 'rating';
  return {
    conv: CONV,
    number: 4821,
    status,
    seq,
    started_at: start - 240_000,
    delivered: seq,
    seen: agent ? seq : 0,
    unread: 0,
    agent,
    ended_at: ended ? start - 5_000 : undefined,
    survey: ended && look.inbox.rating,
  };
}

/** Returns the events of a conversation in the given state. */
function events(state: string, { greeting }: Look, start: number): Event[] {
  const out: Event[] = [];
  const add = (ev: Event['ev'], ago: number, body: object) =>
    out.push({ ev, conv: CONV, seq: out.length + 1, at: start - ago * 1000, body } as Event);
  add('started', 240, { number: 4821, greeting });
  add('message', 239, { from: CUSTOMER, text: 'Hello, where is my order?', key: 'p1' });
  if (state === 'waiting') return out;
  add('assigned', 200, { agent: MARTA, how: 'accepted' });
  add('message', 150, { from: { kind: 'agent', ...MARTA }, text: 'I am looking for it. Which name is it under?' });
  add('message', 90, { from: CUSTOMER, text: 'Anna Weber', key: 'p2' });
  add('message', 40, { from: { kind: 'agent', ...MARTA }, text: 'It left yesterday and arrives tomorrow.' });
  if (state === 'rating') add('resolved', 5, { by: 'agent', survey: true });
  return out;
}
