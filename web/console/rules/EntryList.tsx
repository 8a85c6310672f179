import { memo, useEffect, useMemo, useRef, useState } from 'react';
import { Link, useLocation } from 'react-router';
import type { Part } from '../conversation/timeline/activity';
import { number } from '../i18n';
import { t as lists } from '../lists/locales';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { Icon } from '../ui/Icon';
import { usePaged } from '../ui/Pager';
import { Empty } from '../ui/Placeholders';
import { useTyped } from '../ui/useTyped';
import { count, t } from './locales';
import type { Listed, OrderedList } from './orderedList';
import { Problems, problemText } from './Problems';
import type { Entry } from './rule';
import { plainText } from './sentence';
import { SentenceText } from './SentenceText';
import type { Loaded } from './useOrderedList';
import type { Vocabulary } from './vocabulary';

/** Entries of a page. */
const PAGE = 25;

/** Rules or policies in their order. `path` is the address of the list, below which each has its editor. */
export function EntryList<T extends Entry>({
  loaded: { list, rows, words, readOnly, partial },
  path,
  sentence,
}: {
  loaded: Loaded<T>;
  path: string;
  sentence: (entry: T, words: Vocabulary) => Part[];
}) {
  const [typed, setTyped] = useTyped('q');
  /** The entry from whose editor the reader has come back. */
  const shown = (useLocation().state as { shown?: string } | null)?.shown;
  const lines = useMemo(
    () =>
      rows.map((row, index) => {
        const parts = sentence(row.entry, words);
        const text = [row.entry.name, plainText(parts), ...row.problems.map(problemText)].join(' ').toLowerCase();
        return { row, index, parts, text };
      }),
    [rows, words, sentence],
  );
  const query = typed.trim().toLowerCase();
  const found = lines.filter(({ text }) => text.includes(query));
  // The page follows an entry that is moved, so that the entry keeps the focus.
  const [moved, setMoved] = useState(shown);
  const first = Math.max(
    0,
    found.findIndex(({ row }) => row.entry.id === moved),
  );
  const page = usePaged(found, PAGE, t('pages'), { reset: `${query} ${first}`, first });
  return (
    <>
      <input
        className="in"
        type="search"
        aria-label={t('findEntry')}
        placeholder={t('findEntry')}
        value={typed}
        onChange={(e) => setTyped(e.target.value)}
      />
      {page.pager}
      {partial && <p className="hint">{t('actedPartial')}</p>}
      {found.length === 0 && <Empty icon="search" title={t('noEntryFound')} />}
      <ol className="rule-list">
        {page.shown.map(({ row, index, parts }) => (
          <Line
            key={row.entry.id}
            {...{ list, row, index, parts, path, readOnly, setMoved }}
            last={index === rows.length - 1}
            shown={row.entry.id === shown}
          />
        ))}
      </ol>
    </>
  );
}

const Line = memo(function Line({
  list,
  row: { entry, problems, acted, shown: impressions },
  index,
  parts,
  path,
  readOnly,
  last,
  shown,
  setMoved,
}: {
  list: Pick<OrderedList<Entry>, 'move' | 'setOff'>;
  row: Listed<Entry>;
  index: number;
  parts: readonly Part[];
  path: string;
  readOnly: boolean;
  last: boolean;
  shown: boolean;
  setMoved: (id: string) => void;
}) {
  const live = useLive();
  const link = useRef<HTMLAnchorElement>(null);
  useEffect(() => void (shown && link.current!.focus()), [shown]);
  const { name, off } = entry;
  const failed = (error: unknown) => live.toast(errorText(error), { bad: true });
  /** The position of the switch until the server has answered its last click. */
  const [wanted, setWanted] = useState<{ off: boolean }>();
  const turn = async (next: { off: boolean }) => {
    setWanted(next);
    await list.setOff(entry.id!, next.off).catch(failed);
    setWanted((latest) => (latest === next ? undefined : latest));
  };
  const move = (to: (at: number) => number) => (setMoved(entry.id!), list.move(entry.id!, to).catch(failed));
  const mover = (by: -1 | 1, label: string, impossible: boolean) => (
    // A disabled button would lose the focus when its row arrives at the end.
    <button
      type="button"
      className="ib"
      aria-label={label}
      title={label}
      aria-disabled={impossible}
      onClick={() => void (impossible || move((at) => at + by))}
    >
      <Icon name="up" className={by < 0 ? '' : 'flip'} />
    </button>
  );
  return (
    <li>
      {readOnly ? (
        <span className="meta num">{index + 1}</span>
      ) : (
        <Position label={t('entryPosition', { name })} index={index} move={(to) => move(() => to)} />
      )}
      <div>
        <Link ref={link} to={`${path}/${entry.id}`}>
          <bdi>{name}</bdi>
        </Link>{' '}
        {off && <span className="chip">{t('entryOff')}</span>}
        <p className="rule-sentence">
          <SentenceText parts={parts} />
        </p>
        <Problems of={problems} />
      </div>
      <div className="row">
        {acted !== undefined && <span className="meta num">{usageText(acted, impressions)}</span>}
        {!readOnly && (
          <>
            <input
              type="checkbox"
              role="switch"
              className="sw"
              aria-label={t('entryActiveNamed', { name })}
              checked={!(wanted ?? entry).off}
              onChange={(e) => void turn({ off: !e.target.checked })}
            />
            {mover(-1, lists('moveNameUp', { name }), index === 0)}
            {mover(1, t('moveNameDown', { name }), last)}
          </>
        )}
      </div>
    </li>
  );
});

function usageText(acted: number, shown: number | undefined): string {
  if (shown !== undefined) return t('shownAndAnswered', { shown: number(shown), answered: number(acted) });
  return acted > 0 ? count('ruleActed', acted) : t('ruleNotActed');
}

/** The number of an entry. Typing another one moves the entry there. */
function Position({ label, index, move }: { label: string; index: number; move: (to: number) => Promise<unknown> }) {
  const [typed, setTyped] = useState<string>();
  const done = () => {
    setTyped(undefined);
    if (typed) void move(Number(typed) - 1);
  };
  return (
    <input
      className="in num"
      inputMode="numeric"
      aria-label={label}
      title={label}
      maxLength={4}
      value={typed ?? index + 1}
      onFocus={(e) => e.target.select()}
      onChange={(e) => setTyped(e.target.value.replace(/\D/g, ''))}
      onKeyDown={(e) => e.key === 'Enter' && done()}
      onBlur={done}
    />
  );
}
