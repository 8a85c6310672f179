import { type KeyboardEvent, useState } from 'react';
import { saveCsv } from '../files/csv';
import { type OpenFile, openFile } from '../files/source';
import { fold } from '../format/text';
import { useLive } from '../session/context';
import { t } from '../supervise/locales';
import { Avatar } from '../ui/Avatar';
import { Icon } from '../ui/Icon';
import { usePhone } from '../ui/mediaQuery';
import { Empty } from '../ui/Placeholders';
import { AgentImport } from './AgentImport';
import { useEditor, useEditorState } from './editorContext';
import { GridImport } from './GridImport';
import { t as s } from './locales';
import { type Agent, keyOf, type Queue } from './model/config';
import { writeGrid } from './model/grid';
import { agentsWith, FIRST, LAST, managed, rankOf, withRank } from './model/members';
import { Page } from './Page';

/** All agents with their ranks in each queue, to change several at once. The save bar saves them. */
export function GridPage() {
  const { config, edits } = useEditorState();
  const self = useLive().session.agent.id;
  const [wanted, setWanted] = useState('');
  const [file, setFile] = useState<OpenFile | null>(null);
  const queues = config ? managed(config, self) : [];
  const agents = config ? agentsWith(config, edits).filter((a) => !a.deactivated) : [];
  const shown = agents.filter((a) => fold(a.name).includes(fold(wanted)));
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
            <div className="in find">
              <Icon name="search" className="sm" />
              <input
                type="search"
                aria-label={s('findAgent')}
                placeholder={s('findAgent')}
                value={wanted}
                onChange={(e) => setWanted(e.target.value)}
              />
            </div>
            <span className="meta">{t('gridMeans')}</span>
          </div>
          {file && <GridImport file={file} agents={agents} queues={queues} close={() => setFile(null)} />}
          <div className="tblwrap" tabIndex={0} role="region" aria-label={s('agentsInQueues')}>
            <table className="tbl ranks">
              <thead>
                <tr>
                  <th scope="col">{s('name')}</th>
                  {queues.map((q) => (
                    <th key={q.id} scope="col">
                      <span className="cut" dir="auto" title={q.name}>
                        {q.name}
                      </span>
                    </th>
                  ))}
                </tr>
              </thead>
              <tbody>
                {shown.map((a) => (
                  <tr key={a.id}>
                    <th scope="row">
                      <span className="row">
                        <Avatar id={a.id} name={a.name} size={24} />
                        <span className="cut" dir="auto" title={a.name}>
                          {a.name}
                        </span>
                      </span>
                    </th>
                    {queues.map((q) => (
                      <td key={q.id}>
                        <Rank agent={a} queue={q} />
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
function Rank({ agent, queue }: { agent: Agent; queue: Queue }) {
  const live = useLive();
  const editor = useEditor();
  const { config } = useEditorState();
  const [typed, setTyped] = useState<string | null>(null);
  const rank = rankOf(agent, queue.id);
  const saved = config?.agents.find((a) => a.id === agent.id);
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
}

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
