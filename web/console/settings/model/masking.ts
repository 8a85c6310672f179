import { type Config, type Inbox, keyOf } from './config';
import type { Edits } from './edits';

const masks = (inbox: Inbox) => Boolean(inbox.redact?.length || inbox.redact_patterns?.length);

/** Returns the inboxes in which the changes turn masking on, and which would still keep the original of every e-mail. */
export function maskedWithOriginals(config: Config, edits: Edits): Inbox[] {
  return config.inboxes.flatMap((stored) => {
    const key = keyOf('inbox', stored.id);
    const edited = edits.of(config, key) as unknown as Inbox;
    const undecided = (stored.mail_originals || 'always') === 'always' && !edits.edit(key, 'mail_originals');
    return undecided && !masks(stored) && masks(edited) ? [edited] : [];
  });
}
