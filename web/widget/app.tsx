import { NEW } from '@parley/client';
import { useEffect, useState } from 'preact/hooks';
import { bright } from '../kit/contrast';
import { search } from '../kit/icons';
import { Head } from './head';
import type { Host } from './host';
import { useChanges } from './hooks';
import { Icon } from './icon';
import { later } from './later';
import { t } from './i18n';
import type { Session } from './session';
import { Strip } from './strip';

const Form = later(() => import('./form').then((m) => m.Form));
const List = later(() => import('./list').then((m) => m.List));
const HelpCentre = later(() => import('./helpCentre').then((m) => m.HelpCentre));
const Refused = later(() => import('./refused').then((m) => m.Refused));
const Archived = later(() => import('./refused').then((m) => m.Archived));
const ConversationView = later(() => import('./conversation').then((m) => m.ConversationView));
const Spoken = later(() => import('./conversation').then((m) => m.Spoken));

/** Nothing is rendered for this long, so that a fast connection shows no skeleton. */
const PATIENCE_MS = 150;
/** Value of --b-brand in kit/tokens.css. */
const OWN = '#0b6c80';

interface Props {
  session: Session;
  host: Host;
}

export function App({ session, host }: Props) {
  useChanges(session);
  useTheme(session, host);
  // What is shown next is loaded while the chat connects: the form first, because new visitors wait for it.
  useEffect(() => void Form.early().then(ConversationView.early).then(Refused.early), []);
  useEffect(() => {
    const awake = () => {
      session.markSeen();
      if (document.visibilityState === 'visible') session.connection.probe();
    };
    const wake = () => session.tick.wake();
    const keys = (event: KeyboardEvent) => {
      if (event.key === 'Escape') host.close();
      wake();
    };
    // Dates such as "Today" change at midnight.
    let midnight: ReturnType<typeof setTimeout>;
    const tomorrow = () => {
      midnight = setTimeout(tomorrow, new Date().setHours(24, 0, 0, 0) - Date.now() + 1);
      session.emit('change', null);
    };
    tomorrow();
    document.addEventListener('keydown', keys);
    document.addEventListener('pointerdown', wake);
    document.addEventListener('visibilitychange', awake);
    window.addEventListener('online', awake);
    return () => {
      clearTimeout(midnight);
      document.removeEventListener('keydown', keys);
      document.removeEventListener('pointerdown', wake);
      document.removeEventListener('visibilitychange', awake);
      window.removeEventListener('online', awake);
    };
  }, [session, host]);
  const name = session.inbox?.centre;
  const title = name ? t('chatWith', { name }) : t('chatWithUs');
  const { unread } = session;
  useEffect(() => {
    document.title = unread > 0 ? `(${unread}) ${title}` : title;
  }, [title, unread]);
  return (
    <div
      class={`w${host.mode.phone ? ' phone' : ''}${host.hosted ? ' full' : ''}`}
      aria-label={title}
      {...(host.hosted ? { role: 'main' } : { role: 'dialog', 'aria-modal': host.mode.phone })}
    >
      {session.help && session.state.kind !== 'stopped' && <HelpCentre session={session} />}
      <Screen session={session} host={host} />
      <Spoken session={session} />
    </div>
  );
}

function Screen({ session, host }: Props) {
  const { state, inbox, current, convs } = session;
  const title = inbox?.centre || inbox?.name || t('chat');
  const close = host.shut;
  const [late, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), PATIENCE_MS);
    return () => clearTimeout(timer);
  }, []);

  if (state.kind === 'stopped') {
    return (
      <>
        <Head title={title} picture={inbox?.logo} close={close} />
        <Refused error={state.error} session={session} />
      </>
    );
  }
  // Its first event comes a moment after the server has accepted it.
  const begun = current === NEW ? session.outbox.of(NEW).length > 0 : inbox && current;
  const opening = (
    <>
      <Head title={title} sub={late ? t('connecting') : ' '} close={close} />
      <Strip session={session} />
      <Skeleton late={late} />
    </>
  );
  if (session.conv || begun) {
    return (
      <ConversationView
        session={session}
        back={convs.length > 1 ? () => session.show(null) : undefined}
        before={opening}
      />
    );
  }
  if (!inbox) return opening;
  const help = session.hasArticles && (
    <button
      type="button"
      class="btn help-search"
      onFocus={HelpCentre.early}
      onPointerEnter={HelpCentre.early}
      onClick={() => session.showHelp({})}
    >
      <Icon of={search} />
      {t('searchArticles')}
    </button>
  );
  if (current === null && convs.length > 0) {
    return (
      <>
        <Head title={t('yourConversations')} sub={title} picture={inbox?.logo} close={close} />
        <Strip session={session} />
        {help}
        <List session={session} />
      </>
    );
  }
  return (
    <>
      <Head
        title={title}
        picture={inbox?.logo}
        sub={inbox.name === title ? undefined : inbox.name}
        close={close}
        back={convs.length > 0 ? () => session.show(null) : undefined}
        unread={session.unread}
      />
      <Strip session={session} />
      {help}
      {inbox.archived ? (
        <Archived session={session} />
      ) : (
        <Form key={session.drafts.revision} session={session} before={<Skeleton late />} />
      )}
    </>
  );
}

const Skeleton = ({ late }: { late: boolean }) => (
  <div class="pad skel" aria-hidden="true">
    {late && [1, 2, 3].map((n) => <i key={n} />)}
  </div>
);

/** Applies the colour scheme of the page or the device, and the brand colour of the inbox. */
function useTheme(session: Session, host: Host): void {
  const wanted = new URLSearchParams(location.search).get('theme') ?? host.mode.theme;
  const brand = session.inbox?.brand ?? '';
  useEffect(() => {
    const dark = matchMedia('(prefers-color-scheme: dark)');
    const apply = () => {
      document.documentElement.dataset.theme = wanted === 'auto' ? (dark.matches ? 'dark' : 'light') : wanted;
    };
    apply();
    dark.addEventListener('change', apply);
    return () => dark.removeEventListener('change', apply);
  }, [wanted]);
  useEffect(() => {
    // The default colour already has a shade for the dark scheme.
    const custom = brand.toLowerCase() === OWN ? '' : brand;
    document.documentElement.style.setProperty('--b-brand', custom);
    document.documentElement.style.setProperty('--b-brand-ink', custom && (bright(custom) ? '#121a1c' : '#ffffff'));
  }, [brand]);
}
