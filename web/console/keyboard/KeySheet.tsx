import { Link } from 'react-router';
import { type Key, t } from '../lists/locales';
import { useLive } from '../session/context';
import { Icon } from '../ui/Icon';
import { Keys, MAC } from '../ui/Keys';
import { Sheet } from '../ui/Sheet';
import { COMMANDS, type Group } from './commands';
import { usePrefs } from './KeyListener';
import { caps } from './keymap';

const GROUPS: readonly [Group, Key][] = [
  ['offer', 'offers'],
  ['conversation', 'conversation'],
  ['write', 'writing'],
  ['list', 'list'],
  ['go', 'goTo'],
  ['page', 'everywhere'],
];

/** Keys that belong to a text field or the browser and cannot be changed; they are listed with the others. */
const BUILT_IN: readonly { name: Key; key: string; group: Group }[] = [
  { name: 'send', key: 'Mod+Enter', group: 'write' },
  { name: 'keyLastOwn', key: 'Up', group: 'write' },
  { name: 'keyCopy', key: 'C', group: 'write' },
  { name: 'keyScroll', key: 'PgUp', group: 'write' },
  { name: 'keyEmoji', key: ':', group: 'write' },
  { name: 'cannedResponses', key: '/', group: 'write' },
  { name: 'keyOpen', key: 'Enter', group: 'list' },
  { name: 'keyPresence', key: '1–9', group: 'page' },
];

/** The list of all keyboard shortcuts with their current keys, opened with `?`. */
export function KeySheet({ close }: { close: () => void }) {
  const { keymap } = useLive();
  const prefs = usePrefs();
  return (
    <Sheet label={t('keyboardShortcuts')} close={close} wide>
      <div className="row" style={{ marginBottom: 4 }}>
        <h2 className="grow">{t('keyboardShortcuts')}</h2>
        <Link className="btn sm" to="/me#keys" onClick={close}>
          {t('changeKeys')}
        </Link>
        <button type="button" className="ib sm" aria-label={t('close')} onClick={close}>
          <Icon name="x" />
        </button>
      </div>
      <p className="meta" style={{ marginBottom: 12 }}>
        {prefs.letters ? t('singleKeysOn') : t('singleKeysOff')}
      </p>
      <div className="keygrid">
        {GROUPS.map(([group, title]) => (
          <section key={group}>
            <h3 className="over">{t(title)}</h3>
            <dl className="keylist">
              {COMMANDS.filter((c) => c.group === group && keymap.keyOf(c.id) !== '').map((c) => (
                <Row key={c.id} name={t(c.name)} keys={caps(keymap.keyOf(c.id), MAC)} />
              ))}
              {BUILT_IN.filter((b) => b.group === group).map((b) => (
                <Row key={b.name} name={t(b.name)} keys={caps(b.key, MAC)} />
              ))}
            </dl>
          </section>
        ))}
      </div>
    </Sheet>
  );
}

function Row({ name, keys }: { name: string; keys: string[] }) {
  return (
    <>
      <dt>{name}</dt>
      <dd>
        <Keys keys={keys} spoken />
      </dd>
    </>
  );
}
