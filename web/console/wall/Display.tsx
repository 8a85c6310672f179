import type { DisplayOK } from '@parley/client';
import { type CSSProperties, useEffect, useState } from 'react';
import { useLocation, useSearchParams } from 'react-router';
import { clock } from '../format/clock';
import { t as main, tag } from '../i18n';
import { Bell } from '../notifications/sound';
import { useNow } from '../session/context';
import { linkOf } from '../session/session';
import { Icon } from '../ui/Icon';
import { Empty, Skeleton, UNKNOWN } from '../ui/Placeholders';
import { StatusName } from './cells';
import { followDisplay } from './followDisplay';
import { t } from './locales';
import { statusOf, waitTone, worstFirst } from './status';
import { TileList } from './TileList';
import { breachedTile, longestWaitTile, satisfactionTile, serviceLevelTile, type Tile, waitingTile } from './tiles';
import { useLateSound } from './useLateSound';

const answered = ({ count: within, of: all }: DisplayOK['today']) => ({ within, all });

function displayTiles(ok: DisplayOK, queues: DisplayOK['queues'], now: number): Tile[] {
  const breached = queues.reduce((n, q) => n + (q.breached ?? 0), 0);
  const unserved = queues.some((q) => !q.closed && q.waiting > 0);
  const { within: good, all } = answered(ok.satisfaction);
  return [
    waitingTile(queues, now),
    longestWaitTile(queues, now),
    breachedTile(ok.partial && breached === 0 ? undefined : breached, ok.partial === true),
    serviceLevelTile(queues, { today: answered(ok.today), lately: answered(ok.lately) }, now),
    {
      name: t('accepting'),
      value: String(ok.accepting),
      tone: unserved && ok.accepting === 0 ? 'bad' : unserved && ok.free === 0 ? 'warn' : '',
      lines: [ok.accepting === 0 ? t('nobodyAccepts') : `${t('freeSlots')}: ${ok.free}`],
    },
    satisfactionTile({ all, good, lately: answered(ok.last_hour) }),
  ];
}

/**
 * The figures of some queues on a screen without sign-in. The secret of its link is in the fragment of the address, which
 * stays there for a reload.
 */
export function Display() {
  const { hash } = useLocation();
  const [search] = useSearchParams();
  const [title, ids] = [search.get('team') ?? '', search.get('queues') ?? ''];
  const [shown, set] = useState<{ ok: DisplayOK; ahead: number } | null>(null);
  const [problem, setProblem] = useState<'' | 'lost' | 'ended'>('');
  const [bell] = useState(() => new Bell());
  const [sound, setSound] = useState(false);
  const now = useNow(1_000) + (shown?.ahead ?? 0);
  useEffect(
    () =>
      followDisplay(
        { link: linkOf(hash) ?? '', name: title, queues: ids.split(',') },
        (ok) => (set({ ok, ahead: ok.at - Date.now() }), setProblem('')),
        setProblem,
      ),
    [hash, title, ids],
  );
  const ok = shown?.ok;
  const queues = (ok?.queues ?? []).map((q) => ({ ...q, breached: q.breached ?? (ok?.partial ? undefined : 0) }));
  useLateSound(
    bell,
    sound,
    ok && [
      ...queues.filter((q) => waitTone(q, now) === 'bad').map((q) => q.name),
      ...queues.filter((q) => q.breached).map((q) => `breached ${q.name}`),
    ],
  );
  useEffect(() => {
    document.title = `${title || t('wall')} · parley`;
  }, [title]);
  if (problem === 'ended')
    return (
      <main className="sheet">
        <h1 className="vh">{t('wall')}</h1>
        <Empty icon="warn" title={t('displayEnded')}>
          {t('displayEndedWhy')}
        </Empty>
      </main>
    );
  return (
    <div className="app full wall-display" style={{ '--rows': queues.length + 1 } as CSSProperties}>
      <main className="sheet">
        <div className="top">
          <h1 className="grow cut" dir="auto">
            {title || t('wall')}
          </h1>
          <button
            type="button"
            className="ib"
            aria-pressed={sound}
            aria-label={t('lateSound')}
            title={t('lateSound')}
            onClick={() => void bell.wake().then(() => setSound(!sound))}
          >
            <Icon name="bell" />
          </button>
          {shown && (
            <span className="meta num" role="status">
              {t(problem === 'lost' ? 'asOf' : 'liveAt', {
                time: new Intl.DateTimeFormat(tag(), { timeStyle: 'medium' }).format(
                  problem === 'lost' ? shown.ok.at : now,
                ),
              })}
            </span>
          )}
        </div>
        <div
          className={`board as-table ${problem === 'lost' ? 'stale' : ''}`}
          role="region"
          aria-label={t('figures')}
          tabIndex={0}
        >
          {!ok ? (
            problem === 'lost' ? (
              <Empty icon="warn" title={t('noFigures')}>
                {main('reconnecting')}
              </Empty>
            ) : (
              <Skeleton rows={4} height={60} />
            )
          ) : (
            <>
              <TileList tiles={displayTiles(ok, queues, now)} />
              <section className="card wallq">
                <table className="tbl blocks">
                  <thead>
                    <tr>
                      <th>{t('queue')}</th>
                      <th className="r">{main('statusWaiting')}</th>
                      <th className="r">{t('oldest')}</th>
                      <th className="r">{t('breachedNow')}</th>
                      <th className="r">{t('accepting')}</th>
                    </tr>
                  </thead>
                  <tbody>
                    {worstFirst(queues, (q) => statusOf([q], now)).map((q) => (
                      <tr key={q.name}>
                        <td>
                          <span className="q-name">
                            <StatusName status={statusOf([q], now)} name={q.name} />
                            {q.closed && <span className="chip">{main('statusClosed')}</span>}
                          </span>
                        </td>
                        <td className="r" data-of={main('statusWaiting')}>
                          {q.waiting}
                        </td>
                        <td className="r" data-of={t('oldest')}>
                          {q.oldest_since === undefined ? t('noneNow') : clock(now - q.oldest_since)}
                        </td>
                        <td className="r" data-of={t('breachedNow')}>
                          {q.breached ?? UNKNOWN}
                        </td>
                        <td className="r" data-of={t('accepting')}>
                          {q.accepting}
                        </td>
                      </tr>
                    ))}
                  </tbody>
                </table>
              </section>
            </>
          )}
        </div>
      </main>
    </div>
  );
}
