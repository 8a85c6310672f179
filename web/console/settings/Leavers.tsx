import type { AnswerOf } from '@parley/client';
import { Fragment, useEffect, useState } from 'react';
import { useLive } from '../session/context';
import { Icon } from '../ui/Icon';
import { rich } from '../ui/rich';
import { useEditorState } from './editorContext';
import { count, t } from './locales';
import { keyOf } from './model/config';
import { type Leaver, leavers } from './model/members';
import { Succession } from './model/succession';

/**
 * Maximum number of warnings. Somebody who changes more agents at once is reorganizing the centre and does not need
 * them.
 */
const MOST = 10;

/** Warns above the save bar about agents who are removed from a queue while they have conversations from it. */
export function Leavers() {
  const { config, edits } = useEditorState();
  if (!config || edits.count === 0) return null;
  return leavers(config, edits)
    .slice(0, MOST)
    .map((l) => <LeaverBar key={`${l.agent.id} ${l.queue.id}`} {...l} />);
}

function LeaverBar({ agent, queue }: Leaver) {
  const { config, edits } = useEditorState();
  const self = useLive().session.agent.id;
  const { rows, total } = useOpenConversations(agent.id, queue.id);
  if (total === 0) return null;
  const succession = new Succession(config!, edits, self, agent.id);
  const counts = new Map<string | undefined, number>();
  for (const [i, { inbox, details }] of rows.entries()) {
    const to = succession.destination(agent.id, { queue: queue.id, inbox, topic: details?.topic })?.id;
    // The conversations beyond the page count with its last one.
    counts.set(to, (counts.get(to) ?? 0) + (i === rows.length - 1 ? total - i : 1));
  }
  const name = (text: string) => <b dir="auto">{text}</b>;
  const outcome = (to: string | undefined, n: number) => {
    if (to === undefined) return rich(count('stayWith', n), { name: name(agent.name) });
    if (to === queue.id) return count('goBack', n);
    return rich(count('goToQueue', n), { queue: name(String(edits.of(config!, keyOf('queue', to))?.name)) });
  };
  return (
    <section className="bar warn emptied" role="alert">
      <Icon name="warn" />
      <span className="grow">
        {rich(t('leavesQueue'), { name: name(agent.name), queue: name(queue.name) })}
        {[...counts].map(([to, n]) => (
          <Fragment key={to ?? ''}> {outcome(to, n)}</Fragment>
        ))}
      </span>
    </section>
  );
}

/** Returns the open conversations that an agent has in a queue, with their topics. */
function useOpenConversations(owner: string, queue: string): Pick<AnswerOf<'list'>, 'rows' | 'total'> {
  const { connection } = useLive();
  const [page, setPage] = useState<AnswerOf<'list'>>();
  useEffect(() => {
    let here = true;
    connection.request('list', { queue, owner, status: 'open', details: true, limit: 200 }).then(
      (answer) => here && setPage(answer),
      () => {},
    );
    return () => void (here = false);
  }, [connection, owner, queue]);
  return page ?? { rows: [], total: 0 };
}
