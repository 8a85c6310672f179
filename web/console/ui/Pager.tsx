import { type ReactNode, useState } from 'react';
import { number, t } from '../i18n';
import { Icon } from './Icon';

/**
 * Divides a long list into pages, and returns one of them with the buttons that lead to the others. A list that fits
 * on one page has no buttons. When `reset` changes, the page with the entry at the index `first` is shown.
 */
export function usePaged<T>(
  list: readonly T[],
  size: number,
  label: string,
  { reset = '', first = 0 } = {},
): { shown: readonly T[]; pager: ReactNode } {
  const [chosen, choose] = useState({ page: Math.floor(first / size), reset });
  if (chosen.reset !== reset) choose({ page: Math.floor(first / size), reset });
  const last = Math.max(0, Math.ceil(list.length / size) - 1);
  const page = Math.min(chosen.page, last);
  const shown = last === 0 ? list : list.slice(page * size, (page + 1) * size);
  const turn = (to: number, name: string, icon: 'cleft' | 'cright') => {
    const exists = to >= 0 && to <= last;
    // A disabled button would lose the focus.
    return (
      <button
        type="button"
        className="ib sm"
        aria-label={name}
        title={name}
        aria-disabled={!exists}
        onClick={() => exists && choose({ page: to, reset })}
      >
        <Icon name={icon} />
      </button>
    );
  };
  const [from, to, all] = [page * size + 1, page * size + shown.length, list.length].map((n) => number(n));
  const pager = last > 0 && (
    <span className="pager" role="group" aria-label={label}>
      {turn(page - 1, t('previousPage'), 'cleft')}
      <span className="meta num">{t('entriesOf', { from: from!, to: to!, all: all! })}</span>
      {turn(page + 1, t('nextPage'), 'cright')}
    </span>
  );
  return { shown, pager };
}
