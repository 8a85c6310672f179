import { useEffect, useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { csv, saveCsv } from '../files/csv';
import { Export } from '../files/lazyExport';
import { useLive, useNow, useZone } from '../session/context';
import { Strips } from '../shell/Strips';
import { Empty, Skeleton } from '../ui/Placeholders';
import { useChange } from '../ui/useTyped';
import { AccessNote, useNoAccess } from './Access';
import { useAttribute } from './attributes';
import { csvLines } from './columns';
import { previousOf } from './comparison';
import { Figure } from './Figure';
import { Filters } from './Filters';
import { loadWithTotal } from './load';
import { t } from './locales';
import { Overview } from './Overview';
import { pageOf } from './pages';
import { choiceOf, CLOSED, fileName, metricOf, queryOf, scopeOf } from './report';
import { ReportList } from './ReportList';
import { SaveButton } from './SaveButton';
import { FIRST_PAGES } from './sorting';
import type { States } from './states';
import { saveStates, StatesOfAgents } from './StatesOfAgents';
import { Totals } from './Totals';
import { useReports } from './useReports';
import { whyNot } from './whyNot';
import './reports.css';

/** The overview, or one figure over time or by group, as a chart and as a table. What is chosen stands in the address. */
export function Reports() {
  const live = useLive();
  const zone = useZone();
  const [search] = useSearchParams();
  const now = useNow(60_000);
  const choice = choiceOf(search, now, zone);
  const query = queryOf(choice, zone);
  const [states, setStates] = useState<States>();
  useEffect(() => live.watch('queues'), [live]);
  const noAccess = useNoAccess(choice);
  const ofAgents = choice.metric === 'states';
  const overview = choice.metric === 'overview';
  const { result } = useReports([query, choice.period], async (ask, at) =>
    ofAgents || overview ? undefined : loadWithTotal(ask, query, previousOf(choice, at, zone)),
  );
  const set = useChange();
  // The figure is that of the browser's address: the page may not have drawn the previous choice yet.
  const choose: typeof set = (change) =>
    set({ figure: metricOf(new URLSearchParams(location.search)), ...change, ...CLOSED, ...FIRST_PAGES });
  const report = result?.value?.report;
  const attribute = useAttribute(choice.attribute);
  const save = () =>
    ofAgents
      ? saveStates(live, states!, choice, zone)
      : saveCsv(live, fileName(choice.metric, choice, live.store.state), csv(csvLines(report!, choice, attribute)));
  const ofQueue = choice.queue ? `?${new URLSearchParams({ queue: choice.queue })}` : '';
  return (
    <>
      <div className="top">
        <h1 className="grow">{t('reports')}</h1>
        <Link className="btn sm ghost" to={`/reports/intraday${ofQueue}`}>
          {t('intraday')}
        </Link>
        <Link className="btn sm ghost" to={`/reports/staffing${ofQueue}`}>
          {t('staffing')}
        </Link>
        {overview ? (
          !noAccess && <Export of={{ list: scopeOf(choice, zone) }} label={t('exportConversations')} />
        ) : (
          <SaveButton disabled={noAccess || !(ofAgents ? states?.agents : report?.rows)?.length} save={save} />
        )}
      </div>
      <Strips />
      <div className="rep-page">
        <ReportList current={choice.metric} />
        <div key={pageOf(choice.metric)} className="rep" role="region" aria-label={t('reports')} tabIndex={0}>
          <Filters key={choice.metric} choice={choice} set={choose} />
          <AccessNote choice={choice} />
          {!noAccess && !overview && <Totals choice={choice} zone={zone} now={now} />}
          {noAccess ? null : overview ? (
            <Overview choice={choice} zone={zone} />
          ) : ofAgents ? (
            <StatesOfAgents choice={choice} zone={zone} got={setStates} />
          ) : !result ? (
            <Skeleton rows={4} height={60} />
          ) : result.value ? (
            <Figure key={JSON.stringify(query)} {...result.value} choice={choice} query={query} at={result.at} />
          ) : (
            <Empty icon="warn" title={whyNot(result.error)} />
          )}
        </div>
      </div>
    </>
  );
}
