import { t } from '../speech';
import type { Drafts } from './drafts';

/** If the conversation does not open, the field is removed after this time without typing. */
const IDLE_MS = 1_500;

export interface Ahead {
  /** The conversation is being opened. */
  opens: () => void;
  /** It is not opened. The sentence can be finished, and then the focus returns. */
  fails: () => void;
}

/**
 * Gives the focus to a temporary field until the reply field of a conversation takes it. What is typed meanwhile is added to
 * the draft of that conversation. It would otherwise go to the previous customer, or be read as commands.
 * Returns undefined on touch screens, where the field would open the keyboard.
 */
export function typeAhead(drafts: Drafts, conv: string): Ahead | undefined {
  if (!globalThis.matchMedia || matchMedia('(pointer: coarse)').matches) return undefined;
  const before = document.activeElement as HTMLElement | null;
  const field = Object.assign(document.createElement('textarea'), { className: 'ahead', dir: 'auto', placeholder: ' ' });
  field.setAttribute('aria-label', t('writeMessage'));
  let timer: ReturnType<typeof setTimeout> | undefined;
  let ended = false;
  const end = () => {
    if (ended) return;
    ended = true;
    clearTimeout(timer);
    if (field.value !== '') drafts.append(conv, field.value);
    // Removing it while the focus is on its way elsewhere would stop the focus.
    setTimeout(() => field.remove());
  };
  const leave = () => {
    if (ended) return;
    end();
    before?.focus();
  };
  const whenIdle = (run: () => void, ms: number) => {
    const wait = () => {
      clearTimeout(timer);
      timer = setTimeout(run, ms);
    };
    field.addEventListener('input', wait);
    wait();
  };
  field.addEventListener('blur', end);
  field.addEventListener('keydown', (e) => {
    // Commands would apply to the conversation that is still shown.
    e.stopPropagation();
    if (e.key === 'Escape') leave();
  });
  (document.querySelector('main') ?? document.body).append(field);
  field.focus({ preventScroll: true });
  return { opens: () => whenIdle(end, 4 * IDLE_MS), fails: () => whenIdle(leave, IDLE_MS) };
}
