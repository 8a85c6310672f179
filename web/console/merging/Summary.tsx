import type { Row } from '@parley/client';
import { InboxTag } from '../conversation/InboxTag';
import { StatusMark } from '../conversation/StatusMark';
import { oneLine } from '../format/text';
import { When } from '../ui/When';
import { t } from './locales';

/** The channel of a conversation, and who has written in it. */
export function Origin({ row }: { row: Row }) {
  const channel = row.messaging?.channel.name ?? t(row.kind === 'ticket' ? 'ticket' : 'mergeChat');
  const parts = [channel, row.name, row.email].filter(Boolean);
  return (
    <span className="meta merge-origin">
      {parts.map((part, i) => (
        <bdi key={i}>{part}</bdi>
      ))}
    </span>
  );
}

/** What an agent needs to tell a customer's conversations apart. */
export function Summary({ row }: { row: Row }) {
  return (
    <span className="merge-summary">
      <span className="row">
        <b className="num">#{row.number}</b>
        <span className="cut grow">
          <bdi>{oneLine(row.subject || row.last?.text || '')}</bdi>
        </span>
        <When at={row.last?.at ?? row.started_at} className="meta" />
      </span>
      <Origin row={row} />
      <span className="meta row">
        <StatusMark row={row} />
        <bdi className="cut">{(row.owner ?? row.queue).name}</bdi>
      </span>
      <InboxTag id={row.inbox} />
    </span>
  );
}
