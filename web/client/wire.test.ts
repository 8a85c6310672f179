import { expectTypeOf, test } from 'vitest';
import type { Connection } from './connection';
import type { Row } from './wire';

// The type check runs these assertions; the function is never called.
test('a command has the name, the body and the answer that the server declares', () => {
  expectTypeOf(async (connection: Connection) => {
    // @ts-expect-error There is no such command.
    await connection.request('veiw', { conv: 'cnv_1' });
    // @ts-expect-error A required field is missing.
    await connection.call('view', {});
    // @ts-expect-error There is no such field.
    connection.tell('viewing', { conv: 'cnv_1', on: true, colour: 'red' });
    return (await connection.request('view', { conv: 'cnv_1' })).row;
  }).returns.resolves.toEqualTypeOf<Row>();
});

test('the types accept the calls of the manual, and tell the events apart', () => {
  expectTypeOf(async (connection: Connection) => {
    await connection.request('put_inbox', { name: 'Orders', style: 'messaging', queue: 'que_1' });
    await connection.request('send', { conv: 'cnv_1', choice: { seq: 3, value: 'refund' } });
    await connection.request('set_status', { conv: 'cnv_1', status: 'snoozed', until: 1798366500000 });
    const [event] = (await connection.request('history', { conv: 'cnv_1' })).events;
    const [hook] = (await connection.request('events', {})).events;
    return event?.ev === 'message' ? event.body.text : hook?.type === 'message.created' ? hook.data.text : '';
  }).returns.resolves.toEqualTypeOf<string>();
});
