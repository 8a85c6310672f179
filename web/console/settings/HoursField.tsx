import { type ComponentType, useEffect, useRef, useState } from 'react';
import { type OpenFile, openFile } from '../files/source';
import { wallTime } from '../format/snooze';
import { tag } from '../i18n';
import { useLive, useNow } from '../session/context';
import { local } from '../session/storage';
import { Icon } from '../ui/Icon';
import { loadWithRetry } from '../ui/loadWithRetry';
import { usePaged } from '../ui/Pager';
import { PopItem, PopMenu } from '../ui/PopMenu';
import type { Props as CalendarProps } from './CalendarImport';
import { CopyHours } from './CopyHours';
import { useEditorState } from './editorContext';
import { t } from './locales';
import type { Key } from './model/config';
import {
  type DayName,
  DAYS,
  ends,
  type Holiday,
  type Hours,
  knownZone,
  nextSpan,
  spanOf,
  proposedZone,
  stateAt,
  WORKDAYS,
} from './model/hours';
import { Row } from './Row';
import { useField } from './useField';
import { ZoneInput } from './ZoneInput';

/** 2024-01-01 was a Monday. */
const dayText = (day: number) =>
  new Intl.DateTimeFormat(tag(), { weekday: 'long', timeZone: 'UTC' }).format(Date.UTC(2024, 0, 1 + day));

/** The business hours of a queue: a week, and dates with other times. */
export function HoursField({ of: key }: { of: Key }) {
  const b = useField(key, 'hours');
  const { config } = useEditorState();
  const hours = (b.value as Hours | undefined) ?? {};
  const centreZone = config?.settings.zone || 'UTC';
  const limited = Boolean(hours.week || hours.holidays?.length);
  // Without week and dates the queue is always open, whatever its zone is: the server stores nothing then.
  const put = (part: Partial<Hours>) => {
    // The first hours in a centre without a zone are meant in that of the person who enters them.
    const zone = limited || config?.settings.zone ? '' : proposedZone();
    const next = { ...hours, ...(zone && { zone }), ...part };
    b.set(next.week || next.holidays?.length ? next : {});
  };
  // A queue that is always open has no week on the server. This browser remembers it, for whoever opens the queue only
  // for an evening.
  const kept = `parley.week.${key}`;
  const always = (on: boolean) => {
    if (on) local().set(kept, JSON.stringify(hours.week));
    put({ week: on ? undefined : ((JSON.parse(local().get(kept) ?? 'null') as Hours['week'] | null) ?? WORKDAYS) });
  };
  const putDay = (day: DayName, spans: string[]) => put({ week: { ...hours.week, [day]: spans } });
  const copy = (from: DayName, to: string) => {
    const days = to === 'all' ? DAYS : to === 'work' ? DAYS.slice(0, 5) : [to as DayName];
    put({ week: { ...hours.week, ...Object.fromEntries(days.map((day) => [day, hours.week?.[from] ?? []])) } });
  };
  return (
    <Row b={b} group below titled>
      <div className="week">
        <label className="swrow">
          <input
            type="checkbox"
            role="switch"
            className="sw"
            checked={!hours.week}
            onChange={(e) => always(e.target.checked)}
          />
          <span className="lbl">{t('alwaysOpen')}</span>
        </label>
        {limited && <Preview hours={hours} zone={hours.zone || centreZone} />}
        {hours.week && (
          <>
            <ul className="days all7">
              {DAYS.map((day, i) => (
                <Day
                  key={day}
                  name={dayText(i)}
                  spans={hours.week![day] ?? []}
                  put={(spans) => putDay(day, spans)}
                  copy={(to) => copy(day, to)}
                  others={DAYS.map((d, n) => [d, dayText(n)] as const).filter(([d]) => d !== day)}
                />
              ))}
            </ul>
            <p className="hint">{t('nightTimes')}</p>
          </>
        )}
        <Exceptions
          holidays={hours.holidays ?? []}
          put={(holidays) => put({ holidays })}
          zone={knownZone(hours.zone || centreZone) ? hours.zone || centreZone : 'UTC'}
        />
        {limited && (
          <div className="zone">
            <label className="lbl" htmlFor={`${b.id}-zone`}>
              {t('queueZone')}
            </label>
            <ZoneInput
              id={`${b.id}-zone`}
              placeholder={centreZone}
              proposal={config?.settings.zone ? '' : proposedZone()}
              value={hours.zone ?? ''}
              set={(zone) => put({ zone })}
            />
            {!hours.zone && <p className="hint">{t('inheritedFrom', { label: t('centreAndBreaks') })}</p>}
          </div>
        )}
        {limited && <CopyHours of={key} />}
      </div>
    </Row>
  );
}

/** Says whether the queue is open by these hours, also before they are saved. */
function Preview({ hours, zone }: { hours: Hours; zone: string }) {
  const now = useNow(30_000);
  if (!knownZone(zone)) return null;
  const clock = wallTime(now, zone);
  const { open, until } = stateAt(hours, clock);
  if (!until)
    return open ? (
      <p className="now t-ok">
        <Icon name="check" className="sm" />
        {t('openAlways')}
      </p>
    ) : (
      <p className="now t-warn" role="status">
        <Icon name="warn" className="sm" />
        {t('neverOpens')}
      </p>
    );
  const at = Date.parse(`${until}Z`);
  const show = (options: Intl.DateTimeFormatOptions) =>
    new Intl.DateTimeFormat(tag(), { timeZone: 'UTC', ...options }).format(at);
  const near = at - Date.parse(`${clock}Z`) < 6 * 86_400_000;
  const when = {
    time: show({ hour: '2-digit', minute: '2-digit' }),
    day: show(near ? { weekday: 'long' } : { day: 'numeric', month: 'long', year: 'numeric' }),
  };
  const today = until.slice(0, 10) === clock.slice(0, 10);
  return (
    <p className={`now ${open ? 't-ok' : ''}`}>
      <Icon name={open ? 'check' : 'clock'} className="sm" />
      {open ? t(today ? 'openUntil' : 'openUntilDay', when) : t(today ? 'closedUntil' : 'closedUntilDay', when)}
    </p>
  );
}

function Day({
  name,
  spans,
  put,
  copy,
  others,
}: {
  name: string;
  spans: string[];
  put: (spans: string[]) => void;
  copy: (to: string) => void;
  others: (readonly [string, string])[];
}) {
  const [open, setOpen] = useState(false);
  return (
    <li>
      <b>{name}</b>
      <Spans name={name} spans={spans} put={put} />
      <span className="ends">
        <AddTime name={name} spans={spans} put={put} />
        <PopMenu
          open={open}
          setOpen={setOpen}
          label={t('copyDay', { day: name })}
          width={200}
          end
          target={
            <button
              type="button"
              className="btn sm"
              aria-label={t('copyDay', { day: name })}
              aria-haspopup="menu"
              aria-expanded={open}
              onClick={() => setOpen(!open)}
            >
              {t('copyTo')}
            </button>
          }
        >
          {([['work', t('toWorkdays')], ['all', t('toAllDays')], ...others] as const).map(([day, text]) => (
            <PopItem key={day} onClick={() => (setOpen(false), copy(day))}>
              {text}
            </PopItem>
          ))}
        </PopMenu>
      </span>
    </li>
  );
}

/** The times of one day. */
function Spans({ name, spans, put }: { name: string; spans: string[]; put: (spans: string[]) => void }) {
  const change = (at: number, span: string) => put(spans.map((one, i) => (i === at ? span : one)));
  return (
    <div className="spans">
      {spans.length === 0 && <span className="meta">{t('closedAllDay')}</span>}
      {spans.map((span, i) => {
        const [from, to] = ends(span);
        return (
          <span key={i} className="span">
            <input
              className="in"
              type="time"
              required
              aria-label={t('dayOpens', { day: name })}
              value={from}
              onChange={(e) => change(i, spanOf(e.target.value, to))}
            />
            <span aria-hidden="true">–</span>
            <input
              className="in"
              type="time"
              required
              aria-label={t('dayCloses', { day: name })}
              value={to}
              onChange={(e) => change(i, spanOf(from, e.target.value))}
            />
            <button
              type="button"
              className="ib sm"
              aria-label={`${name}: ${t('removeTime', { from })}`}
              title={t('removeTime', { from })}
              onClick={() => put(spans.filter((_, n) => n !== i))}
            >
              <Icon name="x" className="sm" />
            </button>
          </span>
        );
      })}
    </div>
  );
}

function AddTime({ name, spans, put }: { name: string; spans: string[]; put: (spans: string[]) => void }) {
  return (
    <button
      type="button"
      className="ib sm"
      aria-label={`${name}: ${t('addTime')}`}
      title={t('addTime')}
      onClick={() => put([...spans, nextSpan(spans.at(-1))])}
    >
      <Icon name="plus" className="sm" />
    </button>
  );
}

/** Dates on which the times of the week do not apply. */
function Exceptions({
  holidays,
  put,
  zone,
}: {
  holidays: Holiday[];
  put: (holidays: Holiday[]) => void;
  zone: string;
}) {
  const live = useLive();
  const [opened, setOpened] = useState<{ file: OpenFile; Import: ComponentType<CalendarProps> } | null>(null);
  const picker = useRef<HTMLInputElement>(null);
  // An object, so that the same result of another import is shown too: the new dates push it out of the window.
  const [told, setTold] = useState<{ text: string }>();
  const result = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (told) result.current?.scrollIntoView({ block: 'center' });
  }, [told]);
  // A new line belongs to the form as soon as something stands in it, so that nothing is missing before.
  const [empty, setEmpty] = useState(false);
  const lines = empty ? [...holidays, { date: '' }] : holidays;
  // Each new line turns to the last page, where it is.
  const [added, setAdded] = useState(0);
  const { shown, pager } = usePaged<[number, Holiday]>([...lines.entries()], 50, t('exceptions'), {
    reset: String(added),
    first: empty ? holidays.length : 0,
  });
  const change = (at: number, part: Partial<Holiday>) => {
    put(
      lines.map((one, i) => (i === at ? { ...one, ...part } : one)).filter((_, i) => i < holidays.length || i === at),
    );
    if (at === holidays.length) setEmpty(false);
  };
  const remove = (at: number) => (at === holidays.length ? setEmpty(false) : put(holidays.filter((_, n) => n !== at)));
  const open = async (field: HTMLInputElement) => {
    const file = await openFile(live, field);
    if (file) setOpened({ file, Import: (await loadWithRetry(() => import('./CalendarImport'))).CalendarImport });
  };
  const add = (more: Holiday[]) => {
    put([...holidays, ...more].sort((a, b) => (a.date < b.date ? -1 : 1)));
    setTold({ text: t('importedDates', { n: more.length }) });
  };
  return (
    <div role="group" aria-label={t('exceptions')} className="exceptions">
      <span className="lbl">{t('exceptions')}</span>
      {lines.length > 0 && <p className="hint">{t('exceptionsMean')}</p>}
      {pager}
      <ul className="days">
        {shown.map(([i, one]) => (
          <li key={i}>
            <input
              className="in"
              type="date"
              required
              aria-label={t('exceptionDate')}
              value={one.date}
              onChange={(e) => change(i, { date: e.target.value })}
            />
            <input
              className="in"
              type="text"
              dir="auto"
              maxLength={200}
              aria-label={t('exceptionName')}
              placeholder={t('exceptionName')}
              value={one.name ?? ''}
              onChange={(e) => change(i, { name: e.target.value })}
            />
            <Spans name={one.name || one.date} spans={one.hours ?? []} put={(hours) => change(i, { hours })} />
            <span className="ends">
              <AddTime name={one.name || one.date} spans={one.hours ?? []} put={(hours) => change(i, { hours })} />
              <button
                type="button"
                className="ib sm"
                aria-label={t('takeOutName', { name: one.name || one.date })}
                title={t('remove')}
                onClick={() => remove(i)}
              >
                <Icon name="x" className="sm" />
              </button>
            </span>
          </li>
        ))}
      </ul>
      <div className="row">
        <button type="button" className="btn sm" disabled={empty} onClick={() => (setEmpty(true), setAdded(added + 1))}>
          <Icon name="plus" className="sm" />
          {t('addException')}
        </button>
        <button type="button" className="btn sm" onClick={() => picker.current?.click()}>
          {t('importCalendar')}
        </button>
        <input
          ref={picker}
          type="file"
          accept=".ics,.ical,.vcs,text/calendar"
          hidden
          aria-label={t('importCalendar')}
          onChange={(e) => void open(e.target)}
        />
      </div>
      {opened && (
        <opened.Import
          file={opened.file}
          holidays={holidays}
          today={wallTime(Date.now(), zone).slice(0, 10)}
          zone={zone}
          add={add}
          close={() => setOpened(null)}
        />
      )}
      <p ref={result} className="hint" role="status" dir="auto">
        {told?.text}
      </p>
    </div>
  );
}
