import { t } from '../i18n';

/**
 * The capacity of an agent: filled means in use, striped offered, and hollow free. More than twelve units are shown
 * as numbers.
 */
export function Slots({ used, offered, limit }: { used: number; offered: number; limit: number }) {
  const label = offered > 0 ? t('slotsOffered', { used, limit, offered }) : t('slotsInUse', { used, limit });
  const n = Math.max(limit, used + offered);
  if (n > 12) return <span className="meta num">{label}</span>;
  const kind = (i: number) => (i < used ? 'u' : i < used + offered ? 'o' : '');
  return (
    <span className="slots" role="img" aria-label={label} title={label}>
      {Array.from({ length: n }, (_, i) => (
        <i key={i} className={`${kind(i)} ${i >= limit ? 'over' : ''}`} />
      ))}
    </span>
  );
}
