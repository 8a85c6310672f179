import { useState } from 'react';
import { Link, useNavigate } from 'react-router';
import { firstName } from '../conversation/rows';
import { length } from '../format/text';
import { address } from '../root';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { allows } from '../session/role';
import { useHold } from '../shell/Upgrade';
import { SetState } from '../supervise/lazyState';
import { Avatar } from '../ui/Avatar';
import { rich } from '../ui/rich';
import { Changes } from './Changes';
import { useEditor, useEditorState } from './editorContext';
import { Fields, TextField } from './Fields';
import { Copy } from './Install';
import { Invitation } from './Invitation';
import { t } from './locales';
import { type Agent, keyOf } from './model/config';
import { takes } from './model/fields';
import { rankOf } from './model/members';
import { centreLimit } from './model/overruled';
import { ReplayChanges } from './ReplayChanges';
import { SkillsField } from './SkillFields';
import { useField } from './useField';

/** The panel of one agent, beside the table: sign-in link, password and account. */
export function AgentPanel({ agent }: { agent: Agent }) {
  const editor = useEditor();
  const navigate = useNavigate();
  const { config, edits } = useEditorState();
  const key = keyOf('agent', agent.id);
  const fresh = edits.fresh.has(key);
  const self = agent.id === useLive().session.agent.id;
  return (
    <>
      <section className="card who" aria-labelledby="eff-who">
        <h2 id="eff-who">
          <Avatar id={agent.id} name={agent.name} size={28} />
          <span className="cut" dir="auto">
            {agent.name || t('newAgent')}
          </span>
        </h2>
        <Offered agent={agent} />
        {!fresh && !self && !agent.deactivated && allows('agent.supervise') && <SetState of={agent} />}
        {fresh && (
          <button
            type="button"
            className="btn sm ghost"
            onClick={() => (editor.forget(key), void navigate('/settings/agents'))}
          >
            {t('dropIt')}
          </button>
        )}
      </section>
      <section className="card">
        <TextField of={key} name="email" />
        <TextField of={key} name="limit" hint={t('limitEmptyMeans', { limit: centreLimit(config?.settings) })} />
        <TextField of={key} name="ticket_limit" />
        {agent.role !== 'agent' && !agent.custom_role && <Fields of={key} section="access" />}
      </section>
      <section className="card">
        <SkillsField of={key} />
      </section>
      <Changes keys={[key]} none={fresh ? t('newAgentHint') : t('rowUnchanged')} />
      {!fresh && <ReplayChanges />}
      {!fresh && (
        <>
          <Invite agent={agent} />
          {self ? <OwnPassword /> : <Password agent={agent} />}
          <Account agent={agent} />
        </>
      )}
    </>
  );
}

function Offered({ agent }: { agent: Agent }) {
  const { config } = useEditorState();
  const own = (config?.queues ?? []).filter((q) => rankOf(agent, q.id) !== undefined);
  if (agent.deactivated) return <p className="hint">{t('deactivatedNoOffers')}</p>;
  return (
    <p className="hint">
      {own.length === 0
        ? t('noQueueNoOffers')
        : rich(t('wouldBeOffered'), { queues: <span dir="auto">{own.map((q) => q.name).join(', ')}</span> })}{' '}
      {takes(agent.limit, config?.settings.limit)}
    </p>
  );
}

const LIVES = [
  [3_600_000, 'oneHour'],
  [86_400_000, 'oneDay'],
  [604_800_000, 'sevenDays'],
] as const;

/** Creates a link that signs the agent in once. It is shown here and cannot be displayed again. */
function Invite({ agent }: { agent: Agent }) {
  const live = useLive();
  const [valid, setValid] = useState<number>(LIVES[0][0]);
  const [link, setLink] = useState('');
  const [fault, setFault] = useState('');
  const [busy, setBusy] = useState(false);
  useHold(link && t('whenLinkDone'));
  const make = async (invitation: boolean) => {
    setBusy(true);
    setFault('');
    try {
      const ok = await live.connection.call('issue_link', { agent: agent.id, valid_ms: valid, invitation });
      setLink(`${address()}/login#link=${ok.link}`);
    } catch (error) {
      setFault(errorText(error));
    }
    setBusy(false);
  };
  const life = t(LIVES.find(([ms]) => ms === valid)![1]);
  return (
    <section className="card" aria-labelledby="eff-link">
      <h2 id="eff-link">{t('signInLink')}</h2>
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
          </div>
          <p className="hint">{t('linkOnce', { life, name: agent.name })}</p>
          <button type="button" className="btn sm ghost" onClick={() => setLink('')}>
            {t('done')}
          </button>
        </>
      ) : (
        <>
          <p className="hint">
            {t('linkSignsIn', { name: agent.name })} {t('invitationSetsUp')}
          </p>
          <div className="row" style={{ flexWrap: 'wrap' }}>
            <select
              className="in life"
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
            {[true, false].map((invitation) => (
              <button
                key={String(invitation)}
                type="button"
                className="btn sm"
                disabled={busy || agent.deactivated}
                title={agent.deactivated ? t('accountOff') : undefined}
                onClick={() => void make(invitation)}
              >
                {t(invitation ? 'makeInvitation' : 'makeLink')}
              </button>
            ))}
          </div>
        </>
      )}
      {fault && (
        <p className="fault" role="alert">
          {fault}
        </p>
      )}
      {!link && <Invitation id={agent.id} />}
    </section>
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
    <section className="card" aria-labelledby="eff-password">
      <h2 id="eff-password">{t('password')}</h2>
      <label className="lbl" htmlFor="password">
        {t('newPasswordFor')}
      </label>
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
          {t('setIt')}
        </button>
      </div>
      <p id="password-said" className={said?.bad ? 'fault' : 'hint'} role="status">
        {said?.words ?? t('passwordAtLeast', { n: SHORTEST })}
      </p>
    </section>
  );
}

/** Links to the page where people change their own password, which asks for the current one. */
function OwnPassword() {
  return (
    <section className="card" aria-labelledby="eff-password">
      <h2 id="eff-password">{t('password')}</h2>
      <p className="hint">
        {t('yourOwnAccount')} <Link to="/me">{t('changeYourPassword')}</Link>
      </p>
    </section>
  );
}

/** Deactivates or activates the account. This is a change like any other and takes effect when it is saved. */
function Account({ agent }: { agent: Agent }) {
  const live = useLive();
  const b = useField(keyOf('agent', agent.id), 'deactivated');
  const off = b.changed !== (b.value === true);
  const self = agent.id === live.session.agent.id;
  const name = firstName(agent.name) || t('theyName');
  return (
    <section className="card" aria-labelledby="eff-account">
      <h2 id="eff-account">
        {t('accountOf')}
        <AccountState agent={agent} />
      </h2>
      <p className="hint">
        {off ? t('offMeans', { name }) : t('onMeans', { name })}
        {!off && self && ` ${t('yourOwnAccount')}`}
      </p>
      <button
        type="button"
        id={b.id}
        className={`btn sm ${off || b.changed ? '' : 'bad'}`}
        onClick={() => b.set(b.value !== true)}
      >
        {t(b.changed ? 'undo' : off ? 'activate' : 'deactivate')}
      </button>
      {b.changed && (
        <p className={b.fault ? 'fault' : 'hint'} role="status">
          {b.fault || t(off ? 'stillOff' : 'stillOn', { name })}
        </p>
      )}
    </section>
  );
}

/** Shows whether an account is deactivated, or will be once the change is saved. */
export function AccountState({ agent }: { agent: Agent }) {
  const { f, changed } = useField(keyOf('agent', agent.id), 'deactivated');
  if (!changed && !agent.deactivated) return null;
  return (
    <>
      <span className="chip">{f.words(agent.deactivated, {})}</span>
      {changed && <span className="was">{t('notSaved')}</span>}
    </>
  );
}
