import { type ReactNode, useState } from 'react';
import { useSearchParams } from 'react-router';
import { t as main } from '../i18n';
import { MAX_NAME } from '../skills/skills';
import { useEditorState } from './editorContext';
import { Find } from './Find';
import { t } from './locales';
import { activeIn } from './model/config';
import type { PageQuery } from './model/reader';
import { roleChoices } from './model/roles';
import { skillUses } from './model/skills';

const FILTERS = [
  ['role', 'filterRole', 'allRoles'],
  ['queue', 'filterByQueue', 'everyQueue'],
  ['team', 'filterTeam', 'everyTeam'],
  ['skill', 'filterSkill', 'everySkill'],
] as const;

const MAX_TEXT = 200;

/**
 * Returns the search and the filters of the agents' table, which are in the address, and their controls. A role, queue
 * or team of the address that does not exist is no filter.
 */
export function useAgentFilter(): { query: PageQuery; filtered: boolean; clear: () => void; controls: ReactNode } {
  const { config, edits } = useEditorState();
  const [params, setParams] = useSearchParams();
  // The address follows a key too late for a text field.
  const [typed, setTyped] = useState<string | null>(null);
  const text = typed ?? params.get('q')?.slice(0, MAX_TEXT) ?? '';
  const set = (name: string, value: string) => {
    const next = new URLSearchParams(params);
    if (value) next.set(name, value);
    else next.delete(name);
    setParams(next, { replace: name === 'q' });
  };
  const skill = params.get('skill')?.slice(0, MAX_NAME);
  const skills = new Set([...(config ? skillUses(config, edits) : []).map((s) => s.name), ...(skill ? [skill] : [])]);
  const options = {
    role: roleChoices(config, params.get('role') ?? '').map(([id, { name }]) => ({ id, name })),
    queue: activeIn(config),
    team: (config?.teams ?? []).filter((team) => !team.archived),
    skill: [...skills].map((name) => ({ id: name, name })),
  };
  const chosen = Object.fromEntries(
    FILTERS.map(([name]) => [name, options[name].find(({ id }) => id === params.get(name))?.id]),
  );
  const filtered = text !== '' || Object.values(chosen).some(Boolean);
  const controls = (
    <>
      <span className="agent-search" onBlur={() => setTyped(null)}>
        <Find label={main('findAgent')} text={text} set={(next) => (setTyped(next), set('q', next))} />
      </span>
      {FILTERS.filter(([name]) => options[name].length > 0).map(([name, label, any]) => (
        <select
          key={name}
          className={`in filter ${chosen[name] ? 'on' : ''}`}
          aria-label={t(label)}
          value={chosen[name] ?? ''}
          onChange={(e) => set(name, e.target.value)}
        >
          <option value="">{t(any)}</option>
          {options[name].map((o) => (
            <option key={o.id} value={o.id} dir="auto">
              {o.name}
            </option>
          ))}
        </select>
      ))}
    </>
  );
  const clear = () => (setTyped(null), setParams({}));
  return { query: { text, ...chosen, details: true, deactivated: true }, filtered, clear, controls };
}
