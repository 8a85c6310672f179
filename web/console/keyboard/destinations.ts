import type { SendCommand } from '@parley/client';
import { type Key, loadNamespace } from '../i18n';
import { t } from '../lists/locales';
import { type Key as MeKey, t as me } from '../me/locales';
import { opens, SETTINGS_PAGES, type SupervisorPage } from '../session/role';
import { list } from './locales';
import type { Destination } from './paletteSearch';
import { TERMS } from './terms';

/** The pages outside of the settings, each with the command that opens it, if there is one. */
const PAGES: readonly [path: string, name: Key, icon: string, command?: string, needs?: SupervisorPage][] = [
  ['/all', 'allConversations', 'list', 'goAll'],
  ['/contacts', 'customers', 'user'],
  ['/home', 'waitsForYou', 'clock'],
  ['/me', 'mySettings', 'settings', 'goMe'],
  ['/wall', 'wall', 'wall', 'goWall', '/wall'],
  ['/reports', 'reports', 'chart', 'goReports', '/reports'],
];

/** The sections of the personal settings, by the id of their heading. */
const PERSONAL: Record<string, MeKey> = {
  account: 'account',
  look: 'look',
  writing: 'writing',
  alerts: 'soundAndNotes',
  'keys-h': 'keyboardShortcuts',
};

/** Returns the pages, reports and settings that the agent may open, each with the other terms for it. */
export async function destinations(call: SendCommand, self: string): Promise<Destination[]> {
  const [, reports, settings] = await Promise.all([
    loadNamespace('me'),
    opens('/reports') ? loadNamespace('reports', import('./reportDestinations')) : undefined,
    SETTINGS_PAGES.some(opens) ? loadNamespace('settings', import('./settingDestinations')) : undefined,
  ]);
  const all: Destination[] = [
    ...PAGES.filter(([, , , , needs]) => !needs || opens(needs)).map(([path, name, icon, command]) => ({
      id: path,
      group: t('goTo'),
      name: t(name),
      icon,
      path,
      command,
    })),
    ...(settings?.settingPages() ?? []),
    ...Object.entries(PERSONAL).map(([section, name]) => ({
      id: `/me#${section}`,
      group: t('goTo'),
      name: me(name),
      hint: t('mySettings'),
      icon: 'user',
      path: `/me#${section}`,
    })),
    ...(settings?.settingFields(call, self) ?? []),
    ...(reports?.reportDestinations() ?? []),
  ];
  const local = list('localTerms');
  return all.map((one) => ({
    ...one,
    terms: [TERMS[one.id], local[one.id]].flatMap((terms) => terms?.split(', ') ?? []),
  }));
}
