import { unmarked } from '../../kit/markup';
import { shorten } from '../../kit/shorten';

/** A message on one line without marks and with collapsed white space, for previews. */
export function oneLine(text: string): string {
  return unmarked(text).replace(/\s+/g, ' ').trim();
}

/** Letters that Unicode does not split into a letter and an accent: engine/spelling has the same list. */
const PLAIN: Readonly<Record<string, string>> = {
  ł: 'l',
  ø: 'o',
  đ: 'd',
  ð: 'd',
  ħ: 'h',
  ı: 'i',
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  þ: 'th',
  ς: 'σ',
  '’': "'",
  // The forms of Arabic letters that every keyboard has, and signs that people leave out: tatweel, nukta and joiners.
  '\u06cc': '\u064a',
  '\u0649': '\u064a',
  '\u06a9': '\u0643',
  '\u0629': '\u0647',
  '\u06c1': '\u0647',
  '\u06d5': '\u0647',
  '\u0640': '',
  '\u093c': '',
  '\u200c': '',
  '\u200d': '',
};

/** All but ASCII and the scripts whose marks are vowels or change a consonant: those of India and South-East Asia, and kana. */
const WITH_ACCENTS = /[^\u0900-\u109f\u1780-\u17ff\u3040-\u30ff -~]+/gu;

/** Returns 0 to 9 for a digit of any script. Unicode has the digits of a script in a row. */
function asciiDigit(digit: string): string {
  const code = digit.codePointAt(0)!;
  let zero = code;
  while (/\p{Nd}/u.test(String.fromCodePoint(zero - 1))) zero--;
  return String((code - zero) % 10);
}

/** Without case, accents and width, and with the digits 0 to 9. The server compares texts by the same rule. */
export function fold(text: string): string {
  return text
    .normalize('NFKC')
    .replace(WITH_ACCENTS, (letters) => letters.normalize('NFD').replace(/\p{Mn}/gu, ''))
    .toLowerCase()
    .replace(/(?![0-9])\p{Nd}/gu, asciiDigit)
    .replace(/[^ -~]/g, (letter) => PLAIN[letter] ?? letter);
}

/** The number of code points, to which the limit of 10,000 applies. */
export function length(text: string): number {
  let n = 0;
  for (const _ of text) n++;
  return n;
}

/** Two letters for an avatar, from the first and the last word, without the Arabic article. */
export function initials(name: string): string {
  const words = name
    .trim()
    .split(/\s+/)
    .filter(Boolean)
    .map((w) => w.replace(/^ال(?=.{2})/u, ''));
  const letters = words.length > 1 ? shorten(words[0]!, 1) + shorten(words.at(-1)!, 1) : shorten(words[0] ?? '', 2);
  return letters.toLocaleUpperCase();
}

/** One of eight colours for people; the same id always has the same colour. */
export function colour(id: string): number {
  let h = 2166136261;
  for (let i = 0; i < id.length; i++) h = Math.imul(h ^ id.charCodeAt(i), 16777619);
  return ((h >>> 0) % 8) + 1;
}
