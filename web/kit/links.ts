export interface Piece {
  text: string;
  href?: string;
}

/**
 * White space, quotes and Chinese and Japanese punctuation end an address. The part before an @ has a maximum length,
 * so that long words take little time.
 */
const ADDRESS =
  /(?:https?:\/\/|\bwww\.)[^\s<>"“”„«»‹›\u3000-\u3002\u3008-\u3011\uff01-\uff0f\uff1a-\uff1f]+|[\w%+-][\w.%+-]{0,63}@[\p{Script=Latin}\d-]{1,63}(?:\.[\p{Script=Latin}\d-]{1,63}){1,8}/giu;
const CLOSES: Record<string, string> = { ')': '(', ']': '[', '}': '{' };

/** Splits a text into plain parts, web addresses and e-mail addresses. Nothing else becomes a link. */
export function links(text: string): Piece[] {
  const pieces: Piece[] = [];
  let end = 0;
  ADDRESS.lastIndex = 0;
  for (let match; (match = ADDRESS.exec(text));) {
    const found = trimmed(match[0]);
    const href = target(found);
    if (!href) continue;
    if (match.index > end) pieces.push({ text: text.slice(end, match.index) });
    pieces.push({ text: found, href });
    ADDRESS.lastIndex = end = match.index + found.length; // another address may follow what was trimmed
  }
  if (end < text.length) pieces.push({ text: text.slice(end) });
  return pieces;
}

/**
 * Removes what belongs to the surrounding sentence: a closing bracket without an opening one and all after it, and
 * punctuation at the end.
 */
function trimmed(address: string): string {
  const open: string[] = [];
  let end = 0;
  for (const char of address) {
    if ('([{'.includes(char)) open.push(char);
    else if (CLOSES[char] && open.pop() !== CLOSES[char]) break;
    end += char.length;
  }
  return address.slice(0, end).replace(/[.,;:!?'’…*]+$/u, '');
}

function target(address: string): string {
  if (/^https?:\/\/[^/?#.]/iu.test(address)) return address;
  if (/^www\.[^/?#.]+\.[^/?#.]/iu.test(address)) return `https://${address}`;
  return /@.+\.\p{L}{2,}$/u.test(address) ? `mailto:${address}` : '';
}
