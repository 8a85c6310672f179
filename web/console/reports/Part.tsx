import type { ReactNode } from 'react';
import { Skeleton } from '../ui/Placeholders';
import { t } from './locales';
import type { Report } from './report';
import { isInvalid, type Loaded } from './useReports';
import { whyNot } from './whyNot';

interface Props<T> {
  title: string;
  beside?: ReactNode;
  loaded: Loaded<T>;
  /** The previous result stays while the next one loads, so that the buttons in it keep the focus. */
  keep?: boolean;
  children: (value: T, at: number) => ReactNode;
}

/** A card of the overview. Each loads by itself, so that a slow or refused one does not hold up the others. */
export function Part<T extends { reports: Report[]; previous?: Report[] }>(props: Props<T>) {
  const { title, beside, loaded, keep, children } = props;
  const result = loaded.result ?? (keep && loaded.latest?.value ? loaded.latest : undefined);
  const value = result?.value;
  const partial = value && [...value.reports, ...(value.previous ?? [])].some((r) => r.partial);
  return (
    <section className="card ov" aria-label={title} aria-busy={!loaded.result}>
      <div className="hd2">
        <h2 className="grow">
          <bdi>{title}</bdi>
        </h2>
        {beside}
      </div>
      {partial && <p className="ov-note t-warn">{t('partialReport')}</p>}
      {!result ? (
        <Skeleton rows={2} height={60} />
      ) : value ? (
        children(value, result.at)
      ) : (
        <p className="ov-note row t-warn" role="alert">
          {whyNot(result.error)}
          {!isInvalid(result.error) && (
            <button type="button" className="btn sm" onClick={loaded.again}>
              {t('tryAgain')}
            </button>
          )}
        </p>
      )}
    </section>
  );
}
