import type { Canned } from '@parley/client';
import { expect, test } from 'vitest';
import { Dice, SEEDS } from '../files/awkward.setup';
import { example, guessed } from '../files/examples.setup';
import { changedLines, parts, read, write } from './cannedFile';

const QUEUES = [{ id: 'que_1', name: 'Sales' }];
const canned = (short: string, text: string, scope: Canned['scope'] = 'own', queue?: string): Canned => ({
  answer: `ans_${short}`,
  short,
  text,
  scope,
  queue,
  uses: 0,
  editing: true,
  cursor: '',
});
const bytes = (text: string) => guessed(new TextEncoder().encode(text));
const utf16 = (text: string, mark: boolean) =>
  guessed(new Uint8Array(Uint16Array.from([...(mark ? '\uFEFF' : ''), ...text].map((c) => c.charCodeAt(0))).buffer));
const lines = (file: string) => read(file, QUEUES, { scope: 'own' })?.lines.map((l) => [l.row, l.short, l.text]);

test('what is written is read back, formulas and quotes with it', () => {
  const all = [
    canned('sum', '=1+1'),
    canned('quoted', 'He said "no",\r\nand left; so', 'everyone'),
    canned('q', '-5 %', 'queue', 'que_1'),
    canned('@home', "'tis"),
  ];
  const file = write(all, QUEUES);
  expect(file).toContain("'=1+1");
  const back = read(bytes(`\uFEFF${file}`), QUEUES, { scope: 'own' })!;
  expect(back.faults).toEqual([]);
  expect(back.lines.map(({ row: _, ...line }) => line)).toEqual(
    all.map(({ short, text, scope, queue }) => ({ short, text, scope, queue })),
  );
});

test('an export that is imported sends nothing, and a changed text is sent', () => {
  for (const seed of SEEDS) {
    const dice = new Dice(seed);
    const queues = dice.names(4).map((name, n) => ({ id: `que_${n}`, name }));
    const shorts = dice.names(8).filter((short) => !/\s/.test(short));
    const texts = dice.names(shorts.length);
    const all = shorts.map((short, n) => {
      const scope = dice.pick(['own', 'everyone', 'queue'] as const);
      return canned(`${short}${n}`, texts[n]!, scope, scope === 'queue' ? dice.pick(queues).id : undefined);
    });
    const { lines: found, faults } = read(write(all, queues), queues, { scope: 'own' })!;
    expect([faults, changedLines(found, all)], `seed ${seed}`).toEqual([[], []]);
    const others = all.map((one) => ({ ...one, text: `${one.text}!` }));
    expect(changedLines(found, others), `seed ${seed}`).toHaveLength(all.length);
  }
});

const TABLE = 'Short name;Text\r\nhi;Grüße, Anna\r\n\r\nbye;Tschüss\r\n';
const WANT = [
  [2, 'hi', 'Grüße, Anna'],
  [4, 'bye', 'Tschüss'],
];

test.each<[string, string, unknown]>([
  ['semicolons', bytes(TABLE), WANT],
  ['tabs', bytes(TABLE.replaceAll(';', '\t')), WANT],
  ['UTF-16 with a mark', utf16(TABLE, true), WANT],
  ['UTF-16 without one', utf16(TABLE, false), WANT],
  ['Windows-1252', guessed(Uint8Array.from([...TABLE].map((c) => c.charCodeAt(0)))), WANT],
  [
    'a line about the separator',
    bytes(`sep=;\r\n${TABLE}`),
    [
      [3, 'hi', 'Grüße, Anna'],
      [5, 'bye', 'Tschüss'],
    ],
  ],
  [
    'a title and an empty row above',
    bytes(`Our answers, 2026;\r\n;\r\n${TABLE}`),
    [
      [4, 'hi', 'Grüße, Anna'],
      [6, 'bye', 'Tschüss'],
    ],
  ],
  ['quotes, and old line ends', bytes('"short_code","content"\r"hi","a ""b""\nc"\r'), [[2, 'hi', 'a "b"\nc']]],
  ['no names of columns', bytes('hi;Hello\r\n'), undefined],
  ['nothing', bytes(''), undefined],
])('a file with %s', (_, file, want) => expect(lines(file)).toEqual(want));

test('each row that cannot be taken is named', () => {
  const file = bytes('short,text,queue\n,x\ntwo words,x\nempty,\nhi,Hello\n/HI,Again\ns,x,Service\n');
  const found = read(file, QUEUES, { scope: 'everyone' })!;
  expect(found.lines).toEqual([{ row: 5, short: 'hi', text: 'Hello', scope: 'everyone' }]);
  expect(found.faults.map((f) => `${f.row} ${f.what} ${f.name}`)).toEqual([
    '2 short ',
    '3 short two words',
    '4 text empty',
    '6 twice HI',
    '7 queue Service',
  ]);
});

test.each([
  ['polish-excel.csv', ['Dziękujemy, zwrot pieniędzy został wysłany.'], []],
  ['arabic-excel.csv', ['شكرا لتواصلك معنا'], []],
  ['mac-excel.csv', ['Viele Grüße'], []],
  ['comma-in-the-text.csv', ['Goodbye'], ['2 cells ,']],
  ['quotation-mark-not-closed.csv', ['Goodbye', 'Thank you'], ['2 quote ,']],
  ['unknown-scope.csv', [], ['2 scope Everybody', '3 scope all']],
])('%s', async (name, texts, faults) => {
  const found = read(guessed(await example(name)), QUEUES, { scope: 'own' })!;
  expect(found.lines.map((l) => l.text)).toEqual(texts);
  expect(found.faults.map((f) => `${f.row} ${f.what} ${f.name}`)).toEqual(faults);
});

test('a broken byte is named, and the rest of the file is read', () => {
  const file = guessed(new Uint8Array([...new TextEncoder().encode('short,text\na,Grüße\nb,x'), 0xff]));
  const found = read(file, QUEUES, { scope: 'own' })!;
  expect([found.lines.map((l) => l.text), found.faults]).toEqual([['Grüße'], [{ row: 3, what: 'broken', name: 'b' }]]);
});

test('a file is sent in parts that fit into a frame', () => {
  const line = (n: number, text: string, scope: Canned['scope'] = 'own') => ({ row: n, short: `s${n}`, text, scope });
  const many = Array.from({ length: 450 }, (_, n) => line(n, 'x'));
  expect(parts([...many, line(451, 'y', 'everyone')]).map((p) => p.answers.length)).toEqual([200, 200, 50, 1]);
  expect(parts([1, 2, 3, 4].map((n) => line(n, 'x'.repeat(9_000)))).map((p) => p.answers.length)).toEqual([3, 1]);
});
