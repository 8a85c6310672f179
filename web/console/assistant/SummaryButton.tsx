import { locale } from '../i18n';
import { Icon } from '../ui/Icon';
import { t } from './locales';
import { ModelStatus } from './ModelStatus';
import { useModel } from './useModel';

/** Lets the assistant summarize a conversation in the language of the console. */
export function SummaryButton({ conv, add }: { conv: string; add: (summary: string) => void }) {
  const model = useModel();
  const press = () => model.busy || model.ask('summarize', { conv, language: locale() }, (ok) => add(ok.text));
  return (
    <div className="assist">
      <button type="button" className="btn sm" aria-disabled={model.busy} onClick={press}>
        <Icon name="bot" className="sm" />
        {t('addSummary')}
      </button>
      <ModelStatus of={model} />
    </div>
  );
}
