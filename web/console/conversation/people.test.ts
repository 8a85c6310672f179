import type { Event, Row } from '@parley/client';
import { expect, test } from 'vitest';
import { people } from './people';

const marta = { id: 'agt_1', name: 'Marta' };
const jonas = { id: 'agt_2', name: 'Jonas' };
const ines = { id: 'agt_3', name: 'Ines' };
const line = (who: object, kind: string, note = false) =>
  ({ ev: 'message', body: { from: { kind, ...who }, text: 'x', note } }) as unknown as Event;
const row = (status: string) => ({ owner: marta, status }) as Row;

test('whoever has it comes first; an answer says more than a note', () => {
  const events = [
    line({ id: 'ctc_1', name: 'Anna' }, 'customer'),
    line(jonas, 'agent', true),
    line(ines, 'agent'),
    line(marta, 'agent', true),
    line(ines, 'agent', true),
    line(jonas, 'agent'),
  ];
  expect(people(events, row('open')).map((p) => `${p.name} ${p.part}`)).toEqual([
    'Marta has',
    'Jonas wrote',
    'Ines wrote',
  ]);
  expect(people(events.slice(0, 2), row('closed')).map((p) => `${p.name} ${p.part}`)).toEqual([
    'Marta had',
    'Jonas noted',
  ]);
});
