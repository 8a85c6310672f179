import type { AnswerOf } from '@parley/client';
import { createElement, Fragment, type ReactElement, useId, useState } from 'react';
import { blank } from '../../kit/blank';
import { composes } from '../../kit/composition';
import { markup } from '../../kit/markup';
import { withSeconds } from '../format/clock';
import { number } from '../i18n';
import { TextField } from '../integrations/IntegrationForm';
import { useSubscription } from '../session/useSubscription';
import { useEditorState } from '../settings/editorContext';
import { useScrollIntoView } from '../ui/useScrollIntoView';
import { t } from './locales';
import { ModelStatus } from './ModelStatus';
import { useModel } from './useModel';

type Result = AnswerOf<'test_assistant'>;

const OUTCOMES = { answer: 'trialAnswer', handover: 'trialHandover', failed: 'trialFailed' } as const;

/** The tokens that a saved assistant has used today, and a question to try it with. */
export function AssistantTrial({ id }: { id: string }) {
  const { config } = useEditorState();
  const inboxes = config?.inboxes ?? [];
  const usage = useSubscription('assistant_usage', { id });
  const model = useModel();
  const select = useId();
  const [chosen, setChosen] = useState<string>();
  const [text, setText] = useState('');
  const [result, setResult] = useState<Result>();
  const outcome = useScrollIntoView<HTMLDivElement>(result);
  const inbox = chosen ?? (inboxes.find((one) => one.bot === id) ?? inboxes[0])?.id;
  const ready = inbox !== undefined && !blank(text) && !model.busy;
  const ask = () => {
    if (!ready) return;
    setResult(undefined);
    model.ask('test_assistant', { id, inbox, text }, (ok) => (setResult(ok), usage.refresh()));
  };
  return (
    <section className="integration-part" aria-label={t('tryAssistant')}>
      <h2>{t('tryAssistant')}</h2>
      <p className="hint">{t('tryAssistantHint')}</p>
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
      <TextField
        label={t('trialQuestion')}
        value={text}
        change={setText}
        onKeyDown={(e) => e.key === 'Enter' && !composes(e.nativeEvent) && ask()}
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

function Outcome({ result: { outcome, text, sources, tokens } }: { result: Result }) {
  return (
    <div className="assistant-trial">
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
