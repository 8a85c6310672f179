import { type CSSProperties, useRef, useState } from 'react';
import { Link, useNavigate, useSearchParams } from 'react-router';
import { nameOf } from '../conversation/rows';
import { NewTicket } from '../conversation/TicketSheet';
import { Export } from '../files/lazyExport';
import { t as main } from '../i18n';
import { Offers } from '../offers/Offers';
import { allows, masksContacts } from '../session/role';
import { useInboxName } from '../session/useInboxes';
import { Strips } from '../shell/Strips';
import { Empty } from '../ui/Placeholders';
import { AllRow } from './AllRow';
import { allPath, searchPath } from './buckets';
import { ListActions } from './bulk/ListActions';
import { type Picked, toggled } from './bulk/selection';
import { ColumnHeads, useColumns } from './ColumnHeads';
import { gridOf, isByRating } from './columns';
import { Filters, useQuery, Whose } from './Filters';
import type { ListRow } from './listTypes';
import { t } from './locales';
import { PagedList } from './PagedList';
import { useListing } from './useListing';
import { SaveView, useView } from './ViewPage';
import { VisibilityHint } from './VisibilityHint';

export { ViewPage } from './ViewPage';

/**
 * All conversations in the agent's queues, whoever they are or were assigned to. The filters are stored in the address.
 */
export function AllPage() {
  const query = useQuery(useSearchParams()[0]);
  return (
    <>
      <div className="top">
        <Name />
        <Export of={{ list: query }} />
        {allows('conversation.create') && !masksContacts() && <NewTicket />}
      </div>
      <All />
    </>
  );
}

/** The same list beside a conversation that was opened from it. quiet hides the offers, which are shown elsewhere. */
export function AllBeside({ current, quiet }: { current: string | undefined; quiet: boolean }) {
  const pane = useRef<HTMLElement>(null);
  return (
    <section className="listpane narrow" aria-label={t('allConversations')} ref={pane} data-pane>
      <div className="top">
        <Name />
      </div>
      {!quiet && <Offers pane={pane} />}
      <All current={current} />
    </section>
  );
}

function Name() {
  const view = useView();
  return (
    <h1 className="grow cut" dir="auto">
      {view?.name ?? t('allConversations')}
    </h1>
  );
}

function All({ current }: { current?: string }) {
  const navigate = useNavigate();
  const [search] = useSearchParams();
  const open = (row: ListRow) => void navigate(allPath(search, row), { state: { stay: true } });
  const columns = useColumns();
  const query = useQuery(search);
  if (columns.some(({ name }) => typeof name !== 'string')) query.with_attributes = true;
  const [, { counts, total, rows, gone }] = useListing(query);
  const key = JSON.stringify(query);
  const [selection, setSelection] = useState<{ key: string; picked: Picked }>({ key, picked: new Map() });
  // A selection belongs to the list in which it was made.
  if (selection.key !== key) setSelection({ key, picked: new Map() });
  const picked = selection.key === key ? selection.picked : new Map<string, ListRow>();
  const pick = (next: Picked) => setSelection({ key, picked: next });
  const clicked = useRef<string>(undefined);
  const toggle = (row: ListRow, range: boolean) => {
    pick(
      toggled(
        picked,
        rows?.filter((r) => !gone.has(r.conv)) ?? [],
        row,
        range && picked.size > 0 ? clicked.current : undefined,
      ),
    );
    clicked.current = row.conv;
  };
  const wide = current === undefined;
  const text = (search.get('text') ?? '').trim();
  const style = { '--columns': gridOf(columns) } as CSSProperties;
  return (
    <>
      <Whose counts={counts} />
      <Filters beside={!wide}>{wide && <SaveView />}</Filters>
      {text !== '' && (
        <p className="meta lnote">
          {t('listMatches')}{' '}
          <Link to={searchPath(text)} style={{ textDecoration: 'underline' }}>
            {main('searchTexts')}
          </Link>
        </p>
      )}
      {wide && total > 0 && <ListActions query={query} picked={picked} pick={pick} />}
      <Strips />
      {wide && (
        <div className="arowx overheads" style={style}>
          <ColumnHeads columns={columns} />
        </div>
      )}
      <div
        className="grow lrows"
        style={style}
        role="region"
        aria-label={t(wide ? 'allConversations' : 'results')}
        tabIndex={0}
      >
        <PagedList
          query={query}
          beside={{ current, open }}
          empty={
            <Empty icon="search" title={t('noConvFound')}>
              {text === '' && <VisibilityHint />}
            </Empty>
          }
        >
          {(row, i) => (
            <>
              {query.column === 'inbox' && row.inbox !== rows?.[i - 1]?.inbox && <InboxHeading id={row.inbox} />}
              <div className={wide ? 'arowx' : undefined}>
                {wide && (
                  <input
                    type="checkbox"
                    className="ck"
                    aria-label={main('selectConv', { name: nameOf(row), number: row.number })}
                    checked={picked.has(row.conv)}
                    disabled={gone.has(row.conv)}
                    onChange={(e) => toggle(row, (e.nativeEvent as MouseEvent).shiftKey)}
                  />
                )}
                <AllRow
                  row={row}
                  to={allPath(search, row)}
                  current={row.conv === current}
                  columns={wide ? columns : undefined}
                  due={query.sort === 'due' || query.sla === 'overdue'}
                  onlyTickets={query.kind === 'ticket'}
                  byRating={isByRating(search)}
                />
              </div>
            </>
          )}
        </PagedList>
      </div>
    </>
  );
}

function InboxHeading({ id }: { id: string }) {
  const name = useInboxName(id);
  return name === undefined ? null : (
    <h2 className="lgroup cut">
      <bdi>{name}</bdi>
    </h2>
  );
}
