import type { Row } from '@parley/client';
import type { CardOK } from '../contacts/useCard';
import { errorText } from '../session/errorText';
import type { Live } from '../session/live';
import type { Direction } from './direction';
import { t } from './locales';

type Numbered = Pick<Row, 'conv' | 'number'>;

/** Two records that were merged, as `separate_contacts` names them. */
export interface MergedRecords {
  contact: string;
  from: string;
}

export const pathOf = ({ conv, number }: Numbered): string => `/c/${number}?id=${conv}`;

/** Opens the target of a merge, with what the agent was writing in the source. */
export function continueIn(live: Live, source: string, target: Numbered): void {
  if (live.drafts.merge(source, target.conv)) live.trays.move(source, target.conv);
  if (live.store.state.current !== target.conv) live.go(pathOf(target));
}

/** The target's record stays, unless only the other customer has signed in. */
function recordOrder(source: CardOK, target: CardOK): [stays: CardOK, goes: CardOK] {
  return source.contact.verified && !target.contact.verified ? [source, target] : [target, source];
}

/** Merges the customers of two conversations. Errors: Refusal. */
export async function mergeRecords(live: Live, source: CardOK, target: CardOK): Promise<MergedRecords> {
  const [stays, goes] = recordOrder(source, target);
  await live.command('merge_contacts', { contact: stays.contact.id, with: goes.contact.id });
  return { contact: stays.contact.id, from: goes.contact.id };
}

/** Merges two conversations. Its Undo also separates the records that were merged for it. Errors: Refusal. */
export async function merge(live: Live, { source, target }: Direction, records?: MergedRecords): Promise<void> {
  await live.command('merge_conversations', { conv: source.conv, into: target.conv });
  continueIn(live, source.conv, target);
  live.toast(t('mergeDone', { number: source.number, into: target.number }), {
    action: { name: t('undo'), run: () => void undoMerge(live, source, records) },
  });
}

/** Undoes a merge, and shows the result in a toast. */
export async function undoMerge(live: Live, source: Numbered, records?: MergedRecords): Promise<void> {
  try {
    await live.command('unmerge_conversation', { conv: source.conv });
  } catch (error) {
    return live.toast(t('mergeNotUndone', { why: errorText(error) }), { bad: true });
  }
  try {
    if (records) await live.command('separate_contacts', records);
  } catch (error) {
    return live.toast(t('mergeRecordsStay', { why: errorText(error) }), { bad: true });
  }
  const shown = live.store.state.current === source.conv;
  live.toast(t('mergeUndone', { number: source.number }), {
    action: shown ? undefined : { name: t('open'), run: () => live.go(pathOf(source)) },
  });
}
