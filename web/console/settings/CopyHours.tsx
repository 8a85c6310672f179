import { useState } from 'react';
import { useLive } from '../session/context';
import { Icon } from '../ui/Icon';
import { Sheet, SheetTitle } from '../ui/Sheet';
import { useEditor, useEditorState } from './editorContext';
import { t } from './locales';
import { idOf, type Key, keyOf, type Queue } from './model/config';
import { type HoursParts, withHoursOf } from './model/copies';
import type { Hours } from './model/hours';
import { managed } from './model/members';
import { CHOICES, Searchable } from './Searchable';
import './copies.css';

/** The button that copies the hours and holidays of a queue to others, as unsaved changes of those. */
export function CopyHours({ of: key }: { of: Key }) {
  const live = useLive();
  const { config, edits } = useEditorState();
  const [open, setOpen] = useState(false);
  const others = managed(config!, live.session.agent.id).filter((q) => !q.archived && q.id !== idOf(key));
  if (others.length === 0) return null;
  return (
    <div>
      <button
        type="button"
        className="btn sm"
        disabled={Boolean(edits.edit(key, 'hours')?.fault)}
        onClick={() => setOpen(true)}
      >
        <Icon name="copy" className="sm" />
        {t('copyToQueues')}
      </button>
      {open && <CopySheet of={key} others={others} close={() => setOpen(false)} />}
    </div>
  );
}

function CopySheet({ of: key, others, close }: { of: Key; others: readonly Queue[]; close: () => void }) {
  const live = useLive();
  const editor = useEditor();
  const source = editor.of<Queue>(key)?.hours ?? {};
  // Copying only holidays must not open the other queues around the clock.
  const [parts, setParts] = useState<HoursParts>({ week: Boolean(source.week), holidays: true });
  const [chosen, choose] = useState<readonly string[]>([]);
  const copy = () => {
    const keys = chosen.map((id) => keyOf('queue', id));
    editor.each(keys, 'hours', (queue) => withHoursOf(source, (queue.hours ?? {}) as Hours, parts));
    live.toast(t('hoursCopied', { n: chosen.length }));
    close();
  };
  const tick = (name: string, checked: boolean, set: (on: boolean) => void, id = name) => (
    <label key={id} className="tick">
      <input type="checkbox" checked={checked} onChange={(e) => set(e.target.checked)} />
      <bdi>{name}</bdi>
    </label>
  );
  return (
    <Sheet label={t('copyToQueues')} close={close} className="copying" keeps>
      <SheetTitle text={t('copyToQueues')} close={close} />
      <div>
        {tick(t('copyWeek'), parts.week, (week) => setParts({ ...parts, week }))}
        {tick(t('copyHolidays'), parts.holidays, (holidays) => setParts({ ...parts, holidays }))}
      </div>
      <fieldset>
        <legend className="lbl">{t('queues')}</legend>
        {others.length > 1 &&
          tick(t('copyToAll'), chosen.length === others.length, (on) => choose(on ? others.map((q) => q.id) : []))}
        <Searchable list={others} label={t('queues')} size={CHOICES}>
          {(shown) =>
            shown.map(({ id, name }) =>
              tick(
                name,
                chosen.includes(id),
                (on) => choose(on ? [...chosen, id] : chosen.filter((c) => c !== id)),
                id,
              ),
            )
          }
        </Searchable>
      </fieldset>
      <div className="row">
        <button
          type="button"
          className="btn pri"
          disabled={chosen.length === 0 || !(parts.week || parts.holidays)}
          onClick={copy}
        >
          {t('copyHoursNow')}
        </button>
      </div>
    </Sheet>
  );
}
