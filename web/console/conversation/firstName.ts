// The rules of engine/template/name.go. Both are tested with firstName.examples.json.

const setOf = (words: string) => new Set(words.split(' '));

/** Forms of address, and the words that join two of them. */
const TITLES = setOf(
  'mr mrs ms miss mx dr prof professor doctor rev sir madam dame lord lady and ' +
    'herr herrn frau familie und mme mlle monsieur madame docteur et ' +
    'sr sra srta señor señora señorita dra doña sig signor signora dott dhr mevr mevrouw pan pani ' +
    'السيد السيدة الآنسة الدكتور الدكتورة الأستاذ الأستاذة',
);
/** Words that begin a family name. */
const PARTICLES = setOf('van von vom zu de del della der di du da dos ter ten la le');
/** Words that show that the text after a comma is a company, a department or a degree. */
const SUFFIXES = setOf(
  'inc ltd llc llp plc co corp gmbh ag kg sa sl srl bv jr sr ii iii phd md mba esq cpa ' +
    'support sales service team info',
);

const BRACKETED = /\([^)]*\)|\[[^\]]*\]|<[^>]*>/g;
/** A word of a name, and the signs after it. An address or a user name does not match. */
const NAME_WORD = /^[^\p{L}\p{N}]*(\p{L}[\p{L}\p{M}]*(?:['’・\u200c-]\p{L}[\p{L}\p{M}]*)*)([^\p{L}\p{N}]*)$/u;
const INITIAL = /^[\p{Lu}\p{Ll}]\p{M}*$/u;

const wordsOf = (text: string) => text.split(/\s+/).filter((word) => /\p{L}/u.test(word));
const has = (set: Set<string>, word: string) => set.has(word.toLowerCase().replace(/\.$/, ''));

/** The first word that is no title or initial. */
function given(words: string[], hasFamilyName: boolean): string {
  for (const [i, word] of words.entries()) {
    if (word.includes('@')) return '';
    const [, letters, signs] = NAME_WORD.exec(word) ?? [];
    const abbreviated = signs?.startsWith('.') && words.length > 1;
    if (!letters || abbreviated || has(TITLES, letters) || INITIAL.test(letters)) continue;
    const isFamilyName = hasFamilyName && i > 0 && (i === words.length - 1 || has(PARTICLES, letters));
    return isFamilyName ? '' : letters;
  }
  return '';
}

/** Tom for "Mr Tom Hill" and "Hill, Tom"; empty for "Mr Hill" and for an address. */
export function givenName(name: string): string {
  const [before = [], after = []] = name.replace(BRACKETED, ' ').split(',').map(wordsOf);
  const familyFirst = before.length === 1 || (before.length > 1 && has(PARTICLES, before[0]!));
  const inverted = familyFirst && after.length > 0 && !after.some((word) => has(SUFFIXES, word));
  return inverted ? given(after, false) : given(before, true);
}

/** The short name of a colleague: the given name, or else the whole name. */
export function firstName(name: string): string {
  return givenName(name) || name;
}

/** The name by which a text addresses a customer; empty if it is only an e-mail address. */
export function fullName(name: string): string {
  return /^\S+@\S+$/.test(name) ? '' : name;
}
