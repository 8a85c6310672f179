import { useHold } from '../shell/Upgrade';
import { Copy } from '../ui/Copy';
import { t } from './locales';
import './integrations.css';

export interface Secrets {
  secret?: string | undefined;
  token?: string | undefined;
}

/** A new secret or token, to be copied. It takes the focus, also when it replaces another one. */
export function Credentials({ secrets, close }: { secrets: Secrets; close: () => void }) {
  useHold(t('whenSecretCopied'));
  return (
    <div
      key={`${secrets.secret} ${secrets.token}`}
      role="group"
      className="integration-secrets"
      aria-label={t('credentials')}
    >
      {secrets.secret && <Shown name={t('signingSecret')} text={secrets.secret} hint={t('signingSecretHint')} first />}
      {secrets.token && (
        <Shown
          name={t('integrationToken')}
          text={secrets.token}
          hint={t('integrationTokenHint')}
          first={!secrets.secret}
        />
      )}
      <button type="button" className="btn sm" onClick={close}>
        {t('secretsCopied')}
      </button>
    </div>
  );
}

function Shown({ name, text, hint, first }: { name: string; text: string; hint: string; first: boolean }) {
  return (
    <div>
      <span className="lbl">{name}</span>
      <div className="row">
        <input
          className="in"
          dir="ltr"
          readOnly
          autoFocus={first}
          aria-label={name}
          value={text}
          onFocus={(e) => e.target.select()}
        />
        <Copy text={text} what={name} />
      </div>
      <p className="hint">{hint}</p>
    </div>
  );
}
