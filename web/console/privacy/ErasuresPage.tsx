import type { Erasure } from '@parley/client';
import { useSearchParams } from 'react-router';
import { full } from '../format/clock';
import { number } from '../i18n';
import { useLiveState } from '../session/context';
import { refusal } from '../session/errorText';
import { Strips } from '../shell/Strips';
import { DayField } from '../ui/DayField';
import { useAgentSearch } from '../ui/FindAgent';
import { Icon } from '../ui/Icon';
import { Empty, Skeleton } from '../ui/Placeholders';
import { usePages } from '../ui/usePages';
import { useChange, useTyped } from '../ui/useTyped';
import { type Wanted, wantedOf } from './erasures';
import { type Key, t } from './locales';
import './privacy.css';

/** The first pages of the receipts; undefined until they are loaded. */
export function useErasures(wanted: Wanted) {
  const { pages, error, more } = usePages('erasures', wanted);
  const problem = error && t('erasuresFailed', { why: refusal(error).said });
  return { receipts: pages?.flatMap((page) => page.erasures), problem, more };
}

/** The receipts of all erasures, the newest first. The filters stand in the address. */
export function ErasuresPage() {
  const [search] = useSearchParams();
  // The days are the reader's, as the times on the receipts are.
  const wanted = wantedOf(search, new Intl.DateTimeFormat().resolvedOptions().timeZone);
  return (
    <>
      <div className="top">
        <h1 className="grow cut">{t('erasures')}</h1>
      </div>
      <Strips />
      <Filters />
      {wanted ? <Found key={JSON.stringify(wanted)} wanted={wanted} /> : <NoneFound />}
    </>
  );
}

function Filters() {
  const [search] = useSearchParams();
  const [text, setText] = useTyped('find');
  const agents = useLiveState((s) => s.centre)?.agents ?? [];
  const former = useLiveState((s) => s.former);
  const set = useChange();
  const finder = useAgentSearch(search.get('who') ?? '', (who) => set({ who }), { deactivated: true });
  return (
    <div className="receipt-choice" role="search">
      <label>
        <span>{t('findReceipt')}</span>
        <input className="in" type="search" dir="ltr" value={text} onChange={(e) => setText(e.target.value)} />
      </label>
      <label>
        <span>{t('receiptBy')}</span>
        <select className="in" value={search.get('who') ?? ''} onChange={(e) => finder.change(e.target.value)}>
          <option value="">{t('receiptAnybody')}</option>
          {[...finder.search, ...agents, ...former].map((a) => (
            <option key={a.id} value={a.id} dir="auto">
              {a.name}
            </option>
          ))}
        </select>
      </label>
      {(['first', 'last'] as const).map((day) => (
        <label key={day}>
          <span>{t(day === 'first' ? 'receiptFirstDay' : 'receiptLastDay')}</span>
          <DayField value={search.get(day) ?? ''} onDay={(chosen) => set({ [day]: chosen })} />
        </label>
      ))}
      {finder.sheet}
    </div>
  );
}

function NoneFound() {
  return (
    <Empty icon="search" title={t('noReceiptFound')}>
      {t('noReceiptFoundWhy')}
    </Empty>
  );
}

function Found({ wanted }: { wanted: Wanted }) {
  const { receipts, problem, more } = useErasures(wanted);
  const none =
    Object.keys(wanted).length > 0 ? (
      <NoneFound />
    ) : (
      <Empty icon="trash" title={t('noErasures')}>
        {t('noErasuresWhy')}
      </Empty>
    );
  return (
    <>
      {problem && (
        <div className="strips">
          <div className="bar bad" role="alert">
            <Icon name="oct" />
            <span>{problem}</span>
          </div>
        </div>
      )}
      {!receipts ? (
        !problem && <Skeleton rows={4} height={120} />
      ) : receipts.length === 0 ? (
        none
      ) : (
        <div className="page" role="region" aria-label={t('erasures')} tabIndex={0}>
          {receipts.map((e) => (
            <Receipt key={`${e.contact ?? e.conv} ${e.at}`} of={e} />
          ))}
          {more && (
            <button type="button" className="btn" onClick={more}>
              {t('more')}
            </button>
          )}
        </div>
      )}
    </>
  );
}

const WHY: Partial<Record<string, Key>> = { on_request: 'whyOnRequest', deleted_before: 'whyDeletedBefore' };

/** One erasure: who did it, how far it is, and where the data still is. */
export function Receipt({ of: e, title }: { of: Erasure; title?: string }) {
  const why = WHY[e.why];
  const lost = e.lost ?? [];
  const tables = e.tables ?? [];
  const copiesRemain = e.backups.length + lost.length > 0 || tables.some((to) => !to.erased);
  return (
    <section className="card receipt">
      <header>
        <h2>
          {title ??
            (e.contact ? t('customer') : e.number ? t('receiptOfConv', { number: e.number }) : t('conversation'))}
        </h2>
        {copiesRemain && (
          <span className="chip warn">
            <Icon name="warn" />
            {t('receiptCopies')}
          </span>
        )}
        <span className={`chip ${e.done ? 'ok' : ''}`} role="status">
          <Icon name={e.done ? 'check' : 'clock'} />
          {t(e.done ? 'receiptDone' : 'receiptRuns')}
        </span>
      </header>
      <dl>
        <dt>{t('receiptAt')}</dt>
        <dd>{full(e.at)}</dd>
        {e.by && (
          <>
            <dt>{t('receiptBy')}</dt>
            <dd>
              <bdi>{e.by.name}</bdi>
            </dd>
          </>
        )}
        {why && (
          <>
            <dt>{t('receiptWhy')}</dt>
            <dd>{t(why)}</dd>
          </>
        )}
        {e.contact && (
          <>
            <dt>{t('receiptId')}</dt>
            <dd>
              <bdi>{e.contact}</bdi>
            </dd>
          </>
        )}
        {e.contact && (e.done || e.conversations > 0) && (
          <>
            <dt>{t('receiptConvs')}</dt>
            <dd>{number(e.conversations)}</dd>
          </>
        )}
        {e.nodes.length > 0 && (
          <>
            <dt>{t('receiptNodes')}</dt>
            <dd>
              <bdi>{e.nodes.join(', ')}</bdi>
            </dd>
          </>
        )}
        {lost.length > 0 && (
          <>
            <dt>{t('receiptLost')}</dt>
            <dd>
              <bdi>{lost.join(', ')}</bdi>
            </dd>
          </>
        )}
        {e.backups.length > 0 && (
          <>
            <dt>{t('receiptBackups')}</dt>
            <dd>
              {e.backups.map((b) => (
                <p key={b.name}>
                  {b.log ? t('receiptLog', { time: full(b.at) }) : full(b.at)}
                  <br />
                  <bdi className="meta">{b.path.endsWith(b.name) ? b.path : `${b.name}, ${b.path}`}</bdi>
                </p>
              ))}
              {e.older_backups ? <p>{t('receiptOlder', { n: number(e.older_backups) })}</p> : null}
            </dd>
          </>
        )}
        {tables.length > 0 && (
          <>
            <dt>{t('receiptTables')}</dt>
            <dd>
              {tables.map((to) => (
                <p key={to.path}>
                  {t(to.erased ? 'receiptTablesErased' : 'receiptTablesPending')}
                  <br />
                  <bdi className="meta">{to.path}</bdi>
                </p>
              ))}
            </dd>
          </>
        )}
      </dl>
    </section>
  );
}
