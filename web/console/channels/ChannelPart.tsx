import { type ComponentType, useId, useState } from 'react';
import type { components } from '../../client/gen/api';
import { Attempts } from '../integrations/Attempts';
import { Credentials, type Secrets } from '../integrations/Credentials';
import { Manage } from '../integrations/Manage';
import { address } from '../root';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { useSubscription } from '../session/useSubscription';
import { Copy } from '../ui/Copy';
import { Skeleton } from '../ui/Placeholders';
import { WhatsAppForm } from '../whatsapp/WhatsAppForm';
import { ApiChannelForm, type ChannelFormProps } from './ApiChannelForm';
import { type Key, t } from './locales';

type Kind = components['schemas']['Channel']['kind'];

/** The kinds of channel, in the order in which they are offered. */
const KINDS: Record<Kind, { name: Key; Form: ComponentType<ChannelFormProps> }> = {
  whatsapp: { name: 'kindWhatsApp', Form: WhatsAppForm },
  api: { name: 'kindApi', Form: ApiChannelForm },
};

/** The tab "Channel" of a saved inbox. Its form has its own button in place of the save bar. */
export function ChannelPart({ inbox }: { inbox: string }) {
  const { connection } = useLive();
  const { value, error, refresh } = useSubscription('channels', {});
  const [chosen, setChosen] = useState<Kind | ''>('');
  const [created, setCreated] = useState<Secrets | null>(null);
  const kindId = useId();
  const channel = value?.channels.find((one) => one.inbox === inbox);
  const reread = async () => (await connection.call('channels', {})).channels.find((one) => one.inbox === inbox);
  const kind = channel?.kind ?? chosen;
  const Form = kind && KINDS[kind].Form;
  const saved = (credentials: Secrets) => {
    if (credentials.token) setCreated(credentials);
    refresh();
  };
  return (
    <div className="integration">
      <p className="hint">
        {t('channelMeans')}{' '}
        <a href={`${address()}/help/integrate/channels`} target="_blank" rel="noopener">
          {t('channelGuide')}
        </a>
      </p>
      {error && (
        <p className="fault" role="alert">
          {errorText(error)}
        </p>
      )}
      {!value ? (
        !error && <Skeleton rows={2} height={56} />
      ) : (
        <div>
          <label className="lbl" htmlFor={kindId}>
            {t('channelKind')}
          </label>
          <select
            id={kindId}
            className="in"
            value={kind}
            disabled={channel !== undefined}
            onChange={(e) => setChosen(e.target.value as Kind | '')}
          >
            <option value="">{t('noChannel')}</option>
            {Object.entries(KINDS).map(([one, { name }]) => (
              <option key={one} value={one}>
                {t(name)}
              </option>
            ))}
          </select>
        </div>
      )}
      {created && <Credentials secrets={created} close={() => setCreated(null)} />}
      {Form && <Form key={channel?.id} inbox={inbox} channel={channel} reread={reread} saved={saved} />}
      {channel?.kind === 'api' && (
        <>
          <div>
            <span className="lbl">{t('inboxForConnector')}</span>
            <div className="row" style={{ gap: 8 }}>
              <code dir="ltr" className="cut">
                {inbox}
              </code>
              <Copy text={inbox} what={t('inboxForConnector')} />
            </div>
          </div>
          <Attempts id={channel.id} />
        </>
      )}
      {channel && (
        <Manage
          id={channel.id}
          name={channel.name}
          secret={channel.kind === 'api'}
          token={channel.kind === 'api'}
          replaced={(secrets) => setCreated({ ...created, ...secrets })}
          deleted={() => (setChosen(''), setCreated(null), refresh())}
        />
      )}
    </div>
  );
}
