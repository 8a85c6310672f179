import { type ReactNode, useState } from 'react';
import { Link } from 'react-router';
import { Avatar } from '../ui/Avatar';
import { Icon } from '../ui/Icon';
import { Popover } from '../ui/Popover';
import { type Account, AccountState, LastSignIn, TwoFactor } from './AccountStatus';
import type { Picks } from './AgentPicks';
import { useEditor, useEditorState } from './editorContext';
import { useTyped } from './Fields';
import { t } from './locales';
import { RankBox } from './Members';
import { activeIn, type Agent, byId, keyOf, type Team } from './model/config';
import { field } from './model/fields';
import { FIRST, rankOf, withRank } from './model/members';
import { centreLimit } from './model/overruled';
import { giveRole, roleChoices, roleOf } from './model/roles';
import { CHOICES, Searchable } from './Searchable';
import { type Bound, FaultLine, useField, withParts } from './useField';

interface Props {
  agent: Agent;
  account: Account | undefined;
  /** The agent's teams; undefined if the table has no such column. */
  teams: readonly Team[] | undefined;
  /** Whether the table has a column for skills. */
  skills: boolean;
  picks: Picks;
}

/** One agent in the table. Role, queues and capacity are edited in the row, and the name leads to the profile. */
export function AgentRow({ agent, account, teams, skills, picks }: Props) {
  const key = keyOf('agent', agent.id);
  const { config, edits } = useEditorState();
  const off = config && byId(config.agents).get(agent.id)?.deactivated;
  const who = agent.name || t('theNewAgent');
  const nameAndLogin = [agent.name || t('newAgent'), agent.login].filter(Boolean).join(', ');
  return (
    <tr className={off ? 'off' : ''} data-agent={agent.id}>
      <td className="pick">
        <input
          type="checkbox"
          className="ck"
          aria-label={t('selectName', { name: who })}
          checked={picks.has(agent.id)}
          onChange={(e) => picks.pick(agent.id, (e.nativeEvent as MouseEvent).shiftKey)}
        />
      </td>
      <td className="name">
        <Link
          to={`/settings/agents/${agent.id}`}
          aria-label={t(off ? 'openNameOff' : 'openName', { name: nameAndLogin })}
        >
          <Avatar id={agent.id} name={agent.name} size={28} />
          {(edits.objects.has(key) || edits.fresh.has(key)) && <i className="dot" title={t('notSaved')} />}
          <b className="cut" dir="auto" title={agent.name}>
            {agent.name || t('newAgent')}
          </b>
          <span className="meta cut" dir="auto" title={agent.login}>
            {agent.login}
          </span>
        </Link>
        <AccountState agent={agent} />
        <FaultLine b={useField(key, 'deactivated')} />
      </td>
      <td data-h={t('role')}>
        <Cell b={useRole(key)}>
          <RoleSelect of={key} label={t('roleOf', { name: who })} />
        </Cell>
      </td>
      <td data-h={t('queuesRank')}>
        <Cell b={useField(key, 'queues')}>
          <QueuesMenu of={key} agent={agent} who={who} />
        </Cell>
      </td>
      {teams && <Names label={t('teams')} names={teams.map((team) => team.name)} />}
      {skills && (
        <Names label={field('agent', 'skills').label} names={(agent.skills ?? []).map((s) => `${s.name} ${s.level}`)} />
      )}
      <td data-h={t('limitShort')}>
        <Cell b={useField(key, 'limit')}>
          <LimitInput of={key} label={t('limitOf', { name: who })} />
        </Cell>
      </td>
      <td data-h={t('lastSignIn')} className="fact">
        <LastSignIn account={account} />
      </td>
      <td data-h={t('twoFactorShort')} className="fact">
        <TwoFactor account={account} />
      </td>
    </tr>
  );
}

function Names({ label, names }: { label: string; names: readonly string[] }) {
  return (
    <td data-h={label} className="fact">
      <span className="cut" dir="auto" title={names.join(', ')}>
        {names.join(', ')}
      </span>
    </td>
  );
}

function LimitInput({ of: key, label }: { of: string; label: string }) {
  const b = useField(key, 'limit');
  const typed = useTyped(b);
  const { config } = useEditorState();
  return (
    <input
      {...b.aria}
      {...typed}
      type="text"
      title={b.text || b.f.none}
      aria-label={changed(label, b.changed)}
      className={`in ${b.fault ? 'bad' : ''}`}
      placeholder={String(centreLimit(config?.settings))}
      inputMode="numeric"
      autoComplete="off"
    />
  );
}

/** A control of the table with its error. It is marked if it has an unsaved change. */
function Cell({ b, children }: { b: Bound; children: ReactNode }) {
  return (
    <span className={`cell ${b.changed ? 'chg' : ''}`}>
      {children}
      <FaultLine b={b} />
      {b.overruled && <p className="hint t-warn">{b.overruled}</p>}
    </span>
  );
}

/** Returns the built-in and the custom role of an agent as one field. */
export const useRole = (key: string): Bound => withParts(useField(key, 'role'), useField(key, 'custom_role'));

/** Chooses a built-in or a custom role. */
export function RoleSelect({ of: key, label }: { of: string; label?: string }) {
  const b = useRole(key);
  const editor = useEditor();
  const role = roleOf(b.of as Agent);
  return (
    <select
      {...b.aria}
      className={`in ${b.fault ? 'bad' : ''}`}
      aria-label={label && changed(label, b.changed)}
      value={role}
      onChange={(e) => giveRole(editor, [key], e.target.value)}
    >
      {roleChoices(editor.state.config, role).map(([value, o]) => (
        <option key={value} value={value} dir="auto">
          {o.name}
        </option>
      ))}
    </select>
  );
}

/** The queues of an agent in one line. When opened, it has a switch and a rank for each queue. */
export function QueuesMenu({ of: key, agent, who }: { of: string; agent: Agent; who: string }) {
  const b = useField(key, 'queues');
  const { config } = useEditorState();
  const [open, setOpen] = useState(false);
  const own = (config?.queues ?? []).filter((q) => rankOf(agent, q.id) !== undefined);
  // If there are several pages, the first has the saved queues of the agent. A click does not move a queue.
  const choices = open ? activeIn(config) : [];
  const saved = byId(config!.agents).get(agent.id) ?? {};
  if (choices.length > CHOICES) choices.sort((x, y) => Number(!rankOf(saved, x.id)) - Number(!rankOf(saved, y.id)));
  const said = own.map((q) => `${q.name} ${rankOf(agent, q.id)}`).join(', ');
  return (
    <Popover
      open={open}
      close={() => setOpen(false)}
      width={300}
      trapFocus
      target={
        <button
          type="button"
          id={b.id}
          className="in queues"
          aria-expanded={open}
          aria-label={changed(t('queuesOfAre', { name: who, queues: said || t('none') }), b.changed)}
          onClick={() => setOpen(!open)}
        >
          <span className="cut" dir="auto" title={said}>
            {said || t('none')}
          </span>
          <Icon name="cdown" className="sm" />
        </button>
      }
    >
      <div className="places" role="group" aria-label={t('queuesOf', { name: who })}>
        <Searchable list={choices} label={t('queues')} size={CHOICES}>
          {(shown) =>
            shown.map((q) => {
              const rank = rankOf(agent, q.id);
              return (
                <div key={q.id} className="place">
                  <label className="cut" dir="auto">
                    <input
                      type="checkbox"
                      checked={rank !== undefined}
                      onChange={(e) => b.set(withRank(agent.queues, q.id, e.target.checked ? FIRST : null))}
                    />{' '}
                    {q.name}
                  </label>
                  {rank !== undefined && (
                    <RankBox
                      label={t('rankIn', { queue: q.name })}
                      rank={rank}
                      put={(r) => b.set(withRank(agent.queues, q.id, r))}
                    />
                  )}
                </div>
              );
            })
          }
        </Searchable>
        {config?.queues.length === 0 && <p className="hint">{t('noQueueYet')}</p>}
        <button type="button" className="btn sm" onClick={() => setOpen(false)}>
          {t('done')}
        </button>
      </div>
    </Popover>
  );
}

const changed = (label: string, on: boolean) => (on ? t('labelUnsaved', { label }) : label);
