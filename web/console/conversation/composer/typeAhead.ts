import type { Outbox } from '@parley/client';
import { blank, trimmed } from '../../../kit/blank';
import { missingVariables } from '../../canned/variables';
import { length, oneLine } from '../../format/text';
import { t } from '../../i18n';
import type { PrefStore } from '../../session/prefs';
import type { Store, Toast } from '../../session/store';
import { focusPane } from '../../ui/focus';
import type { Drafts } from './drafts';
import { enterSends } from './enterSends';
import type { Trays } from './trays';

/** If the conversation does not open, the field is removed after this time without typing. */
const IDLE_MS = 1_500;

/** Escape keeps the focus out of the reply field for this long, which is more than a conversation takes to open. */
const ESCAPE_MS = 10_000;

let escape: { conv: string; at: number } | undefined;

/** Whether the agent has pressed Escape while the conversation was opening. Its field must not take the focus then. */
export function escaped(conv: string): boolean {
  return escape?.conv === conv && Date.now() - escape.at < ESCAPE_MS;
}

/** The part of `Live` that typeAhead uses. */
export interface TypeAheadContext {
  drafts: Drafts;
  trays: Trays;
  outbox: Outbox;
  prefs: PrefStore;
  store: Store;
  toast(text: string, more?: Omit<Toast, 'id' | 'words'>): void;
}

export interface Ahead {
  /** The conversation is the agent's, and is being opened. */
  opens: () => void;
  /** It is not opened. The sentence can be finished, and then the focus returns. */
  fails: () => void;
}

/**
 * Gives the focus to a temporary field until the reply field of a conversation takes it. What is typed meanwhile is
 * added to the draft of that conversation. It would otherwise go to the previous customer, or be read as commands.
 * A message that is finished with Enter is sent as soon as the conversation is the agent's. It stays in the draft if
 * the agent has to see the composer first: in a ticket, with an earlier draft or files, with the short name of a
 * canned response, or if it is too long. Returns undefined on touch screens, where the field would open the keyboard.
 *
 * from is the open conversation if the agent has not chosen the next one. The text may then be meant for either, so it
 * is never sent, and it stays with that conversation if the next one does not open.
 */
export function typeAhead(live: TypeAheadContext, conv: string, from?: string): Ahead | undefined {
  const { drafts } = live;
  escape = undefined;
  if (!globalThis.matchMedia || matchMedia('(pointer: coarse)').matches) return undefined;
  const before = document.activeElement as HTMLElement | null;
  const field = Object.assign(document.createElement('textarea'), {
    className: 'ahead',
    dir: 'auto',
    placeholder: ' ',
  });
  field.setAttribute('aria-label', t('writeMessage'));
  let timer: ReturnType<typeof setTimeout> | undefined;
  let ended = false;
  let own = false;
  /** The server has not answered yet. */
  let pending = true;
  /** The composer of the previous conversation, which is shown until the new one has been rendered. */
  const previous = live.store.state.current === conv ? null : document.querySelector('.comp');
  /** Messages that wait until the conversation is the agent's. */
  const finished: string[] = [];
  /** Enter has become a line break, so the rest belongs to the same draft. */
  let kept = false;
  /** The conversation whose draft gets what is not sent. */
  let draftOf = conv;
  const row = () => live.store.state.rows.get(conv);
  const send = () => {
    if (own && row()?.kind !== 'ticket') for (const text of finished.splice(0)) live.outbox.post(conv, { text });
  };
  const enter = (e: KeyboardEvent) => {
    const text = field.value;
    if (blank(text)) return e.preventDefault();
    const begun =
      (['reply', 'note', 'copies'] as const).some((kind) => drafts.get(conv, kind) !== '') ||
      live.trays.of(conv).length > 0;
    const short = /(^|\s)\/\S*$/.test(text);
    kept ||= from !== undefined || row()?.kind === 'ticket';
    kept ||= begun || short || missingVariables(text, false).length > 0 || length(text) > live.store.state.limits.text;
    // Behind a line break, the reply field would not offer the canned response, and would send its short name.
    if (short) e.preventDefault();
    if (kept) return;
    e.preventDefault();
    finished.push(trimmed(text));
    field.value = '';
    send();
  };
  // A click into the reply field that is still shown is meant for the new conversation too.
  const stale = (target: EventTarget | null) => (pending || own) && previous?.contains(target as Node | null);
  const redirect = (e: FocusEvent) => {
    if (stale(e.target)) field.focus({ preventScroll: true });
  };
  const end = () => {
    if (ended) return;
    ended = true;
    document.removeEventListener('focusin', redirect);
    clearTimeout(timer);
    const text = [...finished, field.value].join('\n');
    if ((kept || finished.length > 0) && drafts.mode(draftOf) === 'reply')
      live.toast(t('answerNotSent', { text: oneLine(text) }));
    finished.length = 0;
    if (text !== '') drafts.append(draftOf, text);
    // Removing it while the focus is on its way elsewhere would stop the focus.
    setTimeout(() => field.remove());
  };
  const leave = () => {
    if (ended) return;
    end();
    // The reply field of the previous conversation would take the next shortcut as text.
    if (!own || !previous?.contains(before)) before?.focus();
    // A pane stops being focusable when it loses the focus.
    if (before && document.activeElement !== before) focusPane(before);
  };
  /** Called when the server has answered. */
  const whenIdle = (run: () => void, ms: number) => {
    pending = false;
    if (document.activeElement !== field) return end();
    const wait = () => {
      clearTimeout(timer);
      timer = setTimeout(run, ms);
    };
    field.addEventListener('input', wait);
    wait();
  };
  document.addEventListener('focusin', redirect);
  field.addEventListener('blur', (e) => pending || stale(e.relatedTarget) || end());
  field.addEventListener('keydown', (e) => {
    // Commands would apply to the conversation that is still shown.
    e.stopPropagation();
    if (e.key === 'Escape') {
      escape = { conv, at: Date.now() };
      leave();
    }
    const sends = e.ctrlKey || e.metaKey || enterSends(live.prefs.value, row());
    if (e.key === 'Enter' && !e.altKey && !e.shiftKey && sends) enter(e);
  });
  (document.querySelector('main') ?? document.body).append(field);
  field.focus({ preventScroll: true });
  const opens = () => {
    own = true;
    send();
    whenIdle(end, 4 * IDLE_MS);
  };
  const fails = () => {
    draftOf = from ?? conv;
    whenIdle(leave, IDLE_MS);
  };
  return { opens, fails };
}
