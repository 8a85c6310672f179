import { createContext, type ReactNode, useContext, useEffect, useState, useSyncExternalStore } from 'react';
import { useLive } from '../session/context';
import { allowsAdministrator } from '../session/role';
import { useSubscription } from '../session/useSubscription';
import { type EditorState, SettingsEditor } from './model/editor';
import { markUnsaved } from './SettingsNav';

const Context = createContext<SettingsEditor | null>(null);

/** A load that has not brought the latest version is repeated after this time. */
const RETRY_MS = 5_000;

/**
 * Provides one SettingsEditor to all pages of the settings, so that unsaved changes are kept when moving between them.
 */
export function EditorProvider({ children }: { children: ReactNode }) {
  const live = useLive();
  const [editor] = useState(
    () =>
      new SettingsEditor({
        call: (cmd, body) => live.connection.call(cmd, body),
        key: () => live.connection.key(),
        self: live.session.agent.id,
        supervisor: !allowsAdministrator('agent.manage'),
        large: async () => {
          await live.directory.loaded();
          return live.store.state.properties?.partial === true;
        },
      }),
  );
  useEffect(() => void editor.load(), [editor]);
  useEffect(() => {
    const stop = editor.subscribe(() => markUnsaved(editor.state.edits));
    return () => (stop(), markUnsaved(undefined));
  }, [editor]);
  const { value: latest } = useSubscription('config', { only: {} }, { fields: ['version'] });
  // A save makes versions that the editor knows without reading them.
  const outdated = useSyncExternalStore(editor.subscribe, () => {
    const { config, broken, saving } = editor.state;
    return latest !== undefined && !saving && (config ? config.version < latest.version : broken !== '');
  });
  useEffect(() => {
    if (!outdated) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let current = true;
    const load = async () => {
      await editor.load();
      if (current) timer = setTimeout(() => void load(), RETRY_MS);
    };
    void load();
    return () => ((current = false), clearTimeout(timer));
  }, [editor, outdated, latest]);
  return <Context.Provider value={editor}>{children}</Context.Provider>;
}

export function useEditor(): SettingsEditor {
  const editor = useContext(Context);
  if (!editor) throw new Error('outside of the settings');
  return editor;
}

export function useEditorState(): EditorState {
  const editor = useEditor();
  return useSyncExternalStore(editor.subscribe, () => editor.state);
}
