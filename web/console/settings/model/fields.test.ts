import { expect, test } from 'vitest';
import { KINDS } from './config';
import { Fault, field, fieldsOf, originFault, takes } from './fields';

test('an empty field is the zero, and shows the default that the zero means', () => {
  const shown = (['queue', 'settings'] as const).flatMap((k) =>
    fieldsOf(k)
      .filter((f) => f.zero)
      .map((f) => [f.name, f.read(''), f.write(0), f.zero!({})]),
  );
  expect(shown).toEqual([
    ['priority', 0, '', '50'],
    ['language_skill_ms', 0, '', 'off'],
    ['last_agent_ms', 0, '', 'off'],
    ['rank_wait_ms', 0, '', 'off'],
    ['offer_ms', 0, '', '30'],
    ['wrap_up_ms', 0, '', 'none'],
    ['misses', 0, '', '2'],
    ['max_wait_ms', 0, '', 'no limit'],
    ['raise_after_ms', 0, '', 'never'],
    ['service_level_goal', 0, '', '80'],
    ['service_level_ms', 0, '', '180'],
    ['reply_ms', 0, '', '3'],
    ['first_reply_ms', 0, '', '3'],
    ['next_reply_ms', 0, '', '5'],
    ['resolve_ms', 0, '', 'no limit'],
    ['limit', 0, '', 'no limit'],
    ['exclude_ms', 0, '', '60'],
    ['break_return_ms', 0, '', '120'],
    ['inactive_ms', 0, '', 'never'],
    ['max_waiting', 0, '', 'no limit'],
    ['alert_waiting', 0, '', 'no alert'],
    ['alert_wait_ms', 0, '', 'no alert'],
    ['alert_accepting', 0, '', 'no alert'],
    ['alert_service_level', 0, '', 'no alert'],
    ['alert_abandoned', 0, '', 'no alert'],
    ['limit', 0, '', '4'],
    ['ticket_limit', 0, '', '5'],
    ['agent_grace_ms', 0, '', '30'],
    ['customer_grace_ms', 0, '', '60'],
    ['call_wrap_up_ms', 0, '', 'none'],
  ]);
});

test('business hours that differ only in their time zone read differently', () => {
  const words = (zone?: string) => field('queue', 'hours').words({ zone, week: { mon: ['09:00-17:00'] } }, {});
  expect([words(), words('Europe/London')]).toEqual(['Mon 09:00-17:00', 'Mon 09:00-17:00, Europe/London']);
});

test('the default of an inbox hangs on its style', () => {
  const close = field('inbox', 'close_after_ms');
  expect(
    ['live', 'live_return', 'messaging'].map((style) => [close.zero!({ style }), close.words(0, { style })]),
  ).toEqual([
    ['at once', 'at once'],
    ['2', '2 hours'],
    ['4 days', '4 days'],
  ]);
});

test('an inbox that closes immediately has 0 in its field, and the default leaves it empty', () => {
  const close = field('inbox', 'close_after_ms');
  expect([close.read(''), close.read('0'), close.write(-1), close.write(0), close.fault(-1)]).toEqual([
    0,
    -1,
    '0',
    '',
    '',
  ]);
  expect(close.words(-1, { style: 'messaging' })).toBe('immediately');
});

test('a retention period is said with its unit', () => {
  expect([0, 1, 100].map((v) => field('inbox', 'retention_days').words(v, {}))).toEqual([
    'forever',
    '1 day',
    '100 days',
  ]);
});

test('of an agent 0 is a value and nothing is the centre’s', () => {
  const limit = field('agent', 'limit');
  expect([limit.read(''), limit.read('0'), limit.write(-1), limit.write(0)]).toEqual([-1, 0, '', '0']);
  expect([-1, 0, 3].map((v) => limit.words(v, {}))).toEqual(['the centre’s capacity', 'no conversations', '3']);
});

test.each([
  ['queue', 'offer_ms', '4', 'From 5 seconds to 5 minutes'],
  ['queue', 'offer_ms', '5', ''],
  ['queue', 'offer_ms', '5 min', ''],
  ['queue', 'offer_ms', '301', 'From 5 seconds to 5 minutes'],
  ['queue', 'priority', '101', 'From 1 to 100'],
  ['queue', 'name', '  ', 'Queue name is required'],
  ['queue', 'name', '👋'.repeat(200), ''],
  ['queue', 'name', 'x'.repeat(201), 'Use at most 200 characters (now 201)'],
  ['queue', 'max_wait_ms', '8 d', 'From 1 second to 7 days'],
  ['inbox', 'brand', '', ''],
  ['inbox', 'brand', 'red', 'Enter a colour, such as #0b6c80'],
  ['inbox', 'brand', '#797979', 'Text on this colour has a contrast of 4.3:1. At least 4.5:1 is needed'],
  ['agent', 'login', 'Marta', 'Use lower-case letters, without spaces around them'],
  ['agent', 'email', 'marta', 'Enter an e-mail address, such as anna@shop.example'],
  ['agent', 'email', 'marta@shop.example', ''],
  ['agent', 'limit', '1001', 'From 0 to 1,000'],
  ['settings', 'break_reasons', 'Lunch\nLunch', '“Lunch” is in the list twice'],
] as const)('%s.%s of “%s”', (kind, name, text, fault) => {
  const f = field(kind, name);
  expect(f.fault(f.read(text))).toBe(fault);
});

test('what is no value at all is a fault of the text', () => {
  expect(() => field('queue', 'offer_ms').read('soon')).toThrow(Fault);
  expect(() => field('queue', 'priority').read('-1')).toThrow(Fault);
});

test('a site is what a browser sends as origin', () => {
  expect(['https://shop.example', 'http://localhost:8080'].map(originFault)).toEqual(['', '']);
  expect(originFault('https://shop.example/')).toContain('only scheme and host, such as https://shop.example');
  expect(originFault('https://Shop.example')).toContain('only scheme and host');
  expect(originFault('https://*.shop.example')).toContain('list each site');
  expect(originFault('ftp://x')).toContain('must begin with');
  expect(originFault('shop.example')).toContain('not the address of a site');
});

test('a site loses the slash of the address bar, but not a path', () => {
  const f = field('inbox', 'origins');
  expect(f.read('https://shop.example/ \nhttp://localhost:8080')).toEqual([
    'https://shop.example',
    'http://localhost:8080',
  ]);
  expect(f.fault(f.read('https://shop.example/help/'))).toContain('only scheme and host');
});

test('each field has a name, words and a time when it acts', () => {
  for (const kind of KINDS) {
    for (const f of fieldsOf(kind)) {
      expect(f.label, f.name).not.toBe('');
      expect(f.takesEffect, f.name).not.toBe('');
      expect(typeof f.words(undefined, {}), f.name).toBe('string');
    }
  }
});

test('how many an agent takes is a sentence, also for none and for the centre’s', () => {
  expect([takes(3, 6), takes(0, 6), takes(-1, 6), takes(9, 6), takes(undefined, 0)]).toEqual([
    'Up to 3 conversations at once.',
    'Gets no conversations.',
    'Up to 6 conversations at once, the default capacity.',
    'Up to 6 conversations at once, the default capacity.',
    'Up to 4 conversations at once, the default capacity.',
  ]);
});

test.each([
  ['inbox', 'greeting'],
  ['queue', 'greeting'],
  ['queue', 'reminder'],
  ['inbox', 'handover_text'],
] as const)('the %s’s %s has known variables, and a text for each language', (kind, name) => {
  const { fault } = field(kind, name);
  expect(fault('Hello {{customer.nam}}!')).toBe('There is no variable customer.nam');
  expect(fault('Hello!\n[de]\n ')).toBe('Enter a text for each language');
  expect(fault('[de]\nHallo {{ Customer.Name |Gast}}!')).toBe('');
});

test('a 0 that would be saved as another value is refused with the range', () => {
  expect(() => field('queue', 'priority').read('0')).toThrow(new Fault(field('queue', 'priority').fault(101)));
  expect(() => field('agent', 'ticket_limit').read('00')).toThrow(Fault);
  expect(() => field('queue', 'offer_ms').read('0')).toThrow(new Fault(field('queue', 'offer_ms').fault(1)));
  expect(() => field('queue', 'service_level_ms').read('0')).toThrow(Fault);
  expect([field('agent', 'limit').read('0'), field('queue', 'wrap_up_ms').read('0')]).toEqual([0, 0]);
});
