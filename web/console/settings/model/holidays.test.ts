import { expect, test } from 'vitest';
import { readCalendar } from './holidays';

const TODAY = '2026-12-20';

function calendar(lines: string[], encode: (text: string) => Uint8Array = (text) => new TextEncoder().encode(text)) {
  return readCalendar(
    encode(['BEGIN:VCALENDAR', 'VERSION:2.0', ...lines, 'END:VCALENDAR', ''].join('\r\n')).buffer as ArrayBuffer,
    TODAY,
  );
}
const event = (...lines: string[]) => ['BEGIN:VEVENT', ...lines, 'END:VEVENT'];
const latin = (text: string) => Uint8Array.from(text, (c) => c.charCodeAt(0));

test('a file of 2009: a time zone, a yearly rule, odd folding, and what Windows wrote', () => {
  const got = calendar(
    [
      'BEGIN:VTIMEZONE',
      'TZID:W. Europe Standard Time',
      'BEGIN:STANDARD',
      'DTSTART:16010101T030000',
      'TZOFFSETFROM:+0200',
      'TZOFFSETTO:+0100',
      'RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=10',
      'END:STANDARD',
      'END:VTIMEZONE',
      ...event(
        'UID:1',
        'DTSTART;VALUE=DATE:20090106',
        'RRULE:FREQ=YEARLY',
        'SUMMARY:Heilige Drei Könige, auch',
        'Dreikönigstag genannt',
      ),
      ...event(
        'UID:2',
        'DTSTART;TZID="W. Europe Standard Time":20091225T000000',
        'DTEND;TZID="W. Europe Standard Time":20091227T000000',
        'RRULE:FREQ=YEARLY;INTERVAL=1',
        'SUMMARY:Weihnachten',
      ),
    ],
    latin,
  );
  expect(got).toEqual({
    past: 0,
    unread: [],
    holidays: [
      { date: '2026-12-25', name: 'Weihnachten' },
      { date: '2026-12-26', name: 'Weihnachten' },
      { date: '2027-01-06', name: 'Heilige Drei Könige, auchDreikönigstag genannt' },
      { date: '2027-12-25', name: 'Weihnachten' },
      { date: '2027-12-26', name: 'Weihnachten' },
      { date: '2028-01-06', name: 'Heilige Drei Könige, auchDreikönigstag genannt' },
      { date: '2028-12-25', name: 'Weihnachten' },
      { date: '2028-12-26', name: 'Weihnachten' },
    ],
  });
});

test('what is no holiday or cannot be read is named, and the rest is read', () => {
  const got = calendar([
    ...event('DTSTART:20270105T100000Z', 'DTEND:20270105T110000Z', 'SUMMARY:Meeting'),
    ...event('DTSTART;VALUE=DATE:2027', 'SUMMARY:Broken'),
    ...event('SUMMARY:No date'),
    ...event('DTSTART;VALUE=DATE:20200101', 'SUMMARY:Long ago'),
    ...event('DTSTART;VALUE=DATE:20270501', 'SUMMARY:Labour Day\\, all day'),
    ...event(
      'DTSTART;VALUE=DATE:20270502',
      'SUMMARY;CHARSET=UTF-8;ENCODING=QUOTED-PRINTABLE:Fest=',
      'tag M=C3=BCnchen',
    ),
  ]);
  expect(got).toEqual({
    past: 1,
    unread: ['Meeting', 'Broken', 'No date'],
    holidays: [
      { date: '2027-05-01', name: 'Labour Day, all day' },
      { date: '2027-05-02', name: 'Festtag München' },
    ],
  });
});

test('a file that is no calendar', () => {
  expect(
    readCalendar(new TextEncoder().encode('date,name\n2026-12-24,Christmas').buffer as ArrayBuffer, TODAY),
  ).toBeNull();
});

test('a line that ends with "=" stays a line, and a holiday that was cancelled is none', () => {
  const got = calendar([
    ...event('UID:AQIDBA==', 'DTSTART;VALUE=DATE:20270501', 'SUMMARY:Labour Day'),
    ...event('DTSTART;VALUE=DATE:20270502', 'SUMMARY:Outing', 'STATUS:CANCELLED'),
  ]);
  expect(got).toEqual({ past: 0, unread: [], holidays: [{ date: '2027-05-01', name: 'Labour Day' }] });
});

test('a holiday on a weekday of a month, with a year left out', () => {
  const got = calendar(
    event(
      'DTSTART;VALUE=DATE:20201126',
      'DTEND;VALUE=DATE:20201127',
      'RRULE:FREQ=YEARLY;BYMONTH=11;BYDAY=4TH',
      'EXDATE;VALUE=DATE:20281123',
    ),
  );
  expect(got?.holidays).toEqual([{ date: '2027-11-25' }]);
});
