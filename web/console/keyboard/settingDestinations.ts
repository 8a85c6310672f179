import type { SendCommand } from '@parley/client';
import { t as lists } from '../lists/locales';
import { type Key as Text, t } from '../settings/locales';
import { activeInboxes, type Config, type Key, keyOf, type Kind } from '../settings/model/config';
import { fieldsOf } from '../settings/model/fields';
import { managed } from '../settings/model/members';
import { mayOpen, pathOf, PLACES, TABS } from '../settings/paths';
import type { Destination } from './paletteSearch';

type Choice = { id: string; name: string; archived?: boolean };

/** The kinds whose settings have controls, in the order of the results: their name, and the objects to choose from. */
const KINDS: readonly [Kind, name: Text, objects?: (config: Config, self: string) => readonly Choice[] | undefined][] =
  [
    ['settings', 'centre'],
    ['queue', 'queues', managed],
    ['inbox', 'inboxes', (config) => activeInboxes(config)],
    // There may be thousands of agents, so their page is opened, which has a search.
    ['agent', 'agents'],
    ['team', 'teams', (config) => config.teams],
    ['role', 'roles', (config) => config.roles],
    ['label', 'labelsAndAttributes', (config) => config.labels],
    ['attribute', 'labelsAndAttributes', (config) => config.attributes],
  ];

const pages = () => PLACES.flatMap((place): readonly (typeof place.pages)[number][] => place.pages);

/** Returns a destination for each page of the settings that the agent may open. */
export function settingPages(): Destination[] {
  return pages()
    .filter(({ path }) => mayOpen(path))
    .map(({ path, name }) => ({
      id: path,
      group: lists('goTo'),
      name: t(name),
      hint: t('settings'),
      also: t('settings'),
      icon: 'settings',
      path,
    }));
}

/** Returns a destination for each setting that the agent may change, and for each tab of an inbox. */
export function settingFields(call: SendCommand, self: string): Destination[] {
  return KINDS.flatMap(([kind, title, objects]) => {
    const page = pages().find(({ kinds }) => kinds.includes(kind))!.path;
    if (!mayOpen(page)) return [];
    const destination = (id: string, name: string, also: string, path: (key: Key) => string): Destination => ({
      id,
      group: t('settings'),
      name,
      hint: t(title),
      also: `${t(title)} ${also}`,
      icon: 'settings',
      path: kind === 'settings' ? path(kind) : page,
      choices:
        objects &&
        (async () =>
          (objects(await call('config', { only: { agents: [self] } }), self) ?? [])
            .filter((one) => !one.archived)
            .map((one) => ({ name: one.name, path: path(keyOf(kind, one.id)) }))),
    });
    const tabs = (kind === 'inbox' ? TABS : []).map(({ tab, name }) =>
      destination(`inbox/${tab}`, t(name), '', (key) => pathOf(key).replace(/\w+$/, tab)),
    );
    const fields = fieldsOf(kind)
      .filter(({ name }) => name !== 'pool') // it is fixed once the queue is saved
      .map(({ name, label, options = {} }) => {
        const also = [name, ...Object.values(options).map((option) => option.name)].join(' ');
        return destination(`${kind}.${name}`, label, also, (key) => `${pathOf(key, name)}#${name}`);
      });
    return [...tabs, ...fields];
  });
}
