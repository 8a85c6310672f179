import type { DisplayOK } from '@parley/client';
import { type CSSProperties, useEffect, useState } from 'react';
import { useLocation, useSearchParams } from 'react-router';
import { clock } from '../format/clock';
import { t as main, tag } from '../i18n';
import { lateness } from '../lists/ListRow';
import { Bell } from '../notifications/sound';
import { useNow } from '../session/context';
import { linkOf } from '../session/session';
import { Icon } from '../ui/Icon';
import { Empty, Skeleton } from '../ui/Placeholders';
import { followDisplay } from './followDisplay';
import { count, t } from './locales';
import { MARK, type Tone, WORD } from './Queues';
import { lastHour, percentOrNone } from './Tables';
import { useLateSound } from './useLateSound';

const share = (s: DisplayOK['today']) => percentOrNone(s.of ? s.count / s.of : undefined);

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
  const queues = (ok?.queues ?? []).map((q) => {
    const wait = q.oldest_since === undefined ? 0 : now - q.oldest_since;
    return { ...q, wait, tone: (q.oldest_since === undefined || q.closed ? '' : lateness(wait, q.reply_ms)) as Tone };
  });
  useLateSound(bell, sound, ok && queues.filter((q) => q.tone === 'bad').map((q) => q.name));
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
  const worst = queues.some((q) => q.tone === 'bad') ? 'bad' : queues.some((q) => q.tone === 'warn') ? 'warn' : '';
  const longest = queues.filter((q) => !q.closed && q.oldest_since !== undefined).sort((a, b) => b.wait - a.wait)[0];
  const unserved = queues.some((q) => !q.closed && q.waiting > 0);
  // The last part says that the tone is not about lateness, and so has no word of its own.
  const figures: [name: string, value: string, words: string, tone: Tone, plain?: boolean][] = ok
    ? [
        [main('statusWaiting'), String(queues.reduce((n, q) => n + q.waiting, 0)), '', worst],
        [t('waitLongest'), longest ? clock(longest.wait) : t('noneNow'), longest?.name ?? '', longest?.tone ?? ''],
        [
          t('serviceLevel'),
          share(ok.today),
          ok.today.of
            ? worst === 'bad'
              ? t('lateNotCounted')
              : t('lastHalfHour', { share: share(ok.lately) })
            : t('noChatsYet'),
          '',
        ],
        [
          t('accepting'),
          String(ok.accepting),
          ok.accepting === 0 ? t('nobodyAccepts') : '',
          unserved && ok.accepting === 0 ? 'bad' : '',
          true,
        ],
        [
          t('freeSlots'),
          String(ok.free),
          ok.free > 0 ? '' : t(ok.accepting === 0 ? 'nobodyAccepts' : 'allInUse'),
          unserved && ok.free === 0 ? 'warn' : '',
          true,
        ],
        [
          t('satisfaction'),
          share(ok.satisfaction),
          [
            ok.satisfaction.of ? count('ratingsToday', ok.satisfaction.of) : t('noRatings'),
            lastHour({ all: ok.satisfaction.of, lately: { within: ok.last_hour.count, all: ok.last_hour.of } }),
          ]
            .filter(Boolean)
            .join('; '),
          '',
        ],
      ]
    : [];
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
              <ul className="card kpis six">
                {figures.map(([name, value, words, tone, plain]) => (
                  <li key={name}>
                    <div className={`kpi ${tone && `is-${tone}`}`}>
                      <span className="k">{name}</span>
                      <span className="v">{value}</span>
                      <span className={`w ${tone ? `t-${tone}` : 'q'}`}>
                        {tone && (
                          <>
                            <Icon name={MARK[tone]} />
                            {!plain && <span>{t(WORD[tone])}</span>}
                          </>
                        )}{' '}
                        <bdi>{words}</bdi>
                      </span>
                    </div>
                  </li>
                ))}
              </ul>
              <section className="card wallq">
                <table className="tbl blocks">
                  <thead>
                    <tr>
                      <th>{t('queue')}</th>
                      <th className="r">{main('statusWaiting')}</th>
                      <th className="r">{t('oldest')}</th>
                      <th className="r">{t('accepting')}</th>
                    </tr>
                  </thead>
                  <tbody>
                    {queues.map((q) => (
                      <tr key={q.name}>
                        <td>
                          <span className="q-name">
                            <Icon
                              name={q.closed ? 'moon' : MARK[q.tone]}
                              className={q.tone ? `t-${q.tone}` : q.closed ? '' : 't-ok'}
                            />
                            <bdi className="cut">{q.name}</bdi>
                            {q.tone && <span className={`chip ${q.tone}`}>{t(WORD[q.tone])}</span>}
                            {q.closed && <span className="chip">{main('statusClosed')}</span>}
                          </span>
                        </td>
                        <td className="r" data-of={main('statusWaiting')}>
                          {q.waiting}
                        </td>
                        <td className="r" data-of={t('oldest')}>
                          {q.oldest_since === undefined ? t('noneNow') : clock(q.wait)}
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
