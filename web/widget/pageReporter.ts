import { type Availability, type Connection, type Conv, ended, type Inbox } from '@parley/client';
import type { CustomerStatus } from '../loader/messages';
import type { Customer } from './customer';
import type { Host } from './host';
import { count } from './i18n';
import { OUTAGE_MS } from './outages';

/** The part of a session that the page may know. */
interface ChatState {
  convs: Conv[];
  unread: number;
  known: boolean;
  inbox: Inbox | null;
  customer: Customer;
}

/** PageReporter sends the state and the events of the chat to the page, for the launcher and `$parley`. */
export class PageReporter {
  #host: Host;
  #connection: Connection;
  #status: CustomerStatus = 'browsing';
  /** The availability that was last sent, as JSON. */
  #availability = '';

  constructor(host: Host, connection: Connection) {
    this.#host = host;
    this.#connection = connection;
  }

  event(type: string, data: object): void {
    this.#host.say({ parley: 'event', type, data });
  }

  /** Sends the state. afterHello is false as long as the conversations are not known. */
  state({ convs: [last], unread, known, inbox, customer }: ChatState, afterHello: boolean): void {
    const host = this.#host;
    const badge = host.mode.open ? 0 : unread;
    host.say({ parley: 'unread', count: badge, words: badge > 0 ? count('newMessages', badge) : '' });
    // The page stores this message, so it must not be a guess.
    if (afterHello) host.say({ parley: 'known', known, brand: inbox?.brand });
    const status = statusOf(last);
    host.say({
      parley: 'facts',
      facts: {
        chat: last
          ? { conversation: last.conv, number: last.number, status: last.status, agent: last.agent?.name ?? null }
          : null,
        customer: { id: customer.id || null, ...customer.identity, status },
      },
    });
    if (status === this.#status) return;
    this.#status = status;
    this.event('customer_status_changed', { status });
  }

  /** Sends whether the chat is reachable, and whether somebody answers. Short outages are not reported. */
  availability(availability: Availability | null): void {
    const connection = this.#connection;
    const { kind } = connection.state;
    const send = (available: boolean) => {
      const data = { available, ...(available && availability && { state: availability.state }) };
      const json = JSON.stringify(data);
      if (this.#availability === json) return;
      this.#availability = json;
      this.event('availability_changed', data);
    };
    if (kind === 'online') send(true);
    else if (kind === 'stopped') send(false);
    else if (kind === 'waiting') connection.env.after(OUTAGE_MS, () => !connection.online && send(false));
  }
}

/** Returns the customer's status for the page, which depends on the newest conversation. */
function statusOf(conv: Conv | undefined): CustomerStatus {
  if (!conv) return 'browsing';
  if (ended(conv)) return 'ended';
  return conv.status === 'new' ? 'queued' : 'chatting';
}
