import { type Ref, useEffect, useRef, useState } from 'react';
import type { components } from '../../client/gen/api';
import { tag } from '../i18n';
import { address } from '../root';
import { useLive, useNow } from '../session/context';
import { errorText } from '../session/errorText';
import { useSubscription } from '../session/useSubscription';
import { useHold } from '../shell/Upgrade';
import { Confirm } from '../ui/Confirm';
import { Copy } from '../ui/Copy';
import { Icon } from '../ui/Icon';
import { Empty, Skeleton } from '../ui/Placeholders';
import { When } from '../ui/When';
import { ApiKeyForm, type CreatedKey, roleName } from './ApiKeyForm';
import { useEditorState } from './editorContext';
import { t } from './locales';
import { Page } from './Page';
import { Searchable } from './Searchable';
import './apikeys.css';

type ApiKey = components['schemas']['APIKey'];

/** The keys with which programs use the API. Creating and revoking take effect at once, without the save bar. */
export function ApiKeysPage() {
  const live = useLive();
  const { value: list, error, refresh } = useSubscription('api_keys', {});
  const [creating, setCreating] = useState(false);
  const [created, setCreated] = useState<CreatedKey | null>(null);
  const [revoking, setRevoking] = useState<ApiKey | null>(null);
  // The control that ends a step is removed, so the focus moves to "New API key", or to "Done" while a token is shown.
  const next = useRef<HTMLButtonElement>(null);
  const [steps, setSteps] = useState(0);
  useEffect(() => {
    if (steps > 0) next.current?.focus();
  }, [steps]);
  const endStep = () => setSteps((n) => n + 1);
  const revoke = ({ id, name }: ApiKey) =>
    live.connection.call('revoke_api_key', { id }).then(
      () => {
        live.toast(t('apiKeyRevoked', { name }));
        setCreated((shown) => (shown?.id === id ? null : shown));
        refresh();
        endStep();
      },
      (refusal: unknown) => live.toast(errorText(refusal), { bad: true }),
    );
  return (
    <Page
      crumbs={[[t('settings'), '/settings']]}
      title={t('apiKeys')}
      actions={
        list &&
        !creating &&
        !created && (
          <button ref={next} type="button" className="btn sm" onClick={() => setCreating(true)}>
            <Icon name="plus" className="sm" />
            {t('newApiKey')}
          </button>
        )
      }
    >
      <p className="hint apikeys-hint">
        {t('apiKeysHint')}{' '}
        <a href={`${address()}/help/integrate/api`} target="_blank" rel="noopener">
          {t('apiGuide')}
        </a>
      </p>
      {error && (
        <p className="fault" role="alert">
          {errorText(error)}{' '}
          <button type="button" className="btn sm" onClick={refresh}>
            {t('tryAgain')}
          </button>
        </p>
      )}
      {created && <Token created={created} doneRef={next} close={() => (setCreated(null), endStep())} />}
      {!list ? (
        !error && <Skeleton rows={3} height={56} />
      ) : creating ? (
        <ApiKeyForm
          permissions={list.permissions}
          close={(key) => (setCreating(false), key ? setCreated(key) : endStep(), refresh())}
        />
      ) : list.keys.length === 0 ? (
        !created && <Empty icon="lock" title={t('noApiKeys')} />
      ) : (
        <Searchable list={list.keys} label={t('apiKeys')}>
          {(shown) => (
            <ul className="apikeys" aria-label={t('apiKeys')}>
              {shown.map((key) => (
                <KeyRow key={key.id} apiKey={key} revoke={() => setRevoking(key)} />
              ))}
            </ul>
          )}
        </Searchable>
      )}
      {revoking && (
        <Confirm
          title={t('revokeNamed', { name: revoking.name })}
          action={t('revokeKey')}
          run={() => void revoke(revoking)}
          close={() => setRevoking(null)}
        >
          <p>{t('revokeHint')}</p>
        </Confirm>
      )}
    </Page>
  );
}

/** The token of a new key. The server cannot show it again. */
function Token({
  created,
  doneRef,
  close,
}: {
  created: CreatedKey;
  doneRef: Ref<HTMLButtonElement>;
  close: () => void;
}) {
  useHold(t('whenTokenCopied'));
  return (
    <div role="group" className="apikey-token" aria-label={t('tokenOf', { name: created.name })}>
      <h2 dir="auto">{t('tokenOf', { name: created.name })}</h2>
      <div className="row">
        <input
          className="in"
          dir="ltr"
          readOnly
          autoFocus
          aria-label={t('apiToken')}
          value={created.token}
          onFocus={(e) => e.target.select()}
        />
        <Copy text={created.token} what={t('apiToken')} />
      </div>
      <p className="hint">{t('tokenShownOnce')}</p>
      <button ref={doneRef} type="button" className="btn sm" onClick={close}>
        {t('done')}
      </button>
    </div>
  );
}

function KeyRow({ apiKey: key, revoke }: { apiKey: ApiKey; revoke: () => void }) {
  const { config } = useEditorState();
  const now = useNow(60_000);
  const queues = key.queues?.map((id) => config?.queues.find((q) => q.id === id)?.name ?? id);
  return (
    <li>
      <div className="row">
        <b className="cut" dir="auto">
          {key.name}
        </b>
        <span className="chip">{roleName(key.role)}</span>
        {key.until !== undefined && key.until <= now && <span className="t-bad">{t('keyExpired')}</span>}
        <span className="grow" />
        <button type="button" className="btn sm" aria-label={t('revokeNamed', { name: key.name })} onClick={revoke}>
          {t('revokeKey')}
        </button>
      </div>
      <dl>
        <dt>{t('keyLastUsed')}</dt>
        <dd>{key.last_used_at ? <When at={key.last_used_at} /> : t('keyNever')}</dd>
        <dt>{t('keyPermissions')}</dt>
        <dd>{key.permissions?.join(', ') ?? t('allOfRole')}</dd>
        <dt>{t('keyQueues')}</dt>
        <dd>
          <bdi>{queues?.join(', ') ?? t('keyAllQueues')}</bdi>
        </dd>
        <dt>{t('keyExpires')}</dt>
        <dd>{key.until ? new Date(key.until).toLocaleDateString(tag(), { dateStyle: 'medium' }) : t('keyNever')}</dd>
        <dt>{t('keyCreated')}</dt>
        <dd>
          <When at={key.created_at} /> · <bdi>{key.created_by.name}</bdi>
        </dd>
      </dl>
    </li>
  );
}
