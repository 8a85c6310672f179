import type { Conv, Event, FileRef, Row } from './wire';

/**
 * Applies one event to a view of its conversation. An event that the view already includes has no effect. The server
 * sends the changed fields in `set`. Events that it reads from the log have none, and the whole view follows them.
 */
export function take<V extends Row | Conv>(view: V, event: Event): V {
  if (event.seq <= view.seq) return view;
  const next: Record<string, unknown> = { ...view, ...event.set, seq: event.seq };
  for (const name in next) if (next[name] == null) delete next[name];
  return next as unknown as V;
}

/** Whether nobody has to answer any more, unless the customer writes again. */
export function ended({ status }: Pick<Conv, 'status'>): boolean {
  return status === 'resolved' || status === 'closed';
}

/** The text in a list for a message that has only files. */
export function lineText(text: string, files?: FileRef[]): string {
  if (text !== '' || !files?.length) return text;
  return files.length === 1 ? files[0]!.name : `${files.length} files`;
}
