import { useState } from 'react';
import type { ChannelFormProps } from '../channels/ApiChannelForm';
import { t as channels } from '../channels/locales';
import { IntegrationForm, TextField } from '../integrations/IntegrationForm';
import { address } from '../root';
import { useLive } from '../session/context';
import { Connection } from './Connection';
import { t } from './locales';

/** The settings of a business phone number. The server never returns its two secrets, so an empty field keeps them. */
export function WhatsAppForm({ inbox, channel, saved }: ChannelFormProps) {
  const { connection } = useLive();
  const stored = channel?.whatsapp;
  const [name, setName] = useState(channel?.name ?? 'WhatsApp');
  const [form, setForm] = useState({
    phone_number_id: stored?.phone_number_id ?? '',
    account_id: stored?.account_id ?? '',
    access_token: '',
    app_secret: '',
    graph_url: stored?.graph_url ?? '',
  });
  const [saves, setSaves] = useState(0);
  const field = (key: keyof typeof form) => ({
    dir: 'ltr',
    value: form[key],
    change: (value: string) => setForm((old) => ({ ...old, [key]: value })),
  });
  const secret = { type: 'password', autoComplete: 'new-password', placeholder: stored && t('metaSecretKept') };
  const save = async () => {
    saved(await connection.call('put_channel', { inbox, kind: 'whatsapp', name, whatsapp: form }));
    setForm((old) => ({ ...old, access_token: '', app_secret: '' }));
    setSaves((n) => n + 1);
  };
  return (
    <>
      <IntegrationForm isNew={!channel} save={save}>
        <p className="hint">
          {t('whatsAppMeans')}{' '}
          <a href={`${address()}/help/whatsapp`} target="_blank" rel="noopener">
            {t('whatsAppGuide')}
          </a>
        </p>
        <TextField
          label={channels('channelName')}
          hint={channels('channelNameHint')}
          maxLength={100}
          value={name}
          change={setName}
        />
        <div className="f2">
          <TextField label={t('phoneNumberId')} inputMode="numeric" {...field('phone_number_id')} />
          <TextField label={t('businessAccountId')} inputMode="numeric" {...field('account_id')} />
        </div>
        <div className="f2">
          <TextField label={t('metaAccessToken')} {...secret} {...field('access_token')} />
          <TextField label={t('metaAppSecret')} {...secret} {...field('app_secret')} />
        </div>
        <TextField type="url" label={t('graphUrl')} hint={t('graphUrlHint')} {...field('graph_url')} />
      </IntegrationForm>
      {stored && <Connection key={saves} inbox={inbox} settings={stored} />}
    </>
  );
}
