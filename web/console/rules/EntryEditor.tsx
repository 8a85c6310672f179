import { Fragment, type ReactNode, useEffect, useRef, useState } from 'react';
import { Link, useNavigate } from 'react-router';
import type { Part } from '../conversation/timeline/activity';
import { HistoryButton } from '../history/HistoryButton';
import { CommandKeys, useCommand } from '../keyboard/KeyListener';
import { t as lists } from '../lists/locales';
import { useLive } from '../session/context';
import { Unsaved } from '../settings/ConfirmLeave';
import { FormBar } from '../settings/FormBar';
import { t as settings } from '../settings/locales';
import { copyName } from '../settings/model/copies';
import { Page } from '../settings/Page';
import { SavePanel } from '../settings/SavePanel';
import { ToolButton } from '../settings/ToolButton';
import { useHold } from '../shell/Upgrade';
import { Confirm } from '../ui/Confirm';
import { Clause, WithFault } from './controls';
import { t } from './locales';
import { Problems } from './Problems';
import { type Entry, faultOf, MAX } from './rule';
import { SentenceText } from './SentenceText';
import type { Draft } from './useDraft';
import type { Loaded } from './useOrderedList';
import { type Filled, useRestore } from './useRestore';
import type { Vocabulary } from './vocabulary';

/** The fields whose faults are shown at their controls. */
const AT_CONTROL = /^(name|on|all|any|actions|\w+_ms)$/;

/** The page that edits a rule or a policy: its sentence, its name, the given parts of the form, and the buttons. */
export function EntryEditor<T extends Entry>({
  loaded: { list, rows, words, readOnly },
  draft,
  parent,
  untitled,
  sentence,
  deleteMeans,
  trials = {},
  children,
}: {
  loaded: Loaded<T>;
  draft: Draft<T>;
  /** The name and the address of the list. */
  parent: readonly [string, string];
  untitled: string;
  sentence: (entry: T, words: Vocabulary) => Part[];
  deleteMeans: string;
  /** The ways to try the draft, by the name of the button that opens each. */
  trials?: Record<string, ReactNode>;
  children: ReactNode;
}) {
  const live = useLive();
  const navigate = useNavigate();
  const [deleting, setDeleting] = useState(false);
  const [trial, setTrial] = useState('');
  const { id, name, off } = draft.value;
  const saved = rows.find((row) => row.entry.id === id);
  const finished = useRef(false);
  const finish = (shown?: string) => {
    finished.current = true;
    void navigate(parent[1], { state: { shown } });
  };
  const submit = async () => {
    if (!readOnly && !draft.busy && (await draft.save())) finish(id ?? list.state().snapshot?.rows.at(-1)?.entry.id);
  };
  const remove = () =>
    list.remove(id!).then(
      () => (live.toast(t('entryDeleted', { name })), finish()),
      (error: unknown) => draft.report([faultOf(error)]),
    );
  useCommand('save', () => void submit(), true);
  useHold(draft.changed ? settings('whenSavedOrDiscarded') : '');
  const general = draft.faults.find((fault) => !AT_CONTROL.test(fault.field));
  const { round, restore } = useRestore(draft);
  const duplicate = () => {
    const others = rows.map((row) => row.entry);
    const state: Filled<T> = { fill: { value: { ...draft.value, name: copyName(name, others, MAX.name) } } };
    void navigate(`${parent[1]}/new`, { state });
  };
  // A template has a name, so the focus starts at the first value that it leaves open.
  const [fromTemplate] = useState(!id && name !== '');
  useEffect(() => {
    const values = document.querySelectorAll<HTMLInputElement>('.rule-row :is(input, select)');
    if (fromTemplate) [...values].find(({ value }) => value === '')?.focus();
  }, [fromTemplate]);
  return (
    <Page
      crumbs={[[settings('settings'), '/settings'], parent]}
      title={saved?.entry.name ?? untitled}
      actions={
        saved && (
          <>
            {!readOnly && <ToolButton icon="copy" name={settings('duplicate')} run={duplicate} />}
            <HistoryButton of={id!} restore={readOnly ? undefined : restore} />
          </>
        )
      }
    >
      <div className="rule-lead">
        <p>
          <SentenceText parts={sentence(draft.value, words)} />
        </p>
        <Problems of={saved?.problems ?? []} />
        {readOnly && <p className="hint">{t('onlyAdminsChange')}</p>}
      </div>
      <Clause title={t('name')} readOnly={readOnly}>
        <WithFault faults={draft.faults} field="name">
          {(invalid) => (
            <input
              {...invalid}
              className="in"
              aria-label={t('name')}
              autoFocus={!id}
              dir="auto"
              autoComplete="off"
              maxLength={MAX.name}
              value={name}
              onChange={(e) => draft.change({ name: e.target.value } as Partial<T>)}
            />
          )}
        </WithFault>
        <label className="tick">
          <input
            type="checkbox"
            role="switch"
            className="sw"
            checked={!off}
            onChange={(e) => draft.change({ off: !e.target.checked } as Partial<T>)}
          />
          {t('entryActive')}
        </label>
      </Clause>
      <Fragment key={round}>{children}</Fragment>
      {!readOnly && (
        <FormBar above={trials[trial] && <SavePanel close={() => setTrial('')}>{trials[trial]}</SavePanel>}>
          <p className="t-bad rule-refusal" role="alert" dir="auto">
            {general?.text}
          </p>
          {general?.theirs && (
            <p className="rule-sentence rule-theirs">
              <b dir="auto">{general.theirs.name}</b>{' '}
              {general.theirs.off && <span className="chip">{t('entryOff')}</span>}
              <br />
              <SentenceText parts={sentence(general.theirs as T, words)} />
            </p>
          )}
          {saved && (
            <button type="button" className="btn bad" onClick={() => setDeleting(true)}>
              {t('deleteEntry')}
            </button>
          )}
          <span className="grow" />
          {Object.keys(trials).map((one) => (
            <button
              key={one}
              type="button"
              className="btn ghost"
              aria-expanded={one === trial}
              onClick={() => setTrial(one === trial ? '' : one)}
            >
              {one}
            </button>
          ))}
          <Link className="btn ghost" to={parent[1]} state={{ shown: id }} onClick={() => (finished.current = true)}>
            {lists('cancel')}
          </Link>
          <button
            type="button"
            className="btn pri"
            aria-disabled={draft.busy}
            // The second half of a double click must not confirm that a colleague's version is replaced.
            onClick={(e) => e.detail < 2 && void submit()}
          >
            {settings(draft.busy ? 'saving' : 'save')} <CommandKeys id="save" />
          </button>
        </FormBar>
      )}
      {deleting && (
        <Confirm
          title={t('deleteEntryAsk', { name: saved?.entry.name ?? name })}
          action={t('deleteEntry')}
          run={() => void remove()}
          close={() => setDeleting(false)}
        >
          <p className="hint">{deleteMeans}</p>
        </Confirm>
      )}
      <Unsaved changes={draft.changed ? 1 : 0} save={draft.save} stops={() => !finished.current} />
    </Page>
  );
}
