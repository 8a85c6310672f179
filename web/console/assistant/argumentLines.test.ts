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

test('labels replace the names of parameters, and texts lose their quotes but not their escapes', () => {
  const text = String.raw`{"sum":12.50,"note":"a\nAmount: 1","empty":"","list":["sum"]}`;
  const want = ['Amount: 12.50', String.raw`note: a\nAmount: 1`, 'empty: ""', 'list: ["sum"]'];
  expect(argumentLines(text, [{ name: 'sum', title: 'Amount' }])).toBe(want.join('\n'));
});
