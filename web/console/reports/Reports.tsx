import type { BodyOf } from '@parley/client';
import { useEffect, useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { csv, saveCsv } from '../files/csv';
import { useLive, useLiveState, useNow, useZone } from '../session/context';
import { useInboxName } from '../session/useInboxes';
import { Strips } from '../shell/Strips';
import { Icon } from '../ui/Icon';
import { Empty, Skeleton } from '../ui/Placeholders';
import { useChange } from '../ui/useTyped';
import { AccessNote, useNoAccess } from './Access';
import { csvLines } from './columns';
import { Figure } from './Figure';
import { Filters } from './Filters';
import { t } from './locales';
import { Overview } from './Overview';
import { choiceOf, CLOSED, fileName, metricOf, type Query, queryOf, type Report, wholeOf } from './report';
import { ReportList } from './ReportList';
import type { States } from './states';
import { saveStates, StatesOfAgents } from './StatesOfAgents';
import { whyNot } from './whyNot';
import './reports.css';

/** The overview, or one figure over time or by group, as a chart and as a table. What is chosen stands in the address. */
export function Reports() {
  const live = useLive();
  const zone = useZone();
  const [search] = useSearchParams();
  const choice = choiceOf(search, useNow(60_000), zone);
  const query = JSON.stringify(queryOf(choice, zone));
  const [answer, setAnswer] = useState<{ query: string; report?: Report; whole?: Report; why?: string } | null>(null);
  const [states, setStates] = useState<States>();
  const online = useLiveState((s) => s.net.kind === 'online');
  useEffect(() => live.watch('queues'), [live]);
  const noAccess = useNoAccess(choice);
  const ofAgents = choice.metric === 'states';
  const overview = choice.metric === 'overview';
  useEffect(() => {
    if (!online || ofAgents || overview) return undefined;
    let outdated = false;
    const show = (next: { report?: Report; whole?: Report; why?: string }) => outdated || setAnswer({ query, ...next });
    const ask = (of: Query) => live.connection.request('report', of as BodyOf<'report'>);
    const of = JSON.parse(query) as Query;
    Promise.all([ask(of), ask(wholeOf(of))]).then(
      ([report, whole]) => show({ report, whole }),
      (error: unknown) => show({ why: whyNot(error, of.by !== undefined) }),
    );
    return () => {
      outdated = true;
    };
  }, [live, online, query, ofAgents, overview]);
  const set = useChange();
  // The figure is that of the browser's address: the page may not have drawn the previous choice yet.
  const choose: typeof set = (change) =>
    set({ figure: metricOf(new URLSearchParams(location.search)), ...change, ...CLOSED });
  const report = answer?.query === query ? answer.report : undefined;
  const inbox = useInboxName(choice.inbox);
  const save = () =>
    ofAgents
      ? saveStates(live, states!, choice, zone)
      : saveCsv(live, fileName(choice.metric, choice, inbox), csv(csvLines(report!, choice)));
  return (
    <>
      <div className="top">
        <h1 className="grow">{t('reports')}</h1>
        <Link className="btn sm ghost" to="/reports/intraday">
          {t('intraday')}
        </Link>
        <Link className="btn sm ghost" to="/reports/staffing">
          {t('staffing')}
        </Link>
        {!overview && (
          <button
            type="button"
            className="btn sm"
            disabled={noAccess || !(ofAgents ? states?.agents : report?.rows)?.length}
            onClick={save}
          >
            <Icon name="down" className="sm" />
            {t('saveReport')}
          </button>
        )}
      </div>
      <Strips />
      <div className="rep-page">
        <ReportList current={choice.metric} />
        <div key={choice.metric} className="rep" role="region" aria-label={t('reports')} tabIndex={0}>
          <Filters choice={choice} set={choose} />
          <AccessNote choice={choice} />
          {noAccess ? null : overview ? (
            <Overview choice={choice} zone={zone} />
          ) : ofAgents ? (
            <StatesOfAgents choice={choice} zone={zone} got={setStates} />
          ) : answer?.query !== query ? (
            <Skeleton rows={4} height={60} />
          ) : report ? (
            <Figure
              key={query}
              report={report}
              whole={answer.whole?.rows[0]}
              choice={choice}
              query={JSON.parse(query) as Query}
            />
          ) : (
            <Empty icon="warn" title={answer.why!} />
          )}
        </div>
      </div>
    </>
  );
}
