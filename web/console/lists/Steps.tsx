import { useContext, useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { number, t } from '../i18n';
import { useCommand, useTip } from '../keyboard/KeyListener';
import { Icon } from '../ui/Icon';
import { neighbours, type Place } from './neighbours';
import { StepsSlot } from './stepsSlot';

/** The next page is requested when this many rows remain after the open conversation. */
const AHEAD = 5;

interface Props<Row> {
  /** The rows that are loaded. */
  rows: readonly Row[];
  /** The length of the whole list, as it is shown. */
  total: string;
  /** The conversation that is open beside the list. */
  current: string | undefined;
  open: (row: Row) => void;
  /** Loads the next page; undefined if there is none. */
  further: (() => void) | undefined;
}

/**
 * Goes through a list with J and K, and with the buttons Previous and Next. The buttons are above the conversation,
 * because a phone does not show the list beside it.
 */
export function Steps<Row extends { conv: string }>({ rows, total, current, open, further }: Props<Row>) {
  const slot = useContext(StepsSlot);
  const tip = useTip();
  const [seen, setSeen] = useState<Place>();
  const { at, previous, next } = neighbours(rows, current, seen);
  if (at >= 0 && (seen?.conv !== current || seen?.index !== at)) setSeen({ conv: current, index: at });
  useEffect(() => {
    if (at >= 0 && at >= rows.length - AHEAD) further?.();
  }, [at, rows.length, further]);
  const go = (row: Row | undefined) => () => row && open(row);
  useCommand('next', rows.length > 0 ? go(next) : null);
  useCommand('previous', rows.length > 0 ? go(previous ?? (at < 0 ? next : undefined)) : null);
  if (!slot) return null;
  // With disabled, a button would lose the focus at the end of the list.
  return createPortal(
    <>
      <button
        type="button"
        className="btn sm"
        title={tip('previous', t('cmdPrevious'))}
        aria-disabled={!previous}
        onClick={go(previous)}
      >
        <Icon name="cleft" className="sm" />
        {t('stepPrevious')}
      </button>
      <span className="meta num grow">{at >= 0 && t('ofMost', { n: number(at + 1), most: total })}</span>
      <button
        type="button"
        className="btn sm"
        title={tip('next', t('cmdNext'))}
        aria-disabled={!next}
        onClick={go(next)}
      >
        {t('stepNext')}
        <Icon name="cright" className="sm" />
      </button>
    </>,
    slot,
  );
}
