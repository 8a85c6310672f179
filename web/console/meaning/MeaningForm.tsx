import { useState } from 'react';
import type { components } from '../../client/gen/api';
import { t as assistantText } from '../assistant/locales';
import { number } from '../i18n';
import { IntegrationForm, refusalText, TextField, Tick } from '../integrations/IntegrationForm';
import { useDraft } from '../integrations/useDraft';
import { address } from '../root';
import { useLive } from '../session/context';
import { t } from './locales';

type Embeddings = components['schemas']['Embeddings'];
type TestResult = components['schemas']['TestEmbeddingsOK'];

const DEFAULT_WAIT_MS = 300;

const fieldsOf = (stored: Embeddings | undefined) => ({
  url: stored?.url ?? '',
  model: stored?.model ?? '',
  key: '',
  wait_ms: String(stored?.wait_ms ?? ''),
  removeKey: false,
  removeServer: false,
});

function bodyOf({ url, model, key, wait_ms, removeKey, removeServer }: ReturnType<typeof fieldsOf>): Embeddings {
  return removeServer
    ? {}
    : { url, model, key: key || (removeKey ? '' : undefined), wait_ms: Number(wait_ms) || undefined };
}

export function MeaningForm({ stored, saved }: { stored: Embeddings; saved: () => void }) {
  const { connection } = useLive();
  const draft = useDraft(stored, fieldsOf, async () => (await connection.call('embeddings', {})).embeddings);
  const { fields, set } = draft;
  const text = (name: 'url' | 'model' | 'key' | 'wait_ms') => ({
    name,
    value: fields[name],
    change: set(name),
    disabled: fields.removeServer,
  });
  const body = bodyOf(fields);
  return (
    <IntegrationForm
      isNew={false}
      draft={draft}
      put={(all) => connection.call('put_embeddings', bodyOf(all)).then(saved)}
    >
      <p className="hint">
        {t('meaningHint')} <b>{t('meaningSends')}</b>{' '}
        <a href={`${address()}/help/guides/articles#search-by-meaning`} target="_blank" rel="noopener">
          {assistantText('whatLeavesCentre')}
        </a>
      </p>
      <TextField
        type="url"
        label={assistantText('modelUrl')}
        hint={t('meaningUrlHint')}
        maxLength={2000}
        {...text('url')}
      />
      <TextField label={assistantText('modelName')} hint={t('meaningModelHint')} maxLength={200} {...text('model')} />
      <TextField
        type="password"
        autoComplete="new-password"
        label={assistantText('modelKey')}
        hint={assistantText(stored.has_key ? 'modelKeyStored' : 'modelKeyHint')}
        {...text('key')}
      />
      <TextField
        type="number"
        min={100}
        max={2000}
        placeholder={String(DEFAULT_WAIT_MS)}
        label={t('meaningWait')}
        hint={t('meaningWaitHint')}
        {...text('wait_ms')}
      />
      {stored.url && (
        <div>
          {stored.has_key && fields.key === '' && (
            <Tick checked={fields.removeKey} change={set('removeKey')}>
              {assistantText('removeModelKey')}
            </Tick>
          )}
          <Tick checked={fields.removeServer} change={set('removeServer')}>
            {t('meaningRemove')}
          </Tick>
        </div>
      )}
      <ServerTest key={JSON.stringify(body)} settings={body} />
    </IntegrationForm>
  );
}

/** Tries the settings as they are typed. */
function ServerTest({ settings }: { settings: Embeddings }) {
  const { connection } = useLive();
  const [busy, setBusy] = useState(false);
  const [result, setResult] = useState<TestResult>();
  const ready = !busy && Boolean(settings.url && settings.model);
  const test = async () => {
    if (!ready) return;
    setBusy(true);
    try {
      setResult(await connection.call('test_embeddings', settings));
    } catch (refusal) {
      setResult({ failure: refusalText(refusal), took_ms: 0 });
    }
    setBusy(false);
  };
  const bad = !busy && (result?.failure || result?.slow);
  return (
    <div className="row">
      <button type="button" className="btn sm" aria-disabled={!ready} onClick={() => void test()}>
        {t('meaningTest')}
      </button>
      <p role="status" className={bad ? 'integration-test t-bad' : 'integration-test'}>
        {busy ? t('meaningTesting') : result && resultText(result, settings.wait_ms)}
      </p>
    </div>
  );
}

function resultText({ failure, slow, took_ms }: TestResult, waitMs = DEFAULT_WAIT_MS): string {
  if (failure) return t('meaningTestFailed', { reason: failure });
  return t(slow ? 'meaningTestSlow' : 'meaningTestPassed', { ms: number(took_ms), wait: number(waitMs) });
}
