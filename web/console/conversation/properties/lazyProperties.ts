import type { Refusal, Row } from '@parley/client';
import type { Live } from '../../session/live';
import { lazyComponent, lazySheet, preload } from '../../ui/lazyComponent';

// The code for labels and attributes is in one script, which is loaded when the first of them is shown.
const code = () => import('./PropertyList');

export const Chips = lazyComponent('lists', code, (m) => m.Chips);
export const Changed = lazyComponent('lists', code, (m) => m.Changed);
export const ConvLabels = lazySheet('lists', code, (m) => m.ConvLabels);

export const loadLabels = () => preload('lists', code);

/** Reports which attributes are required to resolve a conversation. */
export const reportRequired = (live: Live, row: Row, error: unknown) =>
  loadLabels().then((m) => m.reportRequired(live, row, error as Refusal));
