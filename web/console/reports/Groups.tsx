import { useEffect, useState } from 'react';
import { Link } from 'react-router';
import { csv, saveCsv } from '../files/csv';
import { useLive } from '../session/context';
import { Pager } from '../ui/Pager';
import { useNothingText } from './Access';
import { csvValue } from './columns';
import { type Answer, loadGroups, type Request } from './load';
import { list, t } from './locales';
import {
  cellAddress,
  columnId,
  type GroupedBy,
  groupsOf,
  type MainFigure,
  metricsOf,
  orderOf,
  OVERVIEW_PAGE,
  tableColumns,
} from './overviewFigures';
import { Part } from './Part';
import { type Choice, fileName, scopeOf } from './report';
import { SaveButton } from './SaveButton';
import { SortHeading, useSort } from './SortHeading';
import { lastPage, NAME, sorted } from './sorting';
import { useReports } from './useReports';
import { longestOf, valueText } from './valueText';
import { whyNot } from './whyNot';

const TITLES = { inbox: 'inboxesOfReport', queue: 'queues', agent: 'agents' } as const;

const heading = (c: MainFigure) => (columnId(c) === c.metric ? list('figureNames')[c.metric]! : t('handledCount'));

/** A table of the overview with the metrics of inboxes, queues or agents. The server sorts it, and returns one page. */
export function Groups({ by, choice, zone }: { by: GroupedBy; choice: Choice; zone: string }) {
  const live = useLive();
  const nothing = useNothingText(choice);
  const columns = tableColumns(by, choice);
  const nameless = t(by === 'agent' ? 'withoutAgent' : 'noGroup');
  // The first click on a metric brings the worst groups to the top.
  const rising = columns.filter((c) => c.better > 0).map(columnId);
  const sort = useSort(`sort_${by}`, columns.map(columnId), { column: 'volume', descending: true }, rising);
  const all = { metrics: metricsOf(columns), by, ...scopeOf(choice, zone) } as Request;
  const { page = 0, turn } = sort;
  const body = { ...all, ...orderOf(sort), limit: OVERVIEW_PAGE, offset: page * OVERVIEW_PAGE } as Request;
  const loaded = useReports(body, (ask) => ask(body));
  // An old address may name a page that no longer exists.
  const last = loaded.result?.value && lastPage(loaded.result.value.total ?? 0, OVERVIEW_PAGE);
  useEffect(() => {
    if (last !== undefined && page > last) turn(last);
  }, [page, last, turn]);

  const [saving, setSaving] = useState(false);
  const save = async () => {
    const answer = await loadGroups((part) => live.connection.call('reports', part), all);
    if (answer.reports.some((r) => r.partial)) return live.toast(t('partialNotSaved'));
    const column = columns.findIndex((c) => columnId(c) === sort.column);
    const groups = sorted(groupsOf(columns, answer), sort, (g) => (column < 0 ? g.name : g.values[column]));
    const lines = [
      [list('groupNames')[by]!, ...columns.map((c) => heading(c) + (c.unit === 'duration' ? ' (s)' : ''))],
      ...groups.map(({ name, values }) => [
        name || nameless,
        ...values.map((value, i) => csvValue(value, columns[i]!.unit === 'duration')),
      ]),
    ];
    saveCsv(live, fileName(by === 'inbox' ? 'inboxes' : `${by}s`, choice, live.store.state), csv(lines));
  };
  const begin = () => {
    setSaving(true);
    save()
      .catch((error: unknown) => live.toast(whyNot(error)))
      .finally(() => setSaving(false));
  };

  const title = t(TITLES[by]);
  const table = (answer: Answer) => {
    if (!answer.total) return <p className="ov-note meta">{nothing}</p>;
    const groups = groupsOf(columns, answer);
    const longest = longestOf(groups.flatMap((g) => g.values.filter((_, i) => columns[i]!.unit === 'duration')));
    return (
      <div className="rep-table">
        <Pager page={page} size={OVERVIEW_PAGE} total={answer.total} label={title} turn={turn} />
        <table className="tbl blocks">
          <thead>
            <tr>
              <SortHeading sort={sort} column={NAME}>
                {list('groupNames')[by]}
              </SortHeading>
              {columns.map((c) => (
                <SortHeading key={columnId(c)} sort={sort} column={columnId(c)}>
                  {heading(c)}
                </SortHeading>
              ))}
            </tr>
          </thead>
          <tbody>
            {groups.map(({ key, name, values }) => (
              <tr key={key}>
                <td>
                  <bdi>{name || nameless}</bdi>
                </td>
                {columns.map((c, i) => {
                  const text = valueText(values[i], c.unit, longest);
                  return (
                    <td key={i} className="r num" data-of={heading(c)}>
                      {key ? (
                        <Link className="link" to={cellAddress(choice, c.metric, by, key)}>
                          {text}
                        </Link>
                      ) : (
                        text
                      )}
                    </td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
        {by === 'agent' && <p className="ov-note meta">{t('agentsTableMeans')}</p>}
      </div>
    );
  };
  const button = <SaveButton disabled={!loaded.latest?.value?.total} busy={saving} save={begin} />;
  return (
    <Part title={title} beside={button} loaded={loaded} keep>
      {table}
    </Part>
  );
}
