import type { BodyOf, Canned, Refusal } from '@parley/client';
import { type FormEvent, useId, useRef, useState } from 'react';
import { AgentsOnly, ArticleSheet } from '../conversation/ArticleSheet';
import { type Article, useArticleSearch } from '../conversation/useArticleSearch';
import { saveCsv } from '../files/csv';
import { ImportPreview, rowFaultText } from '../files/ImportPreview';
import { t as files } from '../files/locales';
import { type OpenFile, openFile, useSource } from '../files/source';
import { number } from '../i18n';
import { useLive, useLiveState } from '../session/context';
import { errorText } from '../session/errorText';
import type { Live } from '../session/live';
import { allows } from '../session/role';
import { useActiveQueues } from '../session/useQueues';
import { Icon } from '../ui/Icon';
import { Sheet } from '../ui/Sheet';
import { useDrawn } from '../ui/useDrawn';
import { ActionEditor } from './ActionEditor';
import { changedLines, type Fault, parts, read, write } from './cannedFile';
import type { CannedList } from './cannedList';
import { filled } from './variables';
import { count, t } from './locales';
import { useResponses } from './useResponses';
import { useScope } from './useScope';
import './canned.css';

export type Edited = Pick<Canned, 'short' | 'text' | 'scope' | 'queue' | 'actions'> & { answer?: string };

export const NEW: Edited = { short: '', text: '', scope: 'own' };

interface Props {
  list: CannedList;
  /** Current content of the text field, which can be saved as a new response. */
  text: string;
  field: 'reply' | 'note';
  values: Readonly<Record<string, string | undefined>>;
  insert: (answer: Canned) => void;
  close: () => void;
}

/** All canned responses available to this person, to insert them and to write new ones. */
export function CannedSheet({ list, text, field, values, insert, close }: Props) {
  const [edited, setEdited] = useState<Edited | null>(null);
  const [file, setFile] = useState<OpenFile | null>(null);
  const [reading, setReading] = useState<Article | null>(null);
  const done = () => (list.forget(), setEdited(null), setFile(null));
  if (reading) return <ArticleSheet article={reading} field={field} close={close} />;
  return (
    <Sheet label={t('cannedResponses')} close={close} wide className="responses">
      <div className="row">
        <h2 className="grow">
          {edited
            ? edited.answer
              ? t('editResponse', { name: edited.short })
              : t('newResponse')
            : t('cannedResponses')}
        </h2>
        {!edited && allows('canned_response.edit') && (
          <button type="button" className="btn sm" onClick={() => setEdited(NEW)}>
            <Icon name="plus" className="sm" />
            {t('newResponse')}
          </button>
        )}
        <button type="button" className="ib sm" aria-label={t('close')} onClick={close}>
          <Icon name="x" />
        </button>
      </div>
      {edited ? (
        <Editor edited={edited} done={done} cancel={() => setEdited(null)} />
      ) : file ? (
        <Import file={file} done={done} changed={() => list.forget()} />
      ) : (
        <>
          {text.trim() !== '' && !text.startsWith('/') && allows('canned_response.edit') && (
            <button type="button" className="btn" onClick={() => setEdited({ ...NEW, text })}>
              {t('saveWritten')}
            </button>
          )}
          <Responses values={values} insert={insert} edit={setEdited} show={setReading} />
          {allows('canned_response.edit') && <Files open={setFile} />}
        </>
      )}
    </Sheet>
  );
}

function Responses({
  values,
  insert,
  edit,
  show,
}: Pick<Props, 'values' | 'insert'> & { edit: (answer: Canned) => void; show: (article: Article) => void }) {
  const scope = useScope();
  const [query, setQuery] = useState('');
  const { shown, pager, problem, loaded } = useResponses(query);
  const none = loaded && shown.length === 0;
  const drawn = useDrawn(shown.length, 10);
  return (
    <>
      <input
        className="in"
        type="search"
        aria-label={t('findResponse')}
        placeholder={t('findResponse')}
        autoFocus
        data-first
        value={query}
        onChange={(e) => setQuery(e.target.value)}
      />
      {problem !== '' && (
        <p className="t-bad" role="alert">
          {problem}
        </p>
      )}
      {none && (
        <p className="meta" role="status">
          {query === '' ? (
            <>
              <b>{t('noneYet')}</b>
              <br />
              {t('noneYetMeans')}
            </>
          ) : (
            t('noneMatch')
          )}
        </p>
      )}
      {pager}
      <ul key={shown[0]?.answer}>
        {shown.slice(0, drawn).map((a) => (
          <li key={a.answer} className="row">
            <button type="button" className="grow" onClick={() => insert(a)}>
              <b dir="auto" translate="no">
                /{a.short}
              </b>{' '}
              <span className="meta">
                <bdi>{scope(a)}</bdi>
                {a.uses > 0 && `, ${count('timesUsed', a.uses)}`}
              </span>
              <span className="cut" dir="auto" translate="no">
                {filled(a.text, values)}
              </span>
            </button>
            {a.editing && allows('canned_response.edit') && (
              <button
                type="button"
                className="ib sm"
                aria-label={t('editResponse', { name: a.short })}
                title={t('editResponse', { name: a.short })}
                onClick={() => edit(a)}
              >
                <Icon name="note" />
              </button>
            )}
          </li>
        ))}
      </ul>
      {(query !== '' || none) && <Articles query={query} show={show} />}
    </>
  );
}

/** The articles that match the search. */
function Articles({ query, show }: { query: string; show: (article: Article) => void }) {
  const { articles: found } = useArticleSearch(query, 10);
  if (found.length === 0) return null;
  return (
    <>
      <h3>{t('knowledgeBase')}</h3>
      <ul>
        {found.map((a) => (
          <li key={a.article} className="row">
            <button type="button" className="grow" onClick={() => show(a)}>
              <b dir="auto">{a.title}</b> {a.state === 'internal' && <AgentsOnly />}
              <span className="cut" dir="auto">
                {a.text}
              </span>
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}

/** Examples of variables, in the syntax that responses use. */
const VARIABLES = '{{customer.name|there}}, {{agent.name}}, {{queue.name}}, {{inbox.name}}';

export function Editor({ edited, done, cancel }: { edited: Edited; done: () => void; cancel: () => void }) {
  const live = useLive();
  const id = useId();
  const [short, setShort] = useState(edited.short);
  const [text, setText] = useState(edited.text);
  const [whose, setWhose] = useState(edited.scope === 'queue' ? edited.queue! : edited.scope);
  const [actions, setActions] = useState(edited.actions ?? []);
  const [problem, setProblem] = useState('');
  const [asks, setAsks] = useState(false);
  const [busy, setBusy] = useState(false);
  const run = async <C extends 'put_answer' | 'delete_answer'>(cmd: C, body: BodyOf<C>) => {
    setBusy(true);
    try {
      await live.connection.call(cmd, body);
      done();
    } catch (error) {
      setProblem((error as Refusal).code === 'short_taken' ? t('shortTaken', { name: short }) : errorText(error));
      setBusy(false);
    }
  };
  const save = (e: FormEvent) => {
    e.preventDefault();
    void run('put_answer', { answer: edited.answer, short, text, actions, ...scopeOf(whose) });
  };
  return (
    <form onSubmit={save} onChange={() => setProblem('')}>
      <label htmlFor={`${id}s`}>{t('shortName')}</label>
      <input
        id={`${id}s`}
        className="in"
        required
        maxLength={51}
        pattern="/?\S+"
        title={t('shortMeans')}
        placeholder={t('shortMeans')}
        autoComplete="off"
        spellCheck={false}
        autoFocus={edited.short === ''}
        value={short}
        onChange={(e) => setShort(e.target.value)}
      />
      <label htmlFor={`${id}t`}>{t('responseText')}</label>
      <textarea
        id={`${id}t`}
        className="in"
        rows={6}
        style={{ height: 'auto' }}
        required
        maxLength={10_000}
        dir="auto"
        aria-describedby={`${id}v`}
        value={text}
        onChange={(e) => setText(e.target.value)}
      />
      <p id={`${id}v`} className="meta">
        {t('variablesMean', { variables: VARIABLES })}
      </p>
      <Whose id={`${id}w`} value={whose} set={setWhose} />
      <ActionEditor id={`${id}a`} actions={actions} set={(next) => setActions([...next])} />
      {problem !== '' && (
        <p className="t-bad" role="alert">
          {problem}
        </p>
      )}
      <div className="row">
        <button type="submit" className="btn pri" disabled={busy}>
          {t('saveResponse')}
        </button>
        <button type="button" className="btn" onClick={cancel}>
          {t('cancelEdit')}
        </button>
        <span className="grow" />
        {edited.answer && (
          <button
            type="button"
            className="btn bad"
            disabled={busy}
            onClick={(e) =>
              void (asks ? e.detail < 2 && run('delete_answer', { answer: edited.answer! }) : setAsks(true))
            }
          >
            {asks ? t('deleteAsk') : t('deleteResponse')}
          </button>
        )}
      </div>
    </form>
  );
}

/**
 * Chooses who can use a response. Agents write their own, supervisors also those of their queues, administrators also
 * those for everyone.
 */
function Whose({ id, value, set }: { id: string; value: string; set: (value: string) => void }) {
  const { role } = useLive().session.agent;
  const seen = useLiveState((s) => s.queues);
  const all = useActiveQueues();
  if (role === 'agent') return null;
  return (
    <>
      <label htmlFor={id}>{t('whoUsesIt')}</label>
      <select id={id} className="in" value={value} onChange={(e) => set(e.target.value)}>
        <option value="own">{t('forYou')}</option>
        {(role === 'administrator' ? all : (seen ?? all)).map((q) => (
          <option key={q.id} value={q.id} dir="auto">
            {q.name}
          </option>
        ))}
        {role === 'administrator' && <option value="everyone">{t('forEveryone')}</option>}
      </select>
    </>
  );
}

/** Converts a value chosen in Whose to the fields that the server expects. */
const scopeOf = (whose: string): Pick<Canned, 'scope' | 'queue'> =>
  whose === 'own' || whose === 'everyone' ? { scope: whose } : { scope: 'queue', queue: whose };

const COLUMNS = 'short_name, text';

/** Buttons that import responses from a file and export them. */
export function Files({ open }: { open: (file: OpenFile | null) => void }) {
  const live = useLive();
  const queues = useLiveState((s) => s.centre)?.queues ?? [];
  const input = useRef<HTMLInputElement>(null);
  const [problem, setProblem] = useState('');
  const out = () =>
    everything(live).then(
      (all) => saveCsv(live, 'canned-responses.csv', write(all, queues)),
      (error: unknown) => setProblem(errorText(error)),
    );
  return (
    <div className="row">
      <input
        ref={input}
        type="file"
        hidden
        accept=".csv,.txt,.tsv,text/csv"
        aria-label={t('importFile')}
        onChange={(e) => void openFile(live, e.target).then(open)}
      />
      <button type="button" className="btn sm" onClick={() => input.current?.click()}>
        {t('importFile')}
      </button>
      <button type="button" className="btn sm" onClick={() => void out()}>
        {t('exportFile')}
      </button>
      {problem !== '' && (
        <span className="t-bad" role="alert">
          {problem}
        </span>
      )}
    </div>
  );
}

async function everything(live: Live): Promise<Canned[]> {
  const all: Canned[] = [];
  for (let more = true; more;) {
    const page = await live.connection.call('answers', {
      sort: 'short',
      limit: 200,
      after: all.at(-1)?.cursor,
    });
    all.push(...page.answers);
    more = page.more;
  }
  return all;
}

const FAULTS = {
  short: 'rowShort',
  text: 'rowText',
  twice: 'rowTwice',
  scope: 'rowScope',
  queue: 'rowQueue',
  broken: 'rowBroken',
} as const;

const faultText = (f: Fault) =>
  f.what === 'cells' || f.what === 'quote'
    ? rowFaultText({ ...f, what: f.what })
    : t(FAULTS[f.what], { row: f.row, name: f.name });

interface ImportProps {
  file: OpenFile;
  /** Who can use the responses whose rows do not say it, until something else is chosen. */
  scope?: string;
  done: () => void;
  changed: () => void;
}

export function Import({ file, scope: usual = 'own', done, changed }: ImportProps) {
  const live = useLive();
  const id = useId();
  const queues = useLiveState((s) => s.centre)?.queues ?? [];
  const source = useSource(file);
  const scope = useScope();
  const [whose, setWhose] = useState(usual);
  const [said, setSaid] = useState('');
  const [busy, setBusy] = useState(false);
  const found = read(source.text, queues, scopeOf(whose));
  const run = async () => {
    setBusy(true);
    const sum = { added: 0, changed: 0 };
    const told = () => t('imported', { added: number(sum.added), changed: number(sum.changed) });
    try {
      for (const part of parts(changedLines(found!.lines, await everything(live)))) {
        const ok = await live.connection.call('import_answers', part);
        sum.added += ok.added;
        sum.changed += ok.changed;
      }
      setSaid(told());
    } catch (error) {
      setSaid(`${told()}. ${errorText(error)}`);
    }
    changed();
  };
  return (
    <>
      <ImportPreview
        source={source}
        problem={found ? undefined : t('noColumns', { columns: COLUMNS })}
        summary={
          <>
            <b>{count('inFile', found?.lines.length ?? 0)}</b>
            <br />
            <span className="meta">{t('importMeans')}</span>
          </>
        }
        faults={found?.faults.map(faultText) ?? []}
        columns={[files('rowNumber'), t('shortName'), t('responseText'), t('whoUsesIt')]}
        rows={found?.lines ?? []}
        cells={(line) => [line.row, line.short, line.text, scope(line)]}
      />
      {found && <Whose id={id} value={whose} set={setWhose} />}
      {said !== '' && <p role="status">{said}</p>}
      <div className="row">
        {found && !busy && (
          <button type="button" className="btn pri" disabled={found.lines.length === 0} onClick={() => void run()}>
            {t('importThem')}
          </button>
        )}
        <button type="button" className="btn" onClick={done}>
          {said === '' ? t('cancelEdit') : t('importDone')}
        </button>
      </div>
    </>
  );
}
