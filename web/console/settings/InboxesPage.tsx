import { Link, useNavigate } from 'react-router';
import { Icon } from '../ui/Icon';
import { Empty } from '../ui/Placeholders';
import { useEditor, useEditorState } from './editorContext';
import { count, t } from './locales';
import { activeIn, idOf, type Inbox, keyOf } from './model/config';
import { field } from './model/fields';
import { beginInbox } from './model/newObjects';
import { Page } from './Page';
import { nameFirst } from './reveal';
import { Searchable } from './Searchable';
import { Unsaved } from './Unsaved';

/** The list of inboxes; each belongs to a website or a part of one. */
export function InboxesPage() {
  const editor = useEditor();
  const navigate = useNavigate();
  const { config, edits } = useEditorState();
  const fresh = [...edits.fresh.keys()]
    .filter((k) => k.startsWith('inbox '))
    .map((k) => edits.of(config!, k) as unknown as Inbox);
  const stored = config?.inboxes.toSorted((a, b) => Number(a.archived === true) - Number(b.archived === true)) ?? [];
  const list = config
    ? [...fresh, ...stored.map((i) => edits.of(config, keyOf('inbox', i.id)) as unknown as Inbox)]
    : [];
  const none = config?.queues.length === 0;
  const add = () => {
    const queues = activeIn(config);
    const key = beginInbox(editor, queues.length === 1 ? queues[0]!.id : '');
    nameFirst(key);
    void navigate(`/settings/inboxes/${idOf(key)}/look`);
  };
  return (
    <Page
      crumbs={[[t('settings'), '/settings']]}
      title={t('inboxesAndWidget')}
      full
      actions={
        <button
          type="button"
          className="btn sm"
          disabled={none}
          title={none ? t('needsQueueFirst') : undefined}
          onClick={add}
        >
          <Icon name="plus" className="sm" />
          {t('newInbox')}
        </button>
      }
    >
      {list.length === 0 ? (
        <Empty icon="inbox" title={t('noInboxYet')}>
          {t('whatIsInbox')}
          {none && (
            <>
              <br />
              <Link to="/settings/queues">{t('needsQueueFirst')}</Link>
            </>
          )}
        </Empty>
      ) : (
        <Searchable list={list} label={t('inboxes')}>
          {(shown) => (
            <div className="tblwrap" tabIndex={0} role="region" aria-label={t('inboxes')}>
              <table className="tbl blocks">
                <thead>
                  <tr>
                    <th scope="col">{t('inbox')}</th>
                    <th scope="col">{t('style')}</th>
                    <th scope="col">{t('leadsTo')}</th>
                    <th scope="col">{t('sites')}</th>
                    <th scope="col">{t('lookOf')}</th>
                  </tr>
                </thead>
                <tbody>
                  {shown.map((i) => {
                    const key = keyOf('inbox', i.id);
                    return (
                      <tr key={i.id}>
                        <td>
                          <Link className="q-name" to={`/settings/inboxes/${i.id}/look`}>
                            <Icon name="inbox" />
                            <span className="cut" dir="auto">
                              {i.name || t('newInbox')}
                            </span>
                          </Link>
                          {i.archived && <span className="chip">{t('archivedColumn')}</span>}
                          <Unsaved of={key} />
                        </td>
                        <td data-of={t('style')}>{field('inbox', 'style').words(i.style, {})}</td>
                        <td data-of={t('leadsTo')}>
                          <span className="cut" dir="auto">
                            {config?.queues.find((q) => q.id === i.queue)?.name ?? t('none')}
                          </span>
                        </td>
                        <td data-of={t('sites')}>
                          {i.origins?.length
                            ? i.origins.length === 1
                              ? i.origins[0]!.replace(/^https?:\/\//, '')
                              : count('nSites', i.origins.length)
                            : t('anySite')}
                        </td>
                        <td data-of={t('lookOf')}>
                          <span>
                            <span
                              className="sw8"
                              style={{ background: i.brand || 'var(--b-brand)' }}
                              aria-hidden="true"
                            />{' '}
                            {i.brand || t('defaultColour')}
                          </span>
                        </td>
                      </tr>
                    );
                  })}
                </tbody>
              </table>
            </div>
          )}
        </Searchable>
      )}
    </Page>
  );
}
