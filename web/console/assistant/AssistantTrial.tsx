import type { AnswerOf } from '@parley/client';
import { createElement, Fragment, type ReactElement, useId, useState } from 'react';
import { blank } from '../../kit/blank';
import { markup } from '../../kit/markup';
import { withSeconds } from '../format/clock';
import { number } from '../i18n';
import { TextField } from '../integrations/IntegrationForm';
import { useSubscription } from '../session/useSubscription';
import { useEditorState } from '../settings/editorContext';
import { activeInboxes } from '../settings/model/config';
import { useScrollIntoView } from '../ui/useScrollIntoView';
import { t } from './locales';
import { ModelStatus } from './ModelStatus';
import { ToolStep, ToolText } from './ToolStep';
import { useModel } from './useModel';

type Result = AnswerOf<'test_assistant'>;

const OUTCOMES = {
  answer: 'trialAnswer',
  handover: 'trialHandover',
  failed: 'trialFailed',
  confirm: 'trialConfirm',
} as const;

/** The server's default. */
const SAMPLE_ADDRESS = 'customer@example.org';

/** The tokens that a saved assistant has used today, and a question to try it with. */
export function AssistantTrial({ id, hasTools }: { id: string; hasTools: boolean }) {
  const { config } = useEditorState();
  const inboxes = activeInboxes(config);
  const usage = useSubscription('assistant_usage', { id });
  const model = useModel();
  const select = useId();
  const [chosen, setChosen] = useState<string>();
  const [text, setText] = useState('');
  const [email, setEmail] = useState('');
  const [result, setResult] = useState<Result>();
  const outcome = useScrollIntoView<HTMLDivElement>(result);
  const inbox = chosen ?? (inboxes.find((one) => one.bot === id) ?? inboxes[0])?.id;
  const ready = inbox !== undefined && !blank(text) && !model.busy;
  const ask = () => {
    if (!ready) return;
    setResult(undefined);
    // A node of the previous release refuses `email`.
    const customer = hasTools && email !== '' ? { email } : {};
    model.ask('test_assistant', { id, inbox, text, ...customer }, (ok) => (setResult(ok), usage.refresh()));
  };
  return (
    <section className="integration-part" aria-label={t('tryAssistant')}>
      <h2>{t('tryAssistant')}</h2>
      <p className="hint">
        {t('tryAssistantHint')} {hasTools && t('trialToolsHint')}
      </p>
      {inboxes.length > 1 && (
        <div>
          <label className="lbl" htmlFor={select}>
            {t('trialInbox')}
          </label>
          <select id={select} className="in" value={inbox} onChange={(e) => setChosen(e.target.value)}>
            {inboxes.map((one) => (
              <option key={one.id} value={one.id} dir="auto">
                {one.name}
              </option>
            ))}
          </select>
        </div>
      )}
      {hasTools && (
        <TextField
          type="email"
          label={t('trialEmail')}
          hint={t('trialEmailHint')}
          placeholder={SAMPLE_ADDRESS}
          maxLength={254}
          value={email}
          change={setEmail}
        />
      )}
      <TextField
        label={t('trialQuestion')}
        value={text}
        change={setText}
        onKeyDown={(e) => e.key === 'Enter' && ask()}
      />
      <div className="assist">
        <button type="button" className="btn sm" aria-disabled={!ready} onClick={ask}>
          {t('askAssistant')}
        </button>
        <ModelStatus of={model} />
      </div>
      <div ref={outcome} aria-live="polite">
        {result && <Outcome result={result} />}
      </div>
      {usage.value && (
        <p className={usage.value.tokens >= usage.value.limit ? 't-bad' : 'meta'}>
          {t('tokensToday', { used: number(usage.value.tokens), limit: number(usage.value.limit) })}
        </p>
      )}
      {usage.value?.failure && (
        <p className="meta">
          {t('lastModelFailure', {
            time: withSeconds(usage.value.failed_at ?? 0),
            reason: usage.value.failure,
          })}
        </p>
      )}
    </section>
  );
}

function Outcome({ result: { outcome, text, sources, tokens, calls = [] } }: { result: Result }) {
  return (
    <div className="assistant-trial">
      {calls.length > 0 && (
        <ol aria-label={t('trialCalls')}>
          {calls.map((call, i) => (
            <li key={i}>
              <ToolStep step={call} />
              <ToolText kind="arguments" text={call.arguments} />
              {call.result && <ToolText kind="result" text={call.result} />}
            </li>
          ))}
        </ol>
      )}
      <b className={outcome === 'failed' ? 't-bad' : undefined}>{t(OUTCOMES[outcome])}</b>
      <div dir="auto" className="trial-text">
        {outcome === 'failed' ? text : createElement(Fragment, null, ...markup<ReactElement>(text, createElement))}
      </div>
      <b>{t(sources.length > 0 ? 'trialSources' : 'trialNoSources')}</b>
      {sources.length > 0 && (
        <ul aria-label={t('trialSources')}>
          {sources.map(({ article, title, url, used }) => (
            <li key={article}>
              <a href={url} target="_blank" rel="noopener" dir="auto">
                {title}
              </a>{' '}
              <span className="meta">{t(used ? 'sourceUsed' : 'sourceUnused')}</span>
            </li>
          ))}
        </ul>
      )}
      <span className="meta">{t('trialTokens', { n: number(tokens) })}</span>
    </div>
  );
}
