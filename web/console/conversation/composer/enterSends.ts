import type { Row } from '@parley/client';
import type { Prefs } from '../../session/prefs';

/** Whether Enter alone sends. A ticket is answered with a letter, in which Enter begins a line. */
export function enterSends(prefs: Prefs, row: Row | undefined): boolean {
  return prefs.enterSends && row?.kind !== 'ticket';
}
