import type { Connection, Store } from '@parley/client';
import type { Describer } from './describer';
import type { Host } from './host';

/** The name under which a description waits in the store. */
const NAME = 'about';

/**
 * Passes what the page says about its visitor to a Describer, whose script is loaded when it is first needed. open
 * returns the id of the open conversation.
 */
export function forwardDescriptions(
  host: Host,
  connection: Connection,
  store: Store,
  open: () => string | undefined,
): void {
  let loading: Promise<Describer> | undefined;
  const withDescriber = (use: (describer: Describer) => void) => {
    loading ??= import('./describer').then((m) => new m.Describer(connection, store, NAME, open));
    void loading.then(use, () => {}); // The script cannot be loaded during an outage.
  };
  const sendStored = () => store.get(NAME) && withDescriber((describer) => describer.send());
  host.on('describe', (about) => withDescriber((describer) => describer.add(about)));
  connection.on('hello', sendStored);
  connection.on('event', ({ ev }) => ev === 'started' && sendStored());
}
