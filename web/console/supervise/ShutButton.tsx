import { type FormEvent, type ReactNode, useEffect, useState } from 'react';
import { loadLocale } from '../../widget/i18n';
import { waitWords } from '../../widget/wait';
import { moment } from '../format/clock';
import { wallTime } from '../format/snooze';
import { locale } from '../i18n';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import type { QueueView } from '../session/me';
import { Icon } from '../ui/Icon';
import { Sheet, SheetTitle } from '../ui/Sheet';
import { type Key, t } from './locales';
import './supervise.css';

type State = 'closed' | 'open' | 'hours';
const STATES: readonly [State, Key, Key][] = [
  ['closed', 'statusClosed', 'closeQueue'],
  ['open', 'statusOpen', 'openQueueNow'],
  ['hours', 'byHours', 'useHours'],
];

/** Says who has closed or opened a queue by hand, and until when. */
export function ShutState({ q: { by_hand: now } }: { q: QueueView }) {
  if (!now) return null;
  const values = { name: now.by?.name ?? t('operatorName'), time: now.until ? moment(now.until) : '' };
  return (
    <span>
      {t(now.open ? (now.until ? 'openedByUntil' : 'openedBy') : now.until ? 'closedByUntil' : 'closedBy', values)}
    </span>
  );
}

/** Opens the dialog that closes or opens a queue; only for those who may. `small` is a button without text. */
export function ShutButton({ q, small = false }: { q: QueueView; small?: boolean }) {
  const [asks, setAsks] = useState(false);
  if (!q.manages) return null;
  const label = t('openOrCloseQueue', { queue: q.name });
  return (
    <>
      {small ? (
        <button type="button" className="ib" aria-label={label} title={t('openOrClose')} onClick={() => setAsks(true)}>
          <Icon name="power" className="sm" />
        </button>
      ) : (
        <button type="button" className="btn sm shutnow" aria-label={label} onClick={() => setAsks(true)}>
          <Icon name="power" className="sm" />
          <span>{t('openOrClose')}</span>
        </button>
      )}
      {asks && <ShutSheet q={q} label={label} close={() => setAsks(false)} />}
    </>
  );
}

/** The state of a queue in a strip of its page, with the text for the customers who wait. */
export function ShutStrip({ q }: { q: QueueView }) {
  if (!q.by_hand) return null;
  return (
    <div className="strips">
      <div className="bar info shutbar" role="status">
        <Icon name={q.by_hand.open ? 'clock' : 'moon'} />
        <span>
          <ShutState q={q} />
          {q.by_hand.say && <q dir="auto">{q.by_hand.say}</q>}
        </span>
      </div>
    </div>
  );
}

const HOUR = 3_600_000;

function ShutSheet({ q, label, close }: { q: QueueView; label: string; close: () => void }) {
  const live = useLive();
  const [opened] = useState(() => live.now());
  const [state, setState] = useState<State>(q.by_hand ? 'hours' : q.closed ? 'open' : 'closed');
  const [end, setEnd] = useState(q.begins_at ? 'next' : 'ever');
  const [at, setAt] = useState('');
  const [say, setSay] = useState(q.by_hand?.say ?? '');
  const [problem, setProblem] = useState('');
  const [busy, setBusy] = useState(false);
  const until = { next: q.begins_at, hour: opened + HOUR, at: new Date(at).getTime() || undefined }[end];
  const action = t(STATES.find(([id]) => id === state)![2]);
  const save = async (e: FormEvent) => {
    e.preventDefault();
    setBusy(true);
    try {
      await live.command('shut_queue', {
        queue: q.id,
        state,
        ...(state !== 'hours' && { until, say: say.trim() || undefined }),
      });
      close();
    } catch (error) {
      setProblem(refusal(error).said);
      setBusy(false);
    }
  };
  return (
    <Sheet label={label} close={close} className="shutq">
      <SheetTitle text={q.name} close={close} />
      {q.by_hand && (
        <p className="meta">
          <ShutState q={q} />
        </p>
      )}
      <form onSubmit={(e) => void save(e)}>
        <div className="seg" role="group" aria-label={label}>
          {STATES.map(([id, name]) => (
            <button key={id} type="button" aria-pressed={state === id} onClick={() => setState(id)}>
              {t(name)}
            </button>
          ))}
        </div>
        {state === 'hours' ? (
          <p className="meta">{t('hoursMean')}</p>
        ) : (
          <>
            <label>
              {t('shutUntil')}
              <select className="in" value={end} onChange={(e) => setEnd(e.target.value)}>
                {q.begins_at && <option value="next">{t('untilOpening', { time: moment(q.begins_at) })}</option>}
                <option value="hour">{t('forAnHour', { time: moment(opened + HOUR) })}</option>
                <option value="ever">{t('untilChanged')}</option>
                <option value="at">{t('untilOther')}</option>
              </select>
            </label>
            {end === 'at' && (
              <input
                type="datetime-local"
                className="in"
                required
                aria-label={t('untilOther')}
                min={wallTime(opened, Intl.DateTimeFormat().resolvedOptions().timeZone)}
                value={at}
                onChange={(e) => setAt(e.target.value)}
              />
            )}
            <label>
              {t('sayToWaiting')}
              <textarea
                className="in"
                rows={2}
                maxLength={500}
                dir="auto"
                value={say}
                onChange={(e) => setSay(e.target.value)}
              />
            </label>
            <Preview closed={state === 'closed'} opensAt={state === 'closed' ? until : undefined} say={say.trim()}>
              {t('waitingSee')}
            </Preview>
          </>
        )}
        {problem && (
          <p role="alert" className="t-bad">
            {problem}
          </p>
        )}
        <button type="submit" className="btn pri" disabled={busy}>
          {action}
        </button>
      </form>
    </Sheet>
  );
}

/** What the chat shows to who waits, in the words of the chat and the language of the console. */
function Preview({
  children,
  ...place
}: {
  closed: boolean;
  opensAt: number | undefined;
  say: string;
  children: ReactNode;
}) {
  const [ready, setReady] = useState(false);
  useEffect(() => void loadLocale(locale()).then(() => setReady(true)), []);
  const words = ready && waitWords({ shown: 0, overtaken: false, ...place });
  return (
    <figure>
      <figcaption className="meta">{children}</figcaption>
      <div className="told" dir="auto">
        {words && (
          <>
            <b>{words.title}</b>
            {words.more && <p>{words.more}</p>}
          </>
        )}
      </div>
    </figure>
  );
}
