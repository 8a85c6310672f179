import { useEffect, useState } from 'react';
import { Navigate } from 'react-router';
import { useLive, useLiveState } from '../session/context';
import { usePhone } from '../ui/mediaQuery';
import { ChecklistSteps } from './ChecklistSteps';
import { useEditorState } from './editorContext';
import { t } from './locales';
import { look, type Mark, progress } from './model/checklist';
import { Page } from './Page';
import { SettingsNav } from './SettingsNav';

/**
 * The first page of the settings: the steps that a new centre still needs, and later the inboxes. On a phone it shows
 * the navigation.
 */
export function Checklist() {
  const phone = usePhone();
  const { done, over, hide } = useSteps();
  if (phone) {
    return (
      <>
        <div className="top settop">
          <h1>{t('settings')}</h1>
        </div>
        <div className="set only">
          {done && !over && (
            <div className="form">
              <ChecklistSteps done={done} hide={hide} />
            </div>
          )}
          <SettingsNav />
        </div>
      </>
    );
  }
  if (over) return <Navigate to="/settings/inboxes" replace />;
  return (
    <Page crumbs={[]} title={t('settings')}>
      {done && <ChecklistSteps done={done} hide={hide} />}
    </Page>
  );
}

/**
 * Returns the steps that are done, or null until that is known. over means that the list is not shown any more.
 */
function useSteps() {
  const live = useLive();
  const { config } = useEditorState();
  const figures = useLiveState((s) => s.queues);
  const name = `parley.begin.${live.session.agent.id}`;
  const [mark, setMark] = useState(() => live.kept.get(name) as Mark);
  const [hidden, setHidden] = useState(false);
  useEffect(() => live.watch('queues'), [live]);
  // The figures of the queues are needed only if the steps were shown before in this browser.
  const known = config !== null && (mark === null || figures !== null || config.queues.length === 0);
  const some = (figure: (q: NonNullable<typeof figures>[number]) => number) =>
    (figures ?? []).some((q) => figure(q) > 0);
  const done = known
    ? progress(
        config,
        some((q) => q.accepting),
        mark === 'done' || some((q) => (q.assigned ?? 0) + (q.ended ?? 0)),
      )
    : null;
  const now = done ? look(mark, done) : mark;
  if (now !== mark) setMark(now);
  useEffect(() => {
    if (now) live.kept.set(name, hidden ? 'over' : now);
  }, [live, name, now, hidden]);
  const hide = () => (live.kept.set(name, 'over'), setHidden(true));
  return { done, over: hidden || now === 'over', hide };
}
