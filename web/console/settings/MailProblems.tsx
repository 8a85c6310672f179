import { Link } from 'react-router';
import { hasUnsentMail } from '../conversation/mailState';
import { SendNow, useMailState } from '../conversation/SendNow';
import { moment, time } from '../format/clock';
import { convPath } from '../lists/buckets';
import type { ListRow } from '../lists/listTypes';
import { rich } from '../ui/rich';
import { t } from './locales';
import { Section } from './Section';

/** Conversations that are named. */
const UNSENT_MOST = 10;

/** The e-mails of an inbox that were not sent or not taken, and why its account cannot send or be read. */
export function MailProblems({ inbox }: { inbox: string }) {
  const state = useMailState({ inbox });
  const unsent = state?.unsent.filter(hasUnsentMail) ?? [];
  const { failing_since: since, why, held = [], left_out: leftOut = [], unchecked } = state?.mailboxes[0] ?? {};
  const { not_sending_since: paused, not_sending_why: whyPaused } = state?.mailboxes[0] ?? {};
  const none =
    !state?.partial &&
    !unchecked &&
    paused === undefined &&
    since === undefined &&
    unsent.length + held.length + leftOut.length === 0;
  return (
    <Section id="problems" title={t('mailProblems')} means={t('mailProblemsMeans')}>
      {none ? (
        <p className="hint wide">{state && t('mailNoProblems')}</p>
      ) : (
        <ul className="wide mailproblems" aria-label={t('mailProblems')}>
          {state?.partial && <Incoming words={t('mailPartial')} why={undefined} />}
          {paused !== undefined && (
            <Incoming bad words={t('mailNotSending', { time: moment(paused) })} why={whyPaused} />
          )}
          {since !== undefined && <Incoming bad words={t('mailboxFailing', { time: moment(since) })} why={why} />}
          {unchecked && <Incoming words={t('mailUnchecked')} why={undefined} />}
          {held.map((m) => (
            <Incoming key={m.uid} bad words={t('mailHeld', { time: moment(m.at) })} why={m.why} />
          ))}
          {unsent.slice(0, UNSENT_MOST).map((row) => (
            <Unsent key={row.conv} row={row} />
          ))}
          {unsent.length > 1 && (
            <li>
              <span>{unsent.length > UNSENT_MOST && t('mailMoreUnsent')}</span>
              <SendNow what={{ inbox }} />
            </li>
          )}
          {leftOut.toReversed().map((m) => (
            <Incoming key={`${m.at} ${m.uid}`} words={t('mailLeftOut', { time: moment(m.at) })} why={m.why} />
          ))}
        </ul>
      )}
    </Section>
  );
}

function Incoming({ words, why, bad }: { words: string; why: string | undefined; bad?: boolean }) {
  return (
    <li>
      <span className={bad ? 't-bad' : ''}>
        {words}
        {why && (
          <>
            <br />
            <small dir="ltr">{why}</small>
          </>
        )}
      </span>
    </li>
  );
}

function Unsent({ row: { conv, number, mail_next: next, ...row } }: { row: ListRow }) {
  const about = row.name || row.email || `#${number}`;
  const words =
    next === undefined ? t('mailNotSent', { name: '{name}' }) : t('mailLate', { name: '{name}', time: time(next) });
  return (
    <li>
      <span>
        {rich(words, {
          name: (
            <Link to={convPath(number, undefined, undefined, conv)}>
              <bdi>{about}</bdi>
            </Link>
          ),
        })}
      </span>
      <SendNow what={{ conv }} about={about} />
    </li>
  );
}
