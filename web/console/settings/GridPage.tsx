import { type KeyboardEvent, memo, useDeferredValue, useState } from 'react';
import { saveCsv } from '../files/csv';
import { type OpenFile, openFile } from '../files/source';
import { t as main } from '../i18n';
import { useLive } from '../session/context';
import { t } from '../supervise/locales';
import { Avatar } from '../ui/Avatar';
import { usePhone } from '../ui/mediaQuery';
import { usePaged } from '../ui/Pager';
import { Empty } from '../ui/Placeholders';
import { AgentImport } from './AgentImport';
import { useEditor, useEditorState } from './editorContext';
import { Find, named } from './Find';
import { GridImport } from './GridImport';
import { t as s } from './locales';
import { type Agent, byId, keyOf, type Queue } from './model/config';
import { writeGrid } from './model/grid';
import { agentsWith, FIRST, LAST, managed, rankOf, withRank } from './model/members';
import { Page } from './Page';

/** Rows and columns of a page. */
const AGENTS = 50;
const QUEUES = 20;

/** All agents with their ranks in each queue, to change several at once. The save bar saves them. */
export function GridPage() {
  const { config, edits } = useEditorState();
  const self = useLive().session.agent.id;
  const [wanted, setWanted] = useState('');
  const [file, setFile] = useState<OpenFile | null>(null);
  const queues = config ? managed(config, self).filter((q) => !q.archived) : [];
  const agents = config ? agentsWith(config, edits).filter((a) => !a.deactivated) : [];
  const [wantedQueue, setWantedQueue] = useState('');
  // A key is shown at once, before a thousand fields are replaced.
  const name = useDeferredValue(wanted);
  const queueName = useDeferredValue(wantedQueue);
  const rows = usePaged(named(agents, name), AGENTS, s('agents'), { reset: name });
  const columns = usePaged(named(queues, queueName), QUEUES, s('queues'), { reset: queueName });
  return (
    <Page
      crumbs={[[s('settings'), '/settings']]}
      title={s('agentsInQueues')}
      full
      actions={queues.length > 0 && <Files agents={agents} queues={queues} open={setFile} />}
    >
      {queues.length === 0 || agents.length === 0 ? (
        <Empty icon="user" title={s('noQueuesYet')}>
          {s('whatIsQueue')}
        </Empty>
      ) : (
        <>
          <div className="tools">
            <Find label={main('findAgent')} text={wanted} set={setWanted} />
            {rows.pager}
            {queues.length > QUEUES && <Find label={s('findQueue')} text={wantedQueue} set={setWantedQueue} />}
            {columns.pager}
            <span className="meta">{t('gridMeans')}</span>
          </div>
          {file && <GridImport file={file} agents={agents} queues={queues} close={() => setFile(null)} />}
          <div className="tblwrap" tabIndex={0} role="region" aria-label={s('agentsInQueues')}>
            <table className="tbl ranks">
              <thead>
                <tr>
                  <th scope="col">{s('name')}</th>
                  {columns.shown.map((q) => (
                    <th key={q.id} scope="col">
                      <span className="cut" dir="auto" title={q.name}>
                        {q.name}
                      </span>
                    </th>
                  ))}
                </tr>
              </thead>
              <tbody>
                {rows.shown.map((a) => (
                  <tr key={a.id}>
                    <th scope="row">
                      <span className="row">
                        <Avatar id={a.id} name={a.name} size={24} />
                        <span className="cut" dir="auto" title={a.name}>
                          {a.name}
                        </span>
                      </span>
                    </th>
                    {columns.shown.map((q) => (
                      <td key={q.id}>
                        <Rank agent={a} saved={byId(config!.agents).get(a.id)} queue={q} />
                      </td>
                    ))}
                  </tr>
                ))}
              </tbody>
            </table>
          </div>
        </>
      )}
    </Page>
  );
}

/** The rank of an agent in a queue; an empty field takes the agent out of it. Arrow keys move to the next agent. */
const Rank = memo(function Rank({ agent, saved, queue }: { agent: Agent; saved: Agent | undefined; queue: Queue }) {
  const live = useLive();
  const editor = useEditor();
  const [typed, setTyped] = useState<string | null>(null);
  const rank = rankOf(agent, queue.id);
  const changed = rank !== (saved && rankOf(saved, queue.id));
  const valid = (text: string) =>
    text === '' || (/^\d{1,3}$/.test(text) && Number(text) >= FIRST && Number(text) <= LAST);
  const read = (text: string) => {
    setTyped(text);
    if (valid(text))
      editor.set(
        keyOf('agent', agent.id),
        'queues',
        withRank(agent.queues, queue.id, text === '' ? null : Number(text)),
      );
  };
  const wrong = typed !== null && !valid(typed);
  const leave = () => {
    if (wrong) live.toast(t('noRank', { name: typed }), { bad: true });
    setTyped(null);
  };
  const move = (e: KeyboardEvent<HTMLInputElement>) => {
    const cell = e.currentTarget.closest('td')!;
    const row = { ArrowUp: 'previousElementSibling', ArrowDown: 'nextElementSibling', Enter: 'nextElementSibling' }[
      e.key
    ] as 'nextElementSibling' | undefined;
    const to = row && cell.parentElement![row]?.children[cell.cellIndex]?.querySelector('input');
    if (!to) return;
    e.preventDefault();
    to.focus();
    to.select();
  };
  return (
    <input
      className={`in ${changed ? 'chg' : ''}`}
      type="text"
      inputMode="numeric"
      autoComplete="off"
      maxLength={3}
      value={typed ?? String(rank ?? '')}
      aria-label={t(changed ? 'placeOfUnsaved' : 'placeOf', { name: agent.name, queue: queue.name })}
      onChange={(e) => read(e.target.value)}
      aria-invalid={wrong}
      onBlur={leave}
      onKeyDown={move}
    />
  );
});

/** Saves the grid as a file, and opens one. */
function Files({
  agents,
  queues,
  open,
}: {
  agents: readonly Agent[];
  queues: readonly Queue[];
  open: (file: OpenFile | null) => void;
}) {
  const live = useLive();
  const phone = usePhone(); // it has no room for a third button, which the page of agents has too
  return (
    <>
      {live.session.agent.role === 'administrator' && !phone && <AgentImport />}
      <label className="btn sm">
        {t('importGrid')}
        <input
          type="file"
          accept=".csv,.txt,.tsv,text/csv"
          className="vh"
          onChange={(e) => void openFile(live, e.target).then(open)}
        />
      </label>
      <button
        type="button"
        className="btn sm"
        onClick={() => saveCsv(live, 'agents-in-queues.csv', writeGrid(agents, queues))}
      >
        {t('saveGrid')}
      </button>
    </>
  );
}
