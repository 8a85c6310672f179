import { createContext, type ReactNode, useContext, useEffect, useState, useSyncExternalStore } from 'react';
import { useLive } from '../session/context';
import { allowsAdministrator } from '../session/role';
import { type EditorState, SettingsEditor } from './model/editor';

const Context = createContext<SettingsEditor | null>(null);

/**
 * How often the configuration is read again while the page is visible, because the server does not push changes of it.
 */
const AGAIN_MS = 15_000;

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
  useEffect(() => {
    const seen = () => document.visibilityState === 'visible' && void editor.load();
    void editor.load();
    const off = live.connection.on('hello', seen);
    const timer = setInterval(seen, AGAIN_MS);
    document.addEventListener('visibilitychange', seen);
    window.addEventListener('focus', seen);
    return () => {
      off();
      clearInterval(timer);
      document.removeEventListener('visibilitychange', seen);
      window.removeEventListener('focus', seen);
    };
  }, [editor, live]);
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
