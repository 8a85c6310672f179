import { useEffect } from 'react';
import type { components } from '../../client/gen/api';
import { t as assistantText } from '../assistant/locales';
import { withSeconds } from '../format/clock';
import { number } from '../i18n';
import { useLoaded } from '../integrations/useLoaded';
import { useLive } from '../session/context';
import { useEditorState } from '../settings/editorContext';
import { t as settingsText } from '../settings/locales';
import { Page } from '../settings/Page';
import { type Key, t } from './locales';
import { MeaningForm } from './MeaningForm';

type Status = components['schemas']['EmbeddingsStatus'];

const REFRESH_MS = 2000;

const STATES: Record<Status['state'], Key> = {
  off: 'meaningOff',
  paused: 'meaningPaused',
  indexing: 'meaningIndexing',
  ready: 'meaningReady',
  failing: 'meaningFailing',
};

/** The embeddings server, with which articles are found by meaning. */
export function MeaningPage() {
  const { connection } = useLive();
  const { config } = useEditorState();
  const { value: stored, error, reload } = useLoaded(() => connection.call('embeddings', {}), config?.version);
  const unsettled = stored?.status.state === 'indexing' || stored?.status.state === 'failing' || stored?.status.slow;
  useEffect(() => {
    if (!unsettled) return;
    const timer = setTimeout(reload, REFRESH_MS);
    return () => clearTimeout(timer);
  }, [unsettled, reload]);
  return (
    <Page
      crumbs={[
        [settingsText('settings'), '/settings'],
        [settingsText('articles'), '/settings/articles'],
      ]}
      title={settingsText('searchByMeaning')}
      loading={!stored && !error}
    >
      <div className="integration">
        {error && (
          <p className="fault" role="alert">
            {error}
          </p>
        )}
        {stored && <IndexStatus status={stored.status} />}
        {stored && <MeaningForm stored={stored.embeddings} saved={reload} />}
      </div>
    </Page>
  );
}

function IndexStatus({ status: { state, slow, articles, indexed, failure, failed_at = 0 } }: { status: Status }) {
  return (
    <section className="integration-part">
      <b role="status" className={state === 'failing' || slow ? 't-bad' : undefined}>
        {t(slow ? 'meaningSlow' : STATES[state])}
      </b>
      {articles > 0 && <span>{t('meaningProgress', { done: number(indexed), all: number(articles) })}</span>}
      {failure && (
        <p className="meta integration-test">
          {assistantText('lastModelFailure', { time: withSeconds(failed_at), reason: failure })}
        </p>
      )}
    </section>
  );
}
