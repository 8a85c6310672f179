import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { useLocation } from 'react-router';
import type { Locale } from '../../kit/locale';
import { changeLocale, LANGUAGES } from '../i18n';
import { COMMANDS } from '../keyboard/commands';
import { usePrefs } from '../keyboard/KeyListener';
import { caps, stroke } from '../keyboard/keymap';
import { permission } from '../notifications/desktop';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import type { Density, Kind, Prefs } from '../session/prefs';
import { setColorScheme, useChosenColorScheme } from '../ui/colorScheme';
import { Icon } from '../ui/Icon';
import { Keys, MAC } from '../ui/Keys';
import { Account } from './Account';
import { type Key, t } from './locales';
import { Setting } from './Setting';

/**
 * Personal settings: appearance, writing, sound, notifications, shortcuts and account. They take effect immediately
 * and are stored on this device.
 */
export function MePage({ leave }: { leave: (why: string) => void }) {
  const { hash } = useLocation();
  useEffect(() => {
    if (hash.length > 1) document.getElementById(hash.slice(1))?.scrollIntoView();
  }, [hash]);
  return (
    <>
      <div className="top">
        <h1 className="grow">{t('mySettings')}</h1>
      </div>
      <div className="page" role="region" aria-label={t('settings')} tabIndex={0}>
        <Account leave={leave} />
        <Look />
        <Writing />
        <Alerts />
        <KeySettings />
      </div>
    </>
  );
}

function Choice<T extends string>({
  label,
  value,
  options,
  set,
}: {
  label: string;
  value: T;
  options: readonly (readonly [T, string])[];
  set: (value: T) => void;
}) {
  return (
    <div className="seg" role="group" aria-label={label}>
      {options.map(([v, name]) => (
        <button key={v} type="button" aria-pressed={value === v} onClick={() => set(v)}>
          {name}
        </button>
      ))}
    </div>
  );
}

function Switch({
  label,
  on,
  set,
  disabled = false,
}: {
  label: string;
  on: boolean;
  set: (on: boolean) => void;
  disabled?: boolean;
}) {
  return (
    <input
      type="checkbox"
      role="switch"
      className="sw"
      aria-label={label}
      checked={on}
      disabled={disabled}
      onChange={(e) => set(e.target.checked)}
    />
  );
}

const DENSITIES: readonly (readonly [Density, Key])[] = [
  ['compact', 'compact'],
  ['default', 'normal'],
  ['comfortable', 'roomy'],
];

function Look() {
  const { prefs } = useLive();
  const { density } = usePrefs();
  const colorScheme = useChosenColorScheme();
  return (
    <section className="card" aria-labelledby="look">
      <h2 id="look">{t('look')}</h2>
      <Setting name={t('colours')}>
        <Choice
          label={t('colours')}
          value={colorScheme}
          options={
            [
              ['auto', t('asDevice')],
              ['light', t('light')],
              ['dark', t('dark')],
            ] as const
          }
          set={setColorScheme}
        />
      </Setting>
      <Language />
      <Setting name={t('rowHeight')}>
        <Choice
          label={t('rowHeight')}
          value={density}
          options={DENSITIES.map(([id, name]) => [id, t(name)] as const)}
          set={(d) => prefs.set({ density: d })}
        />
      </Setting>
    </section>
  );
}

/** Chooses the language. The page is reloaded, so that no text remains in the old language. */
function Language() {
  const { prefs } = useLive();
  const { language } = usePrefs();
  const set = (next: Locale | '') => {
    prefs.set({ language: next });
    void changeLocale(next).then(() => location.reload());
  };
  return (
    <Setting name={t('language')}>
      <select
        className="in"
        aria-label={t('language')}
        value={language}
        onChange={(e) => set(e.target.value as Locale | '')}
      >
        <option value="">{t('asBrowser')}</option>
        {Object.entries(LANGUAGES).map(([id, name]) => (
          <option key={id} value={id} lang={id}>
            {name}
          </option>
        ))}
      </select>
    </Setting>
  );
}

function Writing() {
  const { prefs } = useLive();
  const { enterSends } = usePrefs();
  const mod = caps('Mod+X', MAC)[0]!;
  return (
    <section className="card" aria-labelledby="writing">
      <h2 id="writing">{t('writing')}</h2>
      <Setting name={t('enterSends')} means={enterSends ? t('shiftBreaks') : t('enterBreaks', { key: mod })}>
        <Switch label={t('enterSends')} on={enterSends} set={(on) => prefs.set({ enterSends: on })} />
      </Setting>
    </section>
  );
}

const WHAT: Record<Kind, { name: Key; means: Key }> = {
  offer: { name: 'offers', means: 'offerSound' },
  message: { name: 'myMessages', means: 'messageSound' },
  queue: { name: 'newInQueue', means: 'queueSound' },
};

function Alerts() {
  const live = useLive();
  const { bell, prefs } = live;
  const p = usePrefs();
  const [blocked, setBlocked] = useState(bell.blocked);
  const turn = (what: 'sound' | 'inFront' | 'desktop', kind: Kind) => (on: boolean) => {
    prefs.set({ [what]: { ...p[what], [kind]: on } } as Partial<Prefs>);
    if (what === 'desktop' && p.push) live.syncPush().catch(() => {}); // repeated at the next sign-in
  };
  const test = async () => {
    await bell.wake();
    bell.volume = p.volume / 100;
    bell.chime();
    setBlocked(bell.blocked);
  };
  return (
    <section className="card" aria-labelledby="alerts">
      <h2 id="alerts">{t('soundAndNotes')}</h2>
      <Setting name={t('volume')} means={blocked ? t('soundBlocked') : t('oneTabSounds')}>
        <input
          type="range"
          min={0}
          max={100}
          step={5}
          value={p.volume}
          aria-label={t('volume')}
          style={{ '--v': `${p.volume}%` } as React.CSSProperties}
          onChange={(e) => prefs.set({ volume: Number(e.target.value) })}
        />
        <span className="num meta" style={{ width: 36, textAlign: 'end' }}>
          {p.volume} %
        </span>
        <button type="button" className="btn sm" disabled={p.volume === 0} onClick={() => void test()}>
          {t('testSound')}
        </button>
      </Setting>
      <Allow />
      <table className="tbl switches">
        <thead>
          <tr>
            <th>{t('tellsMeOf')}</th>
            <th>{t('sound')}</th>
            <th>{t('alsoInFront')}</th>
            <th>{t('onDesktop')}</th>
          </tr>
        </thead>
        <tbody>
          {(Object.keys(WHAT) as Kind[]).map((kind) => (
            <tr key={kind}>
              <th scope="row">
                {t(WHAT[kind].name)}
                <span className="meta means">{t(WHAT[kind].means)}</span>
              </th>
              <td data-of={t('sound')}>
                <Switch label={`${t('sound')}: ${t(WHAT[kind].name)}`} on={p.sound[kind]} set={turn('sound', kind)} />
              </td>
              <td data-of={t('alsoInFront')}>
                <Switch
                  label={`${t('alsoInFront')}: ${t(WHAT[kind].name)}`}
                  on={p.inFront[kind] && p.sound[kind]}
                  disabled={!p.sound[kind]}
                  set={turn('inFront', kind)}
                />
              </td>
              <td data-of={t('onDesktop')}>
                <Switch
                  label={`${t('onDesktop')}: ${t(WHAT[kind].name)}`}
                  on={p.desktop[kind]}
                  set={turn('desktop', kind)}
                />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {live.session.agent.role !== 'agent' && (
        <>
          <Setting name={t('badRatingsAtOnce')} means={t('badRatingsMean')}>
            <Switch label={t('badRatingsAtOnce')} on={p.badRatings} set={(badRatings) => prefs.set({ badRatings })} />
          </Setting>
          <Setting name={t('notifyThresholds')} means={t('notifyThresholdsMeans')}>
            <Switch label={t('notifyThresholds')} on={p.thresholds} set={(thresholds) => prefs.set({ thresholds })} />
          </Setting>
        </>
      )}
    </section>
  );
}

/** Asks for permission to show notifications, only when the button is pressed and never on load. */
function Allow() {
  const { desktop } = useLive();
  const [state, setState] = useState(permission);
  const means = {
    granted: t('notesGranted'),
    denied: t('notesDenied'),
    default: t('notesDefault'),
    none: /iPhone|iPad/.test(navigator.userAgent) ? t('notesHomeScreen') : t('notesNone'),
  }[state];
  return (
    <>
      <Setting name={t('notifications')} means={means}>
        {state === 'default' && (
          <button type="button" className="btn sm" onClick={() => void desktop.ask().then(setState)}>
            {t('allowNotes')}
          </button>
        )}
        {state === 'granted' && (
          <span className="meta row" style={{ gap: 4 }}>
            <Icon name="check" className="sm t-ok" />
            {t('allowed')}
          </span>
        )}
      </Setting>
      {state === 'granted' && 'PushManager' in window && <WhileClosed />}
    </>
  );
}

/**
 * Notifications through the browser's push service. The switch stays on only if the server has accepted the
 * subscription.
 */
function WhileClosed() {
  const live = useLive();
  const { push } = usePrefs();
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState('');
  const turn = async (on: boolean) => {
    setBusy(true);
    setProblem('');
    live.prefs.set({ push: on });
    try {
      await live.syncPush();
    } catch (error) {
      live.prefs.set({ push: false });
      setProblem(errorText(error));
    }
    setBusy(false);
  };
  const means =
    problem === '' ? (
      t('closedMeansPush')
    ) : (
      <span className="t-bad" role="alert">
        {problem}
      </span>
    );
  return (
    <Setting name={t('alsoClosed')} means={means}>
      <Switch label={t('notesClosed')} on={push} disabled={busy} set={(on) => void turn(on)} />
    </Setting>
  );
}

function KeySettings() {
  const { prefs } = useLive();
  const { letters, keys } = usePrefs();
  return (
    <section className="card" id="keys" aria-labelledby="keys-h">
      <h2 id="keys-h">{t('keyboardShortcuts')}</h2>
      <Setting name={t('singleKeys')} means={t('singleKeysMeans')}>
        <Switch label={t('singleKeys')} on={letters} set={(on) => prefs.set({ letters: on })} />
      </Setting>
      <ul className="remap">
        {COMMANDS.filter((c) => !c.fixed).map((c) => (
          <KeyRow key={c.id} id={c.id} name={t(c.name)} />
        ))}
      </ul>
      {Object.keys(keys).length > 0 && (
        <button type="button" className="btn sm" onClick={() => prefs.set({ keys: {} })}>
          {t('resetKeys')}
        </button>
      )}
    </section>
  );
}

/**
 * One command with its shortcut. After a click on Change, the next key press becomes the new shortcut. The button
 * focuses itself, because Safari does not focus a button that is clicked.
 */
function KeyRow({ id, name }: { id: string; name: string }) {
  const { keymap, prefs } = useLive();
  const { keys } = usePrefs();
  const [waits, setWaits] = useState(false);
  const [problem, setProblem] = useState('');
  const button = useRef<HTMLButtonElement>(null);
  const own = keys[id] !== undefined;
  const put = (key: string | undefined) => {
    const next = { ...keys };
    if (key === undefined) delete next[id];
    else next[id] = key;
    prefs.set({ keys: next });
    setWaits(false);
    setProblem('');
  };
  const press = (e: KeyboardEvent) => {
    if (!waits || e.key === 'Tab') return;
    e.preventDefault();
    e.stopPropagation();
    if (e.key === 'Escape') return void (setWaits(false), setProblem(''));
    if (e.key === 'Backspace' || e.key === 'Delete') return put('');
    const key = stroke(e.nativeEvent, MAC);
    if (key === null) return;
    const why = keymap.refusal(id, key);
    if (why !== '') return setProblem(why);
    put(key);
  };
  const at = keymap.keyOf(id);
  return (
    <li>
      <span className="grow">
        {name}
        {problem !== '' && (
          <span className="meta means t-bad" role="alert">
            {problem}
          </span>
        )}
      </span>
      {own && (
        <button type="button" className="link meta" onClick={() => put(undefined)}>
          {t('resetKey')}
        </button>
      )}
      <button
        ref={button}
        type="button"
        className="btn sm"
        aria-label={
          waits
            ? t('pressKeyFor', { name })
            : t('keyOfCommand', { name, key: at === '' ? t('noKey') : caps(at, MAC).join(' ') })
        }
        onMouseDown={(e) => e.preventDefault()}
        onClick={() => (button.current?.focus(), setWaits(!waits))}
        onKeyDown={press}
        onBlur={() => (setWaits(false), setProblem(''))}
      >
        {waits ? t('pressKey') : at === '' ? <span className="meta">{t('noKey')}</span> : <Keys keys={caps(at, MAC)} />}
      </button>
    </li>
  );
}
