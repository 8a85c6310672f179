import type { Refusal, Row } from '@parley/client';
import { loadNamespace, t } from '../i18n';
import { UNDO_MS } from '../keyboard/commands';
import { mine, takes } from '../lists/groups';
import { canReopen, isParked, offline } from '../session/causes';
import { refusal } from '../session/errorText';
import type { Live } from '../session/live';
import { restoreFocus } from '../ui/focus';
import { reportRequired } from './properties/lazyProperties';
import { conversationLabel } from './rows';
import { STATUS } from './timeline/activity';

/** What is said if a command fails. */
const NOT = {
  resolve: 'notResolved',
  reopen: 'notReopened',
  unassign: 'notGivenBack',
  pick: 'notPicked',
  set_status: 'statusNotSet',
  leave: 'notDone',
  mute: 'notDone',
  unmute: 'notDone',
} as const;

/** Reports whether a command was refused because the conversation has gone, or is going, to another agent. */
export const lostRace = (error: unknown) => /^(assigning|owner_changed|not_owner)$/.test((error as Refusal).code);

const notPicked = async (error: unknown, row: Row) =>
  (await loadNamespace('lists', import('./assignRefusal'))).aboutAgent(error, '', row.queue.name);

/**
 * Sends a command for a conversation. An error is shown in the conversation if it is open, or else as a toast. again
 * repeats the action.
 */
async function act(
  live: Live,
  row: Row,
  cmd: keyof typeof NOT,
  again: (live: Live, row: Row) => unknown,
  more = {},
): Promise<{ resolve_at?: number } | false> {
  const { conv } = row;
  try {
    const ok = await live.command(cmd, { conv, ...(cmd === 'resolve' ? { after_ms: UNDO_MS } : more) });
    live.store.set({ refused: null });
    restoreFocus(); // the button that was pressed may be replaced
    return ok;
  } catch (error) {
    if ((error as Refusal).code === 'attributes_required') return (void reportRequired(live, row, error), false);
    const { said, again: use } = refusal(error);
    // The server's text speaks of the agent as of somebody else.
    const why = cmd === 'pick' && !offline(error) ? await notPicked(error, row).catch(() => undefined) : undefined;
    const text = `${t(NOT[cmd])}. ${why ?? said}`;
    const run = use && !lostRace(error) ? () => void again(live, row) : undefined;
    if (live.store.state.current === conv)
      live.store.set({ refused: { conv, words: text, again: run, cause: offline(error) } });
    else
      live.toast(`${conversationLabel(row)}: ${text}`, {
        bad: true,
        action: run && { name: t('tryAgain'), run },
        cause: offline(error),
      });
    return false;
  }
}

/**
 * Resolves a conversation. The toast offers to undo it for as long as that is possible. A server that is not upgraded
 * yet may resolve immediately, which closes a live conversation for good, so there is no undo in that case.
 * `undone` is called after an undo. Returns false if the server has refused.
 */
export async function resolveRow(live: Live, row: Row, undone?: () => void): Promise<boolean> {
  const done = await act(live, row, 'resolve', resolveRow);
  if (!done) return false;
  const run = () => void reopenRow(live, row).then((reopened) => reopened && undone?.());
  const undo = {
    action: { name: t('undo'), command: 'reopen' as const, run },
    cause: canReopen(row.conv),
  };
  live.toast(t('convResolved', { conv: conversationLabel(row) }), done.resolve_at ? undo : {});
  return true;
}

/** Sets a conversation to pending, on hold or snoozed. until is the end of a snooze, in the format of set_status. */
export async function setStatus(
  live: Live,
  row: Row,
  status: 'pending' | 'on_hold' | 'snoozed',
  until?: string,
): Promise<void> {
  const done = await act(live, row, 'set_status', () => setStatus(live, row, status, until), { status, until });
  // Reopening assigns the conversation to the agent who does it, so only its owner can undo the change.
  const own = row.owner?.id === live.session.agent.id;
  if (done)
    live.toast(`${conversationLabel(row)}: ${t(STATUS[status])}`, {
      action: own ? { name: t('undo'), command: 'reopen', run: () => void reopenRow(live, row) } : undefined,
      cause: isParked(row.conv),
    });
}

export async function returnToBot(live: Live, row: Row): Promise<void> {
  if (await act(live, row, 'set_status', returnToBot, { status: 'bot' }))
    live.toast(`${conversationLabel(row)}: ${t('statusBot')}`);
}

export async function reopenRow(live: Live, row: Row): Promise<boolean> {
  return (await act(live, row, 'reopen', reopenRow)) !== false;
}

export async function unassignRow(live: Live, row: Row): Promise<void> {
  if (await act(live, row, 'unassign', unassignRow))
    live.toast(t('backInQueue', { conv: conversationLabel(row), queue: row.queue.name }), {
      action:
        row.owner?.id === live.session.agent.id && live.session.agent.role === 'agent'
          ? { name: t('undo'), run: () => void pickRow(live, row) }
          : undefined,
    });
}

/** Ends this agent's part in a colleague's conversation. */
export async function leaveRow(live: Live, row: Row): Promise<void> {
  await act(live, row, 'leave', leaveRow);
}

export async function pickRow(live: Live, row: Row): Promise<boolean> {
  return (await act(live, row, 'pick', pickRow)) !== false;
}

/** Picks the ticket that has waited the longest, and opens it. */
export async function pickTicket(live: Live): Promise<void> {
  try {
    const { rows } = await live.connection.request('list', {
      kind: 'ticket',
      status: 'new',
      sort: 'unanswered',
    });
    const next = rows.find((r) => takes(live.store.state.queues, r));
    const row = next && (await live.view(next.conv));
    if (row && (await pickRow(live, row))) live.go(`/c/${row.number}?id=${row.conv}`, { compose: true });
  } catch (error) {
    live.toast(`${t('notPicked')}. ${refusal(error).said}`, { bad: true });
  }
}

/**
 * Mutes a conversation, or unmutes one that is muted. Muting also resolves, so that undoing it reopens what was the
 * agent's own.
 */
export async function muteRow(live: Live, row: Row): Promise<void> {
  const done = await act(live, row, row.muted ? 'unmute' : 'mute', muteRow);
  if (!done || row.muted || !mine(row, live.session.agent.id)) return;
  live.toast(t('convMuted', { conv: conversationLabel(row) }), {
    action: { name: t('undo'), command: 'reopen', run: () => void reopenRow(live, row) },
    cause: canReopen(row.conv),
  });
}
