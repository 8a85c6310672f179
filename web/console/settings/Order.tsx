import { Icon } from '../ui/Icon';
import { t } from './locales';

/** The order of a list changes with buttons, which also work by keyboard and on phones. */
export function Order<T>({
  name,
  list,
  at,
  put,
  fixed = false,
}: {
  name: string;
  list: readonly T[];
  at: number;
  put: (list: T[]) => void;
  fixed?: boolean;
}) {
  const swap = (to: number) => put(list.map((one, i) => (i === at ? list[to]! : i === to ? list[at]! : one)));
  return (
    <>
      <button
        type="button"
        className="ib sm"
        aria-label={t('moveOneUp', { name })}
        disabled={at === 0}
        onClick={() => swap(at - 1)}
      >
        <Icon name="up" className="sm" />
      </button>
      <button
        type="button"
        className="ib sm"
        aria-label={t('moveOneDown', { name })}
        disabled={at === list.length - 1}
        onClick={() => swap(at + 1)}
      >
        <Icon name="up" className="sm flip" />
      </button>
      <button
        type="button"
        className="ib sm"
        aria-label={t('takeOutName', { name })}
        title={t('remove')}
        disabled={fixed}
        onClick={() => put(list.filter((_, i) => i !== at))}
      >
        <Icon name="x" className="sm" />
      </button>
    </>
  );
}
