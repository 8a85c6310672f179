import { useEffect, useRef } from 'react';
import { useNavigate } from 'react-router';
import { saveCsv } from '../files/csv';
import { useLive } from '../session/context';
import { Icon } from '../ui/Icon';
import { usePhone } from '../ui/mediaQuery';
import { Empty } from '../ui/Placeholders';
import { useAccounts } from './AccountStatus';
import { useAgentFilter } from './AgentFilter';
import { AgentImport } from './AgentImport';
import { AllBox, usePicks } from './AgentPicks';
import { AgentRow } from './AgentRow';
import { BulkEditBar } from './BulkEditBar';
import { useEditor, useEditorState } from './editorContext';
import { count, t } from './locales';
import { writeAgents } from './model/agentExport';
import { allMatching } from './model/agentPage';
import { activeIn, idOf } from './model/config';
import { Edits } from './model/edits';
import { field } from './model/fields';
import { agentsWith } from './model/members';
import type { PageQuery } from './model/reader';
import { teamsByAgent, teamsWith } from './model/teams';
import { Page } from './Page';
import { nameFirst } from './reveal';
import { useAgentPage } from './useAgentPage';
import { useLoadAgents } from './useShownAgents';
import './agents.css';

/** All agents of the centre, edited in the table, one by one or several at once. */
export function AgentsPage() {
  const { config, edits } = useEditorState();
  const editor = useEditor();
  const navigate = useNavigate();
  const phone = usePhone();
  const { query, filtered, clear, controls } = useAgentFilter();
  const page = useAgentPage(query, t('agents'));
  const { shown, total } = page;
  const table = useRef<HTMLDivElement>(null);
  useEffect(() => void (page.turnedTo && table.current?.scrollTo({ top: 0 })), [page.turnedTo]);
  const all = config ? agentsWith(config, edits) : [];
  const picks = usePicks(all, shown);
  const accounts = useAccounts(shown);
  const teams = teamsByAgent(config ? teamsWith(config, edits) : []);
  const skills = Object.keys(config?.skill_counts ?? {}).length > 0 || all.some((a) => a.skills?.length);
  const add = () => {
    // If there is only one queue, new agents are added to it.
    const queues = activeIn(config).length === 1 ? [{ queue: activeIn(config)[0]!.id, rank: 1 }] : [];
    const key = editor.begin('agent', { name: '', login: '', role: 'agent', limit: -1, queues });
    nameFirst(key);
    void navigate(`/settings/agents/${idOf(key)}`);
  };
  return (
    <Page
      crumbs={[[t('settings'), '/settings']]}
      title={t('agents')}
      full
      loading={page.loading}
      actions={
        <>
          <ExportAgents query={query} />
          <AgentImport />
          <button type="button" className="btn sm" onClick={add}>
            <Icon name="userplus" className="sm" />
            {t('newAgent')}
          </button>
        </>
      }
    >
      <div className="agent-tools">
        <div className="agent-filters">
          {controls}
          {filtered && (
            <button type="button" className="btn sm ghost" onClick={clear}>
              {t('clearAgentFilters')}
            </button>
          )}
          <span className="grow" />
          {page.pager}
        </div>
        <div className="picks">
          {phone && <AllBox picks={picks} shown={shown} stale={page.pending} />}
          {picks.agents.length > 0 ? (
            <BulkEditBar {...{ picks, shown, query, total }} />
          ) : phone ? (
            <label htmlFor="all-agents">{t('allShown')}</label>
          ) : (
            <span className="meta">
              <b role="status">{count('nAgents', total)}</b> {t('tickSeveral')}
            </span>
          )}
        </div>
      </div>
      {shown.length === 0 ? (
        <Empty icon="user" title={t('nobodyNamed')}>
          {t('noAgentMatches')}
        </Empty>
      ) : (
        <div
          ref={table}
          className="tblwrap"
          tabIndex={0}
          role="region"
          aria-label={t('agents')}
          aria-busy={page.pending}
        >
          <table className="tbl agent-table">
            <thead>
              <tr>
                <th scope="col" className="pick">
                  {phone ? null : <AllBox picks={picks} shown={shown} stale={page.pending} />}
                  <span className="vh">{t('selectedWord')}</span>
                </th>
                <th scope="col" className="name">
                  {t('name')}
                </th>
                <th scope="col" className="role">
                  {t('role')}
                </th>
                <th scope="col">{t('queuesRank')}</th>
                {teams.size > 0 && <th scope="col">{t('teams')}</th>}
                {skills && <th scope="col">{field('agent', 'skills').label}</th>}
                <th scope="col" className="limit">
                  {t('limitShort')}
                </th>
                <th scope="col" className="short">
                  {t('lastSignIn')}
                </th>
                <th scope="col" className="short">
                  {t('twoFactorShort')}
                </th>
              </tr>
            </thead>
            <tbody>
              {shown.map((a) => (
                <AgentRow
                  key={a.id}
                  agent={a}
                  account={accounts.get(a.id)}
                  teams={teams.size > 0 ? (teams.get(a.id) ?? []) : undefined}
                  skills={skills}
                  picks={picks}
                />
              ))}
            </tbody>
          </table>
        </div>
      )}
    </Page>
  );
}

/** Saves the active agents who match the filter, as they are saved, in the format of the import. */
function ExportAgents({ query }: { query: PageQuery }) {
  const live = useLive();
  const editor = useEditor();
  const load = useLoadAgents();
  const phone = usePhone();
  const save = async () => {
    if (!(await load('all'))) return;
    const config = editor.state.config!;
    const agents = allMatching(config, new Edits(), { ...query, deactivated: false });
    saveCsv(live, 'agents.csv', writeAgents(agents, config));
  };
  return (
    <button type="button" className="btn sm" title={t('exportAgentsMeans')} onClick={() => void save()}>
      {phone && <Icon name="down" className="sm" />}
      <span className={phone ? 'vh' : undefined}>{t('exportAgents')}</span>
    </button>
  );
}
