import { useState } from 'react';
import type { components } from '../../client/gen/api';
import { IntegrationForm, TextField } from '../integrations/IntegrationForm';
import { useLive } from '../session/context';
import { t } from './locales';

/** What the form of each kind of channel gets. */
export interface ChannelFormProps {
  inbox: string;
  /** Undefined for a new one. */
  channel: components['schemas']['Channel'] | undefined;
  saved: (credentials: components['schemas']['Credentials']) => void;
}

const MB = 2 ** 20;
const HOUR_MS = 3_600_000;

/** An empty field stands for no limit. */
const shown = (n: number | undefined, unit = 1) => (n === undefined ? '' : String(n / unit));
const stored = (text: string, unit = 1) => (text === '' ? undefined : Math.round(Number(text) * unit));

/** The address and the capabilities of a connector. */
export function ApiChannelForm({ inbox, channel, saved }: ChannelFormProps) {
  const { connection } = useLive();
  const limits = channel?.capabilities;
  const [name, setName] = useState(channel?.name ?? '');
  const [url, setUrl] = useState(channel?.url ?? '');
  const [length, setLength] = useState(shown(limits?.max_length));
  const [fileSize, setFileSize] = useState(shown(limits?.max_file_bytes, MB));
  const [buttons, setButtons] = useState(shown(limits?.max_buttons));
  const [hours, setHours] = useState(shown(limits?.window_ms, HOUR_MS));
  const save = () =>
    connection
      .call('put_channel', {
        inbox,
        kind: 'api',
        name,
        url,
        capabilities: {
          max_length: stored(length),
          max_file_bytes: stored(fileSize, MB),
          max_buttons: stored(buttons),
          window_ms: stored(hours, HOUR_MS),
        },
      })
      .then(saved);
  const limit = { type: 'number', min: 0, placeholder: t('noChannelLimit') };
  return (
    <IntegrationForm isNew={!channel} save={save}>
      <TextField label={t('channelName')} hint={t('channelNameHint')} maxLength={100} value={name} change={setName} />
      <TextField type="url" label={t('connectorUrl')} maxLength={2000} value={url} change={setUrl} />
      <fieldset className="f2">
        <legend className="vh">{t('channelLimits')}</legend>
        <TextField {...limit} min={1} label={t('limitLength')} value={length} change={setLength} />
        <TextField {...limit} step="any" label={t('limitFile')} value={fileSize} change={setFileSize} />
        <TextField {...limit} label={t('limitButtons')} value={buttons} change={setButtons} />
        <TextField {...limit} step="any" label={t('limitWindow')} value={hours} change={setHours} />
      </fieldset>
      <p className="hint">{t('channelLimitsHint')}</p>
    </IntegrationForm>
  );
}
