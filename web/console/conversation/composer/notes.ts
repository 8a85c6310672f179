import type { BodyOf, CommandName, Connection, Named } from '@parley/client';
import { withIds } from '../mentions';

/**
 * Adapts the connection for an Outbox of notes: the same messages, keys and attempts with the command `note`. agents
 * can be mentioned.
 */
export function asNotes(connection: Connection, agents: () => readonly Named[]): Connection {
  return new Proxy(connection, {
    get(target, name) {
      if (name === 'request') {
        return (cmd: CommandName, body: BodyOf<'note'>, key?: string) => {
          const sent = body.text === undefined ? body : { ...body, text: withIds(body.text, agents()) };
          return target.request(cmd === 'send' ? 'note' : cmd, sent, key);
        };
      }
      const value = Reflect.get(target, name, target) as unknown;
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}
