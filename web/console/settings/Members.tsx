import { type KeyboardEvent, useState } from 'react';
import { useLive, useLiveState } from '../session/context';
import { presenceGlyph, presenceWord } from '../session/me';
import { useAgentStates } from '../session/useAgents';
import { Avatar } from '../ui/Avatar';
import { useAgentSearch } from '../ui/FindAgent';
import { Icon } from '../ui/Icon';
import { usePaged } from '../ui/Pager';
import { Skeleton } from '../ui/Placeholders';
import { Slots } from '../ui/Slots';
import { useEditor, useEditorState } from './editorContext';
import { count, t } from './locales';
import { type Agent, byId, keyOf, type Queue, same } from './model/config';
import { FIRST, LAST, membersOf, rankOf, withRank } from './model/members';
import { Section } from './Section';
import { useShownAgents } from './useShownAgents';

/** Rows of a page. */
const PAGE = 100;

/**
 * The agents who serve a queue, in the order in which they get offers. The list is sorted again only after saving, so
 * that a row does not move while its rank is being edited.
 */
export function Members({ queue }: { queue: string }) {
  const editor = useEditor();
  const { config, edits, membersOf: loaded } = useEditorState();
  useShownAgents({ membersOf: [queue] });
  const now = config?.agents.map((a) => edits.of(config, keyOf('agent', a.id)) as unknown as Agent) ?? [];
  const listed = new Set([...membersOf(config?.agents ?? [], queue), ...membersOf(now, queue)].map((a) => a.id));
  const all = [...listed].map((id) => byId(now).get(id)!);
  const { shown, pager } = usePaged(all, PAGE, t('members'));
  useAgentStates(shown);
  const others = now.filter((a) => !a.deactivated && !listed.has(a.id));
  const archived = editor.of<Queue>(keyOf('queue', queue))?.archived;
  const put = (a: Agent, rank: number | null) => {
    // An archived queue can have no members.
    if (archived && rank !== null) editor.set(keyOf('queue', queue), 'archived', false);
    editor.set(keyOf('agent', a.id), 'queues', withRank(a.queues, queue, rank));
  };
  const finder = useAgentSearch('', (id) => {
    void editor.want({ agents: [id] }).then(() => {
      const agent = editor.of<Agent>(keyOf('agent', id));
      if (agent && !agent.deactivated && !listed.has(id)) put(agent, FIRST);
    });
  });
  if (!config) return null;
  if (loaded && !loaded.includes(queue))
    return (
      <Section id="members" title={t('members')} summary="">
        <Skeleton rows={3} height={40} />
      </Section>
    );
  const left = all.filter((a) => rankOf(a, queue) === undefined).length;
  return (
    <Section
      id="members"
      title={t('members')}
      means={count('membersMean', all.length - left)}
      summary={count('nAgents', all.length - left)}
    >
      <div>
        {all.length === 0 && <p className="hint none">{t(archived ? 'memberRestores' : 'nobodyMember')}</p>}
        <ul className="mems">
          {shown.map((a) => (
            <MemberRow key={a.id} agent={a} queue={queue} put={(rank) => put(a, rank)} />
          ))}
        </ul>
        {pager}
        {finder.sheet}
        {others.length + finder.search.length > 0 && (
          <select
            className="in addmem"
            aria-label={t('addMember')}
            value=""
            onChange={(e) => finder.change(e.target.value)}
          >
            <option value="">{t('addMemberDots')}</option>
            {(finder.search.length > 0 ? finder.search : others).map((a) => (
              <option key={a.id} value={a.id} dir="auto">
                {a.name}
              </option>
            ))}
          </select>
        )}
      </div>
    </Section>
  );
}

function MemberRow({ agent, queue, put }: { agent: Agent; queue: string; put: (rank: number | null) => void }) {
  const { config, edits } = useEditorState();
  const view = useLiveState((s) => s.agents)?.get(agent.id);
  const rank = rankOf(agent, queue);
  const was =
    config &&
    byId(config.agents)
      .get(agent.id)
      ?.queues?.find((m) => m.queue === queue);
  const changed =
    !same(was && (was.rank || FIRST), rank) || edits.edit(keyOf('agent', agent.id), 'deactivated') !== undefined;
  const move = (e: KeyboardEvent) => {
    const by = { ArrowUp: -1, ArrowDown: 1 }[e.key];
    if (!e.altKey || by === undefined || rank === undefined) return;
    e.preventDefault();
    put(rank + by);
  };
  return (
    <li className={`mem ${rank === undefined || agent.deactivated ? 'out' : ''}`} onKeyDown={move}>
      <Avatar id={agent.id} name={agent.name} size={24} glyph={presenceGlyph(view?.presence ?? 'offline')} />
      <span className="cut" dir="auto" title={agent.name}>
        {agent.name}
        <span className="vh">, {presenceWord(view?.presence ?? 'offline')}</span>
      </span>
      <span>{changed && <span className="was">{t('notSaved')}</span>}</span>
      {rank === undefined ? <span /> : <RankBox label={t('rankOf', { name: agent.name })} rank={rank} put={put} />}
      <span className="sl">{view && <Slots used={view.workload} offered={0} limit={view.limit} />}</span>
      {rank === undefined ? (
        <button
          type="button"
          className="ib sm"
          aria-label={t('keepName', { name: agent.name })}
          title={t('keep')}
          onClick={() => put(was?.rank || FIRST)}
        >
          <Icon name="refresh" className="sm" />
        </button>
      ) : (
        <button
          type="button"
          className="ib sm"
          aria-label={t('takeOutName', { name: agent.name })}
          title={t('remove')}
          onClick={() => put(null)}
        >
          <Icon name="x" className="sm" />
        </button>
      )}
    </li>
  );
}

/** A field for a rank from 1 to 100; it may be empty while somebody is typing. */
export function RankBox({ label, rank, put }: { label: string; rank: number; put: (rank: number) => void }) {
  const [typed, setTyped] = useState<string | null>(null);
  const live = useLive();
  const [before, setBefore] = useState(rank);
  const isRank = (text: string) => /^\d{1,3}$/.test(text) && Number(text) >= FIRST && Number(text) <= LAST;
  const wrong = typed !== null && typed !== '' && !isRank(typed);
  const read = (text: string) => {
    if (typed === null) setBefore(rank);
    setTyped(text);
    if (isRank(text)) put(Number(text));
    // The beginning of "150" or "1,5" was a rank, which must not stay.
    else if (typed !== null && rank !== before) put(before);
  };
  const leave = () => {
    if (wrong) live.toast(`${label}: ${t('fromTo', { from: FIRST, to: LAST })}`, { bad: true });
    setTyped(null);
  };
  return (
    <span className="in rank">
      <span className="u">{t('rank')}</span>
      <input
        type="text"
        inputMode="numeric"
        aria-label={label}
        value={typed ?? String(rank)}
        onChange={(e) => read(e.target.value)}
        aria-invalid={wrong || undefined}
        onBlur={leave}
        onKeyDown={(e) => e.altKey && setTyped(null)}
      />
    </span>
  );
}
