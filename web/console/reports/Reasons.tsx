import { useSearchParams } from 'react-router';
import { csv, saveCsv } from '../files/csv';
import { useLive } from '../session/context';
import type { Attribute } from '../settings/model/config';
import { useChange } from '../ui/useTyped';
import { useNothingText } from './Access';
import { csvLines } from './columns';
import { type Compared, previousOf } from './comparison';
import { loadReport } from './load';
import { t } from './locales';
import { OVERVIEW_PAGE } from './overviewFigures';
import { Part } from './Part';
import { type Choice, CLOSED, fileName, type Query, queryOf } from './report';
import { ReportTable, useLayout } from './ReportTable';
import { SaveButton } from './SaveButton';
import { PAGE_OF } from './sorting';
import { useReports } from './useReports';

/** Why customers wrote, and what has grown: the conversations by one of the attributes that `reasonsOf` returns. */
export function Reasons({ choice: overview, zone, of }: { choice: Choice; zone: string; of: readonly Attribute[] }) {
  const live = useLive();
  const [search] = useSearchParams();
  const set = useChange();
  const attribute = of.find(({ key }) => key === search.get('reasons')) ?? of[0]!;
  const choice: Choice = { ...overview, metric: 'volume', by: 'attribute', attribute: attribute.key };
  const query = queryOf(choice, zone);
  const nothing = useNothingText(choice);
  const loaded = useReports([query, choice.period], async (ask, now) => ({
    reports: [await loadReport(ask, query, previousOf(choice, now, zone))],
  }));
  const report = loaded.result?.value?.reports[0];
  const save = () =>
    saveCsv(live, fileName('volume', choice, live.store.state), csv(csvLines(report!, choice, attribute)));
  const beside = (
    <>
      {of.length > 1 && (
        <select
          className="in"
          aria-label={t('reasonsBy')}
          value={attribute.key}
          onChange={(e) => set({ reasons: e.target.value, ...CLOSED, [PAGE_OF.sort_reasons]: '' })}
        >
          {of.map(({ key, name }) => (
            <option key={key} value={key} dir="auto">
              {name}
            </option>
          ))}
        </select>
      )}
      <SaveButton disabled={!report?.rows.length} save={save} />
    </>
  );
  return (
    <Part title={t('conversationsBy', { name: attribute.name })} beside={beside} loaded={loaded}>
      {({ reports: [shown] }) =>
        shown!.rows.length > 0 ? (
          <Table report={shown!} {...{ choice, query }} />
        ) : (
          <p className="ov-note meta">{nothing}</p>
        )
      }
    </Part>
  );
}

function Table(props: { report: Compared; choice: Choice; query: Query }) {
  const layout = useLayout('sort_reasons', props.report, props.choice);
  return (
    <div className="rep-table">
      <ReportTable {...props} layout={layout} size={OVERVIEW_PAGE} />
    </div>
  );
}
