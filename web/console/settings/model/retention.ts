import { type Config, keyOf } from './config';
import type { Edits } from './edits';

/** A new retention period of an inbox. */
export interface Shortened {
  inbox: string;
  name: string;
  days: number;
}

/** Returns the retention periods that the changes set or shorten. A new inbox has nothing to erase. */
export function shortened(config: Config, edits: Edits): Shortened[] {
  return config.inboxes.flatMap(({ id, name, retention_days: before }) => {
    const days = Number(edits.edit(keyOf('inbox', id), 'retention_days')?.now);
    return days > 0 && days < (before || Infinity) ? { inbox: id, name, days } : [];
  });
}
