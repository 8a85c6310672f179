import { useEffect, useRef, useState } from 'react';
import { Link, Navigate } from 'react-router';
import { useLive, useLiveState } from '../session/context';
import { Icon } from '../ui/Icon';
import { usePhone } from '../ui/mediaQuery';
import { useEditorState } from './editorContext';
import { t } from './locales';
import { look, type Mark, type Step, steps } from './model/checklist';
import { Page } from './Page';
import { SettingsNav } from './SettingsNav';

/**
 * The first page of the settings: the steps that a new centre still needs, and later the inboxes. On a phone it shows
 * the navigation.
 */
export function Checklist() {
  const phone = usePhone();
  const { list, over, hide } = useSteps();
  if (phone) {
    return (
      <>
        <div className="top settop">
          <h1>{t('settings')}</h1>
        </div>
        <div className="set only">
          {list && !over && (
            <div className="form">
              <Steps list={list} hide={hide} />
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
      {list && <Steps list={list} hide={hide} />}
    </Page>
  );
}

/**
 * Returns the steps, or null until they are known. over means that they are not shown any more; this does not change
 * while the list is on screen.
 */
function useSteps() {
  const live = useLive();
  const { config } = useEditorState();
  const figures = useLiveState((s) => s.queues);
  const name = `parley.begin.${live.session.agent.id}`;
  const [mark] = useState(() => live.kept.get(name) as Mark);
  const [hidden, setHidden] = useState(false);
  const seen = useRef(false);
  useEffect(() => live.watch('queues'), [live]);
  // The figures of the queues are needed only if the steps were shown before in this browser.
  const known = config !== null && (mark === null || figures !== null || config.queues.length === 0);
  const list = known
    ? steps(
        config,
        live.session.agent.id,
        (figures ?? []).some((q) => q.waiting + (q.assigned ?? 0) + (q.ended ?? 0) > 0),
      )
    : null;
  const now = list ? look(mark, list) : mark;
  if (now === 'begun' && list) seen.current = true;
  useEffect(() => {
    if (now) live.kept.set(name, now);
  }, [live, name, now]);
  const hide = () => (live.kept.set(name, 'over'), setHidden(true));
  return { list, over: hidden || (now === 'over' && !seen.current), hide };
}

function Steps({ list, hide }: { list: readonly Step[]; hide: () => void }) {
  const all = list.every((s) => s.done);
  const next = list.find((s) => !s.done && s.to !== '');
  return (
    <section id="begin">
      <h2>
        {all ? t('centreRuns') : t('untilFirst')}
        <span>{all ? t('allThere') : t('stillNeeds')}</span>
      </h2>
      <div>
        <ol className="begin">
          {list.map((s) => (
            <li key={s.name} className={s.done ? 'done' : s === next ? 'next' : ''}>
              <Line step={s} />
            </li>
          ))}
        </ol>
        <button type="button" className="btn sm ghost" onClick={hide}>
          {all ? t('toSettings') : t('hideList')}
        </button>
      </div>
    </section>
  );
}

function Line({ step }: { step: Step }) {
  const words = (
    <>
      <Icon name={step.done ? 'stResolved' : 'stNew'} />
      <span>
        <b>{step.name}</b>
        {step.done && <span className="vh">{t('isThere')}</span>}
        <span className="hint">{step.means}</span>
      </span>
    </>
  );
  return step.to === '' ? (
    <div>{words}</div>
  ) : (
    <Link to={step.to}>
      {words}
      <Icon name="cright" className="sm" />
    </Link>
  );
}
