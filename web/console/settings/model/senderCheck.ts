/** The field `checked_by` of a mailbox as it is typed. */
export interface CheckDraft {
  name: string;
  /** Senders are not checked. */
  off: boolean;
}

const NONE = 'none';

/** As `knownCheckers` in engine/centre. */
const KNOWN = new Map([
  ['imap.gmail.com', 'mx.google.com'],
  ['imap.googlemail.com', 'mx.google.com'],
  ['outlook.office365.com', 'mx.microsoft.com'],
  ['outlook.office.com', 'mx.microsoft.com'],
  ['imap-mail.outlook.com', 'mx.microsoft.com'],
]);

export const checkDraft = (stored = ''): CheckDraft => ({ name: stored === NONE ? '' : stored, off: stored === NONE });

/** Returns the value of `checked_by` for a mailbox at an IMAP host, or '' if the administrator still has to decide. */
export function checkedBy({ name, off }: CheckDraft, host = ''): string {
  return off ? NONE : name.trim() || (KNOWN.get(host.toLowerCase()) ?? '');
}
