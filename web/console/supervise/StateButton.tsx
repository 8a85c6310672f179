import { type FormEvent, useState } from 'react';
import type { whisper } from '../conversation/whisper';
import { t as main } from '../i18n';
import { useLive, useLiveState } from '../session/context';
import { refusal } from '../session/errorText';
import { presenceWord } from '../session/me';
import { AcceptOffers, choices } from '../shell/Presence';
import { Icon } from '../ui/Icon';
import { rich } from '../ui/rich';
import { Sheet, SheetTitle } from '../ui/Sheet';
import { t } from './locales';
import './supervise.css';

interface Person {
  id: string;
  name: string;
  presence?: string;
}

/** Opens the dialog in which a supervisor changes the status of an agent. `small` is a button without text. */
export function StateButton({ of, small = false }: { of: Person; small?: boolean }) {
  const [asks, setAsks] = useState(false);
  const label = t('changeStateOf', { name: of.name });
  const buttonName = `${t('changeState')}: ${of.name}`;
  return (
    <>
      {small ? (
        <button
          type="button"
          className="ib sm"
          aria-label={buttonName}
          title={t('changeState')}
          onClick={() => setAsks(true)}
        >
          <Icon name="dots" />
        </button>
      ) : (
        <button type="button" className="btn sm" aria-label={buttonName} onClick={() => setAsks(true)}>
          {t('changeState')}
        </button>
      )}
      {asks && <StateSheet of={of} label={label} close={() => setAsks(false)} />}
    </>
  );
}

const OUT = 'out';

function StateSheet({
  of: { id, name, presence = 'accepting' },
  label,
  close,
}: {
  of: Person;
  label: string;
  close: () => void;
}) {
  const live = useLive();
  const centre = useLiveState((s) => s.centre);
  // Only the agent, or the telephone system, knows of a phone call.
  const list = choices(centre).filter(({ state }) => state !== 'call');
  const [chosen, choose] = useState(
    String(list.findIndex(({ state }) => state === (presence === 'accepting' ? 'break' : 'accepting'))),
  );
  const [say, setSay] = useState('');
  const [problem, setProblem] = useState('');
  const [busy, setBusy] = useState(false);
  const out = chosen === OUT;
  const save = async (e: FormEvent) => {
    e.preventDefault();
    setBusy(true);
    const { state, reason } = list[Number(chosen)] ?? {};
    try {
      await live.command(out ? 'sign_out' : 'presence', {
        agent: id,
        say: say.trim() || undefined,
        ...(!out && { state, reason }),
      });
      close();
    } catch (error) {
      setProblem(refusal(error).said);
      setBusy(false);
    }
  };
  return (
    <Sheet label={label} close={close} className="shutq">
      <SheetTitle text={name} close={close} />
      <form onSubmit={(e) => void save(e)}>
        <label>
          {main('presence')}
          <select className="in" value={chosen} onChange={(e) => choose(e.target.value)}>
            {list.map((c, i) => (
              <option key={c.name} value={i}>
                {c.name}
              </option>
            ))}
            <option value={OUT}>{t('signAgentOut')}</option>
          </select>
        </label>
        {out && <p className="meta">{t('signAgentOutMeans', { name })}</p>}
        <label>
          {t('sayToAgent', { name })}
          <textarea
            className="in"
            rows={2}
            maxLength={500}
            dir="auto"
            value={say}
            onChange={(e) => setSay(e.target.value)}
          />
        </label>
        <p className="meta">{t('sayToAgentMeans', { name })}</p>
        {problem && (
          <p role="alert" className="t-bad">
            {problem}
          </p>
        )}
        <button type="submit" className="btn pri" disabled={busy}>
          {t(out ? 'signAgentOut' : 'changeState')}
        </button>
      </form>
    </Sheet>
  );
}

/** The change of the status that this page has read; the strip stays away until the next one. */
let read = 0;

/** Tells an agent which supervisor has changed their status, and why. */
export function SetByStrip() {
  const live = useLive();
  const me = useLiveState((s) => s.me);
  if (!me?.by || read === me.since) return null;
  // The strip can be in several panes.
  const close = () => {
    read = me.since;
    live.store.set({ me: { ...me } });
  };
  return (
    <div className="bar info shutbar" role="status">
      <Icon name="user" />
      <span>
        {rich(t('stateSetBy'), { name: <bdi>{me.by.name}</bdi>, state: presenceWord(me.presence, me.reason) })}
        {me.say && <q dir="auto">{me.say}</q>}
      </span>
      {me.presence !== 'accepting' && me.presence !== 'call' && (
        <AcceptOffers className="btn sm">{main('acceptOffers')}</AcceptOffers>
      )}
      <button type="button" className="ib sm" aria-label={main('close')} title={main('close')} onClick={close}>
        <Icon name="x" className="sm" />
      </button>
    </div>
  );
}

/** A note that a supervisor wrote to this agent only, where the agent is typing. */
export function Whispered({
  of: { name, text },
  close,
}: {
  of: NonNullable<ReturnType<typeof whisper>>;
  close: () => void;
}) {
  return (
    <div className="bar ro whisper" role="status">
      <Icon name="lock" className="sm" />
      <span>
        <b>{rich(t('onlyToYou'), { name: <bdi>{name}</bdi> })}</b> <span dir="auto">{text}</span>
      </span>
      <button type="button" className="ib sm" aria-label={main('close')} title={main('close')} onClick={close}>
        <Icon name="x" className="sm" />
      </button>
    </div>
  );
}
