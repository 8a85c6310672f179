import type { Connection, Event } from '@parley/client';
import type { Notifier } from '../notifications/notifier';
import type { Bell } from '../notifications/sound';
import type { Me } from '../session/me';
import type { PrefStore } from '../session/prefs';
import type { Store } from '../session/store';
import { ofEvent, ofMe } from './offerActions';
import { type OfferAction, reduceOffers } from './offerCards';

interface Deps {
  /** The id of the agent. */
  self: string;
  store: Store;
  connection: Connection;
  notifier: Notifier;
  bell: Bell;
  prefs: PrefStore;
}

/** OfferTracker keeps the cards of the agent's offers in the store up to date, and rings while one is open. */
export class OfferTracker {
  /** The conversations that this agent was offered and has not accepted. */
  readonly unaccepted = new Set<string>();
  readonly #deps: Deps;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  dispatch(action: OfferAction): void {
    const { store } = this.#deps;
    if (action.type === 'appear') this.unaccepted.add(action.conv);
    const offers = reduceOffers(store.state.offers as never, action);
    if (offers === store.state.offers) return;
    store.set({ offers });
    this.#ring();
  }

  onEvent(event: Event): void {
    const { self, store, connection } = this.#deps;
    const { me, rows } = store.state;
    const action = ofEvent(event, self, me?.misses ?? 0, connection.now(), rows.get(event.conv));
    if (action) this.dispatch(action);
  }

  onMe(me: Me, before: Me | null): void {
    const { store, connection } = this.#deps;
    for (const action of ofMe(me, before, store.state.offers, connection.now())) this.dispatch(action);
  }

  /** Ends the cards and the ringing whose time is over. */
  expire(now: number): void {
    this.dispatch({ type: 'sweep', now });
    this.#ring();
  }

  /** Updates the ringing, and records whether the browser blocks a sound that the agent wants. */
  #ring(): void {
    const { store, connection, notifier, bell, prefs } = this.#deps;
    const { offers, rows, silenced } = store.state;
    notifier.offers(offers, rows, connection.now());
    const { sound, volume } = prefs.value;
    const blocked = sound.offer && volume > 0 && bell.blocked && offers.some((c) => c.state === 'open');
    if (blocked !== silenced) store.set({ silenced: blocked });
  }
}
