import type { Role, Store } from '@parley/client';
import type { components } from '../../client/gen/api';
import { ask } from './rest';

/** The agent who is signed in on this device. */
export interface Session {
  token: string;
  agent: { id: string; name: string; role: Role };
  /** As the server has reported it last. */
  customRole?: components['schemas']['OwnRole'];
  /** Present from opening an invitation until the account is set up. */
  invitation?: components['schemas']['AccountInvitation'];
}

const NAME = 'parley.session';

export function restore(store: Store): Session | null {
  try {
    const s = JSON.parse(store.get(NAME) ?? 'null') as Session | null;
    return typeof s?.token === 'string' && typeof s.agent?.id === 'string' ? s : null;
  } catch {
    return null;
  }
}

export function keep(store: Store, session: Session | null): void {
  if (session) store.set(NAME, JSON.stringify(session));
  else store.remove(NAME);
}

/** Errors: Refusal. */
export function signIn(login: string, password: string): Promise<Session> {
  return ask('login', { login, password });
}

/** A one-time link works once. Errors: Refusal. */
export function redeem(link: string): Promise<Session> {
  return ask('redeem', { link });
}

/** The secret of a link is in the fragment `#link=…`, which is never sent to a server. */
export function linkOf(hash: string): string | null {
  return new URLSearchParams(hash.replace(/^#/, '')).get('link');
}

/** Whether a link is for the agent of a session. A link begins with the digits of its agent's id. */
export function isLinkOf(session: Session, link: string): boolean {
  return link.startsWith(session.agent.id.replace('agt_', 'link_'));
}

/** The first page of an agent. */
export function home(role: Role): string {
  if (role === 'administrator') return '/settings';
  return role === 'supervisor' ? '/wall' : '/work';
}
