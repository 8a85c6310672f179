import { expect, test } from 'vitest';
import { csv, dialectOf } from './csv';
import { decode, guessEncoding } from './encoding';
import { words } from './locales/en';
import { readCsv } from './readCsv';

const ENGLISH = dialectOf(['en-GB']);
const GERMAN = dialectOf(['de-DE']);

test.each([
  [['en-US', 'en-US'], '"Sales, DE",0.5,"\'=1 ""x""",-3\r\n'],
  [['de-DE', 'en-GB'], '"Sales, DE";0,5;"\'=1 ""x""";-3\r\n'],
  [['en-US', 'pl'], '"Sales, DE";0,5;"\'=1 ""x""";-3\r\n'],
  [['de-CH', 'de-CH'], '"Sales, DE";0.5;"\'=1 ""x""";-3\r\n'],
  [['es-MX', 'es-MX'], '"Sales, DE",0.5,"\'=1 ""x""",-3\r\n'],
  [['C', 'en-GB'], '"Sales, DE",0.5,"\'=1 ""x""",-3\r\n'],
])('a table for a spreadsheet in %j', (locales, want) =>
  expect(csv([['Sales, DE', 0.5, '=1 "x"', -3]], dialectOf(locales))).toBe(want),
);

test.each(['Sales;=1+1', 'a\n@SUM(A1)', 'a\t+1', 'a;"=1"', "'=1", "a,'=1", 'Hello\r\n- one\r\n- two'])(
  '%j has no formula whatever the separator, and is read back as it was',
  (text) => {
    for (const dialect of [ENGLISH, GERMAN]) {
      const file = csv(
        [
          ['name', 'text'],
          ['x', text],
        ],
        dialect,
      );
      expect(file.split(/[,;\t\r\n]/).filter((cell) => /^[" ]*[=+\-@]/.test(cell))).toEqual([]);
      expect(readCsv(file, (cells) => cells[0] === 'name')?.rows).toEqual([{ row: 2, cells: ['x', text] }]);
    }
  },
);

test('spaces and a foreign separator do not hide a formula', () =>
  expect(csv([[' =1', 'a,=1']], GERMAN)).toBe('\' =1;"a,\'=1"\r\n'));

test.each([
  ['a,"open\nb,"closed"\nc,x', ['3 b|closed', '4 c|x'], ['2 quote']],
  ['a,"Sale" ends today\nb,12" wide', ['2 a|"Sale" ends today', '3 b|12" wide'], []],
  ['a, "two\nlines" \nb,x,\nc,x,y', ['2 a|two\nlines', '3 b|x|'], ['4 cells']],
  ['a,""\n\n,\nb,', ['2 a|', '5 b|'], []],
])('the rows of %j', (text, rows, faults) => {
  const table = readCsv(`name,text\n${text}`, (cells) => cells[0] === 'name')!;
  expect(table.rows.map((one) => `${one.row} ${one.cells.join('|')}`)).toEqual(rows);
  expect(table.faults.map((one) => `${one.row} ${one.what}`)).toEqual(faults);
});

function encode(text: string, encoding: string): Uint8Array {
  const all = decode(
    Uint8Array.from({ length: 256 }, (_, n) => n),
    encoding,
  );
  return Uint8Array.from(text, (c) => all.indexOf(c));
}

test.each([
  ['windows-1252', 'Schöne Grüße, es kostet 20 €'],
  ['windows-1252', 'Nous sommes désolés, votre colis est déjà à Nîmes'],
  ['windows-1252', '¿Cómo está, señor?'],
  ['windows-1252', 'We’re sorry – it costs £5 for the “Oslo” chair'],
  ['windows-1252', 'Tak, vi sender på lørdag'],
  ['windows-1252', 'Não há informações'],
  ['macintosh', 'Nous sommes désolés, votre colis est déjà là'],
  ['windows-1250', 'Děkujeme, zboží přijde zítra'],
  ['windows-1250', 'Dziękujemy, paczkę wyślemy w piątek'],
  ['windows-1250', 'Łukasz Nowak'],
  ['iso-8859-2', 'Dziękujemy, paczkę wyślemy w piątek'],
  ['iso-8859-2', 'Anna Wiśniewska'],
  ['iso-8859-2', 'Michał Dąbrowski', 'pl'],
  ['iso-8859-2', 'Děkujeme, zboží přijde zítra'],
  ['windows-1254', 'Siparişiniz yarın gönderilecek'],
  ['windows-1251', 'Спасибо за ваш заказ'],
  ['windows-1253', 'Ευχαριστούμε για την παραγγελία σας'],
  ['windows-1255', 'תודה על ההזמנה', 'he'],
  ['windows-1250', 'Dziękujemy', 'pl'],
])('%s is recognised in %j', (encoding, text, language = 'en') =>
  expect(guessEncoding(encode(`name;text\nx;${text}`, encoding), [language])).toEqual({ encoding, certain: false }),
);

test('every encoding that can be chosen is known to the browser', () => {
  for (const encoding of Object.keys(words.encodingNames)) expect(new TextDecoder(encoding).encoding).toBe(encoding);
});
