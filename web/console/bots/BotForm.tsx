import { useState } from 'react';
import type { components } from '../../client/gen/api';
import { IntegrationForm, TextField, Tick } from '../integrations/IntegrationForm';
import { useLive } from '../session/context';
import { t } from './locales';

interface Props {
  /** Undefined for a new one. */
  bot: components['schemas']['Bot'] | undefined;
  saved: (credentials: components['schemas']['Credentials']) => void;
}

export function BotForm({ bot, saved }: Props) {
  const { connection } = useLive();
  const [name, setName] = useState(bot?.name ?? '');
  const [url, setUrl] = useState(bot?.url ?? '');
  const [seconds, setSeconds] = useState(String((bot?.timeout_ms ?? 15_000) / 1000));
  const [enabled, setEnabled] = useState(!bot?.disabled);
  const save = () =>
    connection
      .call('put_bot', { id: bot?.id, name, url, timeout_ms: Math.round(Number(seconds) * 1000), disabled: !enabled })
      .then(saved);
  return (
    <IntegrationForm isNew={!bot} save={save}>
      <TextField
        label={t('botName')}
        hint={t('botNameHint')}
        autoFocus={!bot}
        maxLength={100}
        value={name}
        change={setName}
      />
      <TextField type="url" label={t('botUrl')} maxLength={2000} value={url} change={setUrl} />
      <TextField
        type="number"
        label={t('botTimeout')}
        hint={t('botTimeoutHint')}
        min={1}
        max={300}
        value={seconds}
        change={setSeconds}
      />
      {bot && (
        <div>
          <Tick checked={enabled} change={setEnabled}>
            {t('botEnabled')}
          </Tick>
          <p className="hint">{t('botEnabledHint')}</p>
        </div>
      )}
    </IntegrationForm>
  );
}
