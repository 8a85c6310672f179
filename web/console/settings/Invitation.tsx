import { Refusal } from '@parley/client';
import { useState } from 'react';
import { Link } from 'react-router';
import { locale } from '../i18n';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { useEditorState } from './editorContext';
import { t } from './locales';
import { FINDINGS } from './MailFindings';
import type { MailFinding } from './model/config';

/** Whether the saved settings name an inbox that can send invitations. */
export function useInvitations(): boolean {
  const { config } = useEditorState();
  return Boolean(config?.mail?.[config.settings.invitation_inbox ?? '']?.from);
}

export function NoInvitations() {
  return (
    <p className="hint">
      {t('noInvitations')} <Link to="/settings/centre">{t('chooseInvitationInbox')}</Link>
    </p>
  );
}

/** Why an invitation was not sent, with the answer of the mail server. */
export function invitationError(error: unknown): string {
  const { reason, detail } = error instanceof Refusal ? error.details : {};
  if (reason === 'paused') return t('invitationPaused');
  const text = FINDINGS[reason as MailFinding['code']];
  return text ? `${t(text)} ${String(detail ?? '')}`.trim() : errorText(error);
}

/** Sends an agent a sign-in link at the saved e-mail address. */
export function Invitation({ id }: { id: string }) {
  const live = useLive();
  const agent = useEditorState().config?.agents.find((a) => a.id === id);
  const canInvite = useInvitations();
  const [said, setSaid] = useState<{ bad: boolean; words: string } | null>(null);
  const [busy, setBusy] = useState(false);
  if (!agent || agent.deactivated) return null;
  if (!canInvite) return <NoInvitations />;
  const email = agent.email ?? '';
  const invite = async () => {
    setBusy(true);
    setSaid(null);
    try {
      await live.connection.call('invite_agent', { agent: id, language: locale() });
      setSaid({ bad: false, words: t('invitationSent', { email }) });
    } catch (error) {
      setSaid({ bad: true, words: invitationError(error) });
    }
    setBusy(false);
  };
  return (
    <>
      <div className="row">
        <button type="button" className="btn sm" disabled={busy || !email} onClick={() => void invite()}>
          {t('inviteByEmail')}
        </button>
      </div>
      <p className={said?.bad ? 'fault' : 'hint'} role="status">
        {said?.words ?? (email ? '' : t('invitationNeedsEmail'))}
      </p>
    </>
  );
}
