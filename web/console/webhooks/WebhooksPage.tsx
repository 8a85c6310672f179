import type { components } from '../../client/gen/api';
import { full } from '../format/clock';
import { Attempts, Result } from '../integrations/Attempts';
import { IntegrationsPage } from '../integrations/IntegrationsPage';
import { count } from '../integrations/locales';
import { Manage } from '../integrations/Manage';
import { withoutPassword } from '../integrations/withoutPassword';
import { useSubscription } from '../session/useSubscription';
import { t as settingsText } from '../settings/locales';
import { When } from '../ui/When';
import { t } from './locales';
import { Resend } from './Resend';
import { WebhookForm } from './WebhookForm';

type Webhook = components['schemas']['Webhook'];

/** The webhooks, and for each its settings, its latest requests and its secret. */
export function WebhooksPage() {
  const webhooks = useSubscription('webhooks', {});
  return (
    <IntegrationsPage
      path="/settings/webhooks"
      help="integrate/webhooks"
      texts={{
        title: settingsText('webhooksPage'),
        hint: t('webhooksHint'),
        create: t('newWebhook'),
        none: t('noWebhooks'),
      }}
      subscription={webhooks}
      entries={(list) => list.webhooks}
      summary={(webhook) => <Summary webhook={webhook} />}
      form={({ entry, list, saved }) => (
        <>
          {entry && <Stopped webhook={entry} />}
          <WebhookForm webhook={entry} types={list.types} saved={saved} />
        </>
      )}
      details={({ id, name = '', disabled = false }, events) => (
        <>
          <Manage id={id} name={name} {...events} />
          <Resend id={id} disabled={disabled} />
          <Attempts id={id} testable />
        </>
      )}
    />
  );
}

function Summary({ webhook: w }: { webhook: Webhook }) {
  return (
    <>
      <bdi className="meta">{withoutPassword(w.url)}</bdi>
      <bdi className="meta">{w.events.includes('*') ? t('allEvents') : w.events.join(', ')}</bdi>
      {w.stopped_at ? (
        <Stopped webhook={w} />
      ) : w.disabled ? (
        <span className="chip">{t('webhookDisabled')}</span>
      ) : (
        w.last && (
          <span>
            <Result attempt={w.last} /> · <When at={w.last.at} />
            {w.waiting > 0 && ` · ${count('deliveriesWaiting', w.waiting)}`}
          </span>
        )
      )}
    </>
  );
}

/** Why parley has disabled a webhook, if it has. */
function Stopped({ webhook: { stopped_at: at, stopped_why: why } }: { webhook: Webhook }) {
  if (!at) return null;
  return <span className="t-bad">{t(why === 'gone' ? 'stoppedGone' : 'stoppedBacklog', { time: full(at) })}</span>;
}
