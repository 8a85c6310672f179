import type { Refusal, Row } from '@parley/client';
import type { Live } from '../../session/live';
import { early, later } from '../../ui/lazyComponent';

// The code for labels and attributes is in one script, which is loaded when the first of them is shown.
const code = () => import('./PropertyList');

export const Chips = later('lists', code, (m) => m.Chips);
export const Changed = later('lists', code, (m) => m.Changed);
export const ConvLabels = later('lists', code, (m) => m.ConvLabels);

export const loadLabels = () => early('lists', code);

/** Reports which attributes are required to resolve a conversation. */
export const required = (live: Live, row: Row, error: unknown) =>
  loadLabels().then((m) => m.required(live, row, error as Refusal));
