import { allowsAdministrator, allowsSupervisor, opens, SETTINGS_PAGES } from '../session/role';
import { SETTINGS } from './gen/settings';
import type { Key as Text } from './locales';
import { idOf, type Key, type Kind, kindOf } from './model/config';

/** The addresses of the lists of rules and of service level policies. */
export const RULE_PAGES = { rule: '/settings/rules', policy: '/settings/service-levels' } as const;

/** The pages of the settings, as listed in the navigation. */
export const PLACES = [
  {
    group: 'centre',
    pages: [
      { path: '/settings/centre', name: 'centreAndBreaks', kinds: ['settings'] as Kind[] },
      { path: '/settings/sign-in', name: 'signInPage', kinds: [] as Kind[] },
      { path: '/settings/audit', name: 'auditLog', kinds: [] as Kind[] },
    ],
  },
  {
    group: 'entryGroup',
    pages: [
      { path: '/settings/inboxes', name: 'inboxesAndWidget', kinds: ['inbox'] as Kind[] },
      { path: '/settings/articles', name: 'articles', kinds: [] as Kind[] },
      { path: '/settings/canned', name: 'cannedPage', kinds: [] as Kind[] },
    ],
  },
  {
    group: 'workGroup',
    pages: [
      { path: '/settings/queues', name: 'queues', kinds: ['queue', 'pool'] as Kind[] },
      { path: '/settings/members', name: 'agentsInQueues', kinds: [] as Kind[] },
      { path: '/settings/labels', name: 'labelsAndAttributes', kinds: ['label', 'attribute'] as Kind[] },
      { path: RULE_PAGES.rule, name: 'rulesPage', kinds: [] as Kind[] },
      { path: RULE_PAGES.policy, name: 'serviceLevelsPage', kinds: [] as Kind[] },
    ],
  },
  {
    group: 'peopleGroup',
    pages: [
      { path: '/settings/agents', name: 'agents', kinds: ['agent'] as Kind[] },
      { path: '/settings/teams', name: 'teams', kinds: ['team'] as Kind[] },
      { path: '/settings/roles', name: 'roles', kinds: ['role'] as Kind[] },
      { path: '/settings/skills', name: 'skillsPage', kinds: [] as Kind[] },
    ],
  },
  {
    group: 'moderationGroup',
    pages: [
      { path: '/set-aside', name: 'setAsideMail', kinds: [] as Kind[] },
      { path: '/bans', name: 'bans', kinds: [] as Kind[] },
      { path: '/erasures', name: 'erasures', kinds: [] as Kind[] },
    ],
  },
  {
    group: 'integrationsGroup',
    pages: [
      { path: '/settings/api-keys', name: 'apiKeys', kinds: [] as Kind[] },
      { path: '/settings/bots', name: 'botsPage', kinds: [] as Kind[] },
      { path: '/settings/panels', name: 'panelsPage', kinds: [] as Kind[] },
      { path: '/settings/webhooks', name: 'webhooksPage', kinds: [] as Kind[] },
    ],
  },
] as const;

/** The pages that supervisors can open. */
const OF_SUPERVISORS: readonly string[] = [
  '/settings/articles',
  '/settings/canned',
  '/settings/queues',
  '/settings/members',
  RULE_PAGES.rule,
  RULE_PAGES.policy,
];

/** The permission that a page needs, if that is not config.edit. */
const PERMISSIONS: Record<string, string> = {
  audit: 'audit.read',
  articles: 'article.edit',
  queues: 'queue.manage',
  members: 'queue.manage',
  agents: 'agent.manage',
  teams: 'agent.manage',
  roles: 'agent.manage',
  skills: 'agent.manage',
  canned: 'canned_response.edit',
  rules: 'report.read',
  'service-levels': 'report.read',
  'api-keys': 'api_key.manage',
  'sign-in': 'sign_in.manage',
  bots: 'integration.manage',
  panels: 'integration.manage',
  webhooks: 'integration.manage',
};

/** Reports whether the agent can use the page of the settings to which an address belongs. */
export function mayOpen(path: string): boolean {
  const own = SETTINGS_PAGES.find((page) => page === path && page !== '/settings');
  if (own) return opens(own);
  if (path === '/settings/articles/meaning') return allowsAdministrator('integration.manage');
  const page = path.split('/')[2] ?? '';
  const permission = PERMISSIONS[page] ?? 'config.edit';
  return OF_SUPERVISORS.includes(`/settings/${page}`) ? allowsSupervisor(permission) : allowsAdministrator(permission);
}

/** Returns the page to which an agent is sent who cannot use the requested one. */
export const firstPage = (): string =>
  ['/settings/queues', ...PLACES.flatMap(({ pages }) => pages.map((p): string => p.path))].find(mayOpen) ?? '/work';

export type Tab = 'look' | 'proactive' | 'form' | 'work' | 'privacy' | 'mail' | 'channel' | 'install';

const tab = (name: Tab, title: Text) => ({
  tab: name,
  name: title,
  fields: SETTINGS.inbox.filter((s) => s.section === name).map((s) => s.name),
});

export const TABS: readonly { tab: Tab; name: Text; fields: readonly string[] }[] = [
  tab('look', 'tabLook'),
  tab('proactive', 'tabProactive'),
  tab('form', 'tabForm'),
  tab('work', 'workGroup'),
  tab('privacy', 'tabPrivacy'),
  tab('mail', 'tabMail'),
  tab('channel', 'tabChannel'),
  tab('install', 'install'),
];

/** Returns the address of the page on which a field of an object is edited. */
export function pathOf(key: Key, name = ''): string {
  const id = idOf(key);
  switch (kindOf(key)) {
    case 'settings':
      return '/settings/centre';
    case 'inbox':
      return `/settings/inboxes/${id}/${TABS.find((t) => t.fields.includes(name))?.tab ?? 'look'}`;
    case 'agent':
      return `/settings/agents/${id}`;
    case 'team':
      return `/settings/teams/${id}`;
    case 'role':
      return `/settings/roles/${id}`;
    case 'label':
    case 'attribute':
      return `/settings/labels/${id}`;
    case 'queue':
      return `/settings/queues/${id}`;
    default:
      return '/settings/queues';
  }
}

/** Returns the element id of a field, for its label and for focusing it. */
export function fieldId(key: Key, name: string): string {
  return `f-${key.replace(' ', '-')}-${name}`;
}
