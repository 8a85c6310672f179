import type { BodyOf } from '@parley/client';
import { type FormEvent, type ReactNode, useState } from 'react';
import { save } from '../../kit/save';
import { LANGUAGES, number } from '../i18n';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { post } from '../session/rest';
import { Sheet } from '../ui/Sheet';
import { t } from './locales';
import './privacy.css';

/** Saves what is stored about a customer as a file. It stays open if the file is incomplete. */
export function ExportSheet({ contact, warning, close }: { contact: string; warning: ReactNode; close: () => void }) {
  const live = useLive();
  const [format, setFormat] = useState<'html' | 'json'>('html');
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState('');
  const run = async (e: FormEvent<HTMLFormElement>) => {
    e.preventDefault();
    const form = new FormData(e.currentTarget);
    setBusy(true);
    setProblem('');
    try {
      const language = (form.get('language') || undefined) as BodyOf<'export_contact'>['language'];
      const body = { contact, format, notes: form.has('notes'), language };
      const answer = await post('export_contact', body, { Authorization: live.access.authorization() });
      const name = /filename=([\w.-]+)/.exec(answer.headers.get('Content-Disposition') ?? '')?.[1];
      save(name ?? `${contact}.${format}`, await answer.blob());
      const leftOut = Number(answer.headers.get('Parley-Left-Out'));
      if (leftOut > 0) setProblem(t('exportLeftOut', { n: number(leftOut) }));
      else close();
    } catch (error) {
      setProblem(t('exportFailed', { why: refusal(error).said }));
    }
    setBusy(false);
  };
  const choice = (value: typeof format, name: string) => (
    <label className="row">
      <input type="radio" name="format" checked={format === value} onChange={() => setFormat(value)} />
      {name}
    </label>
  );
  return (
    <Sheet label={t('exportData')} close={close}>
      <form className="privacy" onSubmit={(e) => void run(e)}>
        <h2>{t('exportData')}</h2>
        <p>{t('exportMeans')}</p>
        {warning}
        {choice('html', t('exportPage'))}
        {choice('json', t('exportJson'))}
        <label>
          {t('exportLanguage')}
          <select name="language" className="in" disabled={format !== 'html'}>
            <option value="">{t('exportTheirLanguage')}</option>
            {Object.entries(LANGUAGES).map(([code, name]) => (
              <option key={code} value={code} lang={code}>
                {name}
              </option>
            ))}
          </select>
        </label>
        <label className="row">
          <input type="checkbox" name="notes" />
          {t('exportNotes')}
        </label>
        <p className="meta">{t('exportCheck')}</p>
        {problem && (
          <p role="alert" className="t-bad">
            {problem}
          </p>
        )}
        <p className="acts">
          <button type="submit" className="btn pri" disabled={busy}>
            {t(busy ? 'exportRuns' : 'exportSave')}
          </button>
          <button type="button" className="btn" onClick={close}>
            {t('close')}
          </button>
        </p>
      </form>
    </Sheet>
  );
}
