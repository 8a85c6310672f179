import { useEffect, useRef, useState } from 'react';
import { locale } from '../i18n';
import { ROOT } from '../root';
import { useColorScheme } from '../ui/colorScheme';
import { useEditorState } from './editorContext';
import { t } from './locales';
import type { Inbox } from './model/config';
import { fieldsBefore, LABELLED } from './model/form';
import { BRAND } from './model/versions';

/** The states that the preview can show; web/widget/preview.ts simulates them in the actual frame. */
const STATES = [
  ['form', 'stateForm'],
  ['message', 'ticketForm'],
  ['waiting', 'stateWaiting'],
  ['chat', 'stateTalking'],
  ['rating', 'rating'],
  ['offline', 'stateOffline'],
  ['closed', 'statusClosed'],
] as const;

/** The distance of the launcher from the edges of the window unless the inbox sets another. */
const GAP = 24;

/** Splits an entry of the links, whose last word is the address. */
function linkOf(entry: string): { text: string; url: string } {
  const at = entry.lastIndexOf(' ');
  return { text: entry.slice(0, Math.max(at, 0)).trim() || entry, url: entry.slice(at + 1) };
}

type State = (typeof STATES)[number][0];

const SIZES = { desktop: [384, 600], phone: [390, 720] } as const;
/** Inner width of the third column. */
const ROOM = 268;

/**
 * A preview of the chat with the current content of the form; no request is sent to the server. The frame is told
 * that the chat is closed, because an open chat would take the focus from the form.
 */
export function Preview({ inbox, centre, greeting }: { inbox: Inbox; centre: string; greeting: string }) {
  const frame = useRef<HTMLIFrameElement>(null);
  const scheme = useColorScheme();
  const [state, setState] = useState<State>('form');
  const [picked, setTheme] = useState<'light' | 'dark' | null>(null);
  const theme = picked ?? scheme;
  const [phone, setPhone] = useState(false);
  const { config } = useEditorState();
  const brand = inbox.public_name || centre || inbox.name;
  const greeted = greeting.replaceAll(BRAND, () => brand);
  const look = JSON.stringify({
    parley: 'preview',
    greeting: greeted,
    inbox: {
      id: inbox.id,
      name: inbox.public_name || inbox.name,
      anonymous: inbox.anonymous === true,
      peek: inbox.peek === true,
      rating: inbox.rating === true,
      brand: inbox.brand ?? '',
      centre: brand,
      form: fieldsBefore(inbox, config?.attributes ?? []),
      ticket_form: fieldsBefore(inbox, config?.attributes ?? [], true),
      no_form: inbox.no_form,
      greeting: inbox.no_form ? greeted : undefined,
      labels: Object.fromEntries(LABELLED.map((one) => [one, inbox[`${one}_label`] || undefined])),
      topics: inbox.topics?.map((one) => one.name).filter(Boolean),
      consent: inbox.consent,
      consent_link: inbox.consent_link,
      logo: inbox.logo,
      notice: inbox.notice,
      links: inbox.links?.map(linkOf),
      mail: config?.mail?.[inbox.id]?.smtp !== undefined,
    },
    place: { left: inbox.side === 'left', x: inbox.gap_side || GAP, y: inbox.gap_below || GAP },
  });
  const tell = useRef(() => {});
  tell.current = () => {
    const to = frame.current?.contentWindow;
    to?.postMessage({ parley: 'mode', open: false, phone, theme, page: '', locale: locale() }, location.origin);
    to?.postMessage(JSON.parse(look), location.origin);
  };
  useEffect(() => {
    const hear = (e: MessageEvent) => {
      const said = (e.data as { parley?: string } | null)?.parley;
      if (e.source !== frame.current?.contentWindow || e.origin !== location.origin) return;
      if (said === 'ready') tell.current();
    };
    window.addEventListener('message', hear);
    return () => window.removeEventListener('message', hear);
  }, []);
  useEffect(() => tell.current(), [look, phone, theme]);
  const [width, height] = SIZES[phone ? 'phone' : 'desktop'];
  const scale = ROOM / width;
  return (
    <section className="card previewcard" aria-labelledby="eff-preview">
      <h2 id="eff-preview">{t('preview')}</h2>
      <select
        className="in"
        aria-label={t('stateOfChat')}
        value={state}
        onChange={(e) => setState(e.target.value as State)}
      >
        {STATES.map(([value, name]) => (
          <option key={value} value={value}>
            {t(name)}
          </option>
        ))}
      </select>
      <div className="row">
        <Pick
          label={t('previewColours')}
          value={theme}
          options={
            [
              ['light', t('previewLight')],
              ['dark', t('previewDark')],
            ] as const
          }
          set={setTheme}
        />
        <Pick
          label={t('device')}
          value={phone ? 'phone' : 'desktop'}
          options={
            [
              ['desktop', t('desktop')],
              ['phone', t('phone')],
            ] as const
          }
          set={(v) => setPhone(v === 'phone')}
        />
      </div>
      <div className={`stage ${theme}`} style={{ width: ROOM, height: Math.round(height * scale) }}>
        <iframe
          inert
          ref={frame}
          key={state}
          title={t('previewOfChat')}
          src={`${ROOT}widget/?preview=${state}`}
          style={{ width, height, transform: `scale(${scale})` }}
        />
      </div>
      <p className="hint">{t('previewIsPicture')}</p>
    </section>
  );
}

function Pick<T extends string>({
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
