import type { Refusal, Row } from '@parley/client';
import type { Live } from '../live/live';
import { early, later } from './later';

// The code for labels and attributes is in one script, which is loaded when the first of them is shown.
const code = () => import('./properties');

export const Chips = later('lists', code, (m) => m.Chips);
export const Changed = later('lists', code, (m) => m.Changed);
export const ConvLabels = later('lists', code, (m) => m.ConvLabels);

export const loadLabels = () => early('lists', code);

/** Reports which attributes are required to resolve a conversation. */
export const required = (live: Live, row: Row, error: unknown) =>
  loadLabels().then((m) => m.required(live, row, error as Refusal));
