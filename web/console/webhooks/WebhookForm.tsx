import type { components } from '../../client/gen/api';
import { IntegrationForm, TextField, Tick } from '../integrations/IntegrationForm';
import { useDraft } from '../integrations/useDraft';
import { useLive } from '../session/context';
import { t } from './locales';
import './webhooks.css';

type Webhook = components['schemas']['Webhook'];

interface Props {
  /** Undefined for a new one. */
  webhook: Webhook | undefined;
  types: string[];
  saved: (credentials: components['schemas']['Credentials']) => void;
}

const fieldsOf = (webhook: Webhook | undefined) => ({
  url: webhook?.url ?? '',
  name: webhook?.name ?? '',
  all: webhook?.events.includes('*') ?? true,
  chosen: webhook?.events.filter((type) => type !== '*') ?? [],
  notes: webhook?.notes ?? false,
  enabled: !webhook?.disabled,
});

export function WebhookForm({ webhook, types, saved }: Props) {
  const { connection } = useLive();
  const id = webhook?.id;
  const draft = useDraft(webhook, fieldsOf, async () =>
    (await connection.call('webhooks', {})).webhooks.find((one) => one.id === id),
  );
  const {
    fields: { url, name, all, chosen, notes, enabled },
    set,
  } = draft;
  const put = (f: typeof draft.fields) =>
    connection
      .call('put_webhook', {
        id,
        url: f.url,
        name: f.name,
        events: f.all ? ['*'] : f.chosen,
        notes: f.notes,
        disabled: !f.enabled,
      })
      .then(saved);
  const question =
    enabled || webhook?.disabled ? undefined : { title: t('disableWebhook'), text: t('webhookEnabledHint') };
  return (
    <IntegrationForm isNew={!webhook} draft={draft} put={put} question={question}>
      <TextField
        type="url"
        name="url"
        label={t('webhookUrl')}
        autoFocus={!webhook}
        maxLength={2000}
        value={url}
        change={set('url')}
      />
      <TextField
        name="name"
        label={t('webhookName')}
        hint={t('webhookNameHint')}
        maxLength={100}
        value={name}
        change={set('name')}
      />
      <fieldset>
        <legend className="lbl">{t('webhookEvents')}</legend>
        <Tick checked={all} change={set('all')}>
          {t('allEvents')}
        </Tick>
        {!all && (
          <div className="webhook-types">
            {types.map((type) => (
              <Tick
                key={type}
                checked={chosen.includes(type)}
                change={(on) =>
                  set('chosen')(on ? [...chosen, type].toSorted() : chosen.filter((other) => other !== type))
                }
              >
                <code dir="ltr">{type}</code>
              </Tick>
            ))}
          </div>
        )}
        <Tick checked={notes} change={set('notes')}>
          {t('webhookNotes')}
        </Tick>
      </fieldset>
      {webhook && (
        <div>
          <Tick checked={enabled} change={set('enabled')}>
            {t('webhookEnabled')}
          </Tick>
          <p className="hint">{t('webhookEnabledHint')}</p>
        </div>
      )}
    </IntegrationForm>
  );
}
