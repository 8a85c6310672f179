import { useState } from 'react';
import { useSearchParams } from 'react-router';
import { useProperties } from '../conversation/properties/Labels';
import { t as main } from '../i18n';
import { useLive, useLiveState } from '../session/context';
import { errorText } from '../session/errorText';
import { Icon } from '../ui/Icon';
import { Sheet } from '../ui/Sheet';
import { useChange } from '../ui/useTyped';
import { availableColumns, type Column, columnsIn, columnsOf, isSortable } from './columns';
import { t } from './locales';

/** The columns of the list that the address stands for. */
export function useColumns(): readonly Column[] {
  const [search] = useSearchParams();
  const saved = useLiveState((s) => s.saved);
  return columnsOf(search, saved?.columns ?? [], useProperties().attributes);
}

const headingOf = ({ name }: Column): string => (typeof name === 'string' ? t(name) : name.name);

/** The names of the columns. Pressing one sorts by it, and then in the opposite order. */
export function ColumnHeads({ columns }: { columns: readonly Column[] }) {
  const [search] = useSearchParams();
  const change = useChange();
  const [choosing, setChoosing] = useState(false);
  const by = search.get('by');
  return (
    <div className="arow heads" role="group" aria-label={t('columns')}>
      {columns.map((column) => {
        const { id, area } = column;
        const text = `${headingOf(column)}${by === id ? ' ↑' : by === `-${id}` ? ' ↓' : ''}`;
        if (!isSortable(column))
          return (
            <bdi key={id} className="sub cut" style={{ gridArea: area }} title={text}>
              {text}
            </bdi>
          );
        // The most time left is no useful order.
        const reversed = id === 'due' ? '' : `-${id}`;
        return (
          <button
            key={id}
            type="button"
            className="cut"
            style={{ gridArea: area }}
            aria-label={t('sortBy', { name: text })}
            title={text}
            onClick={() => change({ by: by === id ? reversed : id })}
          >
            {text}
          </button>
        );
      })}
      <span className="st">
        {main('presence')}
        <button
          type="button"
          className="ib sm"
          aria-label={t('columns')}
          title={t('columns')}
          onClick={() => setChoosing(true)}
        >
          <Icon name="settings" className="sm" />
        </button>
      </span>
      {choosing && <Choose columns={columns} close={() => setChoosing(false)} />}
    </div>
  );
}

/**
 * Chooses the columns and their order: those of the address if it has some, as that of a view does, otherwise the
 * agent's own.
 */
function Choose({ columns: initial, close }: { columns: readonly Column[]; close: () => void }) {
  const live = useLive();
  const [search] = useSearchParams();
  const change = useChange();
  const inAddress = columnsIn(search) !== null;
  // While the agent chooses, the result of an earlier click must not undo a later one.
  const [columns, setColumns] = useState(initial);
  const set = (next: readonly Column[]) => {
    setColumns(next);
    const ids = next.map((c) => c.id);
    if (inAddress) return change({ columns: ids.join() });
    const before = live.store.state.saved;
    live.store.set({ saved: { views: before?.views ?? [], columns: ids } });
    live.connection.call('set_columns', { columns: ids }).catch((error: unknown) => {
      live.store.set({ saved: before });
      setColumns(columns);
      live.toast(`${t('columnsNotSaved')}. ${errorText(error)}`, { bad: true });
    });
  };
  const up = (i: number) => set(columns.toSpliced(i - 1, 2, columns[i]!, columns[i - 1]!));
  const isShown = (c: Column) => columns.some(({ id }) => id === c.id);
  const toggle = (c: Column) => set(isShown(c) ? columns.filter(({ id }) => id !== c.id) : [...columns, c]);
  const others = availableColumns(useProperties().attributes).filter((c) => !isShown(c));
  return (
    <Sheet label={t('columns')} close={close}>
      <h2>{t('columns')}</h2>
      {!inAddress && <p className="meta">{t('columnsMean')}</p>}
      <ul className="colpick">
        {[...columns, ...others].map((c, i) => (
          <li key={c.id}>
            <label className="grow">
              <input type="checkbox" checked={isShown(c)} disabled={c.id === 'name'} onChange={() => toggle(c)} />
              {headingOf(c)}
            </label>
            {i > 0 && i < columns.length && (
              <button
                type="button"
                className="ib"
                aria-label={t('moveNameUp', { name: headingOf(c) })}
                title={t('moveUp')}
                onClick={() => up(i)}
              >
                <Icon name="up" />
              </button>
            )}
          </li>
        ))}
      </ul>
      <button type="button" className="btn" onClick={close}>
        {main('close')}
      </button>
    </Sheet>
  );
}
