import type { Event } from '@parley/client';

/** What has become of the e-mail with a reply. It is needless if the customer has read the reply in the chat first. */
export type MailOutcome = 'waiting' | 'mailed' | 'failed' | 'needless';

const OUTCOMES: Record<string, MailOutcome | undefined> = {
  requested: 'waiting',
  sent: 'mailed',
  failed: 'failed',
  needless: 'needless',
};

/** Returns the outcome of each reply that an e-mail has had, by the reply's seq. */
export function mailedReplies(events: readonly Event[]): Map<number, MailOutcome> {
  const replies: { seq: number; publicSeq: number }[] = [];
  const outcomes = new Map<number, MailOutcome>();
  const record = ({ after = 0, upto = 0 }: { after?: number; upto?: number }, outcome: MailOutcome) => {
    const first = replies.findLastIndex(({ publicSeq }) => publicSeq <= after) + 1;
    for (const { seq, publicSeq } of replies.slice(first)) {
      // A bounce can be recorded before the server's acceptance. Only sending the reply again takes it back.
      const bounced = outcome === 'mailed' && outcomes.get(seq) === 'failed';
      if (publicSeq <= upto && !bounced) outcomes.set(seq, outcome);
    }
  };
  for (const { ev, seq, body } of events) {
    if (ev === 'message' && body.public_seq) replies.push({ seq, publicSeq: body.public_seq });
    if (ev === 'reply_failed' && body.upto) record(body, 'failed');
    if (ev === 'mail' && body.kind === 'unread') {
      const outcome = OUTCOMES[body.state];
      if (outcome) record(body, outcome);
    }
  }
  return outcomes;
}

/** Whether the customer still waits for an e-mail that has failed, even if an open tab has marked its replies as seen. */
export function missesEmail(events: readonly Event[]): boolean {
  const last = events.findLast((e) => e.ev === 'message' && e.body.from.kind === 'customer');
  const wroteByEmail = last?.ev === 'message' && last.body.via === 'email';
  return wroteByEmail && events.some((e) => e.ev === 'reply_failed' && !e.body.deleted);
}
