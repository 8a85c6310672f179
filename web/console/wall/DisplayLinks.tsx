import type { AnswerOf, BodyOf } from '@parley/client';
import { useCallback, useEffect, useState } from 'react';
import { moment } from '../format/clock';
import { address } from '../root';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { Copy } from '../ui/Copy';
import { t } from './locales';

type Link = AnswerOf<'displays'>['displays'][number];

/** Makes and ends links that show a team's figures on a wall display without signing in. */
export function DisplayLinks({ name, queues }: { name: string; queues: readonly string[] }) {
  const live = useLive();
  const [links, setLinks] = useState<readonly Link[]>([]);
  const [made, setMade] = useState('');
  const [problem, setProblem] = useState('');
  const read = useCallback(() => live.command('displays', {}).then((ok) => setLinks(ok.displays)), [live]);
  useEffect(() => void read().catch(() => {}), [read]);
  const send = <C extends 'make_display' | 'end_display'>(command: C, body: BodyOf<C>) => {
    setProblem('');
    setMade('');
    void live
      .command(command, body)
      .then(({ link }: { link?: string }) => {
        // The secret is in the fragment, which is never sent to a server.
        if (link)
          setMade(
            `${address()}/display?${new URLSearchParams({ team: name, queues: queues.join() }).toString()}#link=${link}`,
          );
        return read();
      })
      .catch((error: unknown) => setProblem(refusal(error).said));
  };
  return (
    <section className="wlinks" aria-labelledby="wl">
      <h3 id="wl">{t('displayLinks')}</h3>
      <p className="meta">{t('displayLinksMean')}</p>
      {made && (
        <p className="row">
          <input
            className="in"
            readOnly
            dir="ltr"
            aria-label={t('displayLink')}
            value={made}
            onFocus={(e) => e.target.select()}
          />
          <Copy text={made} what={t('displayLink')} />
        </p>
      )}
      {made && (
        <p className="meta" role="status">
          {t('linkShownOnce')}
        </p>
      )}
      <ul>
        {links.map(({ id, name: team, since }) => (
          <li key={id} className="row">
            <span className="grow" style={{ overflowWrap: 'anywhere' }}>
              {team && (
                <>
                  <b>
                    <bdi>{team}</bdi>
                  </b>{' '}
                </>
              )}
              <span className="meta">{t('madeAt', { time: moment(since) })}</span>
            </span>
            <button type="button" className="btn sm" onClick={() => send('end_display', { id })}>
              {t('endLink')}
              <span className="vh">
                {' '}
                {team} {moment(since)}
              </span>
            </button>
          </li>
        ))}
      </ul>
      {problem && (
        <p role="alert" className="t-bad">
          {problem}
        </p>
      )}
      <button
        type="button"
        className="btn sm"
        disabled={queues.length === 0}
        onClick={() => send('make_display', { name, queues: [...queues] })}
      >
        {t('makeDisplayLink')}
      </button>
      {queues.length === 0 && <p className="meta">{t('linkNeedsQueue')}</p>}
    </section>
  );
}
