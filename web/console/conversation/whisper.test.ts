import type { Event } from '@parley/client';
import { expect, test } from 'vitest';
import { whisper } from './whisper';

const line = (seq: number, from: string, more: object) =>
  ({
    ev: 'message',
    seq,
    body: { from: { kind: 'agent', id: from, name: from }, text: '', ...more },
  }) as unknown as Event;

test('a note for one agent has the names of those whom it mentions, until the agent has written again', () => {
  const note = line(1, 'ines', { text: 'Ask @agt_3', mentions: [{ id: 'agt_3', name: 'Jonas' }], to: { id: 'ana' } });
  expect(whisper([note], 'ana')).toEqual({ seq: 1, name: 'ines', text: 'Ask @Jonas' });
  expect(whisper([note], 'marta')).toBeUndefined();
  expect(whisper([note, line(2, 'ana', {})], 'ana')).toBeUndefined();
});
