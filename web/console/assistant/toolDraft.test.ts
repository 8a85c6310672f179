import { expect, test } from 'vitest';
import { loadNamespace } from '../i18n';
import {
  editedTools,
  newParameter,
  toolDraft,
  type ToolDraft,
  toolsBody,
  withKeyword,
  withPresentUrls,
} from './toolDraft';

await loadNamespace('assistant');

const parameters = {
  type: 'object',
  $defs: { item: { type: 'string' } },
  properties: {
    order: { type: 'string', pattern: '^\\d+$', title: 'Order' },
    items: { type: 'array', items: { $ref: '#/$defs/item' } },
    anything: true,
  },
  required: ['items', 'elsewhere', 'order'],
  additionalProperties: false,
};
const tool = { name: 'refund', description: 'Refunds.', url: 'https://shop.example/refund', parameters };
const sent = (draft: ToolDraft) => toolsBody([draft])[0]!;

test('a schema that is not edited is sent as it was', () => {
  expect(JSON.stringify(sent(toolDraft(tool)).parameters)).toBe(JSON.stringify(parameters));
});

test('an edit keeps the keywords that the form does not know', () => {
  const draft = toolDraft(tool);
  const [order, , anything] = draft.parameters;
  draft.parameters = [
    { ...order!, name: 'number', schema: withKeyword(order!.schema, 'title', '') },
    anything!,
    { ...newParameter(), name: 'reason', required: false },
  ];
  expect(sent(draft).parameters).toEqual({
    ...parameters,
    properties: { number: { type: 'string', pattern: '^\\d+$' }, anything: true, reason: { type: 'string' } },
    required: ['number', 'elsewhere'],
  });
});

test.each(['', ' ', 'order', 'order '])('a parameter with the name %j is refused at its field', (name) => {
  const draft = toolDraft(tool);
  draft.parameters.push({ ...newParameter(), name });
  expect(() => sent(draft)).toThrow(expect.objectContaining({ details: { field: 'tools[0].parameters[3].name' } }));
});

test('a typed name is trimmed when it is sent', () => {
  const draft = { ...toolDraft(), changes: false, parameters: [{ ...newParameter(), name: ' order number ' }] };
  expect(sent(draft).parameters).toMatchObject({ properties: { 'order number': {} }, required: ['order number'] });
});

test('a new tool is refused until it says whether it changes something', () => {
  expect(() => sent(toolDraft())).toThrow(expect.objectContaining({ details: { field: 'tools[0].changes' } }));
  expect(sent({ ...toolDraft(), changes: false }).changes).toBe(false);
});

test('only a change needs approval', () => {
  expect(sent({ ...toolDraft(tool), approval: true }).approval).toBe(false);
});

test('tools that are not edited are not sent', () => {
  expect(editedTools([toolDraft(tool)], undefined, [toolDraft(tool)])).toBeUndefined();
  expect(editedTools([], [toolDraft(tool)], [toolDraft(tool)])).toEqual([]);
});

test('an edit does not undo what someone else has changed', () => {
  const refund = toolDraft({ ...tool, changes: true });
  const mine = [refund, toolDraft({ ...tool, name: 'cancel' })];
  expect(() => editedTools(mine, [refund], [{ ...refund, approval: true }])).toThrow(/someone else/);
  // The answer to an earlier attempt was lost.
  expect(editedTools(mine, [refund], mine)).toHaveLength(2);
});

test('an earlier version gets the present addresses', () => {
  const earlier = ['gone', 'refund'].map((name) => ({ ...tool, name, url: '' }));
  const urls = (typed: ToolDraft[]) => withPresentUrls(earlier, typed, [tool]).map(({ url }) => url);
  expect(urls([{ ...toolDraft(tool), url: 'https://typed.example' }])).toEqual(['', 'https://typed.example']);
  // The tool was removed from the draft.
  expect(urls([])).toEqual(['', tool.url]);
});
