import { browserLanguages } from '../i18n';

/** How the bytes of a file are read. */
export interface Guess {
  /** A label for TextDecoder. */
  encoding: string;
  /** The file is Unicode. Other encodings can only be guessed from the letters that they give. */
  certain: boolean;
}

const CENTRAL_EUROPEAN = { pl: 'ąćęłńóśźż', cs: 'áčďéěíňóřšťúůýž', hu: 'áéíóöőúüű', ro: 'ăâîşţ', hr: 'čćđšž' };

/**
 * Encodings of one byte for each character, with the letters beyond ASCII of the languages that use them. Of two that
 * fit equally well, the first is taken.
 */
const ALPHABETS: Record<string, Record<string, string>> = {
  'windows-1252': {
    de: 'äöüßé',
    fr: 'àâçèéêëîïôùûœ',
    es: 'áéíñóúü',
    pt: 'àáâãçéêíóôõú',
    it: 'àèéìòù',
    da: 'åæøé',
    sv: 'åäöé',
  },
  'windows-1250': CENTRAL_EUROPEAN,
  'iso-8859-2': CENTRAL_EUROPEAN,
  macintosh: { de: 'äöüßé', fr: 'àâçèéêëîïôùûœ', es: 'áéíñóúü', da: 'åæøé' },
  'windows-1254': { tr: 'çğıİöşü' },
  'windows-1257': { lt: 'ąčęėįšųūž', lv: 'āčēģīķļņšūž' },
  'windows-1256': { ar: '\\p{Script=Arabic}' },
  'windows-1251': { ru: 'а-яё', uk: 'а-яєіїґ' },
  'windows-1253': { el: '\\p{Script=Greek}' },
  'windows-1255': { he: '\\p{Script=Hebrew}' },
};

/** So many bytes of a file decide. */
const SAMPLE = 50_000;

export const decode = (bytes: Uint8Array, encoding: string) => new TextDecoder(encoding).decode(bytes);

/** The encoding of a file. Where several fit equally well, one of the person's languages decides. */
export function guessEncoding(bytes: Uint8Array, languages = browserLanguages()): Guess {
  const unicode = unicodeOf(bytes);
  if (unicode) return { encoding: unicode, certain: true };
  const first = bytes.findIndex((b) => b > 0x7f);
  const sample = bytes.subarray(Math.max(0, first - 100), first + SAMPLE);
  let best = { encoding: 'windows-1252', score: 0 };
  for (const [encoding, alphabets] of Object.entries(ALPHABETS)) {
    const words = decode(sample, encoding)
      .split(/[^a-zA-Z\x80-\uffff]+|[\xa0’–—…]/)
      .filter((word) => /[\x80-\uffff]/.test(word));
    for (const [language, letters] of Object.entries(alphabets)) {
      const score = fit(words, letters) + (languages.some((tag) => tag.startsWith(language)) ? 0.5 : 0);
      if (score > best.score) best = { encoding, score };
    }
  }
  return { encoding: best.encoding, certain: false };
}

function unicodeOf(bytes: Uint8Array): string | undefined {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be';
  if (bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf) return 'utf-8';
  // Without a mark, UTF-16 of a Latin text has a zero in every other byte.
  const zeros = [0, 1].map((odd) => bytes.subarray(0, 400).filter((b, i) => b === 0 && i % 2 === odd).length);
  if (Math.max(...zeros) * 4 > Math.min(bytes.length, 400)) return zeros[1]! > zeros[0]! ? 'utf-16le' : 'utf-16be';
  // A few broken bytes do not change the encoding of the others. They stay visible as U+FFFD.
  const text = decode(bytes, 'utf-8');
  const broken = text.split('\uFFFD').length - 1;
  return broken === 0 || (text.match(/[^\0-\x7f\uFFFD]/g)?.length ?? 0) > broken ? 'utf-8' : undefined;
}

/** Counts the characters beyond ASCII in those words that a language can have. */
function fit(words: readonly string[], letters: string): number {
  // A Latin word of some length has an ASCII letter, and a word of another script has none.
  const latin = !/Script|-/.test(letters);
  const spelled = new RegExp(latin ? `^(?=.*[a-z]|.{0,2}$)[a-z${letters}]+$` : `^[${letters}]{2,}$`, 'iu');
  let score = 0;
  for (const word of words) {
    // A currency sign stands beside digits. Beside letters it is a letter of another encoding, as in £ukasz.
    const bare = word.replace(/^[“„‘«»¿¡]+|[“”‘«»°®™،؟]+$/g, '');
    if (/^[€£]?$/.test(bare) || (spelled.test(bare) && !/\p{Ll}\p{Lu}|\p{Lu}{2}\p{Ll}/u.test(bare)))
      score += word.replace(/[a-z]/gi, '').length;
  }
  return score;
}
