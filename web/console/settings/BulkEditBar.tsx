import { useState } from 'react';
import { number } from '../i18n';
import { useLive } from '../session/context';
import { Icon } from '../ui/Icon';
import { PopItem, PopMenu } from '../ui/PopMenu';
import type { Picks } from './AgentPicks';
import { BulkQueues, BulkSkills, BulkTeams, Drop, keysOf, people } from './BulkGroups';
import { useEditor, useEditorState } from './editorContext';
import { t } from './locales';
import { allMatching } from './model/agentPage';
import { common, spared } from './model/bulkEdit';
import type { Agent } from './model/config';
import { Fault, field } from './model/fields';
import { agentsWith } from './model/members';
import type { PageQuery } from './model/reader';
import { giveRole, roleChoices, roleOf } from './model/roles';
import { useLoadAgents } from './useShownAgents';

interface Props {
  picks: Picks;
  shown: readonly Agent[];
  /** The filter of the table, and the number of agents who match it on all pages. */
  query: PageQuery;
  total: number;
}

/**
 * The controls that change all selected agents. The changes also appear in the rows of the agents and are saved with
 * them.
 */
export function BulkEditBar({ picks, shown, query, total }: Props) {
  const editor = useEditor();
  const load = useLoadAgents();
  const self = useLive().session.agent.id;
  const { agents, clear } = picks;
  const [notice, setNotice] = useState('');
  /** The filter for which all agents were selected. */
  const [whole, setWhole] = useState('');
  const visible = shown.filter((a) => picks.has(a.id)).length;
  const all = whole === JSON.stringify(query) && agents.length === total;
  const pickAll = async () => {
    if (!(await load('all'))) return;
    picks.only(allMatching(editor.state.config!, editor.state.edits, query));
    setWhole(JSON.stringify(query));
  };
  /** Returns the agents who may lose their role or their account, and says who may not. */
  const demotable = (chosen: readonly Agent[]) => {
    const { config, edits, membersOf } = editor.state;
    const left = spared(chosen, membersOf ? undefined : agentsWith(config!, edits), self);
    const why = left.map(({ agent: { name }, last }) => (last ? t('sparedLast', { name }) : t('sparedOwn', { name })));
    setNotice(why.join(' '));
    return chosen.filter((a) => !left.some(({ agent }) => agent === a));
  };
  const setRole = (role: string) => {
    setNotice('');
    const changing = agents.filter((a) => roleOf(a) !== role);
    giveRole(editor, keysOf(role === 'administrator' ? changing : demotable(changing)), role);
  };
  const active = agents.filter((a) => !a.deactivated);
  const inactive = agents.filter((a) => a.deactivated);
  const setOff = (chosen: readonly Agent[], off: boolean) => editor.each(keysOf(chosen), 'deactivated', () => off);
  return (
    <div className="several" role="group" aria-label={t('forAllSelected')}>
      <b role="status">
        {number(agents.length)}
        <span className="word"> {t('selectedWord')}</span>
        {!all && agents.length > visible && (
          <span className="meta">{t('notShown', { n: number(agents.length - visible) })}</span>
        )}
      </b>
      <Roles agents={agents} put={setRole} />
      <BulkQueues agents={agents} />
      <BulkTeams agents={agents} />
      <BulkSkills agents={agents} />
      <Limit agents={agents} />
      {active.length > 0 && (
        <button type="button" className="btn sm bad" onClick={() => setOff(demotable(active), true)}>
          {t('deactivate')}
        </button>
      )}
      {inactive.length > 0 && (
        <button type="button" className="btn sm" onClick={() => (setNotice(''), setOff(inactive, false))}>
          {t('activate')}
        </button>
      )}
      {!all && total > shown.length && (
        <button type="button" className="btn sm ghost pick-all" onClick={() => void pickAll()}>
          {t('selectAllMatching', { n: number(total) })}
        </button>
      )}
      <button
        type="button"
        className="ib sm"
        aria-label={t('clearSelection')}
        title={t('clearSelectionEsc')}
        onClick={clear}
      >
        <Icon name="x" />
      </button>
      {notice && (
        <p className="bar warn" role="alert">
          <Icon name="warn" />
          <span className="grow">{notice}</span>
        </p>
      )}
    </div>
  );
}

function Roles({ agents, put }: { agents: readonly Agent[]; put: (role: string) => void }) {
  const { config } = useEditorState();
  const [open, setOpen] = useState(false);
  const now = common(agents, roleOf);
  return (
    <PopMenu
      open={open}
      setOpen={setOpen}
      label={t('role')}
      width={230}
      header={<div className="pmenu-label">{t('roleOfSome', { agents: people(agents) })}</div>}
      target={
        <button
          type="button"
          className="btn sm"
          aria-haspopup="menu"
          aria-expanded={open}
          onClick={() => setOpen(!open)}
        >
          {t('role')}
        </button>
      }
    >
      {roleChoices(config).map(([role, o]) => (
        <PopItem key={role} checked={role === now} onClick={() => (setOpen(false), put(role))}>
          {o.name}
        </PopItem>
      ))}
    </PopMenu>
  );
}

function Limit({ agents }: { agents: readonly Agent[] }) {
  const editor = useEditor();
  const { config } = useEditorState();
  const f = field('agent', 'limit');
  const now = common(agents, (a) => f.write(a.limit));
  const [typed, setTyped] = useState<string | null>(null);
  const [fault, setFault] = useState('');
  const open = (on: boolean) => (setFault(''), setTyped(on ? (now ?? '') : null));
  const put = () => {
    const [value, wrong] = read(f, typed ?? '');
    if (wrong) return setFault(wrong);
    editor.each(keysOf(agents), 'limit', () => value);
    open(false);
  };
  return (
    <Drop name={t('limitShort')} open={typed !== null} setOpen={open}>
      <label className="pmenu-label" htmlFor="limit-of-all">
        {t('limitOfSome', { agents: people(agents) })}
      </label>
      <div className="row">
        <div className={`in ${fault ? 'bad' : ''}`}>
          <input
            id="limit-of-all"
            type="text"
            inputMode="numeric"
            autoComplete="off"
            placeholder={f.zero?.({})}
            value={typed ?? ''}
            onChange={(e) => (setFault(''), setTyped(e.target.value))}
            aria-invalid={fault ? true : undefined}
            aria-describedby="limit-of-all-says"
            onKeyDown={(e) => e.key === 'Enter' && (e.preventDefault(), put())}
          />
        </div>
        <button type="button" className="btn sm" onClick={put}>
          {t('setValue')}
        </button>
      </div>
      <p id="limit-of-all-says" className={fault ? 'fault' : 'hint'}>
        {fault ||
          `${now === undefined ? `${t('limitsDiffer')} ` : ''}${t('limitEmptyMeans', { limit: field('settings', 'limit').words(config?.settings.limit, {}) })}`}
      </p>
    </Drop>
  );
}

/** Parses the text; returns the value, or an error message if it is not valid. */
function read(f: ReturnType<typeof field>, text: string): [value: unknown, fault: string] {
  try {
    const value = f.read(text);
    return [value, f.fault(value)];
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return [undefined, error.message];
  }
}
