import { createContext, type ReactNode, useContext, useEffect, useState, useSyncExternalStore } from 'react';
import { useLive } from '../session/context';
import { Bench, type Workbench } from './model/editor';

const Context = createContext<Bench | null>(null);

/** How often the configuration is read again while the page is visible, because the server does not push changes of it. */
const AGAIN_MS = 15_000;

/** Provides one Bench to all pages of the settings, so that unsaved changes are kept when moving between them. */
export function BenchProvider({ children }: { children: ReactNode }) {
  const live = useLive();
  const [bench] = useState(
    () =>
      new Bench({
        call: (cmd, body) => live.connection.call(cmd, body),
        key: () => live.connection.key(),
        self: live.session.agent.id,
        supervisor: live.session.agent.role === 'supervisor',
      }),
  );
  useEffect(() => {
    const seen = () => document.visibilityState === 'visible' && void bench.load();
    void bench.load();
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
  }, [bench, live]);
  return <Context.Provider value={bench}>{children}</Context.Provider>;
}

export function useBench(): Bench {
  const bench = useContext(Context);
  if (!bench) throw new Error('outside of the settings');
  return bench;
}

export function useWork(): Workbench {
  const bench = useBench();
  return useSyncExternalStore(bench.subscribe, () => bench.state);
}
