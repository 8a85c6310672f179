import { type ReactNode, Suspense, useState } from 'react';
import { allowsAdministrator } from '../session/role';
import { t } from '../settings/locales';
import { ToolButton } from '../settings/ToolButton';
import type { IconName } from '../ui/Icon';
import { lazyComponent } from '../ui/lazyComponent';
import { Sheet, SheetTitle } from '../ui/Sheet';
import { withAuditTexts } from './auditTexts';
import type { Version } from './versions';
import './history.css';

const code = () => withAuditTexts(import('./HistoryList'));
export const HistoryList = lazyComponent('supervise', code, (m) => m.HistoryList);
const DeletedList = lazyComponent('supervise', code, (m) => m.DeletedList);

/** Histories are a part of the audit log, and need its permission. */
export const readsHistory = (): boolean => allowsAdministrator('audit.read');

/** Opens the history of an object; `of` is its id. `restore` fills the form with a version. */
export function HistoryButton<T>({
  of,
  restore,
}: {
  of: string;
  restore?: ((version: Version<T>) => void) | undefined;
}) {
  if (!readsHistory()) return null;
  return (
    <SheetButton icon="hist" name={t('historyTitle')} hint={restore ? t('restoreMeans') : ''}>
      {(close) => (
        <HistoryList
          of={of}
          // The closing sheet returns the focus to its button, from where a fault takes it.
          restore={restore && ((version) => (close(), setTimeout(() => restore(version as Version<T>))))}
        />
      )}
    </SheetButton>
  );
}

/** Opens the list of deleted rules or policies. */
export function DeletedButton({ of, path }: { of: 'deleted_rules' | 'deleted_policies'; path: string }) {
  if (!readsHistory()) return null;
  return (
    <SheetButton icon="trash" name={t('deletedTitle')} hint={t('deletedMeans')}>
      {() => <DeletedList of={of} path={path} />}
    </SheetButton>
  );
}

/** A button beside the title of a page, which opens a sheet with a history. */
export function SheetButton({
  icon,
  name,
  hint,
  children,
}: {
  icon: IconName;
  name: string;
  hint: string;
  children: (close: () => void) => ReactNode;
}) {
  const [open, setOpen] = useState(false);
  const close = () => setOpen(false);
  return (
    <>
      <ToolButton icon={icon} name={name} run={() => setOpen(true)} />
      {open && (
        <Sheet label={name} close={close} className="history">
          <SheetTitle text={name} close={close} />
          {hint && <p className="hint">{hint}</p>}
          <Suspense>{children(close)}</Suspense>
        </Sheet>
      )}
    </>
  );
}
