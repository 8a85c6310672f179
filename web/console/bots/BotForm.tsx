import { useState } from 'react';
import type { components } from '../../client/gen/api';
import { assistantBody, AssistantFields, assistantFields, BotKind } from '../assistant/AssistantFields';
import { IntegrationForm, TextField, Tick } from '../integrations/IntegrationForm';
import { useLive } from '../session/context';
import { t } from './locales';

interface Props {
  /** Undefined for a new one. */
  bot: components['schemas']['Bot'] | undefined;
  saved: (credentials: components['schemas']['Credentials']) => void;
}

export function BotForm({ bot, saved }: Props) {
  const live = useLive();
  const [name, setName] = useState(bot?.name ?? '');
  const [url, setUrl] = useState(bot?.url ?? '');
  const [seconds, setSeconds] = useState(String((bot?.timeout_ms ?? 15_000) / 1000));
  const [enabled, setEnabled] = useState(!bot?.disabled);
  const [isAssistant, setIsAssistant] = useState(bot?.model !== undefined);
  const [assistant, setAssistant] = useState(() => assistantFields(bot));
  const save = async () => {
    const common = { id: bot?.id, name, timeout_ms: Math.round(Number(seconds) * 1000), disabled: !enabled };
    if (!isAssistant) return saved(await live.connection.call('put_bot', { ...common, url }));
    const { id } = await live.connection.call('put_bot', { ...common, ...assistantBody(assistant) });
    setAssistant((typed) => ({ ...typed, key: '', removeKey: false }));
    saved({ id, secret: '' }); // an assistant needs no credentials
    void live.refresh(0).catch(() => {}); // this console shows or hides its help at once
  };
  return (
    <IntegrationForm isNew={!bot} save={save}>
      {!bot && <BotKind isAssistant={isAssistant} change={setIsAssistant} />}
      <TextField
        label={t('botName')}
        hint={t('botNameHint')}
        autoFocus={!bot}
        maxLength={100}
        value={name}
        change={setName}
      />
      {isAssistant ? (
        <AssistantFields fields={assistant} change={setAssistant} hasKey={bot?.model?.has_key ?? false} />
      ) : (
        <TextField type="url" label={t('botUrl')} maxLength={2000} value={url} change={setUrl} />
      )}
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
