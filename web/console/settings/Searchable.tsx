import { type ReactNode, useState } from 'react';
import { usePaged } from '../ui/Pager';
import { Find, named } from './Find';
import { t } from './locales';

/** Check boxes on a page. They fit into a menu on a phone. */
export const CHOICES = 10;

interface Props<T> {
  list: readonly T[];
  /** What the list contains, such as "Queues". */
  label: string;
  /** Entries of a page. */
  size?: number;
  children: (shown: readonly T[]) => ReactNode;
}

/** Draws one page of a list. A list with several pages gets a search by name and the buttons that turn them. */
export function Searchable<T extends { name: string }>({ list, label, size = 50, children }: Props<T>) {
  const [text, setText] = useState('');
  const { shown, pager } = usePaged(named(list, text), size, t('pages'), { reset: text });
  return (
    <>
      {(list.length > size || text !== '') && (
        <div className="list-tools" role="group" aria-label={label}>
          <Find label={t('narrowByName')} text={text} set={setText} />
          {pager}
          <span className="meta" role="status">
            {shown.length === 0 && t('noneInList')}
          </span>
        </div>
      )}
      {children(shown)}
    </>
  );
}
