import type { Row } from '@parley/client';
import { useState } from 'react';
import { t } from '../../lists/locales';
import { useLive } from '../../session/context';
import { errorText } from '../../session/errorText';
import { assignTo } from '../Assignees';

/** The highest rank: all other members are asked first. */
const LAST_RANK = 100;

/** Only members of its queue can have a conversation, so a supervisor of the queue joins it to take one over. */
export function JoinQueue({ row }: { row: Row }) {
  const live = useLive();
  const [busy, setBusy] = useState(false);
  const join = async () => {
    setBusy(true);
    try {
      await live.command('put_member', { queue: row.queue.id, agent: live.session.agent.id, rank: LAST_RANK });
      await assignTo(live, row, live.session.agent);
    } catch (error) {
      live.toast(errorText(error), { bad: true });
    }
    setBusy(false);
  };
  return (
    <button type="button" className="btn sm" disabled={busy} onClick={() => void join()}>
      {t('joinAndTakeOver', { queue: row.queue.name })}
    </button>
  );
}
