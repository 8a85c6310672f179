import { t } from '../i18n';

export interface Capacity {
  /** Includes the wrap-ups. */
  used: number;
  offered: number;
  limit: number;
  wrapUps?: number | undefined;
}

/** Returns the capacity in words. */
export function slotsLabel({ used, offered, limit, wrapUps = 0 }: Capacity): string {
  const slots = offered > 0 ? t('slotsOffered', { used, limit, offered }) : t('slotsInUse', { used, limit });
  return wrapUps > 0 ? t('slotsInWrapUp', { slots, n: wrapUps }) : slots;
}

const units = ({ used, offered, limit }: Capacity) => Math.max(limit, used + offered);

/** Reports whether there are too many units to draw, so that `Slots` shows its label. */
export const slotsAreText = (capacity: Capacity): boolean => units(capacity) > 12;

/** The capacity of an agent: filled means in use, half filled in wrap-up, striped offered, and hollow free. */
export function Slots(capacity: Capacity) {
  const { used, offered, limit, wrapUps = 0 } = capacity;
  const label = slotsLabel(capacity);
  if (slotsAreText(capacity)) return <span className="meta num">{label}</span>;
  const kind = (i: number) => (i < used - wrapUps ? 'u' : i < used ? 'w' : i < used + offered ? 'o' : '');
  return (
    <span className="slots" role="img" aria-label={label} title={label}>
      {Array.from({ length: units(capacity) }, (_, i) => (
        <i key={i} className={`${kind(i)} ${i >= limit ? 'over' : ''}`} />
      ))}
    </span>
  );
}
