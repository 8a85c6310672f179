import { expect, test } from 'vitest';
import { loadNamespace } from '../i18n';
import type { Config } from '../settings/model/config';
import { policyFaults, type Rule, ruleFaults } from './rule';
import { plainText, policySentence, ruleSentence } from './sentence';
import { templates } from './templates';
import { joinVersions, splitVersions } from '../settings/model/versions';
import { Vocabulary } from './vocabulary';

await loadNamespace('rules');

const config = {
  inboxes: [],
  queues: [],
  agents: [],
  labels: [{ id: 'lbl_1', name: 'Refund', archived: true }],
  attributes: [{ key: 'since', name: 'Customer since', type: 'date' }],
} as unknown as Config;
const words = new Vocabulary(config, [{ field: 'status', ops: ['is'], values: ['resolved'] }]);

test.each<[Rule, string]>([
  [
    templates().get('close_after_days')!,
    'When the status changes and the status is Resolved and the conversation is a chat, wait 4 days and then set the status to Closed.',
  ],
  [
    {
      name: '',
      on: 'customer_message',
      all: [
        { field: 'agent', op: 'present', value: 'false' },
        { field: 'attribute.since', op: 'less', value: '2020-01-01' },
      ],
      any: [
        { field: 'text', op: 'contains', value: '{time}' },
        { field: 'text', op: 'matches', value: '*a*|b' },
      ],
      actions: [
        { do: 'add_label', value: 'lbl_1' },
        { do: 'reply', value: '[de]\nHallo' },
      ],
    },
    'When the customer writes and the assigned agent is missing, the attribute Customer since is before 2020-01-01 and ' +
      '(the message contains “{time}” or the message matches the pattern “*a*|b”), add the label Refund and reply “Hallo”.',
  ],
])('a rule is one sentence: %#', (rule, sentence) => {
  expect(plainText(ruleSentence(rule, words)).replace(', and (', ' and (')).toBe(sentence);
});

test('a policy is one sentence', () => {
  expect(plainText(policySentence({ name: '', resolve_ms: 7_200_000, calendar_hours: true }, words))).toBe(
    'In all conversations, resolve within 2 hours, in calendar hours.',
  );
});

test('faults name their field and index', () => {
  const faults = ruleFaults({
    name: '',
    on: 'started',
    after_ms: NaN,
    any: [
      { field: 'email', op: 'present' },
      { field: 'email', op: 'is' },
    ],
    actions: [
      { do: 'note', value: 'Hello' },
      { do: 'reply', value: 'Hello\n[de]\n ' },
    ],
  });
  expect(faults.map(({ field, index }) => [field, index])).toEqual([
    ['after_ms', undefined],
    ['any', 1],
    ['actions', 1],
  ]);
  expect(policyFaults({ name: '', first_reply_ms: 9_000, resolve_ms: 10_000 })).toMatchObject([
    { field: 'first_reply_ms' },
  ]);
});

test.each(['', 'a\n', '\n[de]\n', 'a [de]\n\n[de-AT]\nb\n\n[fr]\n\nc'])(
  'the versions of %j keep every character',
  (text) => {
    expect(joinVersions(splitVersions(text))).toBe(text);
  },
);
