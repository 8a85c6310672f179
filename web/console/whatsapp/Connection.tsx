import { useState } from 'react';
import type { components } from '../../client/gen/api';
import { address } from '../root';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { Copy } from '../ui/Copy';
import { Icon } from '../ui/Icon';
import { useScrollIntoView } from '../ui/useScrollIntoView';
import { type Key, t } from './locales';
import './whatsapp.css';

type Finding = components['schemas']['ChannelFinding'];

/** What each check says if it passes, and if it fails. */
const FINDINGS: Record<Finding['check'], [Key, Key]> = {
  phone_number: ['numberFound', 'numberFailed'],
  app_secret: ['appSecretFound', 'appSecretFailed'],
  templates: ['templatesFound', 'templatesFailed'],
  subscription: ['subscriptionFound', 'subscriptionFailed'],
  callback: ['callbackFound', 'callbackFailed'],
};

/** What the Meta app needs of a saved channel, and the test of its settings. */
export function Connection({ inbox, settings }: { inbox: string; settings: components['schemas']['WhatsApp'] }) {
  const { connection } = useLive();
  const [findings, setFindings] = useState<Finding[]>([]);
  const [error, setError] = useState('');
  const [busy, setBusy] = useState(false);
  const status = useScrollIntoView<HTMLDivElement>(error || findings[0]);
  const callback = address() + settings.callback_path;
  const test = () => {
    if (busy) return;
    setBusy(true);
    setFindings([]);
    setError('');
    void connection
      .call('test_channel', { inbox })
      .then(
        (ok) => setFindings(ok.findings),
        (refusal: unknown) => setError(errorText(refusal)),
      )
      .finally(() => setBusy(false));
  };
  return (
    <section className="integration-part" aria-label={t('metaWebhook')}>
      <h2>{t('metaWebhook')}</h2>
      <p className="hint">{t('metaWebhookHint')}</p>
      <Value name={t('callbackUrl')} text={callback} />
      {!callback.startsWith('https:') && <p className="hint">{t('callbackNeedsHttps')}</p>}
      <Value name={t('verifyToken')} text={settings.verify_token} />
      <div className="row">
        <button type="button" className="btn" aria-disabled={busy} onClick={test}>
          {t(busy ? 'askingMeta' : 'testWhatsApp')}
        </button>
      </div>
      <div ref={status} role="status">
        {error && <p className="fault">{error}</p>}
        {findings.length > 0 && (
          <ul className="channel-findings">
            {findings.map(({ check, ok, detail }) => (
              <li key={check} className={ok ? '' : 't-bad'}>
                <Icon name={ok ? 'check' : 'oct'} className="sm" />
                <span>
                  {t(FINDINGS[check][ok ? 0 : 1])} <bdi>{detail}</bdi>
                </span>
              </li>
            ))}
          </ul>
        )}
      </div>
    </section>
  );
}

function Value({ name, text }: { name: string; text: string }) {
  return (
    <div>
      <span className="lbl">{name}</span>
      <div className="row">
        <input className="in" dir="ltr" readOnly aria-label={name} value={text} onFocus={(e) => e.target.select()} />
        <Copy text={text} what={name} />
      </div>
    </div>
  );
}
