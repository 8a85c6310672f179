import type { Named } from '@parley/client';
import { type ReactNode, useState } from 'react';
import { agentsFor } from '../conversation/mentions';
import { t } from '../i18n';
import { useLiveState } from '../session/context';
import type { AgentQuery } from '../session/directory';
import { useAgents, usePartial } from '../session/useAgents';
import { Avatar } from './Avatar';
import { Action, Sheet, SheetTitle } from './Sheet';

/** More letters find the others. */
const SHOWN = 20;
/** The id of the entry that opens the search. */
const FIND = 'find';

export type Among = Pick<AgentQuery, 'queues' | 'deactivated' | 'can_reply' | 'supervisors'>;

/** Finds an agent by name, in a centre that has too many for a list. */
export function FindAgent({
  among,
  choose,
  close,
}: {
  among: Among;
  choose: (agent: Named) => void;
  close: () => void;
}) {
  const [typed, setTyped] = useState('');
  const text = typed.trim();
  const { agents, loaded } = useAgents({ ...among, text });
  const former = useLiveState((s) => s.former);
  const members = useLiveState((s) => s.properties?.members);
  const found = agentsFor([...agents, ...(among.deactivated ? former : [])], text)
    .filter((a) => among.queues?.some((queue) => members?.[queue]?.includes(a.id)) ?? true)
    .slice(0, SHOWN);
  const pick = (agent: Named) => (close(), choose(agent));
  return (
    // The keys are not meant for the menu or the form in which the sheet stands.
    <div style={{ display: 'contents' }} onKeyDown={(e) => e.stopPropagation()}>
      <Sheet label={t('findAgent')} close={close} keeps className="below">
        <SheetTitle text={t('findAgent')} close={close} />
        <input
          type="search"
          className="in"
          style={{ width: '100%' }}
          data-first
          maxLength={200}
          aria-label={t('findAgent')}
          value={typed}
          onChange={(e) => setTyped(e.target.value)}
          onKeyDown={(e) => {
            if (e.key !== 'Enter') return;
            e.preventDefault();
            if (loaded && found.length === 1) pick(found[0]!);
          }}
        />
        <ul className="actions" style={{ height: 'min(320px, 40vh)', overflow: 'auto' }} aria-busy={!loaded}>
          {found.map((a) => (
            <Action key={a.id} left={<Avatar id={a.id} name={a.name} size={24} />} run={() => pick(a)}>
              <bdi>{a.name}</bdi>
            </Action>
          ))}
          {loaded && found.length === 0 && (
            <li className="meta">{t(among.queues ? 'noMemberFound' : 'noAgentFound')}</li>
          )}
        </ul>
      </Sheet>
    </div>
  );
}

/**
 * Adds the search to a menu of agents if the page does not know all of them. The menu shows `search` before the known
 * agents, and passes each choice to `change`. `sheet` has to be rendered.
 */
export function useAgentSearch(
  chosen: string,
  choose: (id: string) => void,
  among: Among = {},
): { search: Named[]; change: (id: string) => void; sheet: ReactNode } {
  const [open, setOpen] = useState(false);
  useAgents(chosen.startsWith('agt_') ? { ids: [chosen], deactivated: true } : null);
  return {
    search: usePartial() ? [{ id: FIND, name: `${t('findAgent')}…` }] : [],
    change: (id) => (id === FIND ? setOpen(true) : choose(id)),
    sheet: open && <FindAgent among={among} choose={(a) => choose(a.id)} close={() => setOpen(false)} />,
  };
}
