import type { BodyOf, Named } from '@parley/client';
import { useEffect, useEffectEvent, useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { authorName } from '../format/author';
import { moment } from '../format/clock';
import { csv, saveCsv } from '../files/csv';
import { number } from '../i18n';
import { convPath } from '../lists/buckets';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { list, t } from '../supervise/locales';
import { DayField } from '../ui/DayField';
import { Icon } from '../ui/Icon';
import { usePaged } from '../ui/Pager';
import { Empty, Skeleton } from '../ui/Placeholders';
import { useChange } from '../ui/useTyped';
import { fullDateTooltip } from '../ui/When';
import { RowBoundary } from '../ui/RowBoundary';
import { AuditChanges, useWords } from './AuditChanges';
import { useEditorState } from './editorContext';
import { t as s } from './locales';
import {
  auditActionText,
  auditQuery,
  auditTable,
  changesOf,
  changeText,
  type Entry,
  ENTRY_KINDS,
  objectOf,
  whoDid,
} from './model/audit';
import { keyOf, type Kind, KINDS } from './model/config';
import { Page } from './Page';
import { pathOf, RULE_PAGES } from './paths';
import { useAgentMenu, useMentionedAgents } from './useShownAgents';
import './audit.css';

/** The audit log: who changed what, and when. The filters stand in the address. */
export function AuditPage() {
  const live = useLive();
  const { config } = useEditorState();
  const words = useWords();
  const zone = config?.settings.zone || 'UTC';
  const [search] = useSearchParams();
  const query = JSON.stringify(auditQuery(search, zone));
  const [found, setFound] = useState<{
    query: string;
    entries: Entry[];
    more: boolean;
    partial: boolean;
    why?: string;
  } | null>(null);
  const read = (after?: string, limit = 50) =>
    live.connection.request('audit', {
      ...(JSON.parse(query) as BodyOf<'audit'>),
      after,
      limit,
    });
  const known = config !== null;
  const loadFirstPage = useEffectEvent(() => {
    let outdated = false;
    if (known)
      read().then(
        (page) => outdated || setFound({ query, ...page, partial: page.partial ?? false }),
        (error: unknown) =>
          outdated || setFound({ query, entries: [], more: false, partial: false, why: refusal(error).said }),
      );
    return () => {
      outdated = true;
    };
  });
  useEffect(() => loadFirstPage(), [live, query, known]);
  const programs = usePrograms(found?.entries ?? []);
  const set = useChange();
  const who = useAgentMenu(search.get('who') ?? '', (id) => set({ who: id }), { deactivated: true });
  const save = async () => {
    const all: Entry[] = [];
    for (let more = true; more && all.length < MOST;) {
      const page = await read(all.at(-1)?.cursor, 200);
      all.push(...page.entries);
      more = page.more;
      if (more && all.length >= MOST) live.toast(t('auditCut', { n: number(all.length) }));
    }
    saveCsv(live, `audit ${new Date().toISOString().slice(0, 10)}.csv`, csv(auditTable(all, zone, words)));
  };
  const now = found?.query === query ? found : null;
  const on = (before: NonNullable<typeof now>) =>
    read(before.entries.at(-1)!.cursor).then(
      // Another list may have taken its place since.
      ({ entries, more, partial = false }) =>
        setFound((current) =>
          current === before ? { query, entries: [...before.entries, ...entries], more, partial } : current,
        ),
      (error: unknown) => live.toast(refusal(error).said, { bad: true }),
    );
  const { shown, pager } = usePaged(now?.entries ?? [], 50, s('auditLog'), {
    reset: query,
    more: now?.more ? () => on(now) : undefined,
  });
  useMentionedAgents(shown.map(changesOf));
  return (
    <Page
      crumbs={[[s('settings'), '/settings']]}
      title={s('auditLog')}
      full
      actions={
        <button
          type="button"
          className="btn sm"
          disabled={!now?.entries.length}
          onClick={() => void save().catch((error: unknown) => live.toast(refusal(error).said, { bad: true }))}
        >
          <Icon name="down" className="sm" />
          {t('saveGrid')}
        </button>
      }
    >
      <div className="audit-choice">
        <label>
          <span className="lbl">{t('auditWhat')}</span>
          <select className="in" value={search.get('kind') ?? ''} onChange={(e) => set({ kind: e.target.value })}>
            <option value="">{t('auditAll')}</option>
            {ENTRY_KINDS.map((w) => (
              <option key={w} value={w}>
                {list('auditWhats')[w]}
              </option>
            ))}
          </select>
        </label>
        <label>
          <span className="lbl">{t('auditWho')}</span>
          <select className="in" value={search.get('who') ?? ''} onChange={(e) => who.change(e.target.value)}>
            <option value="">{t('auditAnybody')}</option>
            {who.listed(config?.agents ?? []).map((a) => (
              <option key={a.id} value={a.id} dir="auto">
                {a.name}
              </option>
            ))}
            {programs.map((program) => (
              <option key={program.id} value={program.id} dir="auto">
                {authorName({ program })}
              </option>
            ))}
          </select>
        </label>
        {(['first', 'last'] as const).map((day) => (
          <label key={day}>
            <span className="lbl">{t(day === 'first' ? 'auditFrom' : 'auditTo')}</span>
            <DayField value={search.get(day) ?? ''} onDay={(chosen) => set({ [day]: chosen })} />
          </label>
        ))}
      </div>
      {who.sheet}
      {pager}
      {now?.partial && (
        <p className="hint" role="status">
          {t('auditPartial')}
        </p>
      )}
      {!now ? (
        <Skeleton rows={6} height={60} />
      ) : now.why ? (
        <Empty icon="warn" title={now.why} />
      ) : now.entries.length === 0 ? (
        <Empty icon="list" title={t('auditNone')} />
      ) : (
        <ol className="audit">
          {shown.map((entry) => (
            <RowBoundary as="li" key={entry.cursor}>
              <Row entry={entry} />
            </RowBoundary>
          ))}
        </ol>
      )}
    </Page>
  );
}

/** The programs that have an API key, and those of the entries, whose keys may be revoked. */
function usePrograms(entries: readonly Entry[]): Named[] {
  const { connection } = useLive();
  const [keys, setKeys] = useState<Named[]>([]);
  useEffect(() => {
    connection.call('api_keys', {}).then(
      (answer) => setKeys(answer.keys),
      () => {},
    );
  }, [connection]);
  return [...new Map([...keys, ...entries.flatMap((e) => e.by.program ?? [])].map((p) => [p.id, p])).values()];
}

/** How many entries a file has at most. */
const MOST = 10_000;

function Row({ entry }: { entry: Entry }) {
  const { object } = entry;
  const kind = object?.kind === 'mail' || object?.kind === 'identity_key' ? 'inbox' : object?.kind;
  const name = <b dir="auto">{object?.name || objectOf(entry)}</b>;
  const page = KINDS.some((k) => k === kind)
    ? pathOf(keyOf(kind as Kind, object?.id))
    : (kind === 'rule' || kind === 'policy') && `${RULE_PAGES[kind]}/${object?.id}`;
  const actionText = auditActionText(entry);
  const chip = changeText(entry);
  const to = entry.contact
    ? `/contacts/${entry.contact}`
    : entry.did === 'erased'
      ? '/erasures'
      : entry.conv && entry.number !== undefined && convPath(entry.number, undefined, undefined, entry.conv);
  return (
    <li>
      <time dateTime={new Date(entry.at).toISOString()} onPointerEnter={fullDateTooltip(entry.at)} className="meta num">
        {moment(entry.at)}
      </time>
      <span className="cut" dir="auto">
        {whoDid(entry)}
      </span>
      {actionText ? (
        <p dir="auto">{to ? <Link to={to}>{actionText}</Link> : actionText}</p>
      ) : (
        <div>
          <p>
            {object?.name && <span className="meta">{objectOf(entry)} </span>}
            {page ? <Link to={page}>{name}</Link> : name}
            {chip && (
              <>
                {' '}
                <span className="chip">{chip}</span>
              </>
            )}
          </p>
          <AuditChanges entry={entry} />
        </div>
      )}
    </li>
  );
}
