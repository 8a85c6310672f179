import { useMemo, useState } from 'react';
import { useNavigate, useParams, useSearchParams } from 'react-router';
import { t } from '../i18n';
import { useLiveState } from '../session/context';
import { Icon } from '../ui/Icon';
import { PopItem, PopLine, PopMenu } from '../ui/PopMenu';
import { besidePath, type Bucket, bucketOf, BUCKETS, convPath, listPath } from './buckets';

export interface Filter {
  bucket: Bucket | undefined;
  queue: string | undefined;
  /** Address of the list with these filters. */
  list: string;
  /** Returns the address of a conversation beside the list with these filters. */
  conv: (number: number, id?: string) => string;
}

/** Returns the filters of the list from the address: its path on /work, and its query on /c. */
export function useFilter(): Filter {
  const params = useParams();
  const [search] = useSearchParams();
  const bucket = bucketOf(params.bucket ?? search.get('in'));
  const queue = search.get('queue') ?? undefined;
  const list = besidePath(search) ?? listPath(bucket, queue);
  return useMemo(
    () => ({ bucket, queue, list, conv: (number, id) => convPath(number, bucket, queue, id) }),
    [list, bucket, queue],
  );
}

interface Props {
  filter: Filter;
  /** Filter by queue only, because the groups are shown separately. */
  queues: boolean;
}

/** A menu that changes the filters and keeps the conversation open. It is hidden if there is nothing to choose. */
export function FilterButton({ filter, queues: only }: Props) {
  const [open, setOpen] = useState(false);
  const set = useSetFilter(filter);
  const queues = useLiveState((s) => s.centre)?.queues ?? [];
  const on = (!only && filter.bucket !== undefined) || filter.queue !== undefined;
  if (only && queues.length < 2) return null;
  const pick = (bucket: Bucket | undefined, queue: string | undefined) => (setOpen(false), set(bucket, queue));
  return (
    <PopMenu
      open={open}
      setOpen={setOpen}
      label={t('show')}
      end
      width={240}
      target={
        <button
          type="button"
          className="ib"
          aria-label={t(on ? 'filterOn' : 'filter')}
          title={t('filter')}
          aria-haspopup="menu"
          aria-expanded={open}
          aria-pressed={undefined}
          onClick={() => setOpen(!open)}
        >
          <Icon name="filter" className={`${only ? 'lg' : ''} ${on ? 's-open' : ''}`} />
        </button>
      }
    >
      {!only && (
        <PopItem checked={filter.bucket === undefined} onClick={() => pick(undefined, filter.queue)}>
          {t('everythingMine')}
        </PopItem>
      )}
      {!only &&
        BUCKETS.map((b) => (
          <PopItem key={b.id} checked={filter.bucket === b.id} onClick={() => pick(b.id, filter.queue)}>
            {t(b.name)}
          </PopItem>
        ))}
      {queues.length > 1 && (
        <>
          {!only && <PopLine />}
          <PopItem checked={filter.queue === undefined} onClick={() => pick(filter.bucket, undefined)}>
            {t('allQueues')}
          </PopItem>
          {queues.map((q) => (
            <PopItem key={q.id} checked={filter.queue === q.id} onClick={() => pick(filter.bucket, q.id)}>
              <bdi>{q.name}</bdi>
            </PopItem>
          ))}
        </>
      )}
    </PopMenu>
  );
}

/** The active filters, each with a button to remove it. */
export function FilterChips({ filter, queues: only }: Props) {
  const set = useSetFilter(filter);
  const queues = useLiveState((s) => s.centre)?.queues ?? [];
  if ((only || filter.bucket === undefined) && filter.queue === undefined) return null;
  const queue = queues.find((q) => q.id === filter.queue)?.name ?? t('oneQueue');
  return (
    <div className="chips">
      {!only && filter.bucket && (
        <Chip name={t(BUCKETS.find((b) => b.id === filter.bucket)!.name)} off={() => set(undefined, filter.queue)} />
      )}
      {filter.queue && <Chip name={queue} off={() => set(filter.bucket, undefined)} />}
    </div>
  );
}

function Chip({ name, off }: { name: string; off: () => void }) {
  return (
    <button type="button" className="chip acc" aria-label={t('removeFilter', { name })} onClick={off}>
      <span className="cut">{name}</span>
      <Icon name="x" />
    </button>
  );
}

function useSetFilter(filter: Filter) {
  const { number } = useParams();
  const [search] = useSearchParams();
  const navigate = useNavigate();
  return (bucket: Bucket | undefined, queue: string | undefined) => {
    if (bucket === filter.bucket && queue === filter.queue) return;
    void navigate(
      number === undefined
        ? listPath(bucket, queue)
        : convPath(Number(number), bucket, queue, search.get('id') ?? undefined),
    );
  };
}
