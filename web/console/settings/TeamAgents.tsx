import { type ReactNode, useState } from 'react';
import { Link } from 'react-router';
import { Avatar } from '../ui/Avatar';
import { useAgentSearch } from '../ui/FindAgent';
import { Icon } from '../ui/Icon';
import { usePaged } from '../ui/Pager';
import { useEditor, useEditorState } from './editorContext';
import { Find } from './Find';
import { t } from './locales';
import { PAGE } from './model/agentPage';
import type { Agent, Key, Team } from './model/config';
import { field } from './model/fields';
import { membersOf } from './model/members';
import { useAgentPage } from './useAgentPage';
import { FaultLine, useField } from './useField';
import { useLoadAgents, useShownAgents } from './useShownAgents';
import './agents.css';

/** The ids of more members, which only an unsaved team can have, might not fit into a request. */
const AMONG_MOST = 1000;

/** The supervisors and the members of a team, by name. */
export function TeamAgents({ of: key }: { of: Key }) {
  const { config, edits } = useEditorState();
  const { members = [], supervisors = [] } = edits.of(config!, key) as Team;
  useShownAgents(members.length > AMONG_MOST ? 'all' : { agents: supervisors });
  const supervising = usePaged(
    config!.agents.filter((a) => supervisors.includes(a.id)),
    PAGE,
    field('team', 'supervisors').label,
  );
  const [text, setText] = useState('');
  const { shown, pager } = useAgentPage({ text, among: members, deactivated: true }, field('team', 'members').label);
  const tools = (members.length > PAGE || text !== '') && (
    <div className="list-tools">
      <Find label={t('findAgent')} text={text} set={setText} />
      {pager}
    </div>
  );
  return (
    <>
      <AgentList of={key} name="supervisors" shown={supervising.shown} tools={supervising.pager} />
      <AgentList of={key} name="members" shown={shown.filter((a) => members.includes(a.id))} tools={tools} />
    </>
  );
}

function AgentList({
  of: key,
  name,
  shown,
  tools,
}: {
  of: Key;
  name: 'members' | 'supervisors';
  shown: readonly Agent[];
  tools: ReactNode;
}) {
  const editor = useEditor();
  const load = useLoadAgents();
  const b = useField(key, name);
  const { config } = useEditorState();
  const agents = config?.agents ?? [];
  const ids = new Set(b.value as string[] | undefined);
  const fits = (a: Agent) => name === 'members' || a.role !== 'agent';
  const others = agents.filter((a) => !a.deactivated && fits(a) && !ids.has(a.id));
  const add = (...more: string[]) => b.set([...new Set([...(editor.of<Team>(key)?.[name] ?? []), ...more])]);
  const addQueue = async (queue: string) => {
    if ((await load({ membersOf: [queue] })) && editor.of(key))
      add(...membersOf(editor.state.config!.agents, queue).map((a) => a.id));
  };
  const finder = useAgentSearch('', add, { supervisors: name === 'supervisors' });
  const adding = t(name === 'members' ? 'addMember' : 'addSupervisor');
  return (
    <section id={b.id} tabIndex={-1} aria-labelledby={`${b.id}-title`}>
      <h2>
        <bdi id={`${b.id}-title`}>{b.f.label}</bdi>
        <span>{b.f.hint}</span>
      </h2>
      <div>
        {tools}
        <ul className="mems">
          {shown.map((a) => (
            <li key={a.id} className="mem of-team">
              <Avatar id={a.id} name={a.name} size={24} />
              <span className="cut" dir="auto" title={a.name}>
                {a.name}
              </span>
              <span className="meta">{a.deactivated ? t('deactivated') : !fits(a) && t('lacksRole')}</span>
              <button
                type="button"
                className="ib sm"
                aria-label={t('removeFromTeam', { name: a.name })}
                title={t('remove')}
                onClick={() => b.set([...ids].filter((id) => id !== a.id))}
              >
                <Icon name="x" className="sm" />
              </button>
            </li>
          ))}
        </ul>
        <FaultLine b={b} />
        {finder.sheet}
        <div className="addmems">
          <select className="in addmem" aria-label={adding} value="" onChange={(e) => finder.change(e.target.value)}>
            <option value="">{adding}…</option>
            {(finder.search.length > 0 ? finder.search : others).map((a) => (
              <option key={a.id} value={a.id} dir="auto">
                {a.name}
              </option>
            ))}
          </select>
          {name === 'members' && (
            <select
              className="in addmem"
              aria-label={t('addQueueMembers')}
              value=""
              onChange={(e) => void addQueue(e.target.value)}
            >
              <option value="">{t('addQueueMembers')}…</option>
              {config?.queues
                .filter((q) => !q.archived)
                .map((q) => (
                  <option key={q.id} value={q.id} dir="auto">
                    {q.name}
                  </option>
                ))}
            </select>
          )}
          {name === 'members' && (
            <Link className="many" to="/settings/agents">
              {t('changeManyAgents')}
            </Link>
          )}
        </div>
      </div>
    </section>
  );
}
