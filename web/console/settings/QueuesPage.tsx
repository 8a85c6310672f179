import { useEffect } from 'react';
import { Link, useNavigate } from 'react-router';
import { useLive, useLiveState } from '../session/context';
import { Icon } from '../ui/Icon';
import { Empty } from '../ui/Placeholders';
import { useEditor, useEditorState } from './editorContext';
import { t } from './locales';
import { idOf, keyOf, type Queue } from './model/config';
import { field } from './model/fields';
import { managed, memberCounts } from './model/members';
import { beginQueue } from './model/newObjects';
import { Page } from './Page';
import { nameFirst } from './reveal';
import { Searchable } from './Searchable';
import { Unsaved } from './Unsaved';

/** The list of queues. */
export function QueuesPage() {
  const live = useLive();
  const { config, edits } = useEditorState();
  const figures = useLiveState((s) => s.queues);
  const counts = config ? memberCounts(config) : {};
  const add = useNewQueue();
  useEffect(() => live.watch('queues'), [live]);
  const fresh = [...edits.fresh.keys()]
    .filter((k) => k.startsWith('queue '))
    .map((k) => edits.of(config!, k) as unknown as Queue);
  const list = config
    ? [
        ...fresh,
        ...managed(config, live.session.agent.id).map(
          (q) => (edits.of(config, keyOf('queue', q.id)) as unknown as Queue) ?? q,
        ),
      ]
    : [];
  return (
    <Page
      crumbs={[[t('settings'), '/settings']]}
      title={t('queues')}
      full
      actions={
        <button type="button" className="btn sm" onClick={add}>
          <Icon name="plus" className="sm" />
          {t('newQueue')}
        </button>
      }
    >
      {list.length === 0 ? (
        <Empty icon="stNew" title={t('noQueuesYet')}>
          {t('whatIsQueue')}
        </Empty>
      ) : (
        <Searchable list={list} label={t('queues')}>
          {(shown) => (
            <div className="tblwrap" tabIndex={0} role="region" aria-label={t('queues')}>
              <table className="tbl blocks">
                <thead>
                  <tr>
                    <th scope="col">{t('queue')}</th>
                    <th scope="col" className="r">
                      {t('priority')}
                    </th>
                    <th scope="col" className="r">
                      {t('offerTimeout')}
                    </th>
                    <th scope="col" className="r">
                      {field('queue', 'max_wait_ms').label}
                    </th>
                    <th scope="col" className="r">
                      {t('members')}
                    </th>
                    <th scope="col" className="r">
                      {t('waitingNow')}
                    </th>
                  </tr>
                </thead>
                <tbody>
                  {shown.map((q) => {
                    const key = keyOf('queue', q.id);
                    const say = (name: string) =>
                      field('queue', name).words((q as unknown as Record<string, unknown>)[name], q as never);
                    return (
                      <tr key={q.id}>
                        <td>
                          <Link className="q-name" to={`/settings/queues/${q.id}`}>
                            <Icon name="stNew" />
                            <span className="cut" dir="auto">
                              {q.name || t('newQueue')}
                            </span>
                          </Link>
                          {q.archived && <span className="chip">{field('queue', 'archived').label}</span>}
                          <Unsaved of={key} />
                        </td>
                        <td className="r" data-of={t('priority')}>
                          {say('priority')}
                        </td>
                        <td className="r" data-of={t('offerTimeout')}>
                          {say('offer_ms')}
                        </td>
                        <td className="r" data-of={field('queue', 'max_wait_ms').label}>
                          {say('max_wait_ms')}
                        </td>
                        <td className="r" data-of={t('members')}>
                          {counts[q.id] ?? 0}
                        </td>
                        <td className="r" data-of={t('waitingNow')}>
                          {figures?.find((f) => f.id === q.id)?.waiting ?? t('none')}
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

/** Returns a function that begins a queue and opens it. */
function useNewQueue(): () => void {
  const editor = useEditor();
  const navigate = useNavigate();
  return () => {
    if (!editor.state.config) return;
    const key = beginQueue(editor);
    nameFirst(key);
    void navigate(`/settings/queues/${idOf(key)}`);
  };
}
