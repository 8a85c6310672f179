import { type ReactNode, useState } from 'react';
import { sameName } from '../files/readCsv';
import { LEVELS, MAX_NAME } from '../skills/skills';
import { Popover } from '../ui/Popover';
import { ShareBox } from './AgentPicks';
import { useEditor, useEditorState } from './editorContext';
import { count, t } from './locales';
import { pressed, shareOf, valueAfter } from './model/bulkEdit';
import { activeIn, type Agent, idOf, keyOf, type Team } from './model/config';
import { field } from './model/fields';
import { FIRST, rankOf, withRank } from './model/members';
import { levelOf, skillUses, USUAL_LEVEL, withLevel } from './model/skills';
import { teamsWith, withIds } from './model/teams';
import { CHOICES, Searchable } from './Searchable';

export const keysOf = (agents: readonly Agent[]) => agents.map((a) => keyOf('agent', a.id));
export const people = (agents: readonly Agent[]) => count('nAgents', agents.length);

/** A button that opens a few controls below it. */
export function Drop({
  name,
  open,
  setOpen,
  children,
}: {
  name: string;
  open: boolean;
  setOpen: (open: boolean) => void;
  children: ReactNode;
}) {
  return (
    <Popover
      open={open}
      close={() => setOpen(false)}
      width={280}
      className="pmenu"
      trapFocus
      target={
        <button type="button" className="btn sm" aria-expanded={open} onClick={() => setOpen(!open)}>
          {name}
        </button>
      }
    >
      <div role="group" aria-label={name}>
        {children}
      </div>
    </Popover>
  );
}

interface GroupProps {
  agents: readonly Agent[];
  name: string;
  heading: string;
  /** The queues, teams or skills. It is called only while the menu is open. */
  groups: () => readonly { id: string; name: string }[];
  /** Returns how to read an agent's rank or level in a group; undefined is none. */
  read: (group: string) => (agent: Agent) => number | undefined;
  write: (group: string, value: (agent: Agent) => number | null) => void;
  usual: number;
  /** Returns the id of the group with a name, which is created if it is missing. */
  create?: { label: string; most: number; id: (name: string) => string };
  children?: ReactNode;
}

/**
 * Adds the agents to groups and removes them. If only some were in a group, the third press restores the original
 * state.
 */
function GroupMenu(props: GroupProps) {
  const [open, setOpen] = useState(false);
  return (
    <Drop name={props.name} open={open} setOpen={setOpen}>
      {open && <Groups {...props} />}
      <div className="row">
        <button type="button" className="btn sm" onClick={() => setOpen(false)}>
          {t('done')}
        </button>
      </div>
    </Drop>
  );
}

function Groups({ agents, name, heading, groups, read, write, usual, create, children }: GroupProps) {
  /** By group, the values of the agents before its first press. */
  const [first] = useState(() => new Map<string, Map<string, number | undefined>>());
  const holders = (group: string) => agents.map(read(group)).filter(Boolean).length;
  const press = (group: string, all = false) => {
    const value = read(group);
    if (!first.has(group)) first.set(group, new Map(agents.map((a) => [a.id, value(a)])));
    const before = first.get(group)!;
    const was = shareOf([...before.values()].filter(Boolean).length, agents.length);
    const share = all ? 'all' : pressed(shareOf(holders(group), agents.length), was);
    write(group, (a) => valueAfter(share, before.get(a.id), usual));
  };
  return (
    <>
      <div className="pmenu-label">{heading}</div>
      <Searchable list={groups()} label={name} size={CHOICES}>
        {(shown) => (
          <div className="shares">
            {shown.map((group) => {
              const n = holders(group.id);
              return (
                <label key={group.id} className="share">
                  <ShareBox share={shareOf(n, agents.length)} onChange={() => press(group.id)} />
                  <span className="cut" dir="auto" title={group.name}>
                    {group.name}
                  </span>
                  <span className="meta num">{n === 0 ? t('none') : t('ofMost', { n, most: agents.length })}</span>
                </label>
              );
            })}
          </div>
        )}
      </Searchable>
      {create && <NameBox label={create.label} most={create.most} add={(typed) => press(create.id(typed), true)} />}
      {children}
    </>
  );
}

/** A field for the name of something new, with the button that adds it. */
export function NameBox({ label, most, add }: { label: string; most: number; add: (name: string) => void }) {
  const [text, setText] = useState('');
  const name = text.trim().replace(/\s+/g, ' ');
  const put = () => void (name && (add(name), setText('')));
  return (
    <div className="row name-box">
      <input
        className="in"
        type="text"
        dir="auto"
        autoComplete="off"
        maxLength={most}
        aria-label={label}
        placeholder={label}
        value={text}
        onChange={(e) => setText(e.target.value)}
        onKeyDown={(e) => e.key === 'Enter' && (e.preventDefault(), put())}
      />
      <button type="button" className="btn sm" disabled={!name} onClick={put}>
        {t('addNamed')}
      </button>
    </div>
  );
}

export function BulkQueues({ agents }: { agents: readonly Agent[] }) {
  const editor = useEditor();
  const { config } = useEditorState();
  return (
    <GroupMenu
      agents={agents}
      name={t('queues')}
      heading={t('queuesOfSome', { agents: people(agents) })}
      groups={() => activeIn(config)}
      read={(queue) => (a) => rankOf(a, queue)}
      write={(queue, rank) =>
        editor.each(keysOf(agents), 'queues', (a) => withRank((a as Agent).queues, queue, rank(a as Agent)))
      }
      usual={FIRST}
    >
      <p className="hint">{t(config?.queues.length === 0 ? 'noQueueYet' : 'joinsRankOne')}</p>
    </GroupMenu>
  );
}

/** The longest name of a team, as in engine/centre/team.go. */
const MAX_TEAM_NAME = 100;

export function BulkTeams({ agents }: { agents: readonly Agent[] }) {
  const editor = useEditor();
  const { config, edits } = useEditorState();
  const teams = teamsWith(config!, edits).filter((team) => !team.archived);
  const members = (team: string) => editor.of<Team>(keyOf('team', team))?.members;
  const idByName = (typed: string) =>
    teams.find((team) => sameName(team.name, typed))?.id ?? idOf(editor.begin('team', { name: typed }));
  return (
    <GroupMenu
      agents={agents}
      name={t('teams')}
      heading={t('teamsOfSome', { agents: people(agents) })}
      groups={() => teams}
      read={(team) => {
        const ids = new Set(members(team));
        return (a) => (ids.has(a.id) ? 1 : undefined);
      }}
      write={(team, member) => {
        const added = agents.filter(member).map((a) => a.id);
        editor.set(keyOf('team', team), 'members', withIds(members(team), new Set(agents.map((a) => a.id)), added));
      }}
      usual={1}
      create={{ label: t('newTeam'), most: MAX_TEAM_NAME, id: idByName }}
    >
      {teams.map(({ id, name: team }) => {
        const fault = edits.edit(keyOf('team', id), 'members')?.fault;
        return (
          fault && (
            <p key={id} className="fault" role="alert">
              <bdi>{team}</bdi>: {fault}
            </p>
          )
        );
      })}
    </GroupMenu>
  );
}

export function BulkSkills({ agents }: { agents: readonly Agent[] }) {
  const editor = useEditor();
  const { config, edits } = useEditorState();
  const [level, setLevel] = useState(USUAL_LEVEL);
  const names = () => skillUses(config!, edits).map(({ name }) => ({ id: name, name }));
  const spelling = (typed: string) => names().find(({ name }) => sameName(name, typed))?.name ?? typed;
  return (
    <GroupMenu
      agents={agents}
      name={field('agent', 'skills').label}
      heading={t('skillsOfSome', { agents: people(agents) })}
      groups={names}
      read={(skill) => (a) => levelOf(a, skill)}
      write={(skill, value) =>
        editor.each(keysOf(agents), 'skills', (a) => withLevel((a as Agent).skills, skill, value(a as Agent)))
      }
      usual={level}
      create={{ label: t('newSkill'), most: MAX_NAME, id: spelling }}
    >
      <label className="row">
        <span className="grow meta">{t('levelToGive')}</span>
        <LevelSelect level={level} set={setLevel} />
      </label>
    </GroupMenu>
  );
}

export function LevelSelect({ label, level, set }: { label?: string; level: number; set: (level: number) => void }) {
  return (
    <select className="in level" aria-label={label} value={level} onChange={(e) => set(Number(e.target.value))}>
      {LEVELS.map((n) => (
        <option key={n} value={n}>
          {t('levelN', { n })}
        </option>
      ))}
    </select>
  );
}
