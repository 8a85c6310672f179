import { t } from '../i18n';

/**
 * The capacity of an agent: filled means in use, half filled in wrap-up, striped offered, and hollow free. `used`
 * includes the wrap-ups. More than twelve units are shown as numbers.
 */
export function Slots({
  used,
  offered,
  limit,
  wrapUps = 0,
}: {
  used: number;
  offered: number;
  limit: number;
  wrapUps?: number;
}) {
  const slots = offered > 0 ? t('slotsOffered', { used, limit, offered }) : t('slotsInUse', { used, limit });
  const label = wrapUps > 0 ? t('slotsInWrapUp', { slots, n: wrapUps }) : slots;
  const n = Math.max(limit, used + offered);
  if (n > 12) return <span className="meta num">{label}</span>;
  const kind = (i: number) => (i < used - wrapUps ? 'u' : i < used ? 'w' : i < used + offered ? 'o' : '');
  return (
    <span className="slots" role="img" aria-label={label} title={label}>
      {Array.from({ length: n }, (_, i) => (
        <i key={i} className={`${kind(i)} ${i >= limit ? 'over' : ''}`} />
      ))}
    </span>
  );
}
