import { useState } from 'react';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { Confirm } from '../ui/Confirm';
import type { Secrets } from './Credentials';
import { t } from './locales';

export interface ManageEvents {
  /** Gets a new secret or token. The page shows it in place of the previous one. */
  replaced: (secrets: Secrets) => void;
  deleted: () => void;
}

interface Props extends ManageEvents {
  id: string;
  name: string;
  /** Whether requests to it are signed, and whether it has a token. */
  secret?: boolean;
  token?: boolean;
}

/** Replaces the secret and the token of an integration, and deletes it. Each asks first. */
export function Manage({ id, name, secret = true, token = false, replaced, deleted }: Props) {
  const live = useLive();
  const [asking, setAsking] = useState<'secret' | 'token' | 'delete' | null>(null);
  const [leaked, setLeaked] = useState(false);
  const failed = (refusal: unknown) => live.toast(errorText(refusal), { bad: true });
  const close = () => setAsking(null);
  return (
    <section className="integration-part" aria-label={secret || token ? t('credentials') : undefined}>
      <div className="row">
        {secret && (
          <button type="button" className="btn sm" onClick={() => (setLeaked(false), setAsking('secret'))}>
            {t('rotateSecret')}
          </button>
        )}
        {token && (
          <button type="button" className="btn sm" onClick={() => setAsking('token')}>
            {t('rotateToken')}
          </button>
        )}
        <span className="grow" />
        <button type="button" className="btn sm bad" onClick={() => setAsking('delete')}>
          {t('deleteIntegration')}
        </button>
      </div>
      {asking === 'secret' && (
        <Confirm
          title={t('rotateSecret')}
          action={t('replaceIt')}
          close={close}
          run={() =>
            void live.connection.call('rotate_secret', leaked ? { id, overlap_ms: 0 } : { id }).then(replaced, failed)
          }
        >
          <p>{t('rotateSecretHint')}</p>
          <label className="tick">
            <input type="checkbox" checked={leaked} onChange={(e) => setLeaked(e.target.checked)} /> {t('noOverlap')}
          </label>
        </Confirm>
      )}
      {asking === 'token' && (
        <Confirm
          title={t('rotateToken')}
          action={t('replaceIt')}
          close={close}
          run={() => void live.connection.call('rotate_token', { id }).then(replaced, failed)}
        >
          <p>{t('rotateTokenHint')}</p>
        </Confirm>
      )}
      {asking === 'delete' && (
        <Confirm
          title={t('deleteIntegrationNamed', { name })}
          action={t('deleteIntegration')}
          close={close}
          run={() => void live.connection.call('delete_integration', { id }).then(deleted, failed)}
        >
          <p>{t('deleteIntegrationHint')}</p>
        </Confirm>
      )}
    </section>
  );
}
