import type { AnswerOf, BodyOf, CommandName } from '@parley/client';
import type { Result, SubscribeOptions, Subscription, Subscriptions } from './subscriptions';

/** Half of the subscriptions that a connection may have. The rest of the page needs some too. */
export const PAGES_MOST = 50;

interface Options<Page> extends Omit<SubscribeOptions, 'fields'> {
  /** The number of pages that are wanted. */
  count: number;
  /** Returns the field `after` of the following page, if there is one. */
  next: (page: Page) => string | undefined;
  /** For reads that search a bounded part for each page. Empty pages do not count, and only the first stays current. */
  isEmpty?: (page: Page) => boolean;
}

/**
 * Subscribes to the first pages of a read. When the end of a page moves, the following pages are read from there, and
 * listener is called once they have arrived. With an error it gets the pages before the refused one.
 */
export function subscribePages<C extends CommandName>(
  subscriptions: Pick<Subscriptions, 'subscribe'>,
  cmd: C,
  body: BodyOf<C>,
  listener: (result: Result<AnswerOf<C>[]>) => void,
  { count, next, isEmpty, ...options }: Options<AnswerOf<C>>,
): Subscription {
  const pages: { after: string | undefined; result: Result<unknown>; subscription: Subscription }[] = [];
  const counts = ({ result: { value } }: (typeof pages)[number]) => !(value && isEmpty?.(value as AnswerOf<C>));
  const closeFrom = (index: number) => {
    for (const page of pages.splice(index)) page.subscription.close();
  };
  const open = (after?: string) => {
    const index = pages.length;
    const receive = (result: Result<unknown>) => {
      pages[index]!.result = result;
      if (index > 0 && !counts(pages[index]!)) pages[index]!.subscription.close();
      const wantsMore = pages.slice(0, index + 1).filter(counts).length < Math.min(count, PAGES_MOST);
      const cursor = result.value && wantsMore ? next(result.value as AnswerOf<C>) : undefined;
      if (cursor !== pages[index + 1]?.after) {
        closeFrom(index + 1);
        if (cursor !== undefined) open(cursor);
      }
      const error = pages.find((page) => page.result.error)?.result.error;
      const values = pages.flatMap((page) => page.result.value ?? []) as AnswerOf<C>[];
      if (error || values.length === pages.length) listener({ value: values.length > 0 ? values : undefined, error });
    };
    pages.push({ after, result: {}, subscription: subscriptions.subscribe(cmd, { ...body, after }, receive, options) });
  };
  open();
  return {
    close: () => closeFrom(0),
    refresh() {
      for (const page of pages) page.subscription.refresh();
    },
  };
}
