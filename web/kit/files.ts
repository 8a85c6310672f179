import type { Event, FileRef } from '@parley/client';

/** Returns the messages of a conversation that were not deleted, in their order. */
export function messages(events: readonly Event[]): Extract<Event, { ev: 'message' }>[] {
  return events.filter((e) => e.ev === 'message').filter((e) => !e.body.deleted);
}

/** Returns the files of a conversation, each once. */
export function filesOf(events: readonly Event[]): FileRef[] {
  const files = messages(events).flatMap((e) => e.body.files ?? []);
  return [...new Map(files.map((file) => [file.hash, file])).values()];
}

/**
 * Reports whether a file that was uploaded at this time, and is in no message, can still be sent. The server keeps it
 * for an hour.
 */
export const stillThere = (at: number | undefined): boolean => at !== undefined && Date.now() - at < 50 * 60_000;
