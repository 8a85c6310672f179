import { ended, type Row } from '@parley/client';
import { useState } from 'react';
import { createPortal } from 'react-dom';
import type { CardOK } from '../contacts/useCard';
import { t } from '../lists/locales';
import { allowsCommand } from '../session/role';
import { candidatesOf, mergeable } from './direction';
import { MergeSheet } from './lazyMerging';

/** Says in the customer card that the customer has written twice, and offers the merge. */
export function DuplicateNotice({ row, card }: { row: Row; card: CardOK | null }) {
  const [merging, setMerging] = useState(false);
  // A linked ticket was created on purpose.
  const duplicates = candidatesOf(row, card).filter(
    (other) => !ended(other) && !row.linked?.some(({ conv }) => conv === other.conv),
  );
  const numbers = duplicates.map(({ number }) => `#${number}`).join(', ');
  return (
    <>
      {numbers && mergeable(row) && allowsCommand('merge') && (
        <div className="bar info" style={{ flexWrap: 'wrap', marginTop: 12, paddingBlock: 8 }}>
          <span id="duplicate">{t('alsoOpen', { numbers })}</span>
          <button type="button" className="btn sm" onClick={() => setMerging(true)}>
            {t('cmdMerge')}
          </button>
        </div>
      )}
      {/* A window that becomes narrow hides the card. */}
      {merging && createPortal(<MergeSheet row={row} close={() => setMerging(false)} />, document.body)}
    </>
  );
}
