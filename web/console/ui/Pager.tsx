import { type ReactNode, useState } from 'react';
import { number, t } from '../i18n';
import { Icon } from './Icon';

/**
 * Divides a long list into pages, and returns one of them with the buttons that lead to the others. A list that fits
 * on one page has no buttons. When `reset` changes, the page with the entry at the index `first` is shown. `more` is given
 * while the server has further entries, and appends them to the list.
 */
export function usePaged<T>(
  list: readonly T[],
  size: number,
  label: string,
  { reset = '', first = 0, more }: { reset?: string; first?: number; more?: (() => unknown) | undefined } = {},
): { shown: readonly T[]; pager: ReactNode } {
  const [chosen, choose] = useState({ page: Math.floor(first / size), reset });
  if (chosen.reset !== reset) choose({ page: Math.floor(first / size), reset });
  const last = Math.max(0, Math.ceil(list.length / size) - 1);
  const page = Math.min(chosen.page, last);
  const shown = last === 0 ? list : list.slice(page * size, (page + 1) * size);
  const turn = (to: number) => {
    if (to > last) more?.();
    // Further entries first fill the last page.
    choose({ page: Math.min(to, Math.floor(list.length / size)), reset });
  };
  const pager = (last > 0 || !!more) && <Pager {...{ page, size, label, turn }} total={list.length} more={!!more} />;
  return { shown, pager };
}

interface Props {
  /** The page that is shown, from 0. */
  page: number;
  size: number;
  total: number;
  /** There are more entries than `total`. */
  more?: boolean;
  label: string;
  turn: (page: number) => void;
}

/** The buttons that lead to the previous and the next page, if there are several. */
export function Pager({ page, size, total, more = false, label, turn }: Props) {
  if (total <= size && !more) return null;
  const button = (to: number, name: string, icon: 'cleft' | 'cright') => {
    const exists = to >= 0 && (more || to * size < total);
    // A disabled button would lose the focus.
    return (
      <button
        type="button"
        className="ib sm"
        aria-label={name}
        title={name}
        aria-disabled={!exists}
        onClick={() => exists && turn(to)}
      >
        <Icon name={icon} />
      </button>
    );
  };
  const [from, to, all] = [page * size + 1, Math.min(total, (page + 1) * size), total].map((n) => number(n));
  return (
    <span className="pager" role="group" aria-label={label}>
      {button(page - 1, t('previousPage'), 'cleft')}
      <span className="meta num">{t('entriesOf', { from: from!, to: to!, all: more ? `${all}+` : all! })}</span>
      {button(page + 1, t('nextPage'), 'cright')}
    </span>
  );
}
