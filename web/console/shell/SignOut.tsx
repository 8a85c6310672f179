import { useEffect, useState } from 'react';
import { mine } from '../lists/groups';
import { count, t } from '../lists/locales';
import { useLive } from '../session/context';
import type { Config } from '../settings/model/config';
import { Sheet } from '../ui/Sheet';
import { signOut } from './Presence';
import { signOutImpact } from './signOutImpact';
import { held } from './Upgrade';

/** Asks for confirmation before signing out, and says what will happen to open conversations and unsaved changes. */
export function SignOut({ leave, close }: { leave: (why: string) => void; close: () => void }) {
  const live = useLive();
  const [own] = useState(() => [...live.store.state.rows.values()].filter((r) => mine(r, live.session.agent.id)));
  const [queues, setQueues] = useState<Config['queues'] | null>(null);
  useEffect(
    () =>
      void live.connection.request('config', live.store.state.properties?.partial ? { only: {} } : {}).then(
        (c) => setQueues(c.queues),
        () => setQueues([]),
      ),
    [live],
  );
  const { now, later, stay } = signOutImpact(queues ? own : [], queues ?? []);
  return (
    <Sheet label={t('signOutAsk')} close={close}>
      <h2>{t('signOutAsk')}</h2>
      <ul className="meta" style={{ margin: '6px 0 16px', display: 'grid', gap: 4, minHeight: 20 }}>
        {now > 0 && <li>{count('goBackNow', now)}</li>}
        {later > 0 && <li>{count('goBackLater', later)}</li>}
        {stay > 0 && <li>{count('stayYours', stay)}</li>}
        {now + later > 0 && <li>{t('signedInElsewhere')}</li>}
        {held() && <li>{t('unsavedLost')}</li>}
      </ul>
      <div className="row">
        <button type="button" className="btn pri" onClick={() => signOut(live, leave)}>
          {t('signOut')}
        </button>
        <button type="button" className="btn" onClick={close}>
          {t('stayIn')}
        </button>
      </div>
    </Sheet>
  );
}
