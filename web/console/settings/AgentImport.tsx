import { useEffect, useMemo, useRef, useState } from 'react';
import { save as saveFile } from '../../kit/save';
import { FaultList, GainMark, ImportPreview, rowFaultText } from '../files/ImportPreview';
import { list, t } from '../files/locales';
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
import { writeAgents } from './model/agentExport';
import { type AgentRow, columnLabel, COLUMNS } from './model/agentFile';
import { type AgentTable, readAgents } from './model/agentImport';
import { changedColumns, type PreviewCells, previewIn, type Value } from './model/agentPreview';
import type { Config } from './model/config';
import { type Gain, GAINS, gainsIn } from './model/gains';
import { BUILT_IN, CUSTOM } from './model/roleNames';
import { saveAgents, type SavedAgents } from './model/saveAgents';
import { useLoadAgents } from './useShownAgents';
import './agents.css';

/** The button that imports agents from a CSV file. */
export function AgentImport() {
  const { config } = useEditorState();
  const phone = usePhone();
  const [step, setStep] = useState<OpenFile | 'choose' | null>(null);
  const close = () => setStep(null);
  return (
    <>
      <button type="button" className="btn sm" title={s('importAgents')} onClick={() => setStep('choose')}>
        {phone && <Icon name="up" className="sm" />}
        <span className={phone ? 'vh' : undefined}>{s('importAgents')}</span>
      </button>
      {step === 'choose' && config && <FileSheet config={config} open={setStep} close={close} />}
      {step && step !== 'choose' && config && <AgentSheet file={step} present={config} close={close} />}
    </>
  );
}

const COLUMN_HINTS = [
  [['name', 'alias'], 'columnName'],
  [['login', 'email'], 'columnLogin'],
  [['role'], 'columnRole'],
  [['queues', 'skills'], 'columnQueues'],
  [['members', 'supervisors'], 'columnTeams'],
  [['limit'], 'columnLimit'],
] as const;

/** Explains the columns, offers the template, and asks for the file. */
function FileSheet({ config, open, close }: { config: Config; open: (file: OpenFile) => void; close: () => void }) {
  const live = useLive();
  const load = useLoadAgents();
  const input = useRef<HTMLInputElement>(null);
  const read = async (chosen: OpenFile | null) => chosen && (await load('all')) && open(chosen);
  const template = () =>
    saveFile('agents-template.csv', new Blob(['\uFEFF', writeAgents([], config)], { type: 'text/csv;charset=utf-8' }));
  return (
    <Sheet label={s('importAgents')} close={close} className="agent-file">
      <h2>{s('importAgents')}</h2>
      <p>{s('importAgentsMeans')}</p>
      <dl>
        {COLUMN_HINTS.map(([columns, hint]) => (
          <div key={hint}>
            <dt>{columns.map(columnLabel).join(', ')}</dt>
            <dd>{s(hint)}</dd>
          </div>
        ))}
      </dl>
      <input
        ref={input}
        type="file"
        hidden
        accept=".csv,.txt,.tsv,text/csv"
        onChange={(e) => void openFile(live, e.target).then(read)}
      />
      <div className="row">
        <button type="button" className="btn pri" data-first onClick={() => input.current?.click()}>
          {s('chooseAgentFile')}
        </button>
        <button type="button" className="btn" onClick={template}>
          <Icon name="down" className="sm" />
          {s('downloadTemplate')}
        </button>
        <span className="grow" />
        <button type="button" className="btn ghost" onClick={close}>
          {s('cancelKey')}
        </button>
      </div>
    </Sheet>
  );
}

/** The preview, the progress and the result. The rows are saved at once: the save bar is not made for thousands. */
function AgentSheet({ file, present, close }: { file: OpenFile; present: Config; close: () => void }) {
  const live = useLive();
  const editor = useEditor();
  const source = useSource(file);
  const [config] = useState(present);
  const self = live.session.agent.id;
  const found = useMemo(() => readAgents(source.text, config, self), [source.text, config, self]);
  const changes = useMemo(() => changesOf(found?.rows ?? [], config), [found, config]);
  const gaining = changes.filter((r) => r.gains.length > 0).length;
  const columns = useMemo(() => COLUMNS.filter((c) => changes.some((r) => r.cells[c].length > 0)), [changes]);
  const [done, setDone] = useState<number | null>(null);
  const [saved, setSaved] = useState<SavedAgents | null>(null);
  const stop = useRef(new AbortController()).current;
  const saving = done !== null && !saved;
  useEffect(() => () => stop.abort(), [stop]);
  useHold(saving ? t('agentsWhenSaved') : '');
  const save = async () => {
    setDone(0);
    const result = await editor.saveWith(() =>
      saveAgents({
        call: (cmd, body) => live.connection.call(cmd, body),
        file: source.text,
        config,
        self,
        stop: stop.signal,
        progress: setDone,
      }),
    );
    setSaved(result);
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
          summary={
            <>
              {found && summary(found)}
              {gaining > 0 && <GainMark>{t('agentsGaining', { n: number(gaining) })}</GainMark>}
              {found && <KeptRoles rows={found.rows} />}
            </>
          }
          faults={found?.faults.map(faultText) ?? []}
          columns={[t('rowNumber'), t('agentsChange'), ...columns.map(columnLabel)]}
          rows={changes}
          cells={(r) => [
            r.row,
            <Change key="change" row={r} />,
            ...columns.map((c) => <Values key={c} values={r.cells[c]} />),
          ]}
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

type ChangedRow = AgentRow & { gains: Gain[]; cells: PreviewCells };

/** Returns the rows that change something. Those with the most serious gains come first, so the first page has them. */
function changesOf(rows: readonly AgentRow[], config: Config): ChangedRow[] {
  const gainsOf = gainsIn(config);
  const cellsOf = previewIn(config);
  const place = ({ gains }: ChangedRow) => Math.min(GAINS.length, ...gains.map(({ what }) => GAINS.indexOf(what)));
  return rows
    .filter((r) => r.change !== 'same')
    .map((r) => ({ ...r, gains: gainsOf(r), cells: cellsOf(r) }))
    .sort((a, b) => place(a) - place(b));
}

function Change({ row: { change, gains, cells } }: { row: ChangedRow }) {
  const columns = changedColumns(cells).map(columnLabel).join(', ');
  return (
    <>
      <span className="change">{change === 'new' ? t('agentsNew') : t('agentsChanged', { columns })}</span>
      {gains.map(({ what, names }) => (
        <GainMark key={what}>
          {list('gains')[what]} <bdi>{listed(names)}</bdi>
        </GainMark>
      ))}
    </>
  );
}

function Values({ values }: { values: readonly Value[] }) {
  return values.map(({ text, change }, i) => {
    const Mark = change === 'removed' ? 'del' : change === 'added' ? 'ins' : 'span';
    return (
      <Mark key={i} className="value">
        {change && <span className="vh">{t(change === 'removed' ? 'agentsOldValue' : 'agentsNewValue')} </span>}
        <bdi>{text}</bdi>
      </Mark>
    );
  });
}

/** Names the rows whose role is not taken over. They may change nothing else, and are then not in the table. */
function KeptRoles({ rows }: { rows: readonly AgentRow[] }) {
  const own = rows.find((r) => r.kept === 'ownRole');
  const custom = rows.filter((r) => r.kept === 'customRole');
  const names = listed(custom.map((r) => t('agentsInRow', { name: r.agent.name, row: r.row })));
  return (
    <>
      {own && <span className="kept">{t('agentsOwnRole', { row: own.row })}</span>}
      {custom[0] && (
        <span className="kept">
          {t('agentsKeepCustomRole', { n: number(custom.length), names, cell: `${custom[0].agent.role} ${BUILT_IN}` })}
        </span>
      )}
    </>
  );
}

const MAX_LISTED = 30;

const listed = (names: readonly string[]) =>
  names.slice(0, MAX_LISTED).join(', ') + (names.length > MAX_LISTED ? ', …' : '');

function summary({ rows, ignored, newSkills, newTeams, emptied }: AgentTable): string {
  const lost = COLUMNS.flatMap((c) => (emptied[c] ? `${columnLabel(c)} (${number(emptied[c])})` : []));
  const of = (change: AgentRow['change']) => number(rows.filter((r) => r.change === change).length);
  const counts = t('agentsSummary', { added: of('new'), changed: of('changed'), same: of('same') });
  return [
    counts,
    lost.length > 0 && t('agentsEmptied', { columns: lost.join(', ') }),
    ignored.length > 0 && t('agentsIgnored', { names: ignored.join(', ') }),
    newTeams.length > 0 && t('agentsNewTeams', { names: listed(newTeams) }),
    newSkills.length > 0 && t('agentsNewSkills', { names: listed(newSkills) }),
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
  role: 'agentsRole',
  notSupervisor: 'agentsNotSupervisor',
  value: 'agentsValue',
  ambiguous: 'agentsAmbiguous',
} as const;

function faultText(f: AgentTable['faults'][number]): string {
  if (f.what === 'cells' || f.what === 'quote') return rowFaultText({ ...f, what: f.what });
  if (f.what === 'ambiguousRole')
    return t('agentsAmbiguousRole', { row: f.row, name: f.name, custom: CUSTOM, builtIn: BUILT_IN });
  const column = 'column' in f && f.column ? columnLabel(f.column) : '';
  return t(FAULTS[f.what], { row: f.row, name: f.name, column, other: 'other' in f ? (f.other ?? '') : '' });
}

function Result({ saved: { rows, refused, refusedTeams, error }, of }: { saved: SavedAgents; of: number }) {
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
      {refusedTeams.map((team) => (
        <p key={team.name} className="t-bad" role="alert">
          {t('agentsTeamRefused', { name: team.name, why: errorText(team.error) })}
        </p>
      ))}
      {refused.length > 0 && (
        <div className="left-out t-bad" tabIndex={0} role="group" aria-label={t('notImported', { n: refused.length })}>
          <FaultList faults={refused.map((r) => t('agentsRow', { row: r.row, why: errorText(r.error) }))} />
        </div>
      )}
    </div>
  );
}
