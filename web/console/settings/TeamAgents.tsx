import { Avatar } from '../ui/Avatar';
import { useAgentSearch } from '../ui/FindAgent';
import { Icon } from '../ui/Icon';
import { usePaged } from '../ui/Pager';
import { useEditorState } from './editorContext';
import { t } from './locales';
import type { Agent, Key } from './model/config';
import { membersOf } from './model/members';
import { FaultLine, useField } from './useField';

/** Rows of a page. */
const PAGE = 50;
/** More agents are searched instead of listed. */
const LISTED = 200;

/** The members or the supervisors of a team, by name. */
export function TeamAgents({ of: key, name }: { of: Key; name: 'members' | 'supervisors' }) {
  const b = useField(key, name);
  const { config } = useEditorState();
  const agents = config?.agents ?? [];
  const ids = new Set(b.value as string[] | undefined);
  const fits = (a: Agent) => name === 'members' || a.role !== 'agent';
  const others = agents.filter((a) => !a.deactivated && fits(a) && !ids.has(a.id));
  const listed = agents.filter((a) => ids.has(a.id));
  const { shown, pager } = usePaged(listed, PAGE, b.f.label);
  const add = (...more: string[]) => b.set([...new Set([...ids, ...more])]);
  const finder = useAgentSearch('', add);
  const adding = t(name === 'members' ? 'addMember' : 'addSupervisor');
  return (
    <section id={b.id} tabIndex={-1} aria-labelledby={`${b.id}-title`}>
      <h2>
        <bdi id={`${b.id}-title`}>{b.f.label}</bdi>
        <span>{b.f.doc}</span>
      </h2>
      <div>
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
        {pager}
        <FaultLine b={b} />
        {finder.sheet}
        <div className="addmems">
          <select className="in addmem" aria-label={adding} value="" onChange={(e) => finder.change(e.target.value)}>
            <option value="">{adding}…</option>
            {(others.length > LISTED ? finder.search : others).map((a) => (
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
              onChange={(e) => add(...membersOf(others, e.target.value).map((a) => a.id))}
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
        </div>
      </div>
    </section>
  );
}
