import type { BodyOf, CommandName, Connection, Named } from '@parley/client';
import { withIds } from '../mentions';

/**
 * Adapts the connection for an Outbox of notes: the same messages, keys and attempts with the command `note`. agents
 * returns those that a text may mention.
 */
export function asNotes(connection: Connection, agents: (text: string) => Promise<readonly Named[]>): Connection {
  return new Proxy(connection, {
    get(target, name) {
      if (name === 'request') {
        return async (cmd: CommandName, body: BodyOf<'note'>, key?: string) => {
          const { text } = body;
          const sent = text?.includes('@') ? { ...body, text: withIds(text, await agents(text)) } : body;
          return target.request(cmd === 'send' ? 'note' : cmd, sent, key);
        };
      }
      const value = Reflect.get(target, name, target) as unknown;
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}
