import type { Store } from '@parley/client';
import { translateGreeting } from './greeting';
import type { Host } from './host';
import { handOver } from './popout';
import { adoptOrphans } from './orphans';
import { remember } from './remember';
import { renew } from './renewal';
import type { Session } from './session';
import { soundForMessages } from './sound';
import { guardUnload } from './unloadGuard';

/** Starts what the chat does unseen. It is loaded after the first page. isNew: no page remembers the visitor yet. */
export function work(session: Session, host: Host, key: string, store: Store, isNew: boolean): void {
  if (isNew) remember(session, key, store);
  translateGreeting(session);
  handOver(window, key, store);
  adoptOrphans(session, store, `parley:${key}:out:`, window);
  guardUnload(session, window);
  renew(session, host, window);
  soundForMessages(session, store, `parley:${key}:sounded`);
}
