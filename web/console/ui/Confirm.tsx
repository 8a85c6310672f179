import type { ReactNode } from 'react';
import { t } from '../lists/locales';
import { Sheet } from './Sheet';

/** Asks before an action that the customer notices. It stays until it is answered, and Enter cancels it. */
export function Confirm({
  title,
  action,
  run,
  close,
  children,
}: {
  title: string;
  action: string;
  run: () => void;
  close: () => void;
  children: ReactNode;
}) {
  return (
    <Sheet label={title} close={close}>
      <h2>{title}</h2>
      {children}
      <div className="row" style={{ gap: 8, marginTop: 16 }}>
        <button type="button" className="btn bad" onClick={() => (close(), run())}>
          {action}
        </button>
        <button type="button" className="btn" data-first onClick={close}>
          {t('cancel')}
        </button>
      </div>
    </Sheet>
  );
}
