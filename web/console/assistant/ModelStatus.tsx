import { t } from './locales';
import type { useModel } from './useModel';
import './assistant.css';

/** Says that the model is working, or why it has not answered. */
export function ModelStatus({ of }: { of: ReturnType<typeof useModel> }) {
  return (
    <>
      <span className="meta" role="status">
        {of.busy && t('assistantWorks')}
      </span>
      {of.busy && (
        <button type="button" className="btn sm" onClick={of.cancel}>
          {t('stopAssistant')}
        </button>
      )}
      {of.error && (
        <span className="t-bad" role="alert">
          {of.error}
        </span>
      )}
    </>
  );
}
