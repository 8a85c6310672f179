import type { EventOf } from '@parley/client';

export interface SideDelivery {
  state: 'sending' | 'delayed' | 'sent' | 'needless' | 'failed';
  /** The addresses that were not reached; empty if the failure concerns the whole e-mail. */
  refused: string[];
}

/** Sums up the reports about one e-mail. A recipient can be refused before or after it was sent to the others. */
export function deliveryOf(reports: readonly EventOf<'mail'>['body'][]): SideDelivery {
  const has = (state: string) => reports.some((report) => report.state === state);
  const state = (['failed', 'sent', 'needless', 'delayed'] as const).find(has) ?? 'sending';
  const refused = has('sent') ? reports.filter((report) => report.state === 'failed') : [];
  return { state, refused: [...new Set(refused.flatMap(({ to }) => to || []))] };
}
