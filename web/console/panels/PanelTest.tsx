import { useState } from 'react';
import { TextField } from '../integrations/IntegrationForm';
import { useLive } from '../session/context';
import { useScrollIntoView } from '../ui/useScrollIntoView';
import { failure } from './failure';
import { t } from './locales';
import { type Content, PanelContent } from './PanelContent';

/** Requests a saved panel for a sample customer, and shows the answer as agents would see it. */
export function PanelTest({ id }: { id: string }) {
  const { connection } = useLive();
  const [email, setEmail] = useState('');
  const [siteId, setSiteId] = useState('');
  const [{ content, error, reason, busy }, set] = useState<{
    content?: Content;
    error?: string;
    reason?: string;
    busy?: boolean;
  }>({});
  const status = useScrollIntoView<HTMLDivElement>(error ?? content);
  const send = () => {
    if (busy) return;
    set({ busy: true });
    connection.call('test_panel', { id, email, site_id: siteId }).then(
      (answer) => set({ content: answer }),
      (refusal: unknown) => set(failure(refusal)),
    );
  };
  return (
    <section className="integration-part" aria-labelledby="panel-test-title">
      <h2 id="panel-test-title">{t('panelPreview')}</h2>
      <TextField type="email" label={t('panelTestEmail')} maxLength={254} value={email} change={setEmail} />
      <TextField
        label={t('panelTestId')}
        hint={t('panelTestIdHint')}
        maxLength={255}
        value={siteId}
        change={setSiteId}
      />
      <div className="row">
        <button type="button" className="btn sm" aria-disabled={busy} onClick={send}>
          {t('panelTest')}
        </button>
      </div>
      <div ref={status} role="status">
        {busy && t('panelWaiting')}
        {error && <span className="t-bad">{reason ?? error}</span>}
        {content && (
          <div className="company-panel panel-preview">
            <p dir="auto">{content.message}</p>
            <PanelContent content={content} />
          </div>
        )}
      </div>
    </section>
  );
}
