import { useState } from 'react';
import { Link } from 'react-router';
import { nameOf } from '../conversation/rows';
import { clock } from '../format/clock';
import { t } from '../i18n';
import { useLive, useLiveState, useNow } from '../session/context';
import { refusal } from '../session/errorText';
import { Icon } from '../ui/Icon';

/** The chats whose slots are in wrap-up, each with the time that is left and a button that frees the slot. */
export function WrapUps() {
  const all = useLiveState((s) => s.me?.wrap_ups);
  return all?.map(({ conv, until }) => <WrapUp key={conv} conv={conv} until={until} />);
}

function WrapUp({ conv, until }: { conv: string; until: number }) {
  const live = useLive();
  const row = useLiveState((s) => s.rows.get(conv));
  const now = useNow(1_000);
  const [busy, setBusy] = useState(false);
  const done = () => {
    setBusy(true);
    live.command('end_wrap_up', { conv }).catch((error: unknown) => {
      setBusy(false);
      live.toast(refusal(error).said, { bad: true });
    });
  };
  return (
    <div className="offer ended wrap-up" role="group" aria-label={`${t('wrapUp')} ${row ? nameOf(row) : ''}`}>
      <Icon name="clock" />
      <span className="grow cut">
        <b>{t('wrapUp')}</b>{' '}
        {row && (
          <Link to={`/c/${row.number}?id=${conv}`}>
            <bdi>{nameOf(row)}</bdi>
          </Link>
        )}
      </span>
      <span className="num" role="timer">
        {clock(Math.max(0, until - now))}
      </span>
      <button type="button" className="btn sm" disabled={busy} onClick={done}>
        {t('wrapUpDone')}
      </button>
    </div>
  );
}
