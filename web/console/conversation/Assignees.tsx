import type { Named, Refusal, Row } from '@parley/client';
import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react';
import { compareNames } from '../format/names';
import { t as main } from '../i18n';
import { asRead } from '../lists/bulk/bulk';
import { mine, owns, parked, resolved } from '../lists/groups';
import { type Key, t } from '../lists/locales';
import { offline } from '../session/causes';
import { useLive, useLiveState } from '../session/context';
import type { Live } from '../session/live';
import { absence, type AgentView, presenceGlyph, presenceWord } from '../session/me';
import type { State } from '../session/store';
import { useAgents, useAgentStates, usePartial } from '../session/useAgents';
import { Avatar } from '../ui/Avatar';
import { FindAgent } from '../ui/FindAgent';
import { PopItem } from '../ui/PopMenu';
import { Slots } from '../ui/Slots';
import { lostRace, unassignRow } from './actions';
import { assignRefusal } from './assignRefusal';
import { assignable, type Obstacle, obstacle, overLimit } from './obstacle';
import { conversationLabel } from './rows';

/**
 * Assigns a conversation to an agent and reports the result. then runs after success. forced assigns it even if the
 * agent's limit is exceeded, which only supervisors may do.
 */
export async function assignTo(live: Live, row: Row, agent: Named, then = () => {}, forced = false): Promise<void> {
  const self = live.session.agent.id;
  try {
    await live.command('assign', { ...asRead(row), agent: agent.id, ...(forced ? { forced } : {}) });
    live.toast(
      agent.id === self
        ? t('assignedToYou', { conv: conversationLabel(row) })
        : t('assignedTo', { conv: conversationLabel(row), name: agent.name }),
      {
        action: leads(live)
          ? { name: t('undo'), command: 'reopen', run: () => void undo(live, row, agent) }
          : undefined,
        cause: leads(live) ? ({ rows }) => rows.get(row.conv)?.owner?.id === agent.id : undefined,
      },
    );
    then();
  } catch (error) {
    // If the agent is at the limit, supervisors can confirm that they want to exceed it. An agent who wants to give the
    // conversation away can return it to the queue instead.
    const action =
      !forced && leads(live) && (error as Refusal).code === 'full'
        ? { name: t('assignAnyway'), run: () => void assignTo(live, row, agent, then, true) }
        : mine(row, self) && !lostRace(error)
          ? { name: t('giveBackTo', { queue: row.queue.name }), run: () => void unassignRow(live, row) }
          : undefined;
    // The message belongs to this conversation. It disappears when another one is opened, where its button could be
    // misunderstood.
    const { current } = live.store.state;
    const cause = offline(error) ?? ((s: State) => s.current === current);
    live.toast(
      `${conversationLabel(row)}: ${assignRefusal(error, agent.id === self ? '' : agent.name, row.queue.name)}`,
      {
        bad: true,
        action,
        cause,
      },
    );
  }
}

/**
 * Reports whether the agent is a supervisor or administrator. Only they can undo an assignment, because that takes
 * the conversation from its new owner.
 */
export const leads = (live: Live) => live.session.agent.role !== 'agent';

/**
 * Returns a conversation to its previous agent, or to its queue, unless somebody else has taken it. The row is the one
 * from before the assignment.
 */
export function takeBack(live: Live, { conv, owner }: Row, from: Named): Promise<unknown> {
  const given = { conv, expect_owner: from.id };
  return owner ? live.command('assign', { ...given, agent: owner.id, forced: true }) : live.command('unassign', given);
}

async function undo(live: Live, row: Row, from: Named): Promise<void> {
  const { owner, queue } = row;
  try {
    await takeBack(live, row, from);
    live.toast(
      owner
        ? t('backWith', { conv: conversationLabel(row), name: owner.name })
        : t('backInQueue', { conv: conversationLabel(row), queue: queue.name }),
    );
  } catch (error) {
    live.toast(assignRefusal(error, owner?.name ?? '', queue.name), { bad: true });
  }
}

/** The menu lists at most so many members. Its search finds the others. */
const MEMBERS_MOST = 200;

/** Whether the agent has to be there. A parked or resolved conversation can be assigned to an absent one. */
const needsPresence = (rows: Giving['rows']) => rows.some((r) => r.status !== 'resolved' && !parked(r));

/** The alternative to assigning the conversation. */
interface Stay {
  words: string;
  run: () => void;
}

/** Returns the alternative: the conversation stays where it is, or returns to its queue if it is the agent's own. */
function stay(live: Live, row: Row, close: () => void): Stay {
  const self = live.session.agent.id;
  if (row.status === 'open' && row.owner && row.owner.id !== self)
    return { words: t('leaveWith', { name: row.owner.name }), run: close };
  if (row.status === 'resolved') return { words: t('leaveAsIs'), run: close };
  if (mine(row, self))
    return { words: t('giveBackTo', { queue: row.queue.name }), run: () => (close(), void unassignRow(live, row)) };
  return { words: t('leaveIn', { queue: row.queue.name }), run: close };
}

/** The agents to whom a conversation can be assigned. close closes the menu or sheet that contains them. */
export function Assignees({ row, close, below }: { row: Row; close: () => void; below?: ReactNode }) {
  const live = useLive();
  return (
    <AgentList
      rows={[row]}
      choose={(a, forced) => (close(), void assignTo(live, row, a, () => {}, forced))}
      instead={stay(live, row, close)}
      below={below}
    />
  );
}

interface Giving {
  /** The conversations to assign. */
  rows: readonly Pick<Row, 'status' | 'owner' | 'kind' | 'resolve_at' | 'queue'>[];
  /** Called with the chosen agent; forced is true if the agent's limit may be exceeded. */
  choose: (agent: Named, forced: boolean) => void;
  /** The alternative offered if the agent would not notice the conversation. */
  instead: Stay;
  /** Further entries under the agents. The confirmation does not show them. */
  below?: ReactNode;
}

/** The agents who can get the conversations. Choosing one who is on a break, not accepting or at the limit asks for confirmation first. */
export function AgentList({ rows, choose, instead, below }: Giving) {
  const [asked, setAsked] = useState<{ agent: Named; why: Obstacle } | null>(null);
  useAgentStates(asked ? [asked.agent] : []);
  if (asked) return <Ask {...asked} rows={rows} instead={instead} choose={choose} back={() => setAsked(null)} />;
  return (
    <>
      <Everybody
        rows={rows}
        choose={(agent, why) => (why === null ? choose(agent, false) : setAsked({ agent, why }))}
      />
      {below}
    </>
  );
}

/** Sorts agents with free capacity first, then those at their limit, then those who are not accepting. */
function rank(of: AgentView | undefined): number {
  return of?.presence !== 'accepting' || !of.connected ? 2 : of.workload < of.limit ? 0 : 1;
}

/** Returns the chats and the tickets for which an agent needs capacity: neither resolved ones nor the agent's own. */
function needs(rows: Giving['rows'], agent: string): [chats: number, tickets: number] {
  const more = rows.filter((r) => !resolved(r) && !owns(r, agent));
  const tickets = more.filter((r) => r.kind === 'ticket').length;
  return [more.length - tickets, tickets];
}

/**
 * The members of the queues with their presence and workload. choose receives the reason why an agent would not notice
 * the conversation, or null.
 */
function Everybody({ rows, choose }: { rows: Giving['rows']; choose: (agent: Named, why: Obstacle | null) => void }) {
  const live = useLive();
  const holder = rows.length === 1 && rows[0]!.status === 'open' ? rows[0]!.owner?.id : undefined;
  const members = useLiveState((s) => s.properties?.members);
  const queues = [...new Set(rows.map((r) => r.queue.id))];
  const among = { can_reply: true, ...(queues.every((queue) => members?.[queue]) && { queues }) };
  const people = useAgents({ ...among, limit: MEMBERS_MOST });
  const candidates = people.agents.filter((a) => a.id === holder || assignable(members, a.id, queues));
  const [searches, setSearches] = useState(false);
  // Chosen before the agent's state had arrived, which decides whether to ask.
  const [early, setEarly] = useState<Named | null>(null);
  const agents = useAgentStates(people.loaded ? [...(early ? [early] : []), ...candidates] : []);
  const partial = usePartial();
  // On the wall, the states of some agents are there before the others.
  const onWall = useLiveState((s) => s.wall !== null);
  const hasState = (a: Named) => agents !== null && (!(partial || onWall) || agents.has(a.id));
  const self = live.session.agent;
  // The order is fixed when the list opens, so that no entry moves under the pointer.
  const then = useRef(agents);
  if (agents) then.current = new Map([...agents, ...(then.current ?? [])]);
  const place = (a: Named) => (a.id === self.id ? -1 : then.current ? rank(then.current.get(a.id)) : 0);
  const present = needsPresence(rows);
  const away = (view: AgentView | undefined) => present && view && absence(view);
  const list = candidates
    .filter((a) => a.id === holder || away(then.current?.get(a.id)) !== 'offline')
    .sort((a, b) => place(a) - place(b) || compareNames(a.name, b.name));
  const box = useRef<HTMLDivElement>(null);
  const known = agents !== null;
  const complete = candidates.every(hasState);
  const pick = (a: Named) => {
    const view = agents?.get(a.id);
    if (!view || a.id === self.id) return choose(a, null);
    // An agent cannot exceed the limit, so the limit alone is no question.
    choose(a, leads(live) ? obstacle(view, ...needs(rows, a.id)) : obstacle(view, 0));
  };
  const ready = early && hasState(early) ? early : null;
  const pickEarlyChoice = useEffectEvent(() => {
    if (ready) pick(ready);
  });
  useEffect(() => pickEarlyChoice(), [ready]);
  useEffect(() => {
    // The focus was on the first entry before the order was known, or was lost with the confirmation.
    const at = document.activeElement;
    if (known && (at === document.body || box.current?.contains(at)))
      box.current?.querySelector<HTMLElement>('button:not(:disabled)')?.focus();
  }, [known, complete, members]);
  return (
    <>
      {partial && <PopItem onClick={() => setSearches(true)}>{main('findAgent')}…</PopItem>}
      {searches && <FindAgent among={among} choose={setEarly} close={() => setSearches(false)} />}
      <div role="group" aria-label={t('agents')} tabIndex={0} ref={box} style={{ maxHeight: 320, overflow: 'auto' }}>
        {list.map((a) => {
          const view = agents?.get(a.id);
          const presence = view?.connected === false ? 'offline' : view?.presence;
          return (
            <PopItem
              key={a.id}
              disabled={holder === a.id || away(view) === 'offline' || away(view) === 'call'}
              left={<Avatar id={a.id} name={a.name} size={24} glyph={presence && presenceGlyph(presence)} />}
              right={
                holder === a.id ? (
                  <span className="meta">{t('hasIt')}</span>
                ) : view ? (
                  <>
                    <span className="meta">{presence === 'accepting' ? '' : presenceWord(presence!, view.reason)}</span>
                    <Slots used={view.workload} offered={0} limit={view.limit} />
                  </>
                ) : undefined
              }
              onClick={() => (hasState(a) ? pick(a) : setEarly(a))}
            >
              {a.id === self.id ? t('nameYou', { name: a.name }) : <bdi>{a.name}</bdi>}
            </PopItem>
          );
        })}
        {people.loaded && !people.more && list.every((a) => a.id === holder) && (
          <div className="pmenu-label">{t('nobodyToAssign')}</div>
        )}
      </div>
    </>
  );
}

const ASKS: Record<Obstacle, Key> = {
  offline: 'agentOffline',
  call: 'agentOnCall',
  break: 'agentOnBreak',
  not_accepting: 'agentNotAccepting',
  full: 'agentFull',
};

/**
 * Asks for confirmation before assigning to an agent who does not expect a conversation. The server refuses agents
 * who are offline or on a call, so for them there is no such button. Only supervisors have it for an agent who is full.
 */
function Ask({
  agent,
  why,
  rows,
  instead,
  choose,
  back,
}: {
  agent: Named;
  why: Obstacle;
  rows: Giving['rows'];
  instead: Stay;
  choose: Giving['choose'];
  back: () => void;
}) {
  const live = useLive();
  const reachable = !needsPresence(rows) || (why !== 'offline' && why !== 'call');
  const box = useRef<HTMLDivElement>(null);
  // The item that was pressed has disappeared along with the focus.
  useEffect(() => box.current?.querySelector('button')?.focus(), []);
  const view = useLiveState((s) => s.agents?.get(agent.id));
  const free = view ? Math.max(0, view.limit - view.workload) : Infinity;
  const [n, tickets] = needs(rows, agent.id);
  // This follows the agent's state while the question is open. Of several conversations, some may still fit.
  const full = why === 'full' || (rows.length === 1 && view !== undefined && overLimit(view, n, tickets));
  const slots = n > 1 && n > free && t('slotsForSome', { free, n });
  const few = why === 'full' && free > 0 && slots;
  const asks = few || t(ASKS[why], { name: agent.name });
  return (
    <div role="group" aria-label={asks} ref={box}>
      <div className="pmenu-label">{asks}</div>
      {!few && slots && <div className="pmenu-label">{slots}</div>}
      {reachable && full && why !== 'full' && <div className="pmenu-label">{t('agentFull', { name: agent.name })}</div>}
      <PopItem onClick={instead.run}>{instead.words}</PopItem>
      {reachable && (!full || leads(live)) && (
        <PopItem onClick={() => choose(agent, full)}>
          {full ? t('assignAnyway') : t('assignToName', { name: agent.name })}
        </PopItem>
      )}
      <PopItem onClick={back}>{t('somebodyElse')}</PopItem>
    </div>
  );
}
