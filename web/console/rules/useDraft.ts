import { Refusal } from '@parley/client';
import { useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useLive } from '../session/context';
import { same } from '../settings/model/config';
import { t } from './locales';
import { EditConflict } from './orderedList';
import { problemText } from './Problems';
import { type Entry, type Fault, faultOf, nameFaults } from './rule';
import type { Loaded } from './useOrderedList';

/** A rule or a policy that is being edited. */
export interface Draft<T> {
  value: T;
  change(part: Partial<T>): void;
  changed: boolean;
  busy: boolean;
  faults: readonly Fault[];
  /** Shows faults, and moves the focus to the first of them. */
  report(faults: Fault[]): void;
  /** Returns whether everything is saved. What is typed while it is being saved remains as an unsaved change. */
  save(): Promise<boolean>;
}

/** Edits an entry, which is new if it has no id. `check` finds the faults that are reported without asking the server. */
export function useDraft<T extends Entry>(initial: T, { list }: Loaded<T>, check: (value: T) => Fault[]): Draft<T> {
  const live = useLive();
  const [start, setStart] = useState(initial);
  const [value, setValue] = useState(start);
  const [faults, setFaults] = useState<readonly Fault[]>([]);
  const [busy, setBusy] = useState(false);
  /** The saved entry that the next save replaces. */
  const replaces = useRef(start.id ? start : undefined);
  const changedDuringSave = useRef(false);
  const report = (found: Fault[]) => {
    flushSync(() => setFaults(found));
    document.querySelector<HTMLElement>('.set .form [aria-invalid=true]')?.focus();
  };
  const save = async () => {
    const found = [...nameFaults(value), ...check(value)];
    report(found);
    if (found.length > 0) return false;
    setBusy(true);
    changedDuringSave.current = false;
    try {
      const { id, warnings = [] } = await list.save(value, replaces.current);
      live.toast([t('entrySaved', { name: value.name }), ...warnings.map(problemText)].join(' '));
      if (!changedDuringSave.current) return true;
      const sent = { ...value, id };
      replaces.current = list.state().snapshot!.rows.find((row) => row.entry.id === id)?.entry ?? sent;
      setStart(sent);
      setValue((typed) => ({ ...typed, id }));
      setBusy(false);
      return false;
    } catch (error) {
      setBusy(false);
      if (error instanceof EditConflict) {
        replaces.current = error.saved as T | undefined;
        const theirs = replaces.current;
        report([{ field: '', text: t(theirs ? 'entryChangedMeanwhile' : 'entryDeletedMeanwhile'), theirs }]);
      } else if (error instanceof Refusal && typeof error.details.cost === 'string') {
        report([
          { field: '', text: problemText({ code: 'costly', name: error.details.cost, message: error.message }) },
        ]);
      } else report([faultOf(error)]);
      return false;
    }
  };
  return {
    value,
    change: (part) => {
      changedDuringSave.current = true;
      setValue((before) => ({ ...before, ...part }));
      setFaults((before) => before.filter(({ field }) => field !== '' && !(field in part)));
    },
    changed: !same(value, start),
    busy,
    faults,
    report,
    save,
  };
}
