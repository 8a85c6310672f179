import { Icon } from '../ui/Icon';
import { t } from './locales';

/** The button that saves a table as a CSV file. While it is `busy` it keeps the focus, and does nothing. */
export function SaveButton({ disabled, busy, save }: { disabled: boolean; busy?: boolean; save: () => void }) {
  return (
    <button type="button" className="btn sm" disabled={disabled} aria-disabled={busy} onClick={busy ? undefined : save}>
      <Icon name="down" className="sm" />
      {t(busy ? 'savingReport' : 'saveReport')}
    </button>
  );
}
