import { useState } from 'react';
import type { components } from '../../client/gen/api';
import { IntegrationForm, TextField, Tick } from '../integrations/IntegrationForm';
import { useLive } from '../session/context';
import { t } from './locales';
import './webhooks.css';

interface Props {
  /** Undefined for a new one. */
  webhook: components['schemas']['Webhook'] | undefined;
  types: string[];
  saved: (credentials: components['schemas']['Credentials']) => void;
}

export function WebhookForm({ webhook, types, saved }: Props) {
  const { connection } = useLive();
  const [url, setUrl] = useState(webhook?.url ?? '');
  const [name, setName] = useState(webhook?.name ?? '');
  const [all, setAll] = useState(webhook?.events.includes('*') ?? true);
  const [chosen, setChosen] = useState(webhook?.events.filter((type) => type !== '*') ?? []);
  const [notes, setNotes] = useState(webhook?.notes ?? false);
  const [enabled, setEnabled] = useState(!webhook?.disabled);
  const save = () =>
    connection
      .call('put_webhook', { id: webhook?.id, url, name, events: all ? ['*'] : chosen, notes, disabled: !enabled })
      .then(saved);
  return (
    <IntegrationForm isNew={!webhook} save={save}>
      <TextField type="url" label={t('webhookUrl')} autoFocus={!webhook} maxLength={2000} value={url} change={setUrl} />
      <TextField label={t('webhookName')} hint={t('webhookNameHint')} maxLength={100} value={name} change={setName} />
      <fieldset>
        <legend className="lbl">{t('webhookEvents')}</legend>
        <Tick checked={all} change={setAll}>
          {t('allEvents')}
        </Tick>
        {!all && (
          <div className="webhook-types">
            {types.map((type) => (
              <Tick
                key={type}
                checked={chosen.includes(type)}
                change={(on) => setChosen(on ? [...chosen, type] : chosen.filter((other) => other !== type))}
              >
                <code dir="ltr">{type}</code>
              </Tick>
            ))}
          </div>
        )}
        <Tick checked={notes} change={setNotes}>
          {t('webhookNotes')}
        </Tick>
      </fieldset>
      {webhook && (
        <div>
          <Tick checked={enabled} change={setEnabled}>
            {t('webhookEnabled')}
          </Tick>
          <p className="hint">{t('webhookEnabledHint')}</p>
        </div>
      )}
    </IntegrationForm>
  );
}
