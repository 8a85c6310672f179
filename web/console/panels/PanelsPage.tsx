import { useState } from 'react';
import type { components } from '../../client/gen/api';
import { IntegrationForm, TextField, Tick } from '../integrations/IntegrationForm';
import { IntegrationsPage } from '../integrations/IntegrationsPage';
import { Manage } from '../integrations/Manage';
import { useLive } from '../session/context';
import { useEditorState } from '../settings/editorContext';
import { t as settingsText } from '../settings/locales';
import { t } from './locales';
import { PanelTest } from './PanelTest';

type Panel = components['schemas']['Panel'];

/** The panels, and for each its settings, a test and its secret. */
export function PanelsPage() {
  const live = useLive();
  // The customer card of this console shows a change at once. Other consoles follow within a minute.
  const changed = () => void live.refresh(0).catch(() => {});
  return (
    <IntegrationsPage
      path="/settings/panels"
      help="panels"
      texts={{ title: settingsText('panelsPage'), hint: t('panelsHint'), create: t('newPanel'), none: t('noPanels') }}
      load={() => live.connection.call('panels', {})}
      entries={(list) => list.panels}
      summary={({ url, disabled }) => (
        <>
          <bdi className="meta">{url}</bdi>
          {disabled && <span className="chip">{t('panelHidden')}</span>}
        </>
      )}
      form={({ entry, saved }) => <PanelForm panel={entry} saved={(credentials) => (changed(), saved(credentials))} />}
      details={({ id, name }, deleted) => (
        <>
          <PanelTest id={id} />
          <Manage id={id} name={name} deleted={() => (changed(), deleted())} />
        </>
      )}
    />
  );
}

interface FormProps {
  /** Undefined for a new one. */
  panel: Panel | undefined;
  saved: (credentials: components['schemas']['Credentials']) => void;
}

function PanelForm({ panel, saved }: FormProps) {
  const { connection } = useLive();
  const all = useEditorState().config?.inboxes ?? [];
  const [name, setName] = useState(panel?.name ?? '');
  const [url, setUrl] = useState(panel?.url ?? '');
  const [inboxes, setInboxes] = useState(panel?.inboxes ?? []);
  const [shown, setShown] = useState(!panel?.disabled);
  const save = () => connection.call('put_panel', { id: panel?.id, name, url, inboxes, disabled: !shown }).then(saved);
  return (
    <IntegrationForm isNew={!panel} save={save}>
      <TextField label={t('panelName')} autoFocus={!panel} maxLength={100} value={name} change={setName} />
      <TextField type="url" label={t('panelUrl')} maxLength={2000} value={url} change={setUrl} />
      {all.length > 1 && (
        <fieldset>
          <legend className="lbl">{t('panelInboxes')}</legend>
          {all.map((inbox) => (
            <Tick
              key={inbox.id}
              checked={inboxes.includes(inbox.id)}
              change={(on) => setInboxes(on ? [...inboxes, inbox.id] : inboxes.filter((other) => other !== inbox.id))}
            >
              <bdi>{inbox.name}</bdi>
            </Tick>
          ))}
          <p className="hint">{t('panelInboxesHint')}</p>
        </fieldset>
      )}
      <Tick checked={shown} change={setShown}>
        {t('panelShown')}
      </Tick>
    </IntegrationForm>
  );
}
