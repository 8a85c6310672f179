import type { AnswerOf } from '@parley/client';
import { sortedByName } from '../format/names';
import type { Live } from '../session/live';
import type { SavedView } from '../session/store';
import { OF_LIST } from './buckets';

const inOrder = (saved: AnswerOf<'views'>) => ({ ...saved, views: sortedByName(saved.views) });

/** Loads the views and the columns, for a page that needs a change before the subscription brings it. */
export async function readViews(live: Pick<Live, 'connection' | 'store'>): Promise<void> {
  live.store.set({ saved: inOrder(await live.connection.call('views', {})) });
}

/**
 * Whether a view would look like another one in the side bar. self: the view that is changed, which may keep its name.
 */
export function nameTaken(views: readonly SavedView[], name: string, self: string | undefined): boolean {
  const same = views.filter((v) => v.name.toLowerCase() === name.trim().toLowerCase());
  return same.length > 0 && !same.some((v) => v.view === self);
}

/** Keeps the views and the columns current until the returned function is called. */
export function followViews({ subscriptions, store }: Pick<Live, 'subscriptions' | 'store'>): () => void {
  return subscriptions.subscribe('views', {}, ({ value }) => value && store.set({ saved: inOrder(value) })).close;
}

/** What a view keeps of an address, with the columns that the list has. */
export function keptOf(search: URLSearchParams, columns: readonly string[]): string {
  const kept = new URLSearchParams();
  for (const name of OF_LIST) if (name !== 'view' && search.has(name)) kept.set(name, search.get(name)!);
  kept.set('columns', columns.join());
  return kept.toString();
}
