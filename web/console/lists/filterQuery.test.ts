import { expect, test } from 'vitest';
import type { Attribute } from '../settings/model/config';
import { queryOf } from './filterQuery';

const now = Date.parse('2026-12-20T23:30Z'); // the 21st in Berlin
const attributes = [
  { key: 'size', type: 'number' },
  { key: 'paid', type: 'checkbox' },
  { key: 'city', type: 'text' },
  { key: 'reason', type: 'choice' },
] as Attribute[];
const query = (search: string) => queryOf(new URLSearchParams(search), attributes, { now, zone: 'Europe/Berlin' });

test.each([
  ['', {}],
  ['status=snoozed&queue=que_1&style=messaging', { status: 'snoozed', queue: 'que_1', style: 'messaging' }],
  ['status=rated&of=mine', { rated_since: Date.parse('2026-12-20T23:00Z'), mine: true }],
  ['status=active&label=lbl_1&by=-idle', { ended: false, labels: ['lbl_1'], column: 'idle', descending: true }],
  ['inbox=inb_1&channel=email&priority=normal', { inbox: 'inb_1', channel: 'email', priority: 'normal' }],
  ['sla=breached&by=inbox', { sla: 'breached', column: 'inbox', descending: false }],
  ['attribute=size&value=42.5', { attributes: { size: 42.5 } }],
  ['attribute=size&value=00340434161094042557', { attributes: { size: '00340434161094042557' } }],
  ['attribute=size&value=large', { attributes: { size: 'large' } }],
  ['attribute=paid&value=false', { attributes: { paid: false } }],
  ['attribute=city&value=Berlin', { attributes: { city: 'Berlin' } }],
  ['attribute=reason&value=%3D1%2B1', { attributes: { reason: ['=1+1'] } }],
  ['attribute=reason&unset=1', { attributes: { reason: [''] } }],
  ['attribute=paid&unset=1', { attributes: { paid: [''] } }],
  ['score=bad&comment=yes', { score: 'bad', commented: true }],
  ['score=any&by=rating', { rated: true, column: 'rating', descending: false }],
  ['attribute=city', {}],
  ['attribute=gone&value=1', {}],
  ['period=today', { since: Date.parse('2026-12-20T23:00Z'), until: Date.parse('2026-12-21T23:00Z') }],
  [
    'period=days&first=2026-12-01&last=2026-12-02',
    { since: Date.parse('2026-11-30T23:00Z'), until: Date.parse('2026-12-02T23:00Z') },
  ],
])('%s', (search, want) => {
  expect(query(search)).toEqual(want);
});
