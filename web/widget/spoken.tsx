import { ended, type Event } from '@parley/client';
import { useEffect, useRef, useState } from 'preact/hooks';
import { splitCard } from '../client/articleCard';
import { unmarked } from '../kit/markup';
import { inLine } from './format';
import { authorName, t } from './i18n';
import { lines } from './lines';
import type { Session } from './session';
import { announceWait, waitStatus } from './wait';

/** The position in the queue is announced at most this often. */
const SPOKEN_MS = 15_000;

interface Announcement {
  /** Each announcement is a new element, because screen readers are silent if the same text is set again. */
  key: number;
  text: string;
  /** The event that it is about. */
  event?: Event;
}

let keys = 0;

/**
 * Announces new messages from others, changes of the conversation and, at long intervals,
 * the position in the queue. It holds only the newest announcements, and none that is no longer true.
 */
export function Spoken({ session }: { session: Session }) {
  const [said, setSaid] = useState<Announcement[]>([]);
  /** The announcements up to this key have been on the page, so the next one replaces them. */
  const shown = useRef(0);
  useEffect(() => void (shown.current = said.at(-1)?.key ?? shown.current), [said]);
  const last = useRef({ position: 0, at: 0 });
  const [say] = useState(() => (text: string, event?: Event) => {
    setSaid((all) => [...all.filter((a) => a.key > shown.current), { key: ++keys, text, event }]);
  });
  useEffect(() => session.on('say', say), [session, say]);
  useEffect(() => announceWait(session, say), [session, say]);
  useEffect(
    () =>
      session.connection.on('event', (event) => {
        if (event.ev === 'message_deleted' || event.ev === 'message_redacted')
          setSaid((all) => all.filter((a) => a.event?.conv !== event.conv || a.event.seq !== event.body.seq));
        const text = wordsOf(event, session);
        if (text) say(text, event);
      }),
    [session, say],
  );
  const stopped = session.state.kind === 'stopped';
  useEffect(() => void (stopped && setSaid([])), [stopped]);
  // What was said about the wait, such as that nobody is available, ends with that state.
  const { title } = waitStatus(session);
  useEffect(() => () => setSaid((all) => all.filter((a) => !a.text.startsWith(title))), [title]);
  const position = session.place?.shown ?? 0;
  // oxlint-disable-next-line react/exhaustive-deps -- a position that is not due yet is announced after a later render
  useEffect(() => {
    const due = Date.now() - last.current.at >= SPOKEN_MS;
    if (position === 0 || position === last.current.position || !due) return;
    last.current = { position, at: Date.now() };
    say(inLine(position));
  });
  return (
    <p class="vh" role="status" aria-atomic="false">
      {said
        .filter(({ event }) => !event || session.convs.some((c) => c.conv === event.conv))
        .map(({ key, text }) => (
          <span key={key}>{text} </span>
        ))}
    </p>
  );
}

/** Returns what is announced about an event; for a change of the conversation, the line that the log shows. */
function wordsOf(event: Event, session: Session): string | undefined {
  switch (event.ev) {
    case 'message': {
      const { from, files = [], choices = [], deleted } = event.body;
      if (from.kind === 'customer' || deleted) return;
      const { text, card } = splitCard(event.body.text, event.body.article);
      const parts = [
        unmarked(text),
        card?.title,
        ...files.map((f) => t('fileNamed', { name: f.name })),
        ...choices.map((c) => c.label),
      ];
      return `${authorName(from)}: ${parts.filter(Boolean).join('\n')}`;
    }
    case 'assigned':
      if (session.convs.some((c) => c.conv === event.conv && ended(c))) return;
      break;
    case 'kind_set':
      return waitStatus(session).title;
    case 'rated': // the rating has its own status
      return;
  }
  const events = event.conv === session.current ? session.thread!.events : [event];
  const note = lines({ events, echoes: [], items: [], conv: null, online: true, now: event.at }).find(
    (line) => line.key === `note ${event.seq}`,
  );
  return note?.kind === 'note' ? note.text : undefined;
}
