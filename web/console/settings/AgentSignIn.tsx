import { type ReactNode, useState } from 'react';
import { Link } from 'react-router';
import { length } from '../format/text';
import { address } from '../root';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { useHold } from '../shell/Upgrade';
import { LastSignIn, TwoFactor, useAccounts } from './AccountStatus';
import { Copy } from './Install';
import { Invitation } from './Invitation';
import { t } from './locales';
import type { Agent } from './model/config';
import { mayOpen } from './paths';
import { Section } from './Section';

/** A row like that of a setting, for a fact or an action. */
export function PlainRow({ label, hint, children }: { label: ReactNode; hint?: ReactNode; children: ReactNode }) {
  return (
    <div className="frow plain">
      <div className="about">
        <span className="lbl">{label}</span>
        {hint && <p className="hint">{hint}</p>}
      </div>
      <div className="control">{children}</div>
    </div>
  );
}

/** How a saved agent gets into the console. The actions take effect at once, without the save bar. */
export function AgentSignIn({ agent, open }: { agent: Agent; open: boolean }) {
  const account = useAccounts([agent]).get(agent.id);
  const self = agent.id === useLive().session.agent.id;
  return (
    <Section
      id="sign-in"
      title={t('signInAndInvitation')}
      open={open}
      summary={
        account ? (
          <>
            {t('lastSignIn')}: <LastSignIn account={account} /> · {t('twoFactorShort')}: <TwoFactor account={account} />
          </>
        ) : (
          ''
        )
      }
    >
      <PlainRow label={t('lastSignIn')}>
        <LastSignIn account={account} />
      </PlainRow>
      <PlainRow
        label={t('twoFactorLong')}
        hint={mayOpen('/settings/sign-in') && <Link to="/settings/sign-in">{t('requireOrReset')}</Link>}
      >
        <TwoFactor account={account} />
      </PlainRow>
      {!agent.deactivated && (
        <PlainRow label={t('invitationLabel')} hint={t('invitationMeans')}>
          <Invitation id={agent.id} />
        </PlainRow>
      )}
      <SignInLink agent={agent} />
      {self ? (
        <PlainRow label={t('password')} hint={t('yourOwnAccount')}>
          <Link to="/me">{t('changeYourPassword')}</Link>
        </PlainRow>
      ) : (
        <Password agent={agent} />
      )}
    </Section>
  );
}

const LIVES = [
  [3_600_000, 'oneHour'],
  [86_400_000, 'oneDay'],
  [604_800_000, 'sevenDays'],
] as const;

/** An invitation lasts as long as one that is sent by e-mail. */
const INVITATION_MS = LIVES[2][0];

/** Creates a link that signs the agent in once. It is shown here and cannot be displayed again. */
function SignInLink({ agent }: { agent: Agent }) {
  const live = useLive();
  const [valid, setValid] = useState<number>(LIVES[0][0]);
  const [link, setLink] = useState('');
  const [lasts, setLasts] = useState(valid);
  const [fault, setFault] = useState('');
  const [busy, setBusy] = useState(false);
  useHold(link && t('whenLinkDone'));
  const make = async (invitation: boolean) => {
    setBusy(true);
    setFault('');
    try {
      const ms = invitation ? INVITATION_MS : valid;
      const ok = await live.connection.call('issue_link', { agent: agent.id, valid_ms: ms, invitation });
      setLasts(ms);
      setLink(`${address()}/login#link=${ok.link}`);
    } catch (error) {
      setFault(errorText(error));
    }
    setBusy(false);
  };
  const life = t(LIVES.find(([ms]) => ms === lasts)![1]);
  const button = (invitation: boolean) => (
    <button
      type="button"
      className="btn sm"
      disabled={busy || agent.deactivated}
      title={agent.deactivated ? t('accountOff') : undefined}
      onClick={() => void make(invitation)}
    >
      {t(invitation ? 'makeInvitation' : 'makeLink')}
    </button>
  );
  return (
    <PlainRow label={t('signInLink')} hint={`${t('linkSignsIn', { name: agent.name })} ${t('invitationSetsUp')}`}>
      {link ? (
        <>
          <input
            className="in mono"
            readOnly
            aria-label={t('theLink')}
            value={link}
            onFocus={(e) => e.target.select()}
          />
          <div className="row">
            <Copy text={link} what={t('linkWord')} primary />
            <button type="button" className="btn sm ghost" onClick={() => setLink('')}>
              {t('done')}
            </button>
          </div>
          <p className="hint">{t('linkOnce', { life, name: agent.name })}</p>
        </>
      ) : (
        <>
          <div className="row">
            {button(true)}
            <span className="hint">{t('invitationLasts')}</span>
          </div>
          <div className="row link-life">
            {button(false)}
            <select
              className="in"
              aria-label={t('linkWorksFor')}
              value={valid}
              onChange={(e) => setValid(Number(e.target.value))}
            >
              {LIVES.map(([ms, name]) => (
                <option key={ms} value={ms}>
                  {t(name)}
                </option>
              ))}
            </select>
          </div>
        </>
      )}
      {fault && (
        <p className="fault" role="alert">
          {fault}
        </p>
      )}
    </PlainRow>
  );
}

const SHORTEST = 12;
const LONGEST = 128;

function Password({ agent }: { agent: Agent }) {
  const live = useLive();
  const [text, setText] = useState('');
  const [said, setSaid] = useState<{ bad: boolean; words: string } | null>(null);
  const [busy, setBusy] = useState(false);
  const set = async () => {
    const n = length(text);
    if (n < SHORTEST || n > LONGEST)
      return setSaid({ bad: true, words: t('charsFromTo', { from: SHORTEST, to: LONGEST, n }) });
    setBusy(true);
    try {
      await live.connection.call('set_password', { agent: agent.id, password: text });
      setText('');
      setSaid({ bad: false, words: t('passwordSetFor', { name: agent.name, login: agent.login }) });
    } catch (error) {
      setSaid({ bad: true, words: errorText(error) });
    }
    setBusy(false);
  };
  return (
    <PlainRow
      label={<label htmlFor="password">{t('newPasswordFor')}</label>}
      hint={t('passwordAtLeast', { n: SHORTEST })}
    >
      <div className="row">
        <input
          id="password"
          className="in"
          type="password"
          autoComplete="new-password"
          value={text}
          onChange={(e) => (setText(e.target.value), setSaid(null))}
          aria-invalid={said?.bad ? true : undefined}
          aria-describedby={said ? 'password-said' : undefined}
          onKeyDown={(e) => e.key === 'Enter' && (e.preventDefault(), void set())}
        />
        <button type="button" className="btn sm" disabled={busy || text === ''} onClick={() => void set()}>
          {t('setValue')}
        </button>
      </div>
      <p id="password-said" className={said?.bad ? 'fault' : 'hint'} role="status">
        {said?.words}
      </p>
    </PlainRow>
  );
}
