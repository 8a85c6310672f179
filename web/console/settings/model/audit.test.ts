import { expect, test } from 'vitest';
import { withAuditTexts } from '../../history/auditTexts';
import { loadNamespace } from '../../i18n';
import { t } from '../../supervise/locales';
import { auditActionText, auditTable, type Entry, valueOf } from './audit';

await withAuditTexts(loadNamespace('supervise'));
await loadNamespace('settings');

test('a queue that was closed by hand until the time of the entry follows its hours again', () => {
  const said = (until: number) =>
    valueOf({ at: 5_000 } as Entry, { field: 'by_hand' }, { open: false, until }, () => '');
  expect(said(5_000)).toBe(t('byHours'));
  expect(said(6_000)).toContain(t('handClosed'));
});

test('an intervention names who had the conversation, if anybody did', () => {
  const entry = { kind: 'intervention', did: 'transferred', number: 7, to: { id: 'q', name: 'Sales' } } as Entry;
  expect(auditActionText(entry)).toBe('Transferred conversation #7 to Sales');
  expect(auditActionText({ ...entry, owner: { id: 'a', name: 'Marta' } })).toBe(
    'Transferred conversation #7 from Marta to Sales',
  );
});

test.each<[Partial<Entry>, string]>([
  [{ kind: 'sign_in', did: 'signed_in', address: '192.0.2.1' }, 'Signed in with a password (IP address 192.0.2.1)'],
  [{ kind: 'sign_in', did: 'sign_in_failed', attempts: 40 }, 'Failed sign-ins with an unknown username or link: 40'],
  [
    { kind: 'sign_in', did: 'set_password', object: { kind: 'agent', id: 'b', name: 'Jonas' } },
    'Set the password of Jonas',
  ],
  [{ kind: 'sign_in', did: 'set_password', object: { kind: 'agent', id: 'a' } }, 'Changed their own password'],
  [{ kind: 'ban', did: 'banned', contact: 'ct_1' }, 'Banned customer ct_1 permanently'],
  [
    { kind: 'panel', button: 'refund', number: 7, object: { kind: 'panel', name: 'Shop' } },
    'Pressed refund in the sidebar app Shop, in conversation #7',
  ],
  [{ kind: 'approval', did: 'approved', tool: 'refund', number: 7 }, 'Approved the change refund in conversation #7'],
  [{ kind: 'removal', did: 'deleted_message', number: 7 }, 'Deleted a message of the customer in conversation #7'],
])('%j is a sentence', (entry, text) => {
  expect(auditActionText({ by: { kind: 'agent', id: 'a' }, ...entry } as Entry)).toBe(text);
});

test('an API key is described with the words of its page', () => {
  const key = {
    at: 0,
    kind: 'rights',
    by: { kind: 'agent', name: 'Marta' },
    object: { kind: 'api_key', name: 'Shop' },
  };
  const changes = [
    { field: 'role', to: 'agent' },
    { field: 'permissions', to: ['conversation.read', 'conversation.reply'] },
    { field: 'queues', to: ['que_1'] },
    { field: 'token', secret: true },
  ];
  const entries = [
    { ...key, new: true, changes },
    { ...key, changes: [{ field: 'revoked', to: true }] },
  ] as Entry[];
  const [, ...lines] = auditTable(entries, 'UTC', (_, name, id) => (name === 'queue' && id === 'que_1' ? 'Sales' : ''));
  expect(lines.map((line) => line.slice(4))).toEqual([
    ['Role', '', 'Agent'],
    ['Permissions', '', 'conversation.read, conversation.reply'],
    ['Queues', '', 'Sales'],
    ['', '', 'revoked'],
  ]);
});

test.each([
  ['webhook', { field: 'disabled', to: true }, ['Disabled', 'no', 'yes']],
  [
    'webhook',
    { field: 'events', from: '*', to: 'conversation.closed' },
    ['Events', 'All events', 'conversation.closed'],
  ],
  ['bot', { field: 'assistant.max_turns', from: 5, to: 8 }, ['Answers in a conversation', '5', '8']],
  ['bot', { field: 'tools', to: 'refund' }, ['Tools', 'none', 'refund']],
  ['bot', { field: 'tools.refund.approval', from: true }, ['Tool refund: An agent has to approve it too', 'yes', 'no']],
  ['bot', { field: 'tools.refund.url', secret: true }, ['Tool refund: Address of the tool', '', expect.any(String)]],
  ['sign_in', { field: 'client_id', to: 'parley' }, ['Client ID', 'none', 'parley']],
])('a change of a %s has the words of its form: %j', (kind, change, want) => {
  const entry = { at: 0, kind: 'rights', by: { kind: 'operator' }, object: { kind }, changes: [change] } as Entry;
  expect(auditTable([entry], 'UTC', () => '')[1]!.slice(4)).toEqual(want);
});
