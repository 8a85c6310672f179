import { useState } from 'react';
import { useEditorState } from '../settings/editorContext';
import { activeInboxes } from '../settings/model/config';
import { Copy } from '../settings/Install';
import { t as s } from '../settings/locales';
import { helpCentreAddress } from './links';
import { t } from './locales';

/** The address of the public help centre. Each inbox has its own. */
export function HelpCentreAddress() {
  const inboxes = activeInboxes(useEditorState().config);
  const [chosen, choose] = useState('');
  const inbox = inboxes.find((one) => one.id === chosen) ?? inboxes[0];
  const url = inbox && helpCentreAddress(inbox.id);
  return (
    <section className="help-centre">
      <h2>
        {s('helpCentre')}
        <span>{t('articlesMean')}</span>
      </h2>
      {url ? (
        <div>
          <pre className="code" tabIndex={0} aria-label={s('helpCentre')}>
            {url}
          </pre>
          <div className="row">
            {inboxes.length > 1 && (
              <select
                className="in"
                aria-label={t('articleInbox')}
                value={inbox.id}
                onChange={(e) => choose(e.target.value)}
              >
                {inboxes.map((one) => (
                  <option key={one.id} value={one.id} dir="auto">
                    {one.name}
                  </option>
                ))}
              </select>
            )}
            <a className="btn sm" href={url} target="_blank" rel="noreferrer">
              {s('openHelpCentre')}
            </a>
            <Copy text={url} what={s('addressWord')} />
          </div>
        </div>
      ) : (
        <p className="hint">{t('helpCentreNeedsInbox')}</p>
      )}
    </section>
  );
}
