import { type ReactNode, useRef, useState } from 'react';
import { Link, useNavigate, useSearchParams } from 'react-router';
import { pickRow } from '../conversation/actions';
import { loaded, type People } from '../conversation/Header';
import { useMailState } from '../conversation/SendNow';
import { clock } from '../format/clock';
import { convPath } from '../lists/buckets';
import { takes } from '../lists/groups';
import type { ListQuery, ListRow } from '../lists/listTypes';
import { useStableRows } from '../lists/useStableRows';
import { useLive, useLiveState } from '../session/context';
import { errorText } from '../session/errorText';
import type { QueueView } from '../session/me';
import { allows, allowsAdministrator } from '../session/role';
import { useSubscription } from '../session/useSubscription';
import { MoveAll, SetState } from '../supervise/lazyState';
import { Icon, iconOf } from '../ui/Icon';
import { usePaged } from '../ui/Pager';
import { Skeleton } from '../ui/Placeholders';
import { PopMenu } from '../ui/PopMenu';
import { rich } from '../ui/rich';
import { type Alert, type Hint, hints, type Unattended, unattended } from './alerts';
import { sumOf } from './backlog';
import { listLink } from './links';
import { t } from './locales';
import { mailAlerts } from './mailAlerts';
import { outgoingAlerts } from './outgoingAlerts';
import type { WallState } from './tiles';
import { unseenAlerts } from './unseenAlerts';
import { useAssignedChats } from './useAssignedChats';
import { useRows } from './useRows';
import { presenceLink, showsConversation } from './useScope';
import { statesOf, useAlsoWatched } from './useWallAgents';

const WAITING: ListQuery = { sort: 'unanswered', kind: 'live', status: 'new' };
const TICKETS: ListQuery = { sort: 'unanswered', kind: 'ticket', ended: false };
/** Tickets get old within a day, so their list does not need to follow each message. */
const SLOW = { pauseMs: 15_000 };

/** Old tickets that are named; a link leads to the others. */
const TICKETS_MOST = 5;
/** Entries of a page. */
const PAGE = 30;

/**
 * Breached conversations, metrics beyond their thresholds, problems with access, sending and e-mail, which no tile
 * shows, then other conversations that need action, then queues and agents. `due` has the conversations with the least
 * time left.
 */
export function AlertList({ state, due }: { state: WallState; due: readonly ListRow[] }) {
  const { queues, summary, scope, inbox, exceeded, access, backlog, now } = state;
  const chats = useRows({ ...WAITING, inbox });
  const assigned = useAssignedChats(inbox);
  const tickets = useRows({ ...TICKETS, inbox }, SLOW);
  // The supervisor of a team gets its conversations in other queues only with this filter.
  const ofTeam = useRows(scope?.team ? { sort: 'unanswered', ended: false, team: scope.team, inbox } : null, SLOW);
  const administrator = allowsAdministrator('config.edit');
  const [held, hold] = useState(false);
  const shown = useRef<Unattended[]>([]);
  const hinted = useRef<Hint[]>([]);
  const figuresShown = useRef(exceeded);
  if (!held) figuresShown.current = exceeded;
  const mailNow = useMailState({ inbox, queues: scope?.queues });
  const mailShown = useRef(mailNow);
  if (!held) mailShown.current = mailNow;
  const delays = useSubscription('outgoing_delays', allows('queue.manage') ? {} : null).value?.delays;
  const delaysShown = useRef(delays);
  if (!held) delaysShown.current = delays;
  const unseen = useSubscription('unseen_queues', administrator ? {} : null).value?.queues;
  const unseenShown = useRef(unseen);
  if (!held) unseenShown.current = unseen;
  const agents = useLiveState((s) => s.agents);
  const [search] = useSearchParams();
  if (!held) hinted.current = hints(queues, statesOf(summary.alerts, agents), (p) => presenceLink(search, p));
  const listed = [...[ofTeam, tickets, assigned, chats].flatMap((list) => list.value?.rows ?? []), ...due];
  const inScope = [...new Map(listed.map((r) => [r.conv, r])).values()].filter((r) => showsConversation(scope, r));
  const owners = inScope.flatMap((r) => (r.owner && r.unanswered_since !== undefined ? r.owner.id : []));
  useAlsoWatched([...owners, ...assigned.owners]);
  if (!held) shown.current = unattended(inScope, queues, statesOf(owners, agents), now);
  const old = shown.current.filter((of) => of.row.kind === 'ticket' && !of.breached);
  const rest = new Set(old.slice(TICKETS_MOST));
  const late = shown.current.filter((of) => !rest.has(of));
  const others = hinted.current;
  const figures = figuresShown.current;
  const problems = [
    ...unseenAlerts(unseenShown.current ?? []),
    ...outgoingAlerts(delaysShown.current ?? [], { inbox, queues: scope?.queues }),
    ...mailAlerts(mailShown.current, scope, administrator),
  ];
  const hands = useStableRows(hold, [...figures, ...problems, ...late, ...others].map((of) => of.key).join());
  const unnamed = summary.more_alerts ?? 0;
  // The lists have only their first pages, and the wall of a team leaves out what other agents have.
  const unlisted = held || !backlog ? 0 : Math.max(0, sumOf(backlog).overdue - late.filter((of) => of.breached).length);
  const urgent =
    unnamed + unlisted + figures.length + late.length + problems.length + others.filter((of) => of.tone !== '').length;
  const hint = (of: Hint) => (
    <Line key={of.key} need={of} now={now}>
      <Link className="btn sm" to={of.to}>
        {of.act}
        <span className="vh">: {of.about}</span>
      </Link>
      {of.agent && allows('agent.supervise') && <SetState of={of.agent} />}
      {of.move && allows('conversation.assign') && <MoveAll from={of.move} name={of.about} />}
    </Line>
  );
  const listOf = (row: ListRow) => (row.kind === 'ticket' ? tickets : row.status === 'new' ? chats : assigned);
  const conversation = (of: Unattended) => (
    <Line key={of.key} need={of} now={now} to={convPath(of.row.number, undefined, undefined, of.row.conv)}>
      <Acts of={of} queues={queues} done={listOf(of.row).refresh} />
    </Line>
  );
  const lines = [
    ...late.filter((of) => of.breached).map(conversation),
    ...(unlisted > 0
      ? [
          <li key="breached">
            <span className="gl bad">
              <Icon name="oct" />
            </span>
            <p>{t('moreBreached', { n: unlisted })}</p>
            <span className="acts meta">
              <Link className="btn sm" to={listLink('breached', { inbox })}>
                {t('showBreached')}
              </Link>
            </span>
          </li>,
        ]
      : []),
    ...figures.map(hint),
    ...problems.map((of) => (
      <Line key={of.key} need={of} now={now} to={of.to}>
        {of.act}
      </Line>
    )),
    ...late.filter((of) => !of.breached).map(conversation),
    ...(rest.size > 0
      ? [
          <li key="tickets">
            <span className="gl warn">
              <Icon name="note" />
            </span>
            <p>{t('moreOldTickets')}</p>
            <span className="acts meta">
              <Link className="btn sm" to={listLink('tickets', { inbox })}>
                {t('showTickets')}
              </Link>
            </span>
          </li>,
        ]
      : []),
    ...others.map(hint),
    ...(unnamed > 0
      ? [
          <li key="agents">
            <span className="gl warn">
              <Icon name="user" />
            </span>
            <p>{t('moreAgentAlerts', { n: unnamed })}</p>
          </li>,
        ]
      : []),
  ];
  const page = usePaged(lines, PAGE, t('needsYou'));
  return (
    <section className="card feed" aria-labelledby="wf">
      <div className="hd2">
        <h2 id="wf" className="grow">
          {t('needsYou')}
          {urgent > 0 && (
            <span className="count" style={{ marginInlineStart: 8 }}>
              {urgent}
            </span>
          )}
        </h2>
        {page.pager}
      </div>
      {lines.length === 0 ? (
        (chats.value || chats.error) && !assigned.isLoading && (backlog || state.backlogFailed) ? (
          <p className="meta" style={{ padding: 16 }}>
            {t(
              state.backlogFailed
                ? 'breachesUnknown'
                : access === 'all'
                  ? 'nothingNeedsYou'
                  : 'nothingReadableNeedsYou',
            )}
          </p>
        ) : (
          <Skeleton rows={2} height={60} />
        )
      ) : (
        <ol {...hands}>{page.shown}</ol>
      )}
    </section>
  );
}

/** One entry, with the link to its conversation and what can be done about it. */
export function Line({ need, now, to, children }: { need: Alert; now: number; to?: string; children: ReactNode }) {
  const name = (
    <b>
      <bdi>{need.about}</bdi>
    </b>
  );
  return (
    <li data-conv={need.key}>
      <span className={`gl ${need.tone}`}>
        <Icon name={iconOf(need.icon)} />
      </span>
      <p>
        {rich(need.words, { name: to ? <Link to={to}>{name}</Link> : name })}
        {need.breached && (
          <>
            {' '}
            <span className="chip bad">
              <bdi>{need.breached}</bdi>
            </span>
          </>
        )}
      </p>
      {need.since !== undefined && (
        <span className="meta num">{t(need.lasts ? 'waitedSoFar' : 'ago', { time: clock(now - need.since) })}</span>
      )}
      <span className="acts meta">{children}</span>
    </li>
  );
}

/** Buttons to answer a conversation or to assign it to somebody. */
function Acts({
  of: {
    row: { conv, number, status, owner, queue },
    about,
  },
  queues,
  done,
}: {
  of: Unattended;
  queues: readonly QueueView[];
  done: () => void;
}) {
  const live = useLive();
  const navigate = useNavigate();
  const [people, setPeople] = useState<People | null>(null);
  const [busy, setBusy] = useState(false);
  const self = live.session.agent;
  const may = takes(queues, { queue, status });
  const write = () => void navigate(convPath(number, undefined, undefined, conv), { state: { compose: true } });
  /**
   * Loads the conversation first, because the list does not contain everything needed to assign it and may be some
   * seconds old.
   */
  const run = (what: (people: People) => unknown) => async () => {
    setBusy(true);
    try {
      const [loadedPeople] = await Promise.all([loaded(), live.view(conv)]);
      await what(loadedPeople);
    } catch (error) {
      live.toast(errorText(error), { bad: true });
    }
    setBusy(false);
    done();
  };
  const row = () => live.store.state.rows.get(conv)!;
  const take = run(async (p) =>
    status === 'new' ? (await pickRow(live, row())) && write() : p.assignTo(live, row(), self, write),
  );
  const what = <span className="vh">: {about}</span>;
  return (
    <>
      {owner?.id === self.id ? (
        <button type="button" className="btn sm" onClick={write}>
          {t('reply')}
          {what}
        </button>
      ) : (
        may &&
        (status === 'new' || self.role !== 'agent') && (
          <button type="button" className="btn sm" disabled={busy} onClick={() => void take()}>
            {t(status === 'new' ? 'pick' : 'takeOver')}
            {what}
          </button>
        )
      )}
      {allows('conversation.assign') && (
        <PopMenu
          open={people !== null}
          setOpen={(open) => open || setPeople(null)}
          label={t('assignTo')}
          end
          width={348}
          header={<div className="pmenu-label">{t('assignTo')}</div>}
          target={
            <button
              type="button"
              className="btn sm"
              // A disabled button would lose the focus, and the menu could not return it.
              aria-disabled={busy}
              aria-haspopup="menu"
              aria-expanded={people !== null}
              onClick={() => void (people ? setPeople(null) : busy || run(setPeople)())}
            >
              {t('assign')}
              {what}
            </button>
          }
        >
          {people && <people.Assignees row={row()} close={() => setPeople(null)} />}
        </PopMenu>
      )}
    </>
  );
}
