import { useSyncExternalStore } from 'react';
import { useLive } from '../../session/context';
import type { Entry, TrayName } from './trays';

/** Returns the files attached to a message that is being written in a conversation. */
export function useTray(conv: string, mode: TrayName) {
  const { trays, drafts } = useLive();
  const all = useSyncExternalStore(trays.subscribe, () => trays.of(conv));
  const entries = all.filter((e) => e.mode === mode);
  return {
    entries,
    files: entries.flatMap((e) => (e.state === 'there' && e.file ? [e.file] : [])),
    busy: entries.some((e) => e.state === 'going'),
    add: (files: readonly File[]) => trays.add(conv, mode, files, mode === 'reply' ? drafts.fileOrigin(conv) : {}),
    again: (e: Entry) => trays.again(conv, e.id),
    remove: (e: Entry) => trays.remove(conv, e.id),
    clear: () => trays.clear(conv, mode),
  };
}
