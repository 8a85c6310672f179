import type { components } from '../../client/gen/api';
import { assistantBody, AssistantFields, assistantFields, BotKind } from '../assistant/AssistantFields';
import { editedTools, withPresentUrls } from '../assistant/toolDraft';
import { ToolFields } from '../assistant/ToolFields';
import { IntegrationForm, TextField, Tick } from '../integrations/IntegrationForm';
import { type Put, useDraft } from '../integrations/useDraft';
import { useLive } from '../session/context';
import { t } from './locales';

interface Props {
  /** Undefined for a new one. */
  bot: components['schemas']['Bot'] | undefined;
  saved: (credentials: components['schemas']['Credentials'], show?: boolean) => void;
}

const fieldsOf = (bot: Props['bot']) => ({
  name: bot?.name ?? '',
  programUrl: bot?.url ?? '',
  seconds: String((bot?.timeout_ms ?? 15_000) / 1000),
  enabled: !bot?.disabled,
  isAssistant: bot?.model !== undefined,
  ...assistantFields(bot),
});

export function BotForm({ bot, saved }: Props) {
  const live = useLive();
  const draft = useDraft(bot, fieldsOf, async () =>
    (await live.connection.call('bots', {})).bots.find((one) => one.id === bot?.id),
  );
  const {
    fields: { name, programUrl, seconds, enabled, isAssistant },
    set,
  } = draft;
  const put: Put<typeof draft.fields> = async (f, { stored, before }) => {
    const common = {
      id: bot?.id,
      name: f.name,
      timeout_ms: Math.round(Number(f.seconds) * 1000),
      disabled: !f.enabled,
    };
    if (!f.isAssistant) return saved(await live.connection.call('put_bot', { ...common, url: f.programUrl }));
    const tools = editedTools(f.tools, before.tools, stored.tools);
    const { id, secret } = await live.connection.call('put_bot', { ...common, ...assistantBody(f), tools });
    // An assistant needs no token, and the secret only from its first tool on.
    const firstTools = f.tools.length > 0 && !bot?.tools?.length;
    saved({ id, secret: firstTools ? secret : '' }, firstTools);
  };
  const restore = (version: unknown) => {
    const earlier = version as NonNullable<Props['bot']>;
    const tools = withPresentUrls(earlier.tools ?? [], draft.fields.tools, bot?.tools ?? []);
    draft.restore({ ...earlier, tools });
  };
  return (
    <IntegrationForm isNew={!bot} draft={{ ...draft, restore }} put={put}>
      {!bot && <BotKind isAssistant={isAssistant} change={set('isAssistant')} />}
      <TextField
        name="name"
        label={t('botName')}
        hint={t('botNameHint')}
        autoFocus={!bot}
        maxLength={100}
        value={name}
        change={set('name')}
      />
      {isAssistant ? (
        <AssistantFields fields={draft.fields} change={draft.change} hasKey={bot?.model?.has_key ?? false} />
      ) : (
        <TextField
          type="url"
          name="url"
          label={t('botUrl')}
          maxLength={2000}
          value={programUrl}
          change={set('programUrl')}
        />
      )}
      <TextField
        type="number"
        step="any"
        name="timeout_ms"
        label={t('botTimeout')}
        hint={t('botTimeoutHint')}
        min={1}
        max={300}
        value={seconds}
        change={set('seconds')}
      />
      {isAssistant && <ToolFields bot={bot?.id} tools={draft.fields.tools} change={set('tools')} />}
      {bot && (
        <div>
          <Tick checked={enabled} change={set('enabled')}>
            {t('botEnabled')}
          </Tick>
          <p className="hint">{t('botEnabledHint')}</p>
        </div>
      )}
    </IntegrationForm>
  );
}
