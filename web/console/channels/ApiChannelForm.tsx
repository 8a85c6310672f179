import type { components } from '../../client/gen/api';
import { IntegrationForm, TextField } from '../integrations/IntegrationForm';
import { useDraft } from '../integrations/useDraft';
import { useLive } from '../session/context';
import { t } from './locales';

/** What the form of each kind of channel gets. */
export interface ChannelFormProps {
  inbox: string;
  /** Undefined for a new one. */
  channel: components['schemas']['Channel'] | undefined;
  /** Loads the channel of the inbox again. */
  reread: () => Promise<ChannelFormProps['channel']>;
  saved: (credentials: components['schemas']['Credentials']) => void;
}

const MB = 2 ** 20;
const HOUR_MS = 3_600_000;

/** An empty field stands for the default. */
const shown = (n: number | undefined, unit = 1) => (n === undefined ? '' : String(n / unit));
const stored = (text: string, unit = 1) => (text === '' ? undefined : Math.round(Number(text) * unit));

const fieldsOf = (channel: ChannelFormProps['channel']) => ({
  name: channel?.name ?? '',
  url: channel?.url ?? '',
  max_length: shown(channel?.capabilities?.max_length),
  max_file_bytes: shown(channel?.capabilities?.max_file_bytes, MB),
  max_buttons: shown(channel?.capabilities?.max_buttons),
  window_ms: shown(channel?.capabilities?.window_ms, HOUR_MS),
});

/** The address and the capabilities of a connector. */
export function ApiChannelForm({ inbox, channel, reread, saved }: ChannelFormProps) {
  const { connection } = useLive();
  const draft = useDraft(channel, fieldsOf, reread);
  const field = (name: keyof typeof draft.fields) => ({ name, value: draft.fields[name], change: draft.set(name) });
  const put = ({ name, url, ...limits }: typeof draft.fields) =>
    connection
      .call('put_channel', {
        inbox,
        kind: 'api',
        name,
        url,
        capabilities: {
          max_length: stored(limits.max_length),
          max_file_bytes: stored(limits.max_file_bytes, MB),
          max_buttons: stored(limits.max_buttons),
          window_ms: stored(limits.window_ms, HOUR_MS),
        },
      })
      .then(saved);
  const limit = { type: 'number', min: 0 };
  return (
    <IntegrationForm isNew={!channel} draft={draft} put={put}>
      <TextField label={t('channelName')} hint={t('channelNameHint')} maxLength={100} {...field('name')} />
      <TextField type="url" label={t('connectorUrl')} maxLength={2000} {...field('url')} />
      <fieldset className="f2">
        <legend className="vh">{t('channelLimits')}</legend>
        <TextField {...limit} min={1} placeholder="10000" label={t('limitLength')} {...field('max_length')} />
        <TextField {...limit} step="any" label={t('limitFile')} {...field('max_file_bytes')} />
        <TextField {...limit} placeholder="10" label={t('limitButtons')} {...field('max_buttons')} />
        <TextField
          {...limit}
          step="any"
          placeholder={t('noChannelLimit')}
          label={t('limitWindow')}
          {...field('window_ms')}
        />
      </fieldset>
      <p className="hint">{t('channelLimitsHint')}</p>
    </IntegrationForm>
  );
}
