import { useId } from 'react';
import type { components } from '../../client/gen/api';
import { TextField, Tick } from '../integrations/IntegrationForm';
import { address } from '../root';
import { t } from './locales';
import { toolDraft } from './toolDraft';

type Bot = components['schemas']['Bot'];

/** The settings of an assistant as they are typed. */
export const assistantFields = (bot: Bot | undefined) => ({
  url: bot?.model?.url ?? '',
  model: bot?.model?.name ?? '',
  key: '',
  removeKey: false,
  maxTokens: String(bot?.model?.max_tokens ?? ''),
  extraBody: bot?.model?.extra_body ?? '',
  instructions: bot?.instructions ?? '',
  turns: String(bot?.max_turns ?? 10),
  tokens: String(bot?.daily_tokens ?? 1_000_000),
  helpsAgents: bot?.helps_agents ?? false,
  tools: (bot?.tools ?? []).map(toolDraft),
});

type Fields = ReturnType<typeof assistantFields>;

/** The part of `put_bot` that makes a bot an assistant, without its tools. */
export const assistantBody = (f: Fields) => ({
  model: {
    url: f.url,
    name: f.model,
    key: f.key || (f.removeKey ? '' : undefined),
    max_tokens: Math.round(Number(f.maxTokens)),
    extra_body: f.extraBody,
  },
  instructions: f.instructions,
  max_turns: Math.round(Number(f.turns)),
  daily_tokens: Math.round(Number(f.tokens)),
  helps_agents: f.helpsAgents,
});

interface Props {
  fields: Fields;
  change: (fields: Fields) => void;
  /** Whether the server has a key. */
  hasKey: boolean;
}

export function AssistantFields({ fields, change, hasKey }: Props) {
  const id = useId();
  const text = (name: 'url' | 'model' | 'key' | 'maxTokens' | 'extraBody' | 'turns' | 'tokens') => ({
    value: fields[name],
    change: (value: string) => change({ ...fields, [name]: value }),
  });
  return (
    <>
      <p className="hint">
        {t('whatModelGets')}{' '}
        <a href={`${address()}/help/guides/assistant#what-leaves-the-centre`} target="_blank" rel="noopener">
          {t('whatLeavesCentre')}
        </a>
      </p>
      <TextField
        type="url"
        name="model.url"
        label={t('modelUrl')}
        hint={t('modelUrlHint')}
        maxLength={2000}
        {...text('url')}
      />
      <TextField label={t('modelName')} maxLength={200} {...text('model')} />
      <div>
        <TextField
          type="password"
          name="model.key"
          autoComplete="new-password"
          label={t('modelKey')}
          hint={t(hasKey ? 'modelKeyStored' : 'modelKeyHint')}
          {...text('key')}
        />
        {hasKey && fields.key === '' && (
          <Tick checked={fields.removeKey} change={(removeKey) => change({ ...fields, removeKey })}>
            {t('removeModelKey')}
          </Tick>
        )}
      </div>
      <div>
        <label className="lbl" htmlFor={id}>
          {t('assistantInstructions')}
        </label>
        <textarea
          id={id}
          className="in"
          rows={5}
          style={{ height: 'auto', paddingBlock: 6 }}
          dir="auto"
          maxLength={4000}
          aria-describedby={`${id}-hint`}
          value={fields.instructions}
          onChange={(e) => change({ ...fields, instructions: e.target.value })}
        />
        <p id={`${id}-hint`} className="hint">
          {t('assistantInstructionsHint')}
        </p>
      </div>
      <TextField type="number" label={t('maxTurns')} hint={t('maxTurnsHint')} min={1} max={50} {...text('turns')} />
      <div>
        <Tick checked={fields.helpsAgents} change={(helpsAgents) => change({ ...fields, helpsAgents })}>
          {t('helpAgents')}
        </Tick>
        <p className="hint">{t('helpAgentsHint')}</p>
      </div>
      <details>
        <summary>{t('modelMore')}</summary>
        <div className="form-rows" style={{ marginTop: 12 }}>
          <TextField type="number" label={t('dailyTokens')} hint={t('dailyTokensHint')} min={1} {...text('tokens')} />
          <TextField
            type="number"
            name="model.max_tokens"
            label={t('maxTokens')}
            hint={t('maxTokensHint')}
            placeholder="2048"
            min={256}
            max={128_000}
            {...text('maxTokens')}
          />
          <TextField
            name="model.extra_body"
            label={t('extraBody')}
            hint={t('extraBodyHint')}
            placeholder={JSON.stringify({ reasoning_effort: 'none' })}
            dir="ltr"
            spellCheck={false}
            maxLength={2000}
            {...text('extraBody')}
          />
        </div>
      </details>
    </>
  );
}

/** Chooses whether a new bot is a program or an assistant. */
export function BotKind({ isAssistant, change }: { isAssistant: boolean; change: (isAssistant: boolean) => void }) {
  const name = useId();
  return (
    <fieldset>
      <legend className="lbl">{t('botKind')}</legend>
      {[false, true].map((kind) => (
        <label key={String(kind)} className="tick">
          <input type="radio" name={name} checked={kind === isAssistant} onChange={() => change(kind)} />
          <span>{t(kind ? 'kindAssistant' : 'kindProgram')}</span>
        </label>
      ))}
    </fieldset>
  );
}
