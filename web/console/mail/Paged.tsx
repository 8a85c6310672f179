import type { ReactNode } from 'react';
import { refusal } from '../session/errorText';
import { Icon } from '../ui/Icon';
import { Skeleton } from '../ui/Placeholders';
import { t } from './locales';

/** The frame of a list that `usePages` reads. `none` is shown instead of an empty one. */
export function Paged({
  label,
  list,
  none,
  children,
}: {
  label: string;
  list: { pages?: unknown[]; error?: Error; more?: () => void };
  none: ReactNode;
  children: ReactNode;
}) {
  return (
    <>
      {list.error && <Warning text={t('setAsideFailed', { why: refusal(list.error).said })} />}
      {!list.pages
        ? !list.error && <Skeleton rows={4} height={120} />
        : none || (
            <div className="page set-aside" role="region" aria-label={label} tabIndex={0}>
              {children}
              {list.more && (
                <button type="button" className="btn" onClick={list.more}>
                  {t('setAsideMore')}
                </button>
              )}
            </div>
          )}
    </>
  );
}

export function Warning({ text }: { text: ReactNode }) {
  return (
    <div className="strips">
      <div className="bar bad" role="alert">
        <Icon name="oct" />
        <span>{text}</span>
      </div>
    </div>
  );
}
