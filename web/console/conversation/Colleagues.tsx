import type { Named, Refusal, Row } from '@parley/client';
import { type KeyboardEvent, type ReactNode, Suspense, useRef, useState } from 'react';
import { SummaryButton, useAssisted } from '../assistant/lazyAssistant';
import { compareNames } from '../format/names';
import { fold } from '../format/text';
import { ANYWAY, asRead } from '../lists/bulk/bulk';
import { asked, questionWords } from '../lists/groups';
import { t } from '../lists/locales';
import { useLive, useLiveState } from '../session/context';
import { errorText, refusal } from '../session/errorText';
import type { Live } from '../session/live';
import { type AgentView, presenceGlyph, presenceWord } from '../session/me';
import { allows } from '../session/role';
import { useAgents, useAgentStates } from '../session/useAgents';
import { useActiveQueues } from '../session/useQueues';
import { Avatar } from '../ui/Avatar';
import { Icon } from '../ui/Icon';
import { rich } from '../ui/rich';
import { Sheet, SheetTitle } from '../ui/Sheet';
import { Slots } from '../ui/Slots';
import { Colleagues as Mentionable, useMention } from './composer/useMention';
import { withIds } from './mentions';
import { MentionedReaders, NewReaders, MentionHints } from './NewReaders';
import { conversationLabel } from './rows';

/** More names than anybody reads; the others are found by name. */
const MOST = 50;

interface Target extends Named {
  kind: 'agent' | 'queue';
}

interface Props {
  row: Row;
  close: () => void;
}

export const TransferSheet = (props: Props) => <Choose {...props} invites={false} />;
export const InviteSheet = (props: Props) => <Choose {...props} invites />;

/** Chooses the agent or the queue that gets the conversation, or the agent who is invited, with a note. */
function Choose({ row, close, invites }: Props & { invites: boolean }) {
  const live = useLive();
  const active = useActiveQueues();
  const assisted = useAssisted();
  const [search, setSearch] = useState('');
  const [note, setNote] = useState('');
  const noteBox = useRef<HTMLTextAreaElement>(null);
  const mention = useMention(noteBox, { text: note, change: setNote }, true);
  const [chosen, setChosen] = useState<Target | null>(null);
  const [error, setError] = useState<Refusal | null>(null);
  const [busy, setBusy] = useState(false);

  const found = <T extends Named>(all: readonly T[]) => all.filter((x) => fold(x.name).includes(fold(search.trim())));
  const taken = new Set([
    live.session.agent.id,
    row.owner?.id,
    ...(row.participants ?? []).map((a) => a.id),
    ...(row.invited ?? []).map((i) => i.agent.id),
  ]);
  const known = useAgents({ text: search.trim(), can_reply: true });
  const others = found(known.agents.filter((a) => !taken.has(a.id)));
  const agents = useAgentStates(others);
  // The order is fixed when the list opens, so that no entry moves under the pointer.
  const then = useRef(agents);
  then.current ??= agents;
  const people = others.toSorted(
    (a, b) => away(then.current?.get(a.id)) - away(then.current?.get(b.id)) || compareNames(a.name, b.name),
  );
  const queues = invites ? [] : found(active.filter((q) => q.id !== row.queue.id));
  const choose = (target: Target) => (setChosen(target), setError(null));
  // Enter chooses the only one that is left, and sends after that.
  const enter = (e: KeyboardEvent) => {
    const [only, more] = [
      ...people.map((a) => ({ ...a, kind: 'agent' as const })),
      ...queues.map((q) => ({ ...q, kind: 'queue' as const })),
    ];
    if (e.key !== 'Enter' || !only || more || only.id === chosen?.id) return;
    e.preventDefault();
    if (known.loaded) choose(only);
  };
  const send = (anyway: boolean) => {
    if (!chosen || busy) return;
    setBusy(true);
    ask(live, row, chosen, invites, note.trim(), anyway).then(close, (e: Refusal) => (setBusy(false), setError(e)));
  };
  const title = invites ? t('inviteWhom') : t('cmdTransfer');
  return (
    <Sheet label={title} close={close} className="below">
      <form className="colleagues" onSubmit={(e) => (e.preventDefault(), send(false))}>
        <SheetTitle text={title} close={close} />
        <input
          type="search"
          className="in"
          aria-label={t('findByName')}
          placeholder={t('findByName')}
          maxLength={200}
          value={search}
          onChange={(e) => setSearch(e.target.value)}
          onKeyDown={enter}
        />
        <ul className="actions" tabIndex={0} aria-label={title}>
          {people.slice(0, MOST).map((a) => (
            <Entry
              key={a.id}
              on={chosen?.id === a.id}
              press={() => choose({ ...a, kind: 'agent' })}
              left={<Avatar id={a.id} name={a.name} size={24} />}
              right={<State of={agents?.get(a.id)} />}
            >
              <bdi>{a.name}</bdi>
            </Entry>
          ))}
          {queues.slice(0, MOST).map((q) => (
            <Entry
              key={q.id}
              on={chosen?.id === q.id}
              press={() => choose({ ...q, kind: 'queue' })}
              left={<Icon name="stNew" className="lg" />}
              right={<span className="meta">{t('queue')}</span>}
            >
              <bdi>{q.name}</bdi>
            </Entry>
          ))}
        </ul>
        <div style={{ position: 'relative' }}>
          {mention.list.length > 0 && <Mentionable {...mention} />}
          <textarea
            ref={noteBox}
            className="in"
            rows={note.length > 100 ? 5 : 2}
            dir="auto"
            style={{ width: '100%' }}
            aria-label={t('noteForThem')}
            placeholder={t('noteForThem')}
            value={note}
            onChange={(e) => setNote(e.target.value)}
            onSelect={mention.look}
            onKeyDown={mention.keys}
            onBlur={mention.close}
          />
        </div>
        {assisted && (
          <Suspense>
            <SummaryButton conv={row.conv} add={(summary) => setNote((old) => `${old.trim()}\n\n${summary}`.trim())} />
          </Suspense>
        )}
        {chosen?.kind === 'agent' && <NewReaders row={row} agents={[chosen]} invited />}
        <MentionedReaders row={row} note={note} />
        {mention.list.length === 0 && <MentionHints note={note} />}
        {error && (
          <p className="t-bad" role="alert">
            {chosen && (
              <>
                <bdi>{chosen.name}</bdi>:{' '}
              </>
            )}
            {refusal(error).said || errorText(error)}
          </p>
        )}
        <div className="row" style={{ gap: 8 }}>
          <button type="submit" className="btn pri" disabled={!chosen || busy}>
            {chosen ? t(invites ? 'inviteName' : 'transferToName', { name: chosen.name }) : title}
          </button>
          {error && !invites && ANYWAY.has(error.code) && (
            <button type="button" className="btn" disabled={busy} onClick={() => send(true)}>
              {t('transferAnyway')}
            </button>
          )}
        </div>
      </form>
    </Sheet>
  );
}

/** Agents who cannot be asked are at the end. */
const away = (of: AgentView | undefined) =>
  !of?.connected || of.presence === 'offline' || of.presence === 'call' ? 2 : of.presence === 'accepting' ? 0 : 1;

function State({ of }: { of: AgentView | undefined }) {
  if (!of) return null;
  const presence = of.connected ? of.presence : 'offline';
  return (
    <>
      <span className={`pz ${presenceGlyph(presence)}`} />
      <span className="meta">{presenceWord(presence, of.reason)}</span>
      <Slots used={of.workload} offered={0} limit={of.limit} />
    </>
  );
}

function Entry({
  on,
  press,
  left,
  right,
  children,
}: {
  on: boolean;
  press: () => void;
  left: ReactNode;
  right: ReactNode;
  children: ReactNode;
}) {
  return (
    <li>
      <button type="button" aria-pressed={on} onClick={press}>
        {left}
        <span className="grow cut" dir="auto">
          {children}
        </span>
        {right}
        {on && <Icon name="check" />}
      </button>
    </li>
  );
}

async function ask(
  live: Live,
  row: Row,
  { kind, id, name }: Target,
  invites: boolean,
  note: string,
  anyway: boolean,
): Promise<void> {
  await live.command(invites ? 'invite' : 'transfer', {
    ...(invites ? { conv: row.conv } : asRead(row)),
    [kind]: id,
    ...(note && { note: withIds(note, await live.directory.mentionable(note)) }),
    ...(anyway && { anyway }),
  });
  const conv = conversationLabel(row);
  live.toast(
    kind === 'queue'
      ? t('transferredTo', { conv, queue: name })
      : t(invites ? 'wasInvited' : 'askedToTakeOver', { conv, name }),
  );
}

/** The colleagues who take part or have not answered yet, and how often the conversation was passed on. */
export function Colleagues({ row }: { row: Row }) {
  const live = useLive();
  const self = live.session.agent;
  const leads = (self.role !== 'agent' || row.owner?.id === self.id) && allows('conversation.assign');
  const end = (agent: Named) =>
    void live
      .command('leave', { conv: row.conv, agent: agent.id })
      .catch((error) => live.toast(errorText(error), { bad: true }));
  const others = (row.participants ?? []).filter((a) => a.id !== self.id);
  const waits = (row.invited ?? []).filter((i) => i.agent.id !== self.id);
  const often = (row.transfers ?? 0) > 1;
  if (others.length + waits.length === 0 && !often) return null;
  return (
    <div className="bar info colleague">
      <Icon name="user" className="sm" />
      {others.map((a) => (
        <span key={a.id} className="row">
          <span>{rich(t('takesPart'), { name: <bdi>{a.name}</bdi> })}</span>
          {leads && (
            <button type="button" className="btn sm" onClick={() => end(a)}>
              {t('endPart')}
            </button>
          )}
        </span>
      ))}
      {waits.map(({ agent, by, unattended }) => (
        <span key={agent.id} className="row">
          <span>{rich(t(unattended ? 'askedBecauseLate' : 'notAnswered'), { name: <bdi>{agent.name}</bdi> })}</span>
          {!unattended && (leads || by.id === self.id) && (
            <button type="button" className="btn sm" onClick={() => end(agent)}>
              {t('takeBack')}
            </button>
          )}
        </span>
      ))}
      {often && <span>{t('transferredOften', { n: row.transfers! })}</span>}
    </div>
  );
}

/** What a colleague asks this agent, with the answers. */
export function Asked({ row }: { row: Row }) {
  const live = useLive();
  const card = useLiveState((s) => s.offers.find((c) => c.conv === row.conv));
  const question = asked(row, live.session.agent.id)!;
  const { by, note } = question;
  const answer = (what: 'accept' | 'decline') => () => card && void live.answer(card, what);
  return (
    <div className="bar info colleague" role="group" aria-label={t('offers')} style={{ margin: '0 14px 8px' }}>
      <Icon name="user" className="sm" />
      <span className="grow">
        {rich(t(questionWords(question)), { name: <bdi>{by.name}</bdi> })}
        {note && (
          <>
            : <q dir="auto">{note}</q>
          </>
        )}
      </span>
      <button type="button" className="btn sm pri" disabled={card?.state !== 'open'} onClick={answer('accept')}>
        {t('accept')}
      </button>
      <button type="button" className="btn sm" disabled={card?.state !== 'open'} onClick={answer('decline')}>
        {t('decline')}
      </button>
    </div>
  );
}
