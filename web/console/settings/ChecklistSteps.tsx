import { type ReactNode, useState } from 'react';
import { Link } from 'react-router';
import { ROOT } from '../root';
import { useLive } from '../session/context';
import { setPresence } from '../shell/Presence';
import { Icon } from '../ui/Icon';
import { useEditor, useEditorState } from './editorContext';
import { type Key as Text, t } from './locales';
import { type Progress, type Step, STEPS } from './model/checklist';
import { activeInboxes, activeIn, type Agent, idOf, keyOf } from './model/config';
import { proposedZone } from './model/hours';
import { FIRST, memberCounts, withRank } from './model/members';
import { beginInbox, beginQueue } from './model/newObjects';
import { useSave } from './SaveBar';
import { FaultLine, useField } from './useField';
import { ZoneInput } from './ZoneInput';
import './checklist.css';

const TEXTS: Record<Step, [name: Text, means: Text]> = {
  queue: ['stepQueue', 'stepQueueMeans'],
  inbox: ['stepInbox', 'stepInboxMeans'],
  online: ['stepOnline', 'stepOnlineMeans'],
  chat: ['stepFirst', 'stepFirstMeans'],
};

/** The steps up to the first chat. The next one is taken in place, so nobody has to find the way back to the list. */
export function ChecklistSteps({ done, hide }: { done: Progress; hide: () => void }) {
  const { config } = useEditorState();
  const next = STEPS.find((step) => !done[step]);
  const inbox = activeInboxes(config)[0];
  return (
    <div id="begin" className="begin">
      <h2>{t(next ? 'untilFirst' : 'centreRuns')}</h2>
      <p className="hint">{t(next ? 'stillNeeds' : 'allThere')}</p>
      <ol>
        {STEPS.map((step) => (
          <li key={step} className={done[step] ? 'done' : step === next ? 'next' : ''}>
            <Icon name={done[step] ? 'stResolved' : 'stNew'} />
            <div>
              <b>{t(TEXTS[step][0])}</b>
              {done[step] && <span className="vh">{t('isThere')}</span>}
              <p className="hint">{t(TEXTS[step][1])}</p>
              {step === next && <Controls step={step} />}
            </div>
          </li>
        ))}
      </ol>
      <div className="row">
        {inbox && (
          <>
            <Link className="btn sm" to={`/settings/inboxes/${inbox.id}/install`}>
              {t('stepInstall')}
            </Link>
            <Link className="btn sm" to="/settings/agents">
              {t('stepAgent')}
            </Link>
          </>
        )}
        <button type="button" className="btn sm ghost" onClick={hide}>
          {t(next ? 'hideList' : 'toSettings')}
        </button>
      </div>
    </div>
  );
}

function Controls({ step }: { step: Step }) {
  const live = useLive();
  const editor = useEditor();
  const { config, edits, saving } = useEditorState();
  const [saveEdits, question] = useSave();
  const [zone, setZone] = useState(proposedZone);
  const asksZone = step === 'queue' && !config!.settings.zone;
  const save = () => {
    if (asksZone) editor.type('settings', 'zone', zone);
    return saveEdits();
  };
  const [queues, inbox, members] = [activeIn(config), activeInboxes(config)[0], memberCounts(config!)];
  const queue = queues.find((q) => (inbox ? q.id === inbox.queue : members[q.id])) ?? queues[0];
  const join = (id: string) => {
    const self = keyOf('agent', live.session.agent.id);
    editor.set(self, 'queues', withRank(editor.of<Agent>(self)?.queues, id, FIRST));
  };
  /** Returns the handler of a button. After a save that has failed, it saves again without creating a second object. */
  const saved = (change: (name: string) => unknown) => (name: string) => {
    if (![...edits.fresh.keys()].some((key) => key.startsWith(`${step} `))) change(name);
    void save();
  };
  const button = (name: string, run: () => void) => (
    <button type="button" className="btn pri" disabled={saving} onClick={run}>
      {name}
    </button>
  );
  const controls: Record<Step, () => ReactNode> = {
    queue: () =>
      queue ? (
        button(t('joinQueue', { name: queue.name }), () => (join(queue.id), void save()))
      ) : (
        <Named
          label={t('queueNameLabel')}
          usual={t('firstQueueName')}
          action={t('createQueue')}
          create={saved((name) => join(idOf(beginQueue(editor, name))))}
        />
      ),
    inbox: () => (
      <Named
        label={t('inboxNameLabel')}
        usual={t('firstInboxName')}
        action={t('createInbox')}
        create={saved((name) => beginInbox(editor, queue?.id ?? '', name))}
      />
    ),
    online: () => {
      const member = config!.agents
        .find((a) => a.id === live.session.agent.id)
        ?.queues?.some((m) => m.queue === queue?.id);
      const goOnline = async () => {
        if (!member && queue) join(queue.id);
        if (await save()) await setPresence(live, { state: 'accepting' });
      };
      return button(t('stepOnline'), () => void goOnline());
    },
    chat: () => (
      <a className="btn pri" href={`${ROOT}chat/${inbox?.id}`} target="_blank" rel="noreferrer">
        {t('openTestChat')}
      </a>
    ),
  };
  return (
    <>
      <div className="row">
        {controls[step]()}
        {question}
      </div>
      {asksZone && <CentreZone zone={zone} set={setZone} />}
    </>
  );
}

/** The time zone of the centre, which is saved with the first step. */
function CentreZone({ zone, set }: { zone: string; set: (zone: string) => void }) {
  const b = useField('settings', 'zone');
  const change = (typed: string) => {
    set(typed);
    b.type(typed);
  };
  return (
    <>
      <div className="row">
        <label htmlFor={b.id}>{b.f.label}</label>
        <ZoneInput {...b.aria} value={zone} set={change} placeholder={b.f.none} />
      </div>
      <FaultLine b={b} />
    </>
  );
}

/** A name with a proposal, and the button that creates an object with it. */
function Named(props: { label: string; usual: string; action: string; create: (name: string) => void }) {
  const { saving } = useEditorState();
  const [name, setName] = useState('');
  const create = () => props.create(name.trim() || props.usual);
  return (
    <>
      <input
        className="in"
        aria-label={props.label}
        placeholder={props.usual}
        dir="auto"
        autoComplete="off"
        maxLength={200}
        disabled={saving}
        value={name}
        onChange={(e) => setName(e.target.value)}
        onKeyDown={(e) => e.key === 'Enter' && create()}
      />
      <button type="button" className="btn pri" disabled={saving} onClick={create}>
        {props.action}
      </button>
    </>
  );
}
