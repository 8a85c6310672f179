import type { BodyOf, Centre } from '@parley/client';
import { type KeyboardEvent, type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react';
import { useNavigate } from 'react-router';
import { shortcutKey } from '../../kit/keys';
import { lasted } from '../format/units';
import { count, t } from '../i18n';
import { inText, perform, useCommand, useTip } from '../keyboard/KeyListener';
import { mine } from '../lists/groups';
import { useLive, useLiveState, useNow, useOwnName } from '../session/context';
import { refusal } from '../session/errorText';
import type { Live } from '../session/live';
import { type Me, presenceGlyph, presenceWord } from '../session/me';
import { allows } from '../session/role';
import { Avatar } from '../ui/Avatar';
import { Icon } from '../ui/Icon';
import { usePhone } from '../ui/mediaQuery';
import { PopItem, PopLine, PopMenu } from '../ui/PopMenu';
import { type Capacity, Slots, slotsAreText, slotsLabel } from '../ui/Slots';

export interface Choice {
  state: BodyOf<'presence'>['state'];
  reason?: string;
  name: string;
}

/**
 * Returns the presences that an agent can choose, in the order of the keys 1 to 9. Offline is not included: agents go
 * offline by signing out.
 */
export function choices(centre: Centre | null): Choice[] {
  const reasons = centre?.break_reasons ?? [];
  return [
    ...(allows('conversation.reply') ? [{ state: 'accepting' as const, name: t('accepting') }] : []),
    { state: 'not_accepting', name: t('notAccepting') },
    ...(reasons.length > 0
      ? reasons.map((r) => ({ state: 'break' as const, reason: r.id, name: t('breakFor', { reason: r.name }) }))
      : [{ state: 'break' as const, name: t('break') }]),
    { state: 'call', name: t('onCall') },
  ];
}

interface Wanted extends Pick<Choice, 'state' | 'reason'> {
  ended?: boolean;
}

/** Sends the presence to the server. Returns why it was refused, or '' if it was accepted. */
async function ask(live: Live, { state, reason, ended }: Wanted): Promise<string> {
  try {
    await live.command('presence', { state, reason, ended });
    return '';
  } catch (error) {
    return t('notChanged', { why: refusal(error).said });
  }
}

/** Sets the presence from a place that cannot show an error itself; a refusal is shown as a toast. */
export async function setPresence(live: Live, wanted: Wanted): Promise<void> {
  const why = await ask(live, wanted);
  if (why !== '') notChanged(live, wanted, why);
}

function notChanged(live: Live, wanted: Wanted, why: string): void {
  live.toast(why, {
    bad: true,
    action: { name: t('tryAgain'), run: () => void setPresence(live, wanted) },
    cause: ({ me }) => me?.presence !== wanted.state,
  });
}

/**
 * The agent's name, presence and capacity in use; opens the menu of presences. pill selects the small version for
 * phones.
 */
export function Presence({ pill = false }: { pill?: boolean }) {
  const live = useLive();
  const me = useLiveState((s) => s.me);
  const centre = useLiveState((s) => s.centre);
  const self = { id: live.session.agent.id, name: useOwnName() };
  const [open, show] = useState(false);
  const stands = useRef(false);
  const [refused, setRefused] = useState<{ why: string; choice: Choice } | null>(null);
  const setOpen = (on: boolean) => {
    show(on);
    stands.current = on;
    setRefused(null);
  };
  const navigate = useNavigate();
  const phone = usePhone();
  useCommand('presence', pill === phone ? () => setOpen(true) : null);
  const tip = useTip();

  const list = choices(centre);
  // The menu stays open until the server has answered, so that it can show a refusal.
  const choose = async (choice: Choice) => {
    const why = await ask(live, choice);
    if (why === '') setOpen(false);
    else if (stands.current) setRefused({ why, choice });
    else notChanged(live, choice, why);
  };
  const digit = (
    e: Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey' | 'preventDefault'>,
  ) => {
    const choice = list[Number(shortcutKey(e)) - 1];
    if (choice && !e.ctrlKey && !e.metaKey && !e.altKey) void (e.preventDefault(), choose(choice));
  };
  // A digit that follows the key of this menu at once comes before the menu has the focus.
  const early = useEffectEvent(
    (e: globalThis.KeyboardEvent) => stands.current && !e.defaultPrevented && !inText(e.target) && digit(e),
  );
  useEffect(() => {
    const press = (e: globalThis.KeyboardEvent) => void (/^\d$/.test(shortcutKey(e)) && setTimeout(() => early(e)));
    window.addEventListener('keydown', press);
    return () => window.removeEventListener('keydown', press);
  }, []);
  const reasonName = me?.reason
    ? (centre?.break_reasons.find((r) => r.id === me.reason)?.name ?? me.reason)
    : undefined;
  const word = me ? presenceWord(me.presence, reasonName) : t('connecting');
  const capacity = useCapacity(me);
  // The button's name has all of its visible text, so that voice control finds it (WCAG 2.5.3).
  const shown = capacity && slotsAreText(capacity) ? `${word}, ${slotsLabel(capacity)}` : word;
  return (
    <PopMenu
      open={open}
      setOpen={setOpen}
      label={t('presence')}
      end={pill}
      width={252}
      onKey={digit}
      header={
        <>
          {me && <Header since={me.since} word={word} />}
          {refused && (
            <div className="pmenu-label" role="alert">
              <span className="t-bad">{refused.why}</span>
            </div>
          )}
        </>
      }
      target={
        <button
          type="button"
          className={pill ? 'pme' : 'me'}
          aria-label={t('changePresence', { name: self.name, word: shown })}
          aria-haspopup="menu"
          aria-expanded={open}
          title={tip('presence', t('presence'))}
          onClick={() => setOpen(!open)}
        >
          <Avatar id={self.id} name={self.name} size={28} glyph={me ? presenceGlyph(me.presence) : 'off'} />
          {pill ? (
            capacity && <Slots {...capacity} />
          ) : (
            <>
              <b className="cut" dir="auto">
                {self.name}
              </b>
              <Icon name="cdown" className="sm" />
              <span className="l2">
                <span className="meta">{word}</span>
                {capacity && <Slots {...capacity} />}
              </span>
            </>
          )}
        </button>
      }
    >
      {refused && (
        <PopItem left={<Icon name="refresh" />} onClick={() => void choose(refused.choice)}>
          {t('tryAgain')}
        </PopItem>
      )}
      {list.map((c, i) => (
        <PopItem
          key={c.name}
          checked={
            me?.presence === c.state && (c.state !== 'break' || c.reason === undefined || c.reason === me.reason)
          }
          left={<span className={`pz ${presenceGlyph(c.state)}`} />}
          right={<kbd aria-hidden="true">{i + 1}</kbd>}
          onClick={() => void choose(c)}
        >
          {c.name}
        </PopItem>
      ))}
      <PopLine />
      <PopItem left={<Icon name="settings" />} onClick={() => (setOpen(false), void navigate('/me'))}>
        {t('mySettings')}
      </PopItem>
      <PopItem left={<Icon name="power" />} onClick={() => (setOpen(false), void perform('signOut'))}>
        {t('signOut')}
      </PopItem>
    </PopMenu>
  );
}

/** Ends the session on the server if it can be reached, and in the browser in any case. */
export function signOut(live: Live, leave: (why: string) => void): void {
  void live.desktop.leave().catch(() => {});
  if (!live.connection.online) return leave('');
  void live
    .command('sign_out', {})
    .catch(() => {})
    .finally(() => leave(''));
}

function Header({ since, word }: { since: number; word: string }) {
  const now = useNow();
  return <div className="pmenu-label num">{t('wordFor', { word, time: lasted(now - since) })}</div>;
}

/** The workload already includes open offers, except tickets, so they are subtracted to show them separately. */
function useCapacity(me: Me | null | undefined): Capacity | undefined {
  const offered = useLiveState((s) => (me?.offers ?? []).filter((o) => s.rows.get(o.conv)?.kind !== 'ticket').length);
  if (!me) return undefined;
  return { used: Math.max(0, me.workload - offered), offered, limit: me.limit, wrapUps: me.wrap_ups?.length };
}

/** A button that sets the presence, to accepting if nothing else is given; also shown in an empty list. */
export function AcceptOffers({
  className,
  children,
  wanted = { state: 'accepting' },
}: {
  className: string;
  children: ReactNode;
  wanted?: Wanted;
}) {
  const live = useLive();
  const [busy, setBusy] = useState(false);
  const [why, setWhy] = useState('');
  const accept = () => {
    setBusy(true);
    void ask(live, wanted)
      .then(setWhy)
      .finally(() => setBusy(false));
  };
  return (
    <>
      {why !== '' && (
        <span className="means t-bad" role="alert">
          {why}
        </span>
      )}
      <button type="button" className={className} disabled={busy} onClick={accept}>
        {why === '' ? children : t('tryAgain')}
      </button>
    </>
  );
}

/** How long the agent has been on a phone call or in the wrap-up after it, with a button to end it. */
function OnCall({ me }: { me: Me }) {
  const now = useNow(1_000);
  const over = me.reason === 'wrap_up';
  return (
    <div className="bar info">
      <span className="pz call" />
      <span className="num">
        {t('wordFor', { word: presenceWord(me.presence, me.reason), time: lasted(now - me.since) })}
      </span>
      {over ? (
        <AcceptOffers className="btn sm">{t('acceptOffers')}</AcceptOffers>
      ) : (
        <AcceptOffers className="btn sm" wanted={{ state: 'call', ended: true }}>
          {t('endCall')}
        </AcceptOffers>
      )}
    </div>
  );
}

/**
 * Explains why the agent gets no offers or why the server has changed the presence, with a button to accept offers
 * again.
 */
export function AutomaticPresence({ work }: { work: boolean }) {
  const me = useLiveState((s) => s.me);
  const rows = useLiveState((s) => s.rows);
  const self = useLive().session.agent.id;
  const online = useLiveState((s) => s.net.kind === 'online');
  if (!me || !online) return null; // while the connection is lost, its own message is shown instead
  if (me.presence === 'call') return <OnCall me={me} />;
  if (!allows('conversation.reply')) return null;
  if (me.unreported)
    return (
      <div className="bar warn" role="status">
        <Icon name="warn" />
        {t('callUnreported')}
        <AcceptOffers className="btn sm">{t('acceptOffers')}</AcceptOffers>
      </div>
    );
  if (!me.automatic) return null;
  if (me.presence === 'break') {
    const missed = me.misses && me.misses > 0 ? count('missedOffersBreak', me.misses) : t('missedSome');
    return (
      <div className="bar warn" role="status">
        <Icon name="pause" />
        {missed}
        <AcceptOffers className="btn sm">{t('acceptAgain')}</AcceptOffers>
      </div>
    );
  }
  // Without conversations, the empty list already shows this button.
  if (!work || me.presence !== 'not_accepting' || ![...rows.values()].some((r) => mine(r, self))) return null;
  return (
    <div className="bar info" role="status">
      <Icon name="pause" />
      {me.reason === 'connection_lost' ? t('wereAwayNoOffers') : t('noOffersYet')}
      <AcceptOffers className="btn sm">{t('acceptOffers')}</AcceptOffers>
    </div>
  );
}
