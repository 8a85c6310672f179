import { afterEach, expect, test, vi } from 'vitest';
import type { Locale } from './locale';
import { readNumber, writeNumber } from './number';

afterEach(() => void vi.unstubAllGlobals());

function read(text: string, page: Locale, browser: string, whole = false): string {
  vi.stubGlobal('navigator', { languages: [browser] });
  const { digits, fault } = readNumber(text, page, whole);
  return digits ?? fault;
}

/** The language of a page and of its browser, and what "1,250" and "1.250" mean there. */
const READERS = [
  ['en', 'en-US', '1250', '1.25'],
  ['de', 'de-DE', '1.25', '1250'],
  ['de', 'de-CH', 'numberUnclear', '1.25'],
  ['pl', 'pl', '1.25', 'numberUnclear'],
  ['fr', 'fr-FR', '1.25', 'numberUnclear'],
  ['es', 'es-ES', '1.25', '1250'],
  ['es', 'es-MX', '1250', '1.25'],
  ['ar', 'ar-EG', '1250', '1.25'],
  ['ar', 'ar-MA', '1.25', '1250'],
  ['en', 'it-IT', 'numberUnclear', 'numberUnclear'],
  ['de', 'en-US', 'numberUnclear', 'numberUnclear'],
  ['en', 'en-US@posix', 'numberUnclear', 'numberUnclear'],
] as const;

test.each(READERS)('a page in %s and a browser in %s read 1,250 as %s and 1.250 as %s', (page, browser, ...want) => {
  expect([read('1,250', page, browser), read('1.250', page, browser)]).toEqual(want);
});

const CLEAR = {
  '4711': ['4711', ' +4711 ', '004711', '4 711', '4\u202f711', '4’711', '４７１１', '٤٧١١', '۴۷۱۱', '٤٬٧١١', '4711.'],
  '-12.5': ['-12.5', '-12,5', '−12,50', '\u061c-١٢٫٥', '-12.5000'],
  '0.125': ['0.125', '0,125', ',125'],
  '1.125': ['1.1250', '1,1250', '١٫١٢٥'],
  '1250000': ['1,250,000', '1.250.000', '1 250 000', '12,50,000'],
  '1250.5': ['1,250.5', '1.250,50', '1 250,5', "1'250.500"],
  '9007199254740991': ['9007199254740991'],
  aNumber: [
    '',
    '-',
    '.',
    'abc',
    '12 EUR',
    '0x10',
    '1e3',
    '10²',
    'Infinity',
    '1,2,3',
    '1.250.5',
    '1,25,0',
    '12 34',
    '1 250,000,0',
  ],
  numberLong: ['00340434161094042557', '9007199254740993', '-9,007,199,254,740,993', '900719925474099.1234'],
};

test.each(READERS)('other numbers mean the same on a page in %s in a browser in %s', (page, browser) => {
  for (const [want, texts] of Object.entries(CLEAR))
    for (const text of texts) expect(read(text, page, browser), text).toBe(want);
});

test.each(READERS)('a page in %s and a browser in %s read what they have written', (page, browser) => {
  vi.stubGlobal('navigator', { languages: [browser] });
  for (const n of [0, 1250, 1.25, 1.125, -999.999, 1250.125, 0.125, 1e-7, 0.1 + 0.2, Number.MAX_SAFE_INTEGER])
    expect(Number(read(writeNumber(n, page), page, browser))).toBe(n);
});

test('an unclear number comes with a clear way to write each meaning', () => {
  vi.stubGlobal('navigator', { languages: ['it-IT'] });
  expect(readNumber('1,125', 'en')).toEqual({ fault: 'numberUnclear', choices: { whole: '1125', fraction: '1.1250' } });
  expect(read('1250,000', 'en', 'en-US')).toBe('numberUnclear');
});

test('a whole number has no decimal places', () => {
  const texts = ['1,000', '1.000', '7.0', '2.5', '1000.125'];
  expect(texts.map((text) => read(text, 'en', 'en-US', true))).toEqual(['1000', '1000', '7', 'aNumber', 'aNumber']);
});
