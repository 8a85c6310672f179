import { Refusal, type Row } from '@parley/client';
import { useState } from 'react';
import { createPortal } from 'react-dom';
import { t as main } from '../i18n';
import { useLoaded } from '../integrations/useLoaded';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { Skeleton } from '../ui/Placeholders';
import { Sheet, SheetTitle } from '../ui/Sheet';
import { t } from './locales';
import { byLanguage, preview, type Template } from './template';
import './whatsapp.css';

/** Offers a template in place of a reply. Its sheet is outside the bar that has the button, whose styles it would take. */
export function TemplateButton({ row }: { row: Row }) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="btn sm" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {t('sendTemplate')}
      </button>
      {open && createPortal(<TemplateSheet row={row} close={() => setOpen(false)} />, document.body)}
    </>
  );
}

function TemplateSheet({ row, close }: { row: Row; close: () => void }) {
  const { connection } = useLive();
  const { value, error, reload } = useLoaded(() => connection.call('templates', { conv: row.conv }), row.conv);
  return (
    <Sheet label={t('sendTemplate')} close={close} className="below">
      <SheetTitle text={t('sendTemplate')} close={close} />
      {value?.templates.length ? (
        <TemplateForm conv={row.conv} templates={byLanguage(value.templates, row.language)} close={close} />
      ) : value ? (
        <p>{t('noTemplates')}</p>
      ) : error ? (
        <div className="colleagues">
          <p className="t-bad" role="alert">
            {error}
          </p>
          <button type="button" className="btn" onClick={reload}>
            {t('loadTemplatesAgain')}
          </button>
        </div>
      ) : (
        <Skeleton rows={3} height={48} />
      )}
    </Sheet>
  );
}

function TemplateForm({ conv, templates, close }: { conv: string; templates: Template[]; close: () => void }) {
  const live = useLive();
  const [chosen, setChosen] = useState(0);
  const [values, setValues] = useState<Record<string, string>>({});
  const [error, setError] = useState('');
  const [busy, setBusy] = useState(false);
  const { name, language, text, parameters = [], examples } = templates[chosen]!;
  const send = () => {
    if (busy) return;
    setBusy(true);
    live.command('send_template', { conv, name, language, parameters: values }).then(close, (refusal: unknown) => {
      setBusy(false);
      setError(refusal instanceof Refusal && refusal.code === 'invalid' ? refusal.message : errorText(refusal));
    });
  };
  return (
    <form className="colleagues" onChange={() => setError('')} onSubmit={(e) => (e.preventDefault(), send())}>
      <label>
        {t('whatsAppTemplate')}
        <select
          className="in"
          autoFocus
          value={chosen}
          onChange={(e) => (setChosen(Number(e.target.value)), setValues({}))}
        >
          {templates.map((one, i) => (
            <option key={i} value={i}>{`${one.name} · ${one.language} · ${one.category}`}</option>
          ))}
        </select>
      </label>
      {parameters.map((parameter) => {
        const file = /^header\.(image|video|document)$/.test(parameter);
        return (
          <label key={parameter}>
            {file ? t('templateFile') : t('templateParameter', { name: `{{${parameter}}}` })}
            <input
              className="in"
              type={file ? 'url' : 'text'}
              dir={file ? 'ltr' : 'auto'}
              placeholder={examples?.[parameter] && t('templateExample', { example: examples[parameter] })}
              required
              maxLength={1024}
              value={values[parameter] ?? ''}
              onChange={(e) => setValues({ ...values, [parameter]: e.target.value })}
            />
          </label>
        );
      })}
      <figure className="template-preview">
        <figcaption>{t('templatePreview')}</figcaption>
        <p dir="auto">{preview(text, values)}</p>
      </figure>
      {error && (
        <p className="t-bad" role="alert">
          {error}
        </p>
      )}
      <div className="row">
        <button type="submit" className="btn pri" aria-disabled={busy}>
          {main('send')}
        </button>
      </div>
    </form>
  );
}
