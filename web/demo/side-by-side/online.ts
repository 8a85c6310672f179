import { Connection } from '@parley/client';
import { useEffect, useState } from 'preact/hooks';

/** The name under which the console stores who is signed in, in this browser. */
export const SIGNED_IN = 'parley.session';

function storedToken(): string | undefined {
  const session = JSON.parse(localStorage.getItem(SIGNED_IN) ?? 'null') as { token?: string } | null;
  return session?.token;
}

/**
 * Sets the agent who signs in to the console online, and reports whether that is done. It uses a
 * connection of its own, because only a connected agent can go online and the console may be slower.
 */
export function useOnline(): boolean {
  const [token, setToken] = useState(storedToken);
  const [online, setOnline] = useState(false);
  useEffect(() => {
    const follow = () => setToken(storedToken());
    addEventListener('storage', follow);
    return () => removeEventListener('storage', follow);
  }, []);
  useEffect(() => {
    if (!token) return undefined;
    const url = new URL('../../ws', location.href).href.replace(/^http/, 'ws');
    const connection = new Connection({ url, hello: () => ({ role: 'agent', token }) });
    const done = () => {
      connection.stop();
      setOnline(true);
    };
    // The chat is opened after a refusal too, such as for a role that may not reply.
    connection.on('hello', () => void connection.call('presence', { state: 'accepting' }).then(done, done));
    connection.start();
    return () => connection.stop();
  }, [token]);
  return online;
}
