/**
 * Derives the changes of a view from events without `set`. Gateways of the release before `set` send only such events; newer
 * ones send them only together with a push `row` or `conv` that contains the whole view. Delete this file, and the parameter
 * `derive` of `take`, in the release after the first one that sends `set`.
 */
import { lineText } from './view';
import type { Conv, Event, EventOf, LastLine, Row } from './wire';

function lastLine({ at, body: { from, text, files, note } }: EventOf<'message'>): LastLine {
  return {
    text: lineText(text, files),
    file: files?.[0]?.name,
    at,
    from: from.kind,
    note,
    by: from.kind === 'agent' ? { id: from.id, name: from.name } : undefined,
  };
}

/** A customer's view after one event. */
export function deriveConv(conv: Conv, event: Event): Conv {
  const { ev, at, body } = event;
  switch (ev) {
    case 'message':
      return { ...conv, last: lastLine(event) };
    case 'assigned':
      // If the conversation is resolved, only the agent to whom it will return changes.
      return conv.status === 'resolved' ? conv : { ...conv, agent: body.agent, status: 'open', position: 0 };
    case 'unassigned':
      return { ...conv, agent: undefined, status: 'new' };
    case 'resolved':
      return { ...conv, status: 'resolved', ended_at: at, survey: body.survey };
    case 'reopened':
      return { ...conv, agent: undefined, status: 'new', ended_at: undefined, survey: false };
    case 'closed':
      return { ...conv, status: 'closed', ended_at: conv.ended_at ?? at, survey: body.survey };
    case 'rated':
      return { ...conv, score: body.score };
  }
  return conv;
}

function idle(row: Row): Row {
  return { ...row, route: 'idle', owner: undefined, offered_to: undefined, offer: undefined, offer_until: undefined };
}

/** An agent's view after one event. */
export function deriveRow(row: Row, event: Event): Row {
  const { ev, at, body } = event;
  switch (ev) {
    case 'started':
      return { ...row, ...body, started_at: at };
    case 'message':
      return message(row, event);
    case 'queued':
      return { ...idle(row), route: 'queued', status: 'new', queue: body.queue, queued_at: at };
    case 'offered':
      return { ...row, route: 'offered', offered_to: body.agent, offer: body.offer, offer_until: body.until };
    case 'offer_ended':
      return row.offer === undefined || row.offer === body.offer ? { ...idle(row), route: 'queued' } : row;
    case 'assigned':
      // If the conversation is resolved, only the agent to whom it will return changes.
      return row.status === 'resolved'
        ? row
        : { ...idle(row), route: 'assigned', status: 'open', owner: body.agent, assigned_at: at };
    case 'unassigned':
      return { ...idle(row), status: 'new' };
    case 'resolved':
      return { ...idle(row), owner: row.owner, status: 'resolved', ended_at: at, unanswered_since: undefined };
    case 'reopened':
      return { ...idle(row), status: 'new', ended_at: undefined };
    case 'closed':
      return {
        ...idle(row),
        owner: row.owner,
        status: 'closed',
        ended_at: row.ended_at ?? at,
        close_reason: body.reason,
        unanswered_since: undefined,
      };
    case 'rated':
      return { ...row, score: body.score, comment: body.comment };
    case 'customer_connected':
      return { ...row, customer_online: true };
    case 'customer_disconnected':
    case 'customer_left':
      return { ...row, customer_online: false };
  }
  return row;
}

function message(row: Row, event: EventOf<'message'>): Row {
  const last = lastLine(event);
  // A note is for the team and never counts as an answer (F43).
  if (last.note) return { ...row, last };
  return { ...row, last, unanswered_since: last.from === 'customer' ? (row.unanswered_since ?? event.at) : undefined };
}
