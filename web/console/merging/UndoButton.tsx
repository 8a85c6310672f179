import type { Row } from '@parley/client';
import { useState } from 'react';
import { useLive } from '../session/context';
import { allowsCommand } from '../session/role';
import { restoreFocus } from '../ui/focus';
import { undoMerge } from './actions';
import { mergeable } from './direction';
import { t } from './locales';

/** Undoes a merge. It is shown only while that is possible. */
export function UndoButton({ source, target }: { source: Row; target: Row }) {
  const live = useLive();
  const [busy, setBusy] = useState(false);
  if (!allowsCommand('merge') || !mergeable(target) || source.deleted_at) return null;
  const undo = () => {
    setBusy(true);
    void undoMerge(live, source, target).finally(() => {
      setBusy(false);
      restoreFocus(); // the button disappears with the merge
    });
  };
  return (
    <button type="button" className="btn sm" disabled={busy} onClick={undo}>
      {t('mergeUndo')}
    </button>
  );
}
