import type { ReactNode } from 'react';
import { Icon } from '../ui/Icon';
import { t } from './locales';

/** What a button of the save bar opens above it, at full width. */
export function SavePanel({ close, children }: { close: () => void; children: ReactNode }) {
  return (
    <aside className="save-panel" aria-label={t('effectOfChanges')}>
      {children}
      <button type="button" className="ib sm" aria-label={t('close')} onClick={close}>
        <Icon name="x" className="sm" />
      </button>
    </aside>
  );
}
