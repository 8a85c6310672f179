import type { Host } from './host';
import type { Session } from './session';

/** How often an outdated frame checks whether it can reload unnoticed. */
const IDLE_MS = 5000;

/**
 * Reloads the frame after the server was upgraded. After an outage it loads its own page again and checks whether
 * that names a different script; the name contains a hash of the content. The frame then reloads itself as soon as it
 * is not visible. Messages and drafts are stored, so nothing is lost. Without lasting storage, the visitor decides
 * when to reload.
 */
export function renew(session: Session, host: Host, self: Window): void {
  const mine = self.document.querySelector<HTMLScriptElement>('script[type=module][src]')?.getAttribute('src');
  session.connection.on('hello', () => {
    if (session.newer || !mine || !session.outages.occurred) return;
    void self.fetch(self.location.pathname + self.location.search, { cache: 'no-cache' }).then(
      async (answer) => {
        if (!answer.ok || !isNewer(await answer.text(), mine)) return;
        session.newer = true;
        session.changed();
      },
      () => {}, // checked again after the next outage
    );
  });
  self.setInterval(() => {
    if (
      session.newer &&
      session.lasting &&
      session.holding === 0 &&
      (!host.mode.open || self.document.visibilityState === 'hidden')
    )
      session.reload();
  }, IDLE_MS);
}

/**
 * Reports whether the page now starts with a different script. A page without a module script is ignored, because it
 * is not one of ours.
 */
export function isNewer(html: string, mine: string): boolean {
  return /<script type="module"/.test(html) && !html.includes(mine.replace(/^.*\//, ''));
}
