import { t } from '../locales';
import { idOf, type Key, kindOf } from './config';
import type { SettingsEditor } from './editor';

/** Begins a queue. For the first one it also begins the pool that the agents share. */
export function beginQueue(editor: SettingsEditor, name = ''): Key {
  const { config, edits } = editor.state;
  const begun = [...edits.fresh.keys()].find((k) => kindOf(k) === 'pool');
  const pool = config?.pools[0]?.id ?? idOf(begun ?? editor.begin('pool', { name: t('everybodyPool') }));
  // With the default goal this is 80/20, the usual service level.
  return editor.begin('queue', { name, pool, service_level_ms: 20_000 });
}

/** Begins an inbox with the settings that suit most centres. */
export function beginInbox(editor: SettingsEditor, queue: string, name = ''): Key {
  return editor.begin('inbox', {
    name,
    style: 'live_return',
    queue,
    rating: true,
    remember_on_site: true,
    redact: ['card'],
  });
}
