import { useEffect, useEffectEvent, useState } from 'react';
import { useLocation } from 'react-router';
import { moment } from '../format/clock';
import { idsIn, type Version } from '../history/versions';
import { useLive } from '../session/context';
import { useEditor } from '../settings/editorContext';
import { t } from '../settings/locales';
import { useLoadAgents } from '../settings/useShownAgents';
import { changeTo, referenceFaults } from './restore';
import type { Entry } from './rule';
import type { Draft } from './useDraft';

/** The state of the address of a new entry that begins as a copy, or as a version of a deleted entry, which has a time. */
export interface Filled<T> {
  fill: Pick<Version<T>, 'value'> & { at?: number };
}

/**
 * Returns a function that fills the draft with a version. A new entry is filled with the one that its address has. `round` changes
 * each time, for controls that keep the text of their value.
 */
export function useRestore<T extends Entry>(draft: Draft<T>) {
  const live = useLive();
  const editor = useEditor();
  const loadAgents = useLoadAgents();
  const [round, setRound] = useState(0);
  const restore = async ({ at, value }: Filled<T>['fill']) => {
    draft.change(changeTo(draft.value, value));
    setRound((n) => n + 1);
    live.toast(at ? t('versionRestored', { time: moment(at) }) : t('copyNotSaved'));
    if (await loadAgents({ agents: idsIn(value).filter((id) => id.startsWith('agt_')) }))
      draft.report(referenceFaults(editor.state.config!, value));
  };
  const fill = (useLocation().state as Partial<Filled<T>> | null)?.fill;
  const begin = useEffectEvent(() => void (fill && restore(fill)));
  useEffect(() => begin(), []);
  return { round, restore: (version: Version<T>) => void restore(version) };
}
