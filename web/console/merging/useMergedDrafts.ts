import type { Row } from '@parley/client';
import { useEffect, useLayoutEffect, useRef } from 'react';
import { loadNamespace } from '../i18n';
import { useLive } from '../session/context';
import type { Live } from '../session/live';
import { focusPane } from '../ui/focus';
import { answeredSource } from './draftParts';
import { t } from './locales';

/** Takes the focus from the reply, so that the rest of a sentence and Enter do not go to the other customer. */
function leaveReply(): void {
  const field = document.activeElement;
  if (field?.closest('.comp:not(.is-note)')) focusPane(field);
}

const sourcesOf = (row: Row): string[] => (row.merged ?? []).map(({ conv }) => conv);

/** Moves the texts and files that were meant for a source back from its former target, and reports if there were any. */
export function returnDrafts(live: Live, source: string, target: string): boolean {
  const hadReply = live.drafts.currentReply(target) !== '';
  const texts = live.drafts.unmerge(source, target);
  const files = live.trays.unmerge(source, target, hadReply && live.drafts.get(target, 'reply') === '');
  if ((texts || files) && live.store.state.current === target) leaveReply();
  return texts || files;
}

/** Whether the reply of a conversation has text or files from the time of a merge that has been undone since. */
export function replyOutlastsMerge(live: Live, row: Row): boolean {
  const ofFiles = live.trays.of(row.conv).flatMap((file) => file.sources ?? []);
  return [...live.drafts.sources(row.conv), ...ofFiles].some((source) => !sourcesOf(row).includes(source));
}

const isMerged = (row: Row, source: string, target: string): boolean =>
  row.conv === source ? row.merged_into === target : sourcesOf(row).includes(source);

/** Keeps each draft with the customer for whom it was written, whoever undoes a merge of the open conversation. */
export function useMergedDrafts(row: Row): void {
  const live = useLive();
  const { conv } = row;
  const sources = sourcesOf(row).join();
  const before = useRef(row);
  useLayoutEffect(() => {
    const undone = before.current.conv === conv && sourcesOf(before.current).some((s) => !sources.includes(s));
    before.current = row;
    if (undone) leaveReply();
  });
  useEffect(() => {
    if (sources === '') return undefined;
    const answered = () => {
      const source = answeredSource(live.thread(conv).events, conv);
      return source && sources.includes(source) ? source : undefined;
    };
    return live.drafts.onBegin(conv, answered, sources.split(','));
  }, [live, conv, sources]);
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
  }, [live, conv, sources, row.merged_into]);
}
