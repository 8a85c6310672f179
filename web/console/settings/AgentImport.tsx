import { useEffect, useMemo, useRef, useState } from 'react';
import { FaultList, ImportPreview, rowFaultText } from '../files/ImportPreview';
import { t } from '../files/locales';
import { type OpenFile, openFile, useSource } from '../files/source';
import { number } from '../i18n';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { useHold } from '../shell/Upgrade';
import { Icon } from '../ui/Icon';
import { usePhone } from '../ui/mediaQuery';
import { Sheet } from '../ui/Sheet';
import { useEditor, useEditorState } from './editorContext';
import { InviteImported, Progress } from './InviteImported';
import { t as s } from './locales';
import { type AgentRow, type AgentTable, readAgents } from './model/agentImport';
import type { Config } from './model/config';
import { field, optionsOf } from './model/fields';
import { saveAgents, type SavedAgents } from './model/saveAgents';
import { useLoadAgents } from './useShownAgents';

/** The button that imports agents from a CSV file. */
export function AgentImport() {
  const live = useLive();
  const { config } = useEditorState();
  const phone = usePhone();
  const [file, setFile] = useState<OpenFile | null>(null);
  const load = useLoadAgents();
  const open = async (chosen: OpenFile | null) => chosen && (await load('all')) && setFile(chosen);
  return (
    <>
      <label className="btn sm" title={s('importAgents')}>
        {phone && <Icon name="up" className="sm" />}
        <span className={phone ? 'vh' : undefined}>{s('importAgents')}</span>
        <input
          type="file"
          accept=".csv,.txt,.tsv,text/csv"
          className="vh"
          onChange={(e) => void openFile(live, e.target).then(open)}
        />
      </label>
      {file && config && <AgentSheet file={file} present={config} close={() => setFile(null)} />}
    </>
  );
}

/** The preview, the progress and the result. The rows are saved at once: the save bar is not made for thousands. */
function AgentSheet({ file, present, close }: { file: OpenFile; present: Config; close: () => void }) {
  const live = useLive();
  const editor = useEditor();
  const source = useSource(file);
  const [config] = useState(present);
  const found = useMemo(() => readAgents(source.text, config), [source.text, config]);
  const changes = useMemo(() => found?.rows.filter((r) => r.change !== 'same') ?? [], [found]);
  const [done, setDone] = useState<number | null>(null);
  const [saved, setSaved] = useState<SavedAgents | null>(null);
  const stop = useRef(new AbortController()).current;
  const saving = done !== null && !saved;
  useEffect(() => () => stop.abort(), [stop]);
  useHold(saving ? t('agentsWhenSaved') : '');
  const save = async () => {
    setDone(0);
    const result = await saveAgents({
      call: (cmd, body) => live.connection.call(cmd, body),
      file: source.text,
      config,
      self: live.session.agent.id,
      stop: stop.signal,
      progress: setDone,
    });
    setSaved(result);
    void editor.load();
  };
  const title = done === null ? t('previewOf', { name: file.name }) : t('agentsImportOf', { name: file.name });
  const known = saved?.rows ?? (changes.length === 0 ? found?.rows : undefined);
  return (
    <Sheet label={title} close={close} className="importing agents">
      <h2>{title}</h2>
      {done === null && (
        <ImportPreview
          source={source}
          problem={found ? undefined : t('agentsNoColumn')}
          summary={found && summary(found)}
          faults={found?.faults.map(faultText) ?? []}
          columns={[t('rowNumber'), t('agentsChange'), ...SHOWN.map((name) => field('agent', name).label)]}
          rows={changes}
          cells={(r) => cells(r, config)}
        />
      )}
      {saving && <Progress done={done} of={changes.length} />}
      {saved && <Result saved={saved} of={changes.length} />}
      {known && <InviteImported rows={known} />}
      <div className="row">
        {done === null && changes.length > 0 && (
          <button type="button" className="btn pri" onClick={() => void save()}>
            {t('agentsSave')}
          </button>
        )}
        <button type="button" className="btn" onClick={saving ? () => stop.abort() : close}>
          {saving ? t('agentsStop') : known ? t('close') : t('cancelImport')}
        </button>
      </div>
    </Sheet>
  );
}

const SHOWN = ['name', 'login', 'email', 'role', 'queues', 'skills', 'limit'];

function cells({ row, change, agent }: AgentRow, { queues, roles }: Config) {
  return [
    row,
    t(change === 'new' ? 'agentsNew' : 'agentsChanged'),
    agent.name,
    agent.login,
    agent.email ?? '',
    (roles?.find(({ id }) => id === agent.custom_role) ?? optionsOf('agent', 'role')[agent.role]!).name,
    (agent.queues ?? []).map((m) => `${queues.find((q) => q.id === m.queue)?.name}: ${m.rank || 1}`).join('\n'),
    (agent.skills ?? []).map((skill) => `${skill.name}: ${skill.level}`).join('\n'),
    (agent.limit ?? -1) < 0 ? '' : String(agent.limit),
  ];
}

const MAX_LISTED = 30;

function summary({ rows, ignored, newSkills }: AgentTable): string {
  const of = (change: AgentRow['change']) => number(rows.filter((r) => r.change === change).length);
  const counts = t('agentsSummary', { added: of('new'), changed: of('changed'), same: of('same') });
  const skills = newSkills.slice(0, MAX_LISTED).join(', ') + (newSkills.length > MAX_LISTED ? ', …' : '');
  return [
    counts,
    ignored.length > 0 && t('agentsIgnored', { names: ignored.join(', ') }),
    skills && t('agentsNewSkills', { names: skills }),
  ]
    .filter(Boolean)
    .join(' ');
}

const FAULTS = {
  noLogin: 'agentsNoLogin',
  noName: 'agentsNoName',
  twice: 'agentsTwice',
  sharedEmail: 'agentsSharedEmail',
  queue: 'agentsQueue',
  value: 'agentsValue',
} as const;

function faultText(f: AgentTable['faults'][number]): string {
  if (f.what === 'cells' || f.what === 'quote') return rowFaultText({ ...f, what: f.what });
  const column = 'column' in f && f.column ? field('agent', f.column).label : '';
  return t(FAULTS[f.what], { row: f.row, name: f.name, column, other: 'other' in f ? (f.other ?? '') : '' });
}

function Result({ saved: { rows, refused, error }, of }: { saved: SavedAgents; of: number }) {
  const n = rows.filter((r) => r.change !== 'same').length;
  return (
    <div className="import">
      <p role="status">
        {t('agentsSaved', { n: number(n), of: number(of) })} {n + refused.length < of && t('agentsAgain')}
      </p>
      {error !== undefined && (
        <p className="t-bad" role="alert">
          {errorText(error)}
        </p>
      )}
      {refused.length > 0 && (
        <div className="left-out t-bad" tabIndex={0} role="group" aria-label={t('notImported', { n: refused.length })}>
          <FaultList faults={refused.map((r) => t('agentsRow', { row: r.row, why: errorText(r.error) }))} />
        </div>
      )}
    </div>
  );
}
