import { useEffect, useRef } from 'react';
import { number } from '../i18n';
import { type Key, t } from './locales';
import type { Loss } from './losses';

const TEXTS = {
  picture: 'pasteLeftOut',
  symbol: 'lostSymbol',
  tracked_change: 'lostChange',
  comment: 'lostComment',
  hidden_text: 'lostHidden',
  merged_cell: 'lostMerge',
  table: 'lostTable',
  numbering: 'lostNumbering',
  formula: 'lostFormula',
  object: 'lostObject',
  link: 'lostLink',
  colour: 'lostColour',
} as const satisfies Record<Loss['kind'], Key>;

interface Props {
  losses: Loss[];
  dismiss: () => void;
}

/** Names what pasted text has lost, until the author has checked it. */
export function PasteLosses({ losses, dismiss }: Props) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    box.current?.scrollIntoView({ block: 'nearest' });
  }, [losses]);
  if (losses.length === 0) return null;
  return (
    <div className="article-notice paste-losses" ref={box}>
      <strong>{t('lostInPaste')}</strong>
      <ul>
        {losses.map(({ kind, count, example }) => (
          <li key={kind}>
            {t(TEXTS[kind], { n: number(count) })} {example && <q dir="auto">{example}</q>}
          </li>
        ))}
      </ul>
      <button type="button" className="btn sm" onClick={dismiss}>
        {t('lostChecked')}
      </button>
    </div>
  );
}
