import type { Row } from '@parley/client';
import type { CardOK } from '../contacts/useCard';
import { errorText } from '../session/errorText';
import type { Live } from '../session/live';
import { allows } from '../session/role';
import type { Direction } from './direction';
import { t } from './locales';
import { returnDrafts } from './useMergedDrafts';

type Numbered = Pick<Row, 'conv' | 'number'>;

/** Two records that were merged, as `separate_contacts` names them. */
export interface MergedRecords {
  contact: string;
  from: string;
}

export const pathOf = ({ conv, number }: Numbered): string => `/c/${number}?id=${conv}`;

/** Opens the target of a merge, with what the agent was writing in the source. */
export function continueIn(live: Live, source: string, target: Numbered): void {
  if (live.drafts.merge(source, target.conv)) live.trays.move(source, target.conv, true);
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

/** Merges two conversations. Every undo also separates the records that were merged for it. Errors: Refusal. */
export async function merge(live: Live, { source, target }: Direction, records?: MergedRecords): Promise<void> {
  await live.command('merge_conversations', { conv: source.conv, into: target.conv, merged_contact: records?.from });
  continueIn(live, source.conv, target);
  live.toast(t('mergeDone', { number: source.number, into: target.number }), {
    action: { name: t('undo'), run: () => void undoMerge(live, source, target) },
  });
}

/** Undoes a merge, and shows the result in a toast. */
export async function undoMerge(live: Live, source: Numbered, target: Numbered): Promise<void> {
  let records: MergedRecords | undefined;
  try {
    records = (await live.command('unmerge_conversation', { conv: source.conv })).still_merged;
  } catch (error) {
    return live.toast(t('mergeNotUndone', { why: errorText(error) }), { bad: true });
  }
  returnDrafts(live, source.conv, target.conv);
  if (records) return offerSeparation(live, source, records);
  const shown = live.store.state.current === source.conv;
  live.toast(t('mergeUndone', { number: source.number }), {
    action: shown ? undefined : { name: t('open'), run: () => live.go(pathOf(source)) },
  });
}

/** Says that the customers stay merged, because somebody had merged them apart from the conversations. */
function offerSeparation(live: Live, { number }: Numbered, records: MergedRecords): void {
  const separate = () =>
    live.command('separate_contacts', records).then(
      () => live.toast(t('mergeRecordsSeparated')),
      (error: unknown) => live.toast(t('mergeRecordsStay', { why: errorText(error) }), { bad: true }),
    );
  live.toast(t('mergeUndoneButRecords', { number }), {
    action: allows('contact.edit') ? { name: t('mergeSeparateRecords'), run: () => void separate() } : undefined,
  });
}
