import type { SendCommand } from '@parley/client';
import { Fragment, type ReactNode, useState } from 'react';
import { Link, useLocation, useParams } from 'react-router';
import type { Part } from '../conversation/timeline/activity';
import { refusal } from '../session/errorText';
import { t as settings } from '../settings/locales';
import { Page } from '../settings/Page';
import { Empty, Skeleton } from '../ui/Placeholders';
import { EntryList } from './EntryList';
import type { Commands } from './orderedList';
import type { Entry } from './rule';
import { type Loaded, useOrderedList } from './useOrderedList';
import type { Vocabulary } from './vocabulary';
import './rules.css';

/** Shows the list of rules or policies at `path`, the editor of one at `path/ID`, and that of a new one at `path/new`. */
export function EntriesPage<T extends Entry>({
  commands,
  path,
  title,
  means,
  none,
  sentence,
  add,
  editor,
}: {
  commands: (call: SendCommand) => Commands<T>;
  path: string;
  title: string;
  means: string;
  /** The text for an empty list. */
  none: string;
  sentence: (entry: T, words: Vocabulary) => Part[];
  /** Returns the button that adds an entry. */
  add: (loaded: Loaded<T>) => ReactNode;
  editor: (loaded: Loaded<T>, saved: T | undefined) => ReactNode;
}) {
  const { loaded, error, again } = useOrderedList(commands);
  const { id } = useParams();
  const { search } = useLocation();
  // The editor stays open if somebody else deletes its entry.
  const [opened, setOpened] = useState<T>();
  const saved = loaded?.rows.find((row) => row.entry.id === id)?.entry ?? (opened?.id === id ? opened : undefined);
  if (saved !== opened) setOpened(saved);
  if (loaded && (saved || (id === 'new' && !loaded.readOnly)))
    return <Fragment key={`${id}${search}`}>{editor(loaded, saved)}</Fragment>;
  return (
    <Page
      crumbs={[[settings('settings'), '/settings']]}
      title={title}
      full
      actions={loaded && !loaded.readOnly && add(loaded)}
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
            {settings('allOfThem')}
          </Link>
        </Empty>
      ) : loaded.rows.length === 0 ? (
        <Empty icon="list" title={none} />
      ) : (
        <EntryList loaded={loaded} path={path} sentence={sentence} />
      )}
    </Page>
  );
}
