import type { Row } from '@parley/client';
import { t } from './locales';

export type AddressField = 'to' | 'cc' | 'bcc';

const MAX_RECIPIENTS = 20;
const ADDRESS = /^[^\s@<>()[\]",;:]+@[\p{L}\p{M}\d-]+(\.[\p{L}\p{M}\d-]+)+$/u;
/** A recipient with a name: `"Any, text" <address>`, `First Last <address>` or Outlook's `Last, First <address>`. */
const NAMED = /(?<=^|[\s,;>])(?:"[^"]*" *|(?:[^@<>",;.\n]+,)?[^@<>",;\n]*)<([^<>\s]+)>/g;

/**
 * Reads recipients as they are pasted from mail programs, spreadsheets and web pages. Parsers of RFC 5322 refuse most
 * of these lists. `invalid` is the first part that is neither an address nor its name.
 */
export function parseAddresses(text: string): { addresses: string[]; invalid: string | undefined } {
  const parts = text
    .replace(/\p{Cf}/gu, '')
    .replace(NAMED, ' $1 ')
    .split(/[\s,;،]+/)
    .filter((part) => part !== '')
    .map((part) => part.replace(/^'(.+)'$/, '$1').replace(/^mailto:/i, ''));
  return { addresses: parts.filter((part) => ADDRESS.test(part)), invalid: parts.find((part) => !ADDRESS.test(part)) };
}

/** Returns a domain in lower case and Punycode, so that its spellings can be compared. */
function normalDomain(domain: string): string {
  try {
    return new URL(`http://${domain}`).hostname;
  } catch {
    return domain;
  }
}

/** Returns an address in lower case and without a tag such as `+shop`. */
const mailboxOf = (address: string) => address.toLowerCase().replace(/^([^+]+)\+.*@/, '$1@');

type Rules = Pick<Row, 'email' | 'forward_domains'>;

function problemOf(address: string, { email, forward_domains: domains = [] }: Rules): string | undefined {
  if (email && mailboxOf(address) === mailboxOf(email)) return t('sideIsCustomer', { address });
  const domain = `.${normalDomain(address.split('@')[1]!)}`;
  if (domains.length === 0 || domains.some((one) => domain.endsWith(`.${normalDomain(one)}`))) return undefined;
  return t('sideOtherDomain', { address, domains: domains.join(', ') });
}

/**
 * Reads the address fields of a form. Somebody who is named twice stays in the first field. `known` are addresses that
 * may be in Cc whatever their domain.
 */
export function readRecipients(
  fields: Partial<Record<AddressField, string>>,
  rules: Rules,
  known: readonly string[] = [],
) {
  const recipients: Record<AddressField, string[]> = { to: [], cc: [], bcc: [] };
  const errors: Partial<Record<AddressField, string>> = {};
  const seen = new Set<string>();
  for (const name of ['to', 'cc', 'bcc'] as const) {
    const { addresses, invalid } = parseAddresses(fields[name] ?? '');
    let error = invalid && t('sideNoAddress', { text: invalid });
    for (const address of addresses) {
      const lower = address.toLowerCase();
      if (seen.has(lower)) continue;
      seen.add(lower);
      recipients[name].push(address);
      if (name !== 'cc' || !known.includes(lower)) error ||= problemOf(address, rules);
      if (seen.size > MAX_RECIPIENTS) error ||= t('sideTooManyPeople', { n: MAX_RECIPIENTS });
    }
    if (error) errors[name] = error;
  }
  return { recipients, errors };
}
