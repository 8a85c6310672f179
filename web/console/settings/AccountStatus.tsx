import { useEffect, useState } from 'react';
import type { components } from '../../client/gen/api';
import { full, stamp } from '../format/clock';
import { useLive } from '../session/context';
import { Icon } from '../ui/Icon';
import { t } from './locales';
import { type Agent, keyOf } from './model/config';
import { useField } from './useField';

/** null: the account could not be read. */
export type Account = components['schemas']['AccountSummary'] | null;

/** The accounts are read when the rows have not changed for this long, and so not for each letter of a search. */
const STEADY_MS = 150;

/** Reads the accounts of the agents who are shown. Those that were read earlier stay until the answer arrives. */
export function useAccounts(agents: readonly Agent[]): ReadonlyMap<string, Account> {
  const { connection } = useLive();
  const [known, setKnown] = useState<ReadonlyMap<string, Account>>(new Map());
  const key = agents.map((a) => a.id).join();
  useEffect(() => {
    if (key === '') return;
    const ids = key.split(',');
    const add = (more: [string, Account][]) => setKnown((before) => new Map([...before, ...more]));
    const timer = setTimeout(() => {
      connection.call('accounts', { agents: ids }).then(
        ({ accounts }) => add(accounts.map((a) => [a.agent, a])),
        () => add(ids.map((id) => [id, null])),
      );
    }, STEADY_MS);
    return () => clearTimeout(timer);
  }, [connection, key]);
  return known;
}

const Unread = ({ account }: { account: null | undefined }) =>
  account === null && <span className="meta">{t('accountUnread')}</span>;

export function LastSignIn({ account }: { account: Account | undefined }) {
  const live = useLive();
  if (!account) return <Unread account={account} />;
  const at = account.last_sign_in_at;
  if (!at) return <span className="meta">{t('neverSignedIn')}</span>;
  return (
    <time dateTime={new Date(at).toISOString()} title={full(at)}>
      {stamp(at, live.now())}
    </time>
  );
}

/** Whether an agent signs in with a code. The provider of single sign-on asks for its own. */
export function TwoFactor({ account }: { account: Account | undefined }) {
  if (!account) return <Unread account={account} />;
  if (account.second_factor_until) return <span className="t-warn">{t('twoFactorAgain')}</span>;
  if (account.second_factor)
    return (
      <span className="two-factor t-ok">
        <Icon name="check" className="sm" />
        {t('twoFactorOn')}
      </span>
    );
  if (account.linked) return <span>{t('twoFactorProvider')}</span>;
  if (account.second_factor_required) return <span className="t-warn">{t('twoFactorDue')}</span>;
  return <span className="meta">{t('twoFactorOff')}</span>;
}

/** Shows whether an account is deactivated, or will be once the change is saved. */
export function AccountState({ agent }: { agent: Agent }) {
  const { f, changed } = useField(keyOf('agent', agent.id), 'deactivated');
  if (!changed && !agent.deactivated) return null;
  return (
    <span className="account-state">
      <span className="chip">{f.words(agent.deactivated, {})}</span>
      {changed && <span className="was">{t('notSaved')}</span>}
    </span>
  );
}
