import { NEW } from '@parley/client';
import type { Session } from './session';

/** Has the browser ask before a page is left with an unsent message, or a draft on screen, that nothing stores. */
export function guardUnload(session: Session, self: Window): void {
  const ask = (event: Event) => {
    const unsent = session.outbox.items.some((item) => item.state !== 'failed');
    const draft = session.host.mode.open && session.drafts.get(session.current ?? NEW) !== '';
    if (unsent || draft) event.preventDefault();
  };
  // Firefox does not cache a page that has this listener, so it is there only if it is needed.
  const update = () => {
    if (session.keepsUnsent) self.removeEventListener('beforeunload', ask);
    else self.addEventListener('beforeunload', ask);
  };
  session.on('change', update);
  update();
}
