import { useState } from 'react';
import type { ChannelFormProps } from '../channels/ApiChannelForm';
import { t as channels } from '../channels/locales';
import { IntegrationForm, TextField } from '../integrations/IntegrationForm';
import { useDraft } from '../integrations/useDraft';
import { address } from '../root';
import { useLive } from '../session/context';
import { Connection } from './Connection';
import { t } from './locales';

const fieldsOf = (channel: ChannelFormProps['channel']) => ({
  name: channel?.name ?? 'WhatsApp',
  phone_number_id: channel?.whatsapp?.phone_number_id ?? '',
  account_id: channel?.whatsapp?.account_id ?? '',
  access_token: '',
  app_secret: '',
  graph_url: channel?.whatsapp?.graph_url ?? '',
});

/** The settings of a business phone number. The server never returns its two secrets, so an empty field keeps them. */
export function WhatsAppForm({ inbox, channel, reread, saved }: ChannelFormProps) {
  const { connection } = useLive();
  const stored = channel?.whatsapp;
  const draft = useDraft(channel, fieldsOf, reread);
  const [saves, setSaves] = useState(0);
  const field = (name: keyof typeof draft.fields) => ({
    name,
    dir: 'ltr',
    value: draft.fields[name],
    change: draft.set(name),
  });
  const secret = { type: 'password', autoComplete: 'new-password', placeholder: stored && t('metaSecretKept') };
  const put = async ({ name, ...whatsapp }: typeof draft.fields) => {
    saved(await connection.call('put_channel', { inbox, kind: 'whatsapp', name, whatsapp }));
    setSaves((n) => n + 1);
  };
  return (
    <>
      <IntegrationForm isNew={!channel} draft={draft} put={put}>
        <p className="hint">
          {t('whatsAppMeans')}{' '}
          <a href={`${address()}/help/guides/whatsapp`} target="_blank" rel="noopener">
            {t('whatsAppGuide')}
          </a>
        </p>
        <TextField
          label={channels('channelName')}
          hint={channels('channelNameHint')}
          maxLength={100}
          {...field('name')}
          dir="auto"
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
