import type { Row } from '@parley/client';
import { beforeEach, expect, test } from 'vitest';
import type { OfferCard } from '../offers/offerCards';
import type { Me, QueueView } from '../session/me';
import { DEFAULTS, type Prefs } from '../session/prefs';
import type { Note } from './notifications';
import { Notifier, type Surroundings } from './notifier';
import { Bell } from './sound';

class Heard extends Bell {
  sounds: string[] = [];
  ringing = false;
  override chime() {
    this.sounds.push('two notes');
  }
  override ring(on: boolean) {
    this.ringing = on;
  }
  override tick() {
    this.sounds.push('tick');
  }
  override low() {
    this.sounds.push('low');
  }
}

const row = {
  conv: 'c1',
  number: 1,
  name: 'Anna',
  queue: { id: 'q', name: 'Sales' },
  last: { text: 'Hello  there', at: 0, from: 'customer' },
} as Row;
const rows = new Map([['c1', row]]);
const card: OfferCard = { conv: 'c1', offer: 'o1', until: 30_000, seen: 0, of: 0, state: 'open' };
const queue = (waiting: number) => [{ id: 'q', name: 'Sales', waiting, accepting: 0, free: 0 }] as QueueView[];

let bell: Heard;
let shown: Note[];
let hiddenTags: string[];
let prefs: Prefs;
let at: { inFront: boolean; hidden: boolean };
let leader: { leads: boolean };
let notifier: Notifier;

beforeEach(() => {
  bell = new Heard();
  shown = [];
  hiddenTags = [];
  prefs = DEFAULTS;
  at = { inFront: false, hidden: true };
  leader = { leads: true };
  const around: Surroundings = {
    bell,
    leader,
    prefs: () => prefs,
    inFront: () => at.inFront,
    hidden: () => at.hidden,
    source: (of) => of.queue.name,
    open: () => {},
    accept: () => {},
    desktop: { show: (n) => (shown.push(n), Promise.resolve()), hide: (t) => (hiddenTags.push(t), Promise.resolve()) },
  };
  notifier = new Notifier(around);
});

test('an offer rings, and stands on the desktop once while the tab is hidden', () => {
  notifier.offers([card], rows, 12_000);
  notifier.offers([card], rows, 13_000);
  expect([bell.ringing, bell.volume]).toEqual([true, 0.7]);
  expect(shown.map((n) => [n.tag, n.title, n.body])).toEqual([['o1', 'Offer from Sales, 18 s', 'Anna: Hello there']]);
  notifier.offers([{ ...card, state: 'ended' }], rows, 14_000);
  expect([bell.ringing, hiddenTags]).toEqual([false, ['o1']]);
});

test('a tab that does not lead is silent', () => {
  leader.leads = false;
  notifier.offers([card], rows, 0);
  notifier.message(row, 'x', 0);
  expect([bell.ringing, bell.sounds, shown]).toEqual([false, [], []]);
});

test('in front: offers ring, messages do not, and nothing stands on the desktop', () => {
  at = { inFront: true, hidden: false };
  notifier.offers([card], rows, 0);
  notifier.message(row, 'x', 0);
  expect([bell.ringing, bell.sounds, shown]).toEqual([true, [], []]);
  prefs = { ...DEFAULTS, inFront: { offer: false, message: true, queue: false } };
  notifier.offers([card], rows, 0);
  notifier.message(row, 'x', 0);
  expect([bell.ringing, bell.sounds]).toEqual([false, ['tick']]);
});

test('each kind has its switch', () => {
  prefs = {
    ...DEFAULTS,
    sound: { offer: false, message: false, queue: true },
    desktop: { offer: false, message: false, queue: true },
  };
  notifier.offers([card], rows, 0);
  notifier.message(row, 'x', 0);
  notifier.queues(queue(1));
  notifier.queues(queue(2));
  notifier.queues(queue(1));
  expect([bell.ringing, bell.sounds, shown.map((n) => n.body)]).toEqual([false, ['low'], ['2 waiting']]);
});

test('no sound on a break but for an offer that stands', () => {
  notifier.me({ presence: 'break' } as Me);
  notifier.message(row, 'x', 0);
  expect(bell.sounds).toEqual([]);
});

test('what somebody gave is heard once as an offer, and shown unless the page is in front; never a note', () => {
  notifier.given(row, 'Ines gave you #1', 0);
  notifier.given({ ...row, last: { ...row.last!, text: 'pays late', note: true } }, 'Ines gave you #1', 10);
  expect(bell.sounds).toEqual(['two notes']);
  expect(shown.map((n) => [n.tag, n.title, n.body])).toEqual([
    ['c1', 'Ines gave you #1', 'Anna: Hello there'],
    ['c1', 'Ines gave you #1', 'Anna'],
  ]);
  prefs = { ...DEFAULTS, sound: { ...DEFAULTS.sound, offer: false } };
  at = { inFront: true, hidden: false };
  notifier.given(row, 'Ines gave you #1', 9_000);
  expect([bell.sounds.length, shown.length]).toEqual([1, 2]);
});

test('a threshold is notified by the leading tab while it is in the background, unless that is switched off', () => {
  const notify = (body: string) => notifier.thresholds({ title: 'Needs attention', body, open: () => {} });
  notify('in the background');
  prefs = { ...DEFAULTS, thresholds: false };
  notify('switched off');
  prefs = DEFAULTS;
  leader.leads = false;
  notify('another tab leads');
  leader.leads = at.inFront = true;
  notify('in front');
  expect(shown.map((note) => note.body)).toEqual(['in the background']);
});
