import { useEffect } from 'react';
import { useLive, useLiveState } from '../session/context';
import { Icon } from '../ui/Icon';
import { rich } from '../ui/rich';
import { useEditor, useEditorState } from './editorContext';
import { count, t } from './locales';
import { keyOf } from './model/config';
import { type Emptied, emptied } from './model/members';
import { Succession } from './model/succession';

/**
 * Warns above the save bar that changes take the last member out of a queue, and asks which queue gets its customers.
 */
export function EmptiedQueues() {
  const { config, edits } = useEditorState();
  if (!config || edits.count === 0) return null;
  return emptied(config, edits).map((e) => <EmptiedQueue key={e.queue.id} {...e} />);
}

function EmptiedQueue({ queue, others }: Emptied) {
  const editor = useEditor();
  const live = useLive();
  useEffect(() => live.watch('queues'), [live]);
  const { config, edits } = useEditorState();
  const figures = useLiveState((s) => s.queues)?.find((q) => q.id === queue.id);
  const waiting = figures && figures.waiting + (figures.tickets ?? 0);
  const successor = new Succession(config!, edits, live.session.agent.id).serving(queue.id);
  const id = `emptied-${queue.id}`;
  return (
    <section className="bar warn emptied" aria-label={t('withoutMembers', { queue: queue.name })}>
      <Icon name="warn" />
      <span className="grow">
        <span role="alert">{rich(t('losesLast'), { queue: <b dir="auto">{queue.name}</b> })}</span>
        {waiting !== undefined && ` ${count('customersWaitThere', waiting)}`}{' '}
        {successor
          ? rich(t('customersMoveTo'), { queue: <b dir="auto">{successor.name}</b> })
          : t('customersFollowInbox')}
      </span>
      <label htmlFor={id}>{t('customersGoTo')}</label>
      <select
        id={id}
        className="in"
        value={queue.fallback ?? ''}
        onChange={(e) => editor.set(keyOf('queue', queue.id), 'fallback', e.target.value)}
      >
        <option value="">{t('noneMayWait')}</option>
        {others.map((o) => (
          <option key={o.id} value={o.id} dir="auto">
            {o.name}
          </option>
        ))}
      </select>
    </section>
  );
}
