import type { Row } from '@parley/client';
import { useEffect } from 'react';
import { loadNamespace } from '../i18n';
import { useLive } from '../session/context';
import type { Live } from '../session/live';
import { answeredSource } from './draftParts';
import { t } from './locales';

/** Moves the texts and files that were meant for a source back from its former target, and reports if there were any. */
export function returnDrafts(live: Live, source: string, target: string): boolean {
  const texts = live.drafts.unmerge(source, target);
  return live.trays.unmerge(source, target) || texts;
}

const isMerged = (row: Row, source: string, target: string): boolean =>
  row.conv === source ? row.merged_into === target : (row.merged ?? []).some(({ conv }) => conv === source);

/** Keeps each draft with the customer for whom it was written, whoever undoes a merge of the open conversation. */
export function useMergedDrafts(row: Row): void {
  const live = useLive();
  const { conv } = row;
  const merges = [row.merged_into, ...(row.merged ?? []).map((source) => source.conv)].join();
  useEffect(() => {
    if (merges === '') return undefined;
    return live.drafts.onBegin(conv, () => {
      const source = answeredSource(live.thread(conv).events, conv);
      return source && merges.includes(source) ? source : undefined;
    });
  }, [live, conv, merges]);
  useEffect(() => {
    const moved = [...live.drafts.moved(), ...live.trays.moved()].filter((pair) => pair.includes(conv));
    if (moved.length === 0) return;
    // The row is read again, because the one on the page can be older than the merge.
    loadNamespace('merging', live.command('view', { conv })).then(
      ({ row: current }) => {
        const returned = moved.filter((pair) => !isMerged(current, ...pair) && returnDrafts(live, ...pair));
        if (returned.some(([, target]) => target === conv)) live.toast(t('mergeDraftReturned'));
      },
      () => {}, // it is tried again when the conversation is opened next
    );
  }, [live, conv, merges]);
}
