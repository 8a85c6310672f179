import type { Named, Row } from '@parley/client';
import { type ReactNode, useEffect, useState } from 'react';
import { useNavigate } from 'react-router';
import { copyText } from '../../kit/copy';
import { clock, moment } from '../format/clock';
import { type Key, loadNamespace, t } from '../i18n';
import { command } from '../keyboard/commands';
import { CommandKeys, perform, useCommand, useTip } from '../keyboard/KeyListener';
import { useFilter } from '../lists/FilterButton';
import { heldByOther, LIVE, parked, resolved, takes, takesPart } from '../lists/groups';
import { MergeSheet } from '../merging/lazyMerging';
import { address as root } from '../root';
import { useLive, useLiveState, useNow } from '../session/context';
import type { Live } from '../session/live';
import { replyDue } from '../session/me';
import { allowsCommand } from '../session/role';
import { useCanForward } from '../side/useCanForward';
import { Icon, type IconName, iconOf } from '../ui/Icon';
import { lazySheet } from '../ui/lazyComponent';
import { loadWithRetry } from '../ui/loadWithRetry';
import { usePhone } from '../ui/mediaQuery';
import { PopItem, PopLine, PopMenu } from '../ui/PopMenu';
import { rich } from '../ui/rich';
import { Action, Sheet } from '../ui/Sheet';
import { When } from '../ui/When';
import { leaveRow, muteRow, pickRow, reopenRow, resolveRow, returnToBot, setStatus, unassignRow } from './actions';
import { typeAhead } from './composer/typeAhead';
import { InboxTag } from './InboxTag';
import { ConvLabels, loadLabels } from './properties/lazyProperties';
import { nameOf } from './rows';
import { StatusMark } from './StatusMark';

/** Loads the list of agents before the menu opens, because its first item gets the focus. */
export const loaded = () => loadWithRetry(() => loadNamespace('lists', import('./Assignees')));
export type People = Awaited<ReturnType<typeof loaded>>;

/** State of the agent menu; people is null while it is closed. */
interface Choice {
  people: People | null;
  set: (open: boolean) => void;
}

/** Actions in the "more" menu; the others have their own buttons. */
const IN_MORE = new Set([
  'transfer',
  'invite',
  'forward',
  'leave',
  'ticket',
  'label',
  'merge',
  'resolveFor',
  'unassign',
  'mute',
  'unmute',
  'ban',
  'copyLink',
  'attachments',
  'saveFile',
  'sendMail',
  'erase',
]);
/** Resolve appears where the button for taking a conversation was. An impatient second click must not hit it. */
const JUST_TAKEN_MS = 1_000;
const STATUSES = new Set(['pending', 'hold', 'snooze', 'toBot']);

/** What the statuses mean, which differ only in whom the agent waits for. */
const MEANS: Partial<Record<string, Key>> = { pending: 'pendingMeans', hold: 'onHoldMeans', snooze: 'snoozeMeans' };

const named = (id: string) => (
  <>
    {t(command(id).name)}
    {MEANS[id] && <small className="means">{t(MEANS[id])}</small>}
  </>
);

const colleagues = () => import('./Colleagues');
const SHEETS = {
  label: ConvLabels,
  snooze: lazySheet(
    'lists',
    () => import('./SnoozeSheet'),
    (m) => m.SnoozeSheet,
  ),
  transfer: lazySheet('lists', colleagues, (m) => m.TransferSheet),
  invite: lazySheet('lists', colleagues, (m) => m.InviteSheet),
  ticket: lazySheet(
    'lists',
    () => import('./TicketSheet'),
    (m) => m.TicketSheet,
  ),
  attachments: lazySheet(
    'lists',
    () => import('./TranscriptSheets'),
    (m) => m.AttachmentsSheet,
  ),
  sendMail: lazySheet(
    'lists',
    () => import('./TranscriptSheets'),
    (m) => m.SendSheet,
  ),
  merge: MergeSheet,
  mute: lazySheet(
    'lists',
    () => import('./MuteSheet'),
    (m) => m.MuteSheet,
  ),
  ban: lazySheet(
    'lists',
    () => import('../contacts/BanSheet'),
    (m) => m.BanSheet,
  ),
  erase: lazySheet(
    'privacy',
    () => import('../privacy/EraseSheet'),
    (m) => m.EraseSheet,
  ),
};

/**
 * Name, status, number, inbox and queue of the conversation, and the available actions. write focuses the reply field after
 * the agent has taken the conversation.
 */
export function Header({
  row,
  own,
  toggleCard,
  write,
}: {
  row: Row;
  own: boolean;
  toggleCard: () => void;
  write: () => void;
}) {
  const live = useLive();
  const navigate = useNavigate();
  const phone = usePhone();
  const filter = useFilter();
  const tip = useTip();
  const act = useActs(row, own, write);
  const Open = act.sheet && SHEETS[act.sheet];
  const name = nameOf(row);
  const ended = resolved(row) || row.status === 'closed';
  const self = live.session.agent.id;
  const late = own && !parked(row) && row.unanswered_since !== undefined && row.kind !== 'ticket';
  return (
    <div className="thead">
      <button
        type="button"
        className="ib back1"
        aria-label={t('backToList')}
        onClick={() => void navigate(filter.list)}
      >
        <Icon name="cleft" className="lg" />
      </button>
      <div className="ttl">
        <h1 className="cut" dir="auto" title={name}>
          {name}
        </h1>
        <div className="sub">
          <StatusMark row={row} />
          {row.verified && (
            <span className="row" style={{ gap: 4 }} title={t('verified')}>
              <Icon name="shield" className="sm t-ok" />
              <span className="opt">{t('verified')}</span>
            </span>
          )}
          {row.kind === 'ticket' && (
            <span className="cut subject" dir="auto" title={row.subject}>
              {row.subject ? t('ticketNamed', { subject: row.subject }) : t('ticket')}
            </span>
          )}
          {row.messaging && <bdi className="cut">{row.messaging.channel.name}</bdi>}
          {row.muted && <span>{t('muted')}</span>}
          {row.snoozed_until !== undefined && (
            <time className="cut opt" dateTime={new Date(row.snoozed_until).toISOString()}>
              {moment(row.snoozed_until)}
            </time>
          )}
          <span className={late ? 'opt' : ''}>#{row.number}</span>
          <span className="cut opt" dir="auto" title={row.queue.name}>
            {row.queue.name}
          </span>
          {row.owner && !own && <span className="cut">{keeper(row.owner, self, ended)}</span>}
          {ended && row.ended_at && <When at={row.ended_at} />}
          {late && <Due row={row} bare={phone} />}
          <InboxTag id={row.inbox} />
        </div>
      </div>
      <button
        type="button"
        className="ib narrow-only card-button"
        aria-label={t('customerCard')}
        aria-describedby="duplicate"
        title={tip('card', t('customerCard'))}
        onClick={toggleCard}
      >
        <Icon name="user" />
      </button>
      {phone ? (
        <PhoneActions row={row} acts={act.list} assign={act.assign} />
      ) : (
        <>
          {act.list.includes('assign') && <Assign row={row} own={own} {...act.assign} />}
          <More acts={act.list.filter((id) => IN_MORE.has(id))} />
          <More acts={act.list.filter((id) => STATUSES.has(id))} label={t('setStatus')} icon="clock" />
          {act.list.includes('resolve') && (
            <button
              type="button"
              className={act.reopen ? 'ib' : 'btn'}
              aria-label={t('resolve')}
              title={tip('resolve', t('resolve'))}
              disabled={act.busy || act.justTaken}
              onClick={act.resolve}
            >
              <Icon name="check" className={act.reopen ? '' : 'sm'} />
              {!act.reopen && t('resolve')}
            </button>
          )}
          {act.reopen && (
            <button
              type="button"
              className="btn"
              title={tip('reopen', t('reopen'))}
              disabled={act.busy}
              onClick={act.reopen}
            >
              <Icon name="refresh" className="sm" />
              {t('reopen')}
            </button>
          )}
          {act.pick && (
            <button type="button" className="btn pri" disabled={act.busy} onClick={act.pick}>
              {t(row.status === 'bot' ? 'openFromBot' : 'pick')}
            </button>
          )}
        </>
      )}
      {Open && <Open row={row} close={() => act.open(null)} />}
    </div>
  );
}

/** Returns whom the conversation is or was assigned to, such as `with Jonas`. */
function keeper({ id, name }: Named, self: string, ended: boolean): ReactNode {
  if (id === self) return t(ended ? 'wasWithYou' : 'withYou');
  return rich(t(ended ? 'wasWithName' : 'withName'), { name: <bdi>{name}</bdi> });
}

/** Time left until the answer is late, or how late it is. bare omits the frame and the policy. */
function Due({ row, bare = false }: { row: Row; bare?: boolean }) {
  const now = useNow(1_000);
  const { warn, due } = replyDue(row);
  if (due === Infinity) return null;
  const left = due - now;
  const tone = left <= 0 ? 'bad' : now >= warn ? 'warn' : '';
  const words = left > 0 ? t('dueIn', { time: clock(left) }) : t('lateBy', { time: clock(-left) });
  const icon = <Icon name={tone === 'bad' ? 'oct' : 'clock'} className={bare ? '' : 'sm'} />;
  if (bare)
    return (
      <span className={`row num ${tone ? `t-${tone}` : ''}`} style={{ gap: 3 }}>
        {icon}
        {words}
      </span>
    );
  return (
    <span className={`chip num ${tone}`} title={t('dueMeans', { time: clock(due - row.unanswered_since!) })}>
      {icon}
      {words}
      {row.policy && (
        <bdi className="cut" style={{ maxWidth: 120 }} title={row.policy}>
          · {row.policy}
        </bdi>
      )}
    </span>
  );
}

function Assign({ row, own, people, set }: { row: Row; own: boolean } & Choice) {
  const live = useLive();
  const tip = useTip();
  const open = people !== null;
  const giveBack = own && (
    <>
      <PopLine />
      <PopItem left={<Icon name="stNew" />} onClick={() => (set(false), void unassignRow(live, row))}>
        {t('giveBackTo', { queue: row.queue.name })}
      </PopItem>
    </>
  );
  return (
    <PopMenu
      open={open}
      setOpen={set}
      label={t('assignTo')}
      end
      width={348}
      header={<div className="pmenu-label">{t('assignTo')}</div>}
      target={
        <button
          type="button"
          className="ib"
          aria-label={t('assign')}
          title={tip('assign', t('assign'))}
          aria-haspopup="menu"
          aria-expanded={open}
          onClick={() => set(!open)}
        >
          <Icon name="swap" />
        </button>
      }
    >
      {people && <people.Assignees row={row} close={() => set(false)} below={giveBack} />}
    </PopMenu>
  );
}

function More({ acts, label = t('more'), icon = 'dots' }: { acts: string[]; label?: string; icon?: IconName }) {
  const [open, setOpen] = useState(false);
  if (acts.length === 0) return null;
  return (
    <PopMenu
      open={open}
      setOpen={setOpen}
      label={label}
      end
      width={acts.some((id) => MEANS[id]) ? 280 : 220}
      target={
        <button
          type="button"
          className="ib"
          aria-label={label}
          title={label}
          aria-haspopup="menu"
          aria-expanded={open}
          onClick={() => setOpen(!open)}
        >
          <Icon name={icon} className={icon === 'dots' ? 'fat' : ''} />
        </button>
      }
    >
      {acts.map((id) => (
        <PopItem
          key={id}
          left={<Icon name={iconOf(command(id).icon)} />}
          right={<CommandKeys id={id} />}
          onClick={() => (setOpen(false), void perform(id))}
        >
          {named(id)}
        </PopItem>
      ))}
    </PopMenu>
  );
}

/** The actions of the desktop header, in a sheet for phones. */
function PhoneActions({ row, acts, assign }: { row: Row; acts: string[]; assign: Choice }) {
  const [open, setOpen] = useState(false);
  const close = () => setOpen(false);
  // The commands belong to the page, not to the sheet, so they run after the sheet has closed.
  const run = (id: string) => () => (close(), void requestAnimationFrame(() => perform(id)));
  return (
    <>
      <button
        type="button"
        className="ib"
        aria-label={t('actions')}
        aria-haspopup="dialog"
        onClick={() => setOpen(true)}
      >
        <Icon name="dots" className="lg fat" />
      </button>
      {open && (
        <Sheet label={t('actions')} close={close} className="below">
          <h2 className="cut" dir="auto">
            #{row.number}, {nameOf(row)}
          </h2>
          <ul className="actions">
            {acts.map((id) => (
              <Action key={id} icon={iconOf(command(id).icon)} run={run(id)}>
                {named(id)}
              </Action>
            ))}
          </ul>
        </Sheet>
      )}
      {assign.people && (
        <Sheet label={t('assignTo')} close={() => assign.set(false)} className="below">
          <h2>{t('assignNumberTo', { number: row.number })}</h2>
          <div role="menu" aria-label={t('assignTo')}>
            <assign.people.Assignees row={row} close={() => assign.set(false)} />
          </div>
        </Sheet>
      )}
    </>
  );
}

/** Registers the commands that are currently available and returns them for the menus. */
function useActs(row: Row, own: boolean, write: () => void) {
  const live = useLive();
  const [busy, setBusy] = useState(false);
  const [justTaken, setJustTaken] = useState(false);
  const [open, setOpen] = useState<People | null>(null);
  const choose = (on: boolean) => void (on ? loaded().then(setOpen) : setOpen(null));
  useEffect(() => void loadLabels(), []);
  const [sheet, setSheet] = useState<keyof typeof SHEETS | null>(null);
  const run = (what: (live: Live, row: Row) => Promise<unknown>) => () => {
    if (busy) return;
    setBusy(true);
    void what(live, row).finally(() => setBusy(false));
  };
  // The button that was pressed disappears along with the focus, so the focus moves to the reply field.
  const take = (what: typeof pickRow) =>
    run(async () => {
      const ahead = what === pickRow ? typeAhead(live, row.conv) : undefined;
      if (!(await what(live, row))) return ahead?.fails();
      setJustTaken(true);
      setTimeout(() => setJustTaken(false), JUST_TAKEN_MS);
      ahead?.opens();
      write();
    });
  const copy = () => {
    const address = `${root()}/c/${row.number}`;
    void copyText(address).then(
      () => live.toast(t('linkCopied')),
      () => live.toast(t('linkNotCopied'), { bad: true }),
    );
  };
  const leads = live.session.agent.role !== 'agent';
  const may = useLiveState((s) => takes(s.queues, row));
  const held = row.owner !== undefined && LIVE.has(row.status) && !resolved(row);
  const kept = row.owner?.id === live.session.agent.id; // also a resolved or parked one
  const partakes = takesPart(row, live.session.agent.id);
  const parks = own || (leads && held && may);
  const handles = !row.deleted_at && (own || leads || may);
  const hasBot = useLiveState((s) => s.properties?.botInboxes?.includes(row.inbox));
  const ownerless = row.status === 'new' || row.status === 'bot';
  const canForward = useCanForward(row.conv);
  const acts = {
    resolve: own ? run(resolveRow) : null,
    reopen:
      (resolved(row) && !heldByOther(row, live.session.agent) && (may || row.resolve_at !== undefined)) ||
      (parked(row) && (parks || (!row.owner && may)))
        ? take(reopenRow)
        : null,
    pending: parks && row.status !== 'pending' ? run(() => setStatus(live, row, 'pending')) : null,
    hold: parks && row.status !== 'on_hold' ? run(() => setStatus(live, row, 'on_hold')) : null,
    snooze: parks ? () => setSheet('snooze') : null,
    toBot: parks && hasBot && row.kind !== 'ticket' ? run(returnToBot) : null,
    label: handles ? () => setSheet('label') : null,
    take: ownerless && may ? take(pickRow) : null,
    assign:
      row.status !== 'closed' && !heldByOther(row, live.session.agent) && (leads || kept || may)
        ? () => choose(true)
        : null,
    transfer: own || (leads && held) || (row.status === 'new' && may) ? () => setSheet('transfer') : null,
    invite: own || partakes || (leads && held) ? () => setSheet('invite') : null,
    forward: canForward ? () => live.store.set({ forwarding: { conv: row.conv } }) : null,
    leave: partakes ? run(leaveRow) : null,
    ticket: handles ? () => setSheet('ticket') : null,
    // It has no keyboard shortcut, so that somebody who is only reading cannot trigger it by accident.
    resolveFor: leads && !own && (held || ownerless) ? run(resolveRow) : null,
    takeOver:
      leads && !own && held && may
        ? () => void loaded().then((p) => p.assignTo(live, row, live.session.agent, write))
        : null,
    unassign: own || (leads && held) || (row.status === 'bot' && may) ? run(unassignRow) : null,
    merge: handles && row.status !== 'closed' ? () => setSheet('merge') : null,
    mute: (leads || kept) && !row.muted && row.status !== 'closed' ? () => setSheet('mute') : null,
    unmute: (leads || kept) && row.muted ? run(muteRow) : null,
    ban: leads || kept ? () => setSheet('ban') : null,
    copyLink: copy,
    attachments: () => setSheet('attachments'),
    saveFile: () =>
      void loadWithRetry(() => loadNamespace('lists', import('./TranscriptSheets'))).then((m) =>
        m.saveConversation(live, row),
      ),
    sendMail: handles ? () => setSheet('sendMail') : null,
    erase: leads ? () => setSheet('erase') : null,
  };
  for (const id of Object.keys(acts)) if (!allowsCommand(id)) Object.assign(acts, { [id]: null });
  // oxlint-disable-next-line react/rules-of-hooks -- every action has an entry, so each render calls the same hooks
  for (const [id, can] of Object.entries(acts)) useCommand(id, can);
  const list = Object.entries(acts)
    .filter(([, can]) => can !== null)
    .map(([id]) => id);
  return {
    busy,
    justTaken,
    list,
    assign: { people: open, set: choose },
    sheet,
    open: setSheet,
    resolve: run(resolveRow),
    reopen: acts.reopen,
    pick: acts.take,
  };
}
