import type { SendCommand } from '@parley/client';
import { Fragment, type ReactNode, Suspense, useState } from 'react';
import { Link, useLocation, useNavigate, useParams } from 'react-router';
import type { Part } from '../conversation/timeline/activity';
import { DeletedButton, HistoryList, readsHistory } from '../history/HistoryButton';
import { refusal } from '../session/errorText';
import { t as settings } from '../settings/locales';
import { Page } from '../settings/Page';
import { Empty, Skeleton } from '../ui/Placeholders';
import { EntryList } from './EntryList';
import type { Commands } from './orderedList';
import type { Entry } from './rule';
import { NewEntry, Templates } from './Templates';
import { type Loaded, useOrderedList } from './useOrderedList';
import type { Vocabulary } from './vocabulary';
import './rules.css';

/**
 * Shows the list of rules or policies at `path`, the editor of one at `path/ID`, and that of a new one at `path/new`.
 * The address of a deleted one shows its history.
 */
export function EntriesPage<T extends Entry>({
  commands,
  path,
  title,
  means,
  none,
  sentence,
  add,
  templates,
  deleted,
  editor,
}: {
  commands: (call: SendCommand) => Commands<T>;
  path: string;
  title: string;
  means: string;
  /** The text for an empty list. */
  none: string;
  sentence: (entry: T, words: Vocabulary) => Part[];
  /** The name of the button that adds an entry. */
  add: string;
  templates: () => ReadonlyMap<string, T>;
  /** The name of the history of deletions. */
  deleted: 'deleted_rules' | 'deleted_policies';
  editor: (loaded: Loaded<T>, saved: T | undefined) => ReactNode;
}) {
  const { loaded, error, again } = useOrderedList(commands);
  const { id } = useParams();
  const { search } = useLocation();
  const navigate = useNavigate();
  // The editor stays open if somebody else deletes its entry.
  const [opened, setOpened] = useState<T>();
  const saved = loaded?.rows.find((row) => row.entry.id === id)?.entry ?? (opened?.id === id ? opened : undefined);
  if (saved !== opened) setOpened(saved);
  if (loaded && (saved || (id === 'new' && !loaded.readOnly)))
    return <Fragment key={`${id}${search}`}>{editor(loaded, saved)}</Fragment>;
  const offered = ({ words }: Loaded<T>) =>
    [...templates()].map(([key, entry]) => ({ id: key, name: entry.name, sentence: sentence(entry, words) }));
  const showsDeleted = loaded && readsHistory() && /^(rul|sla)_[0-9a-f]{32}$/.test(id ?? '');
  const home = [settings('settings'), '/settings'] as const;
  if (showsDeleted)
    return (
      <Page crumbs={[home, [title, path]]} title={settings('deletedTitle')}>
        <p className="hint rule-means">{settings('deletedRestoreMeans')}</p>
        <Suspense>
          <HistoryList
            of={id!}
            restore={loaded.readOnly ? undefined : (fill) => void navigate(`${path}/new`, { state: { fill } })}
          />
        </Suspense>
      </Page>
    );
  return (
    <Page
      crumbs={[home]}
      title={title}
      full
      actions={
        <>
          <DeletedButton of={deleted} path={path} />
          {loaded && !loaded.readOnly && <NewEntry name={add} path={path} templates={offered(loaded)} />}
        </>
      }
    >
      <p className="hint rule-means">{means}</p>
      {error !== undefined && (
        <p className="row t-bad rule-means" role="alert">
          {refusal(error).said}
          <button type="button" className="btn sm" onClick={again}>
            {settings('tryAgain')}
          </button>
        </p>
      )}
      {!loaded ? (
        error === undefined && <Skeleton rows={4} height={60} />
      ) : id ? (
        <Empty icon="search" title={settings('notFound')}>
          {settings('olderLink')}
          <br />
          <Link className="btn" style={{ marginTop: 10 }} to={path}>
            {settings('showAllEntries')}
          </Link>
        </Empty>
      ) : loaded.rows.length === 0 ? (
        <>
          <Empty icon="list" title={none} />
          {!loaded.readOnly && <Templates path={path} templates={offered(loaded)} />}
        </>
      ) : (
        <EntryList loaded={loaded} path={path} sentence={sentence} />
      )}
    </Page>
  );
}
