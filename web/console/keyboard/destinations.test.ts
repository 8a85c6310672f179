import { afterEach, expect, test } from 'vitest';
import { loadLocale, loadNamespace } from '../i18n';
import { METRICS } from '../reports/report';
import { applyRole } from '../session/role';
import { SETTINGS } from '../settings/gen/settings';
import { PLACES } from '../settings/paths';
import { destinations } from './destinations';
import { list } from './locales';
import { search, withDestinations } from './paletteSearch';
import { TERMS } from './terms';

await loadNamespace('keyboard');
afterEach(() => loadLocale('en'));

const config = {
  agents: [{ id: 'me', role: 'administrator' }],
  queues: [
    { id: 'a', name: 'Sales' },
    { id: 'b', name: 'Support' },
    { id: 'c', name: 'Christmas', archived: true },
  ],
};

async function palette(role: string) {
  applyRole({ agent: { role } } as never);
  const all = await destinations((async () => config) as never, 'me');
  const commands = all.flatMap(({ command, name, group }) =>
    command ? { id: `cmd:${command}`, name, group, icon: '', run: () => {} } : [],
  );
  const entries = withDestinations(commands, all, () => {});
  return { all, find: (typed: string) => search(entries, typed, []).map((e) => e.id) };
}

test.each(['en', 'de'] as const)(
  'every page, report and setting is found by its name in %s',
  async (language) => {
    await loadLocale(language);
    const { all, find } = await palette('administrator');
    const wanted = [
      ...PLACES.flatMap(({ pages }) => pages.map((page): string => page.path)),
      ...METRICS.map((metric) => `report.${metric}`),
      ...Object.entries(SETTINGS).flatMap(([kind, settings]) => settings.map((s) => `${kind}.${s.name}`)),
    ].filter((id) => !id.includes('pool'));
    const names = new Map(all.map((one) => [one.id, one.name]));
    expect(wanted.filter((id) => !find(names.get(id) ?? id).includes(id))).toEqual([]);
    expect([...Object.keys(TERMS), ...Object.keys(list('localTerms'))].filter((id) => !names.has(id))).toEqual([]);
  },
  60_000,
);

test.each(
  Object.entries({
    '/settings/rules': 'triggers, automations, auto-close',
    '/settings/canned': 'macros, saved replies',
    '/settings/service-levels': 'SLA',
    '/settings/queues': 'groups, departments',
    '/settings/inboxes': 'brands',
    '/settings/labels': 'tags, custom fields',
    '/settings/sign-in': '2FA, MFA, SSO, SAML',
    '/settings/articles': 'knowledge base, help center',
    '/settings/api-keys': 'API tokens',
    '/bans': 'blocklist',
    '/set-aside': 'spam',
    '/contacts': 'GDPR',
    'cmd:goWall': 'wallboard',
    'queue.hours': 'business hours, schedules, holiday',
    'queue.strategy': 'round robin',
    'settings.limit': 'capacity',
    'inbox.rating': 'CSAT',
  }).flatMap(([id, terms]) => terms.split(', ').map((term) => [term, id])),
)('“%s” finds %s first', async (term, id) => expect((await palette('administrator')).find(term)[0]).toBe(id));

test('the terms of other products are found in every language, beside its own', async () => {
  await loadLocale('de');
  const { find } = await palette('administrator');
  expect([find('triggers')[0], find('Auslöser')[0]]).toEqual(['/settings/rules', '/settings/rules']);
});

test('people find only what they may open', async () => {
  const ids = async (role: string) => (await palette(role)).all.map((one) => one.id);
  expect((await ids('agent')).filter((id) => !/^\/(me|home|all|contacts)/.test(id))).toEqual([]);
  const supervisor = await ids('supervisor');
  expect(supervisor).toContain('queue.hours');
  expect(supervisor.filter((id) => /^(inbox|settings)\.|webhooks/.test(id))).toEqual([]);
});

test('a setting of a queue leads to its field in each queue', async () => {
  const { all } = await palette('administrator');
  expect(await all.find((one) => one.id === 'queue.hours')!.choices!()).toEqual([
    { name: 'Sales', path: '/settings/queues/a#hours' },
    { name: 'Support', path: '/settings/queues/b#hours' },
  ]);
});
