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
