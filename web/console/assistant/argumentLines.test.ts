import { expect, test } from 'vitest';
import { argumentLines } from './argumentLines';

test.each([
  ['{"amount":49,"order":"4711"}', 'amount: 49\norder: "4711"'],
  ['{ "id": 12345678901234567890,\n "gift": true }\n', 'id: 12345678901234567890\ngift: true'],
  ['{"why":"late,\\"amount\\":1\\n{","n":2}', 'why: "late,\\"amount\\":1\\n{"\nn: 2'],
  ['{"items":[{"a":1,"b":2},3],"n":2}', 'items: [{"a":1,"b":2},3]\nn: 2'],
  ['{}', '{}'],
  ['[1,2]', '[1,2]'],
  ['{"order":7,', '{"order":7,'],
])('the arguments %s', (text, want) => {
  expect(argumentLines(text)).toBe(want);
});
