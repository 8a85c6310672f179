import type { AnswerOf } from '@parley/client';
import { useEffect, useState } from 'react';
import { Link } from 'react-router';
import { moment } from '../format/clock';
import { t } from '../lists/locales';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { subscribePages } from '../session/subscribePages';
import { Strips } from '../shell/Strips';
import { Empty, Skeleton } from '../ui/Placeholders';

const next = ({ bans, more }: AnswerOf<'bans'>) => (more ? bans.at(-1)?.ban : undefined);

/** The customers who are banned. Supervisors lift bans here. */
export function BansPage() {
  const live = useLive();
  const [pages, setPages] = useState<AnswerOf<'bans'>[]>();
  const [count, setCount] = useState(1);
  const [lifted, setLifted] = useState<readonly string[]>([]);
  useEffect(
    () =>
      subscribePages(live.subscriptions, 'bans', { limit: 200 }, ({ value }) => setPages(value), { count, next }).close,
    [live, count],
  );
  // Pages overlap for a moment when the last ban of one is lifted.
  const byId = new Map(pages?.flatMap((page) => page.bans).map((b) => [b.ban, b]));
  const bans = pages && [...byId.values()].filter((b) => !lifted.includes(b.ban));
  const lift = (ban: string) =>
    void live.command('unban', { ban }).then(
      () => setLifted((old) => [...old, ban]),
      (error) => live.toast(`${t('notLifted')}. ${refusal(error).said}`, { bad: true }),
    );
  return (
    <>
      <div className="top">
        <h1 className="grow cut">{t('bans')}</h1>
      </div>
      <Strips />
      {!bans ? (
        <Skeleton rows={5} height={60} />
      ) : bans.length === 0 ? (
        <Empty icon="ban" title={t('noBans')}>
          {t('noBansWhy')}
        </Empty>
      ) : (
        <div className="page" role="region" aria-label={t('bans')} tabIndex={0}>
          {bans.map((b) => (
            <section key={b.ban} className="card row" style={{ gap: 12 }}>
              <div className="grow" style={{ minWidth: 0 }}>
                <h2 className="cut">
                  <Link to={`/contacts/${b.contact}`} dir="auto">
                    {b.name || t('anonymous')}
                  </Link>
                </h2>
                <p dir="auto" style={{ overflowWrap: 'anywhere' }}>
                  {b.reason}
                </p>
                <p className="meta">
                  {t('bannedBy', {
                    until: b.until ? t('banUntil', { time: moment(b.until) }) : t('banForever'),
                    name: b.by.name,
                  })}
                  {b.range && (
                    <>
                      {' '}
                      · <bdi>{b.range}</bdi>
                    </>
                  )}
                </p>
              </div>
              <button type="button" className="btn" onClick={() => lift(b.ban)}>
                {t('liftBan')}
              </button>
            </section>
          ))}
          {pages?.at(-1)?.more && (
            <button type="button" className="btn" onClick={() => setCount(pages.length + 1)}>
              {t('more')}
            </button>
          )}
        </div>
      )}
    </>
  );
}
