import { type CSSProperties, type PointerEvent, type ReactNode, startTransition, useEffect, useState } from 'react';
import { copyText } from '../../kit/copy';
import { clock, full, moment, stamp } from '../format/clock';
import { colour, initials } from '../format/text';
import { splitFileName } from '../../kit/filename';
import * as icons from '../../kit/icons';
import { t } from '../i18n';
import { useLive, useNow } from '../session/context';

export type IconName = keyof typeof icons;
const drawings: Record<IconName, string> = { ...icons };

/** Icons with a horizontal direction, which are mirrored in right-to-left languages. */
const TURNS: ReadonlySet<IconName> = new Set(['cleft', 'cright', 'arrow', 'reply', 'hist']);

/** An icon of the kit, sized by its class. It always appears beside a text or inside a labelled control. */
export function Icon({ name, className = '' }: { name: IconName; className?: string }) {
  // The icons are constants of the kit and never contain user input.
  return (
    <svg
      className={`i ${className}${TURNS.has(name) ? ' turns' : ''}`}
      viewBox="0 0 24 24"
      aria-hidden="true"
      focusable="false"
      dangerouslySetInnerHTML={{ __html: drawings[name] }}
    />
  );
}

export function iconOf(name: string): IconName {
  return name in drawings ? (name as IconName) : 'arrow';
}

const SIZES: Record<number, string> = { 20: 'a20', 24: 'a24', 28: 'a28', 32: '', 40: 'a40' };

/**
 * The picture of a person: their initials on a colour derived from the id, or an outline if they have no name. glyph
 * is the class of a presence mark.
 */
export function Avatar({
  id,
  name,
  size = 32,
  glyph,
}: {
  id: string;
  name: string;
  size?: 20 | 24 | 28 | 32 | 40;
  glyph?: string;
}) {
  const anonymous = name.trim() === '';
  return (
    <span className={`av ${SIZES[size]} ${anonymous ? 'anon' : `p${colour(id)}`}`} aria-hidden="true">
      {anonymous ? <Icon name="user" /> : initials(name)}
      {glyph && <span className={`pz ${glyph}`} />}
    </span>
  );
}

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

/** The name of a file, shortened in the middle if it does not fit. */
export function FileName({ name, className = '' }: { name: string; className?: string }) {
  const [start, end] = splitFileName(name);
  return (
    <span className={`ends ${className}`} dir="auto" title={name}>
      <span className="cut">{start}</span>
      {end !== '' && <span>{end}</span>}
    </span>
  );
}

/** A short date or time, with the full one in the tooltip. */
export function When({ at, className }: { at: number; className?: string }) {
  const now = useNow(60_000);
  return (
    <time className={className} dateTime={new Date(at).toISOString()} onPointerEnter={fullDateTooltip(at)}>
      {stamp(at, now)}
    </time>
  );
}

/**
 * Sets the tooltip to the full date when the pointer enters. Formatting it for every row in advance costs more than
 * rendering the row.
 */
export const fullDateTooltip = (at: number) => (e: PointerEvent<HTMLElement>) =>
  void (e.currentTarget.title = full(at));

/** The time since a moment, updated continuously. */
export function Since({ at }: { at: number }) {
  const now = useNow();
  return <>{clock(now - at)}</>;
}

/** Marks a queue that is closed, and says when it opens. */
export function ClosedMark({ q }: { q: { closed?: boolean; opens_at?: number } }) {
  return q.closed ? (
    <span className="chip" title={q.opens_at ? t('opensAt', { time: moment(q.opens_at) }) : undefined}>
      {t('statusClosed')}
    </span>
  ) : null;
}

/** Keyboard keys. spoken makes them available to screen readers; it is not set beside a button that has a name. */
export function Keys({ keys, spoken = false }: { keys: string[]; spoken?: boolean }) {
  if (keys.length === 0) return null;
  return (
    <span className="keys" aria-hidden={!spoken}>
      {keys.map((k, i) => (
        <kbd key={i}>{k}</kbd>
      ))}
    </span>
  );
}

export function Skeleton({ rows, height }: { rows: number; height: number }) {
  return (
    <div className="skel" aria-hidden="true">
      {Array.from({ length: rows }, (_, i) => (
        <div key={i} style={{ height } as CSSProperties}>
          <i />
          <b>
            <i />
            <i />
          </b>
        </div>
      ))}
    </div>
  );
}

/** Shown in place of a figure that the server has not sent yet. */
export const UNKNOWN = '–';

/** An empty state: one line that says what it means, one that says what comes next, and at most one button. */
export function Empty({ icon, title, children }: { icon: IconName; title: string; children?: ReactNode }) {
  return (
    <div className="empty">
      <Icon name={icon} className="xl" />
      <b>{title}</b>
      <div className="meta">{children}</div>
    </div>
  );
}

export const MAC = typeof navigator !== 'undefined' && /Mac|iPhone|iPad/.test(navigator.userAgent);

/** A button that copies a text and confirms it for a moment. what names the text, such as `e-mail`. */
export function Copy({ text, what }: { text: string; what: string }) {
  const live = useLive();
  const [done, setDone] = useState(false);
  useEffect(() => {
    if (!done) return;
    const timer = setTimeout(() => setDone(false), 1_500);
    return () => clearTimeout(timer);
  }, [done]);
  const copy = () =>
    void copyText(text).then(
      () => setDone(true),
      () => live.toast(t('notCopied'), { bad: true }),
    );
  return (
    <button
      type="button"
      className="ib"
      aria-label={done ? t('copied') : t('copyWhat', { what })}
      title={done ? t('copied') : t('copy')}
      onClick={copy}
    >
      <Icon name={done ? 'check' : 'copy'} className="sm" />
    </button>
  );
}

/** How many entries of a long list are drawn: some at once, and all others after these are painted, so that the list opens at once. */
export function useDrawn(length: number, some = 20): number {
  const [before, setBefore] = useState(0);
  useEffect(() => {
    const timer = setTimeout(() => startTransition(() => setBefore(length)), 50);
    return () => clearTimeout(timer);
  }, [length]);
  return before + some;
}

/** A list that is drawn as useDrawn says. */
export function Gradually<T>({
  list,
  some,
  each,
}: {
  list: readonly T[];
  some?: number;
  each: (one: T, at: number) => ReactNode;
}) {
  return list.slice(0, useDrawn(list.length, some)).map(each);
}
