import type { Row } from '@parley/client';
import { useMemo, useState } from 'react';
import { Link } from 'react-router';
import { InboxTag } from '../conversation/InboxTag';
import { TimelineRow } from '../conversation/timeline/TimelineRow';
import { useLive } from '../session/context';
import { Icon } from '../ui/Icon';
import { RowBoundary } from '../ui/RowBoundary';
import { pathOf } from './actions';
import { t } from './locales';
import { sourceItems } from './sourceItems';
import { Origin } from './Summary';
import { UndoButton } from './UndoButton';
import { useSource } from './useSource';
import './merging.css';

/** Sources that are nested deeper are loaded on request, because each one is a subscription. */
const OPEN_DEPTH = 1;

interface Props {
  conv: string;
  number: number;
  target: Row;
  /** The number of sources around this one. */
  depth?: number;
}

/** The messages of a merged conversation, inside the timeline of its target. */
export function MergedSource({ depth = 0, ...props }: Props) {
  const [open, setOpen] = useState(depth <= OPEN_DEPTH);
  const { number } = props;
  return (
    <div className="it merged-item">
      <div className="merged-source" role="group" aria-label={t('mergedFrom', { number })}>
        {open ? (
          <Messages {...props} depth={depth} />
        ) : (
          <button type="button" className="btn sm" onClick={() => setOpen(true)}>
            {t('mergedShow', { number })}
          </button>
        )}
      </div>
    </div>
  );
}

function Messages({ conv, number, target, depth }: Required<Props>) {
  const { agent } = useLive().session;
  const { row, events, more, unavailable, problem, loadEarlier, retry } = useSource(conv);
  const items = useMemo(() => (row ? sourceItems(events, row, agent) : []), [events, row, agent]);
  if (unavailable)
    return (
      <p className="merged-head meta">
        <Icon name="lock" className="sm" />
        <span className="grow">{t('mergedUnavailable', { number })}</span>
      </p>
    );
  return (
    <>
      <div className="merged-head">
        <Icon name="merge" className="sm" />
        <div className="grow">
          <Link to={pathOf({ conv, number })}>{t('mergedFrom', { number })}</Link>
          {row?.subject && <bdi>{row.subject}</bdi>}
          {row && <Origin row={row} />}
          {row && row.inbox !== target.inbox && <InboxTag id={row.inbox} />}
        </div>
        {row && <UndoButton source={row} target={target} />}
      </div>
      {problem && (
        <div className="bar warn" role="status">
          <span className="grow">{problem}</span>
          <button type="button" className="btn sm" onClick={retry}>
            {t('tryAgain')}
          </button>
        </div>
      )}
      {more && (
        <button type="button" className="btn sm" onClick={loadEarlier}>
          {t('mergedEarlier')}
        </button>
      )}
      {row &&
        items.map((item) => (
          <RowBoundary key={item.key}>
            {item.kind === 'merged' ? (
              <MergedSource conv={item.conv} number={item.number} target={row} depth={depth + 1} />
            ) : (
              <TimelineRow item={item} conv={conv} customer={row.name} newest={false} found={false} last={false} />
            )}
          </RowBoundary>
        ))}
    </>
  );
}
