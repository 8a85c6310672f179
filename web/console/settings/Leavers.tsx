import { useEffect, useState } from 'react';
import { useLive } from '../session/context';
import { Icon } from '../ui/Icon';
import { rich } from '../ui/rich';
import { useEditorState } from './editorContext';
import { count, t } from './locales';
import { type Leaver, leavers } from './model/members';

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
  const { connection } = useLive();
  const [held, setHeld] = useState(0);
  useEffect(() => {
    let here = true;
    connection.request('list', { queue: queue.id, owner: agent.id, status: 'open', limit: 1 }).then(
      ({ total }) => here && setHeld(total),
      () => {},
    );
    return () => void (here = false);
  }, [connection, agent.id, queue.id]);
  if (held === 0) return null;
  const name = (text: string) => <b dir="auto">{text}</b>;
  return (
    <section className="bar warn" role="alert">
      <Icon name="warn" />
      <span className="grow">
        {rich(t('leavesQueue'), { name: name(agent.name), queue: name(queue.name) })} {count('goBack', held)}
      </span>
    </section>
  );
}
