import { Link } from 'react-router';
import { csv, saveCsv } from '../files/csv';
import { useLive } from '../session/context';
import { useNothingText } from './Access';
import { csvValue } from './columns';
import type { Request } from './load';
import { list, t } from './locales';
import { Part } from './Part';
import { RATING_COLUMNS, type RatingRow, ratingRows } from './ratingRows';
import { addressOf, type Choice, fileName, scopeOf } from './report';
import { SaveButton } from './SaveButton';
import { useReports } from './useReports';
import { valueText } from './valueText';

const channelName = (channel: string) => list('channelsOfReport')[channel] ?? t('noGroup');
const heading = ({ name }: { name: string }) => list('columnNames')[name]!;

/** The card of the overview with the requests for ratings, their answers and the satisfaction. */
export function RatingsByChannel({ choice, zone }: { choice: Choice; zone: string }) {
  const live = useLive();
  const nothing = useNothingText(choice);
  const body = { metrics: ['rating_response', 'satisfaction'], by: 'channel', ...scopeOf(choice, zone) } as Request;
  const loaded = useReports(body, (ask) => ask(body));
  const answer = loaded.result?.value;
  const rows = answer ? ratingRows(answer) : [];
  const save = () => {
    if (answer?.reports.some((r) => r.partial)) return live.toast(t('partialNotSaved'));
    const lines = [
      [list('groupNames')['channel']!, ...RATING_COLUMNS.map(heading)],
      ...rows.map(({ channel, values }) => [channelName(channel), ...values.map((value) => csvValue(value))]),
    ];
    saveCsv(live, fileName('ratings', choice, live.store.state), csv(lines));
  };
  return (
    <Part
      title={t('ratingsByChannel')}
      beside={<SaveButton disabled={rows.length === 0} save={save} />}
      loaded={loaded}
    >
      {() => (rows.length > 0 ? <Table rows={rows} choice={choice} /> : <p className="ov-note meta">{nothing}</p>)}
    </Part>
  );
}

function Table({ rows, choice }: { rows: readonly RatingRow[]; choice: Choice }) {
  return (
    <div className="rep-table">
      <table className="tbl blocks">
        <thead>
          <tr>
            <th scope="col">{list('groupNames')['channel']}</th>
            {RATING_COLUMNS.map((column) => (
              <th key={column.name} scope="col" className="r">
                {heading(column)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ channel, values }) => (
            <tr key={channel}>
              <td>{channelName(channel)}</td>
              {RATING_COLUMNS.map((column, i) => (
                <td key={column.name} className="r num" data-of={heading(column)}>
                  <Link className="link" to={addressOf(choice, column.metric, { by: 'channel' })}>
                    {valueText(values[i], column.field === 'share' ? 'share' : 'count', 0)}
                  </Link>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p className="ov-note meta">{t('ratingsTableMeans')}</p>
    </div>
  );
}
