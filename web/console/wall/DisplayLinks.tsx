import type { AnswerOf, BodyOf } from '@parley/client';
import { useCallback, useEffect, useState } from 'react';
import { moment } from '../format/clock';
import { address } from '../root';
import { useLive, useLiveState } from '../session/context';
import { refusal } from '../session/errorText';
import { Copy } from '../ui/Copy';
import { t } from './locales';
import type { Scope } from './useScope';

type Link = AnswerOf<'displays'>['displays'][number];

/** Makes and ends links that show the figures of queues on a wall display without signing in. It proposes the wall's. */
export function DisplayLinks({ scope }: { scope: Scope | undefined }) {
  const live = useLive();
  const seen = useLiveState((s) => s.queues) ?? [];
  const [title, setTitle] = useState(scope?.name ?? '');
  const [picked, setPicked] = useState(scope?.queues ?? new Set<string>());
  const toggle = (id: string) => {
    const next = new Set(picked);
    if (!next.delete(id)) next.add(id);
    setPicked(next);
  };
  const [name, queues] = [title.trim(), seen.map((q) => q.id).filter((id) => picked.has(id))];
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
      <label className="wtitle">
        {t('displayTitle')}
        <input className="in" dir="auto" maxLength={100} value={title} onChange={(e) => setTitle(e.target.value)} />
      </label>
      <fieldset>
        <legend>{t('queues')}</legend>
        {seen.map((q) => (
          <label key={q.id} className="row">
            <input type="checkbox" checked={picked.has(q.id)} onChange={() => toggle(q.id)} />
            <bdi>{q.name}</bdi>
          </label>
        ))}
      </fieldset>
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
        {links.map(({ id, name: shown, since }) => (
          <li key={id} className="row">
            <span className="grow" style={{ overflowWrap: 'anywhere' }}>
              {shown && (
                <>
                  <b>
                    <bdi>{shown}</bdi>
                  </b>{' '}
                </>
              )}
              <span className="meta">{t('madeAt', { time: moment(since) })}</span>
            </span>
            <button type="button" className="btn sm" onClick={() => send('end_display', { id })}>
              {t('endLink')}
              <span className="vh">
                {' '}
                {shown} {moment(since)}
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
        onClick={() => send('make_display', { name, queues })}
      >
        {t('makeDisplayLink')}
      </button>
      {queues.length === 0 && <p className="meta">{t('linkNeedsQueue')}</p>}
    </section>
  );
}
