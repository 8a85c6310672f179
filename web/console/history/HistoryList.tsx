import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { moment } from '../format/clock';
import { AuditChanges } from '../settings/AuditChanges';
import { t } from '../settings/locales';
import { changesOf, changeText, type Entry, objectOf, whoDid } from '../settings/model/audit';
import { useMentionedAgents } from '../settings/useShownAgents';
import { t as supervise } from '../supervise/locales';
import { Empty, Skeleton } from '../ui/Placeholders';
import { RowBoundary } from '../ui/RowBoundary';
import { fullDateTooltip } from '../ui/When';
import { type ReadPage, useAuditPages, useHistory } from './useHistory';
import { type Version, versionAt } from './versions';
import './history.css';

/** The kinds of entries that belong to an inbox or an agent, but are no versions of it. */
const PARTS = ['mail', 'identity_key', 'external_account'];

/** The changes of one object. Without `restore`, its versions can only be read. */
export function HistoryList({ of, restore }: { of: string; restore?: ((version: Version) => void) | undefined }) {
  const read = useAuditPages(of);
  return (
    <Entries key={of} read={read} none={t('noHistory')}>
      {(entry, index, entries) => {
        const version = versionAt(entries, index);
        const chip = changeText(entry);
        return (
          <>
            <div className="row">
              <Author entry={entry} />
              {PARTS.includes(entry.object?.kind ?? '') && <span className="chip">{objectOf(entry)}</span>}
              {chip && <span className="chip">{chip}</span>}
              <span className="grow" />
              {!version && entry.version !== undefined && <span className="meta">{t('currentVersion')}</span>}
              {version && restore && (
                <button
                  type="button"
                  className="btn sm"
                  aria-label={t('restoreVersionOf', { time: moment(entry.at) })}
                  onClick={() => restore(version)}
                >
                  {t('restoreVersion')}
                </button>
              )}
            </div>
            {entry.kind === 'content' ? <bdi>{entry.object?.name}</bdi> : <AuditChanges entry={entry} />}
          </>
        );
      }}
    </Entries>
  );
}

/** The deleted rules or policies, with links to their histories below `path`. */
export function DeletedList({ of, path }: { of: string; path: string }) {
  const read = useAuditPages(of);
  return (
    <Entries key={of} read={read} none={t('nothingDeleted')}>
      {(entry) => (
        <div className="row">
          <Link className="grow" to={`${path}/${entry.object?.id}`} dir="auto">
            {entry.object?.name}
          </Link>
          <Author entry={entry} />
        </div>
      )}
    </Entries>
  );
}

export function Author({ entry }: { entry: Entry }) {
  return (
    <>
      <b dir="auto">{whoDid(entry)}</b>
      <time dateTime={new Date(entry.at).toISOString()} onPointerEnter={fullDateTooltip(entry.at)} className="meta num">
        {moment(entry.at)}
      </time>
    </>
  );
}

/** The entries of a history, page by page. `none` is shown if it has none. */
export function Entries({
  read,
  none,
  children,
}: {
  read: ReadPage;
  none: string;
  children: (entry: Entry, index: number, entries: readonly Entry[]) => ReactNode;
}) {
  const { entries, partial, error, more } = useHistory(read);
  useMentionedAgents(entries?.map(changesOf));
  return (
    <div className="versions">
      {partial && (
        <p className="hint" role="status">
          {supervise('auditPartial')}
        </p>
      )}
      {!entries && !error && <Skeleton rows={3} height={56} />}
      {entries?.length === 0 && <Empty icon="hist" title={none} />}
      <ol>
        {entries?.map((entry, index) => (
          <RowBoundary as="li" key={entry.cursor}>
            <li>{children(entry, index, entries)}</li>
          </RowBoundary>
        ))}
      </ol>
      {error && (
        <p className="t-bad" role="alert">
          {error}
        </p>
      )}
      {more && (
        <button type="button" className="btn sm" onClick={more}>
          {t(error ? 'tryAgain' : 'showOlder')}
        </button>
      )}
    </div>
  );
}
