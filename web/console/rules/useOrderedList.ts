import type { SendCommand } from '@parley/client';
import { useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { useLive, useLiveState } from '../session/context';
import { allowsAdministrator } from '../session/role';
import { useEditorState } from '../settings/editorContext';
import { useMentionedAgents } from '../settings/useShownAgents';
import { type Commands, OrderedList, type Snapshot } from './orderedList';
import type { Entry } from './rule';
import { Vocabulary } from './vocabulary';

/** A loaded list of rules or policies, with what its page needs to show and to change it. */
export interface Loaded<T extends Entry> extends Snapshot<T> {
  list: OrderedList<T>;
  words: Vocabulary;
  /** Supervisors cannot change anything. */
  readOnly: boolean;
}

/** Loads rules or policies, and again when the settings have found another version of the configuration. */
export function useOrderedList<T extends Entry>(
  commands: (call: SendCommand) => Commands<T>,
): { loaded?: Loaded<T>; error?: unknown; again: () => void } {
  const live = useLive();
  const { config: latest, membersOf } = useEditorState();
  // Only another version or more agents are a reason to render all entries again.
  const [config, setConfig] = useState(latest);
  if (latest?.version !== config?.version || latest?.agents.length !== config?.agents.length) setConfig(latest);
  const readOnly = !allowsAdministrator('config.edit');
  const [list] = useState(() => new OrderedList(commands((cmd, body) => live.connection.call(cmd, body))));
  const { snapshot, error } = useSyncExternalStore(list.subscribe, list.state);
  useMentionedAgents(snapshot);
  const skills = useLiveState((s) => (membersOf ? s.properties?.skills : undefined));
  const version = config?.version;
  useEffect(() => {
    if (version !== undefined && version > (list.state().snapshot?.version ?? -1)) void list.load();
  }, [list, version]);
  const loaded = useMemo(
    () =>
      config && snapshot
        ? { ...snapshot, list, readOnly, words: new Vocabulary(config, snapshot.fields, skills) }
        : undefined,
    [config, snapshot, list, readOnly, skills],
  );
  return { loaded, error, again: () => void list.load() };
}
