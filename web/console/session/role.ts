import type { Session } from './session';

// The server enforces roles. These functions only keep the console from offering what it would refuse. They need no
// subscription, because the pages are mounted again when a role changes.

let current: Session | undefined;

export function applyRole(session: Session): void {
  current = session;
}

/** Reports whether a custom role has one of the permissions. It is true for an agent without such a role. */
export function allows(...permissions: string[]): boolean {
  const role = current?.customRole;
  return !role || permissions.some((p) => role.permissions.includes(p));
}

/** `allows` for what also needs the role supervisor or administrator. */
export const allowsSupervisor = (...permissions: string[]): boolean =>
  current?.agent.role !== 'agent' && allows(...permissions);

/** `allows` for what also needs the role administrator. */
export const allowsAdministrator = (...permissions: string[]): boolean =>
  current?.agent.role === 'administrator' && allows(...permissions);

/** Reports whether the server replaces the contact details of customers by a placeholder. */
export const masksContacts = (): boolean => current?.customRole?.mask_contacts === true;

/** Reports whether the agent sees neither the own queues nor the other conversations of a customer. */
export const hidesQueues = (): boolean => ['own', 'team'].includes(current?.customRole?.scope ?? '');

/** The pages of supervisors, with the permissions of which each needs one. */
const PAGES = {
  '/wall': ['report.read'],
  '/reports': ['report.read'],
  '/bans': ['ban.manage'],
  '/set-aside': ['set_aside.manage'],
  '/erasures': ['conversation.erase', 'contact.erase'],
  '/settings': [
    'config.edit',
    'agent.manage',
    'queue.manage',
    'article.edit',
    'report.read',
    'audit.read',
    'api_key.manage',
    'integration.manage',
  ],
};

export type SupervisorPage = keyof typeof PAGES;

export const opens = (page: SupervisorPage): boolean => allowsSupervisor(...PAGES[page]);

/** The addresses under which the pages of the settings are. */
export const SETTINGS_PAGES = ['/settings', '/set-aside', '/bans', '/erasures'] as const;

/** The commands of `../keyboard/commands.ts` that need each permission. */
const COMMANDS = Object.entries({
  'conversation.reply': ['reply', 'take', 'takeOver', 'sendMail', 'sendResolve'],
  'conversation.note': ['note'],
  'conversation.resolve': [
    'resolve',
    'resolveFor',
    'sendResolve',
    'reopen',
    'pending',
    'hold',
    'snooze',
    'mute',
    'unmute',
    'toBot',
    'merge',
  ],
  'conversation.label': ['label'],
  'conversation.assign': ['assign', 'transfer', 'invite', 'takeOver', 'unassign'],
  'conversation.create': ['ticket'],
  'conversation.erase': ['erase'],
  'contact.ban': ['ban'],
});

export const allowsCommand = (id: string): boolean =>
  COMMANDS.every(([permission, ids]) => allows(permission) || !ids.includes(id));
