import type { Connection, Erasure } from '@parley/client';

export interface Receipts {
  erasures: Erasure[];
  more: boolean;
}

/** Reads the first pages of the receipts, of one customer or of all. Errors: Refusal. */
export async function readErasures(connection: Pick<Connection, 'request'>, contact: string | undefined, pages: number): Promise<Receipts> {
  const erasures: Erasure[] = [];
  let after: string | undefined;
  do {
    const page = await connection.request<{ erasures: Erasure[]; after?: string }>('erasures', { contact, after });
    erasures.push(...page.erasures);
    after = page.after;
  } while (after && --pages > 0);
  return { erasures, more: Boolean(after) };
}
