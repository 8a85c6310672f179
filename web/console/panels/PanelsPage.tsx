import type { components } from '../../client/gen/api';
import { IntegrationForm, TextField, Tick } from '../integrations/IntegrationForm';
import { IntegrationsPage } from '../integrations/IntegrationsPage';
import { Manage } from '../integrations/Manage';
import { useDraft } from '../integrations/useDraft';
import { withoutPassword } from '../integrations/withoutPassword';
import { useLive } from '../session/context';
import { useSubscription } from '../session/useSubscription';
import { useEditorState } from '../settings/editorContext';
import { t as settingsText } from '../settings/locales';
import { t } from './locales';
import { PanelTest } from './PanelTest';

type Panel = components['schemas']['Panel'];

/** The panels, and for each its settings, a test and its secret. */
export function PanelsPage() {
  const panels = useSubscription('panels', {});
  return (
    <IntegrationsPage
      path="/settings/panels"
      help="integrate/panels"
      texts={{ title: settingsText('panelsPage'), hint: t('panelsHint'), create: t('newPanel'), none: t('noPanels') }}
      subscription={panels}
      entries={(list) => list.panels}
      summary={({ url, disabled }) => (
        <>
          <bdi className="meta">{withoutPassword(url)}</bdi>
          {disabled && <span className="chip">{t('panelHidden')}</span>}
        </>
      )}
      form={({ entry, saved }) => <PanelForm panel={entry} saved={saved} />}
      details={({ id, name }, events) => (
        <>
          <PanelTest id={id} />
          <Manage id={id} name={name} {...events} />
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

const fieldsOf = (panel: Panel | undefined) => ({
  name: panel?.name ?? '',
  url: panel?.url ?? '',
  inboxes: panel?.inboxes ?? [],
  disabled: panel?.disabled ?? false,
});

function PanelForm({ panel, saved }: FormProps) {
  const { connection } = useLive();
  const stored = useEditorState().config?.inboxes ?? [];
  const all = stored.filter((inbox) => !inbox.archived || panel?.inboxes?.includes(inbox.id));
  const draft = useDraft(panel, fieldsOf, async () =>
    (await connection.call('panels', {})).panels.find((one) => one.id === panel?.id),
  );
  const {
    fields: { name, url, inboxes, disabled },
    set,
  } = draft;
  const put = (fields: typeof draft.fields) => connection.call('put_panel', { id: panel?.id, ...fields }).then(saved);
  return (
    <IntegrationForm isNew={!panel} draft={draft} put={put}>
      <TextField
        name="name"
        label={t('panelName')}
        autoFocus={!panel}
        maxLength={100}
        value={name}
        change={set('name')}
      />
      <TextField type="url" name="url" label={t('panelUrl')} maxLength={2000} value={url} change={set('url')} />
      {all.length > 1 && (
        <fieldset>
          <legend className="lbl">{t('panelInboxes')}</legend>
          {all.map((inbox) => (
            <Tick
              key={inbox.id}
              checked={inboxes.includes(inbox.id)}
              change={(on) =>
                set('inboxes')(on ? [...inboxes, inbox.id].toSorted() : inboxes.filter((other) => other !== inbox.id))
              }
            >
              <bdi>{inbox.name}</bdi>
            </Tick>
          ))}
          <p className="hint">{t('panelInboxesHint')}</p>
        </fieldset>
      )}
      <Tick checked={!disabled} change={(shown) => set('disabled')(!shown)}>
        {t('panelShown')}
      </Tick>
    </IntegrationForm>
  );
}
