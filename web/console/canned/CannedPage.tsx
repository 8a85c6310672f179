import { useState } from 'react';
import type { OpenFile } from '../files/source';
import { number } from '../i18n';
import { useLive } from '../session/context';
import { Find } from '../settings/Find';
import { t as settings } from '../settings/locales';
import { Page } from '../settings/Page';
import { Icon } from '../ui/Icon';
import { Empty } from '../ui/Placeholders';
import { Sheet } from '../ui/Sheet';
import { type Edited, Editor, Files, Import, NEW } from './CannedSheet';
import { t } from './locales';
import { useResponses } from './useResponses';
import { useScope } from './useScope';

/** The page of the settings with the shared responses and one's own. They are edited as in a conversation. */
export function CannedPage() {
  const scope = useScope();
  const [query, setQuery] = useState('');
  const [revision, setRevision] = useState(0);
  const { shown, pager, problem, loaded } = useResponses(query, revision);
  const [edited, setEdited] = useState<Edited | null>(null);
  const [file, setFile] = useState<OpenFile | null>(null);
  const close = () => (setEdited(null), setFile(null));
  const changed = () => setRevision((n) => n + 1);
  const shared = useLive().session.agent.role === 'administrator' ? 'everyone' : 'own';
  const heading = file
    ? t('importFile')
    : edited?.answer
      ? t('editResponse', { name: edited.short })
      : t('newResponse');
  return (
    <>
      <Page
        crumbs={[[settings('settings'), '/settings']]}
        title={t('cannedResponses')}
        full
        actions={
          <button type="button" className="btn sm" onClick={() => setEdited({ ...NEW, scope: shared })}>
            <Icon name="plus" className="sm" />
            {t('newResponse')}
          </button>
        }
      >
        <div className="tools canned-tools">
          <Find label={t('findResponse')} text={query} set={setQuery} />
          {pager}
          <span className="grow" />
          <Files open={setFile} />
        </div>
        {problem !== '' && (
          <p className="t-bad" role="alert">
            {problem}
          </p>
        )}
        {loaded && shown.length === 0 && (
          <Empty icon="slash" title={t(query === '' ? 'noneYet' : 'noneMatch')}>
            {query === '' && t('noneYetMeans')}
          </Empty>
        )}
        {shown.length > 0 && (
          <div className="tblwrap" tabIndex={0} role="region" aria-label={t('cannedResponses')}>
            <table className="tbl blocks canned-table">
              <thead>
                <tr>
                  {(['shortName', 'responseText', 'whoUsesIt', 'responseUses'] as const).map((column) => (
                    <th key={column} scope="col">
                      {t(column)}
                    </th>
                  ))}
                </tr>
              </thead>
              <tbody>
                {shown.map((a) => (
                  <tr key={a.answer}>
                    <td>
                      <button
                        type="button"
                        className="short cut"
                        dir="auto"
                        translate="no"
                        disabled={!a.editing}
                        aria-label={a.editing ? t('editResponse', { name: a.short }) : undefined}
                        onClick={() => setEdited(a)}
                      >
                        /{a.short}
                      </button>
                    </td>
                    <td>
                      <span className="cut" dir="auto" translate="no" title={a.text}>
                        {a.text}
                      </span>
                    </td>
                    <td data-of={t('whoUsesIt')}>
                      <bdi>{scope(a)}</bdi>
                    </td>
                    <td className="num" data-of={t('responseUses')}>
                      {number(a.uses)}
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          </div>
        )}
      </Page>
      {(edited || file) && (
        <Sheet label={heading} close={close} wide className="responses">
          <h2>{heading}</h2>
          {edited && <Editor edited={edited} done={() => (changed(), close())} cancel={close} />}
          {file && <Import file={file} scope={shared} done={close} changed={changed} />}
        </Sheet>
      )}
    </>
  );
}
