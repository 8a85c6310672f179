import { expect, test } from 'vitest';
import { loadNamespace } from '../../i18n';
import { t } from '../../supervise/locales';
import { auditActionText, type Entry, valueOf } from './audit';

await loadNamespace('supervise');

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
