import { Fragment, useEffect } from 'react';
import { Link, useNavigate, useParams } from 'react-router';
import { useLive, useLiveState } from '../session/context';
import { Since } from '../ui/When';
import { useEditor, useEditorState } from './editorContext';
import { Controls } from './Fields';
import { Group } from './Group';
import { t } from './locales';
import { Members } from './Members';
import { keyOf, type Queue } from './model/config';
import { field } from './model/fields';
import { QUEUE_GROUPS as GROUPS } from './model/groups';
import { Gone, Page } from './Page';
import { Row } from './Row';
import { Section } from './Section';
import { UsedBy } from './UsedBy';
import { useField } from './useField';

/** The settings of one queue: how its conversations are assigned, and which agents serve it. */
export function QueuePage() {
  const { id = '' } = useParams();
  const { config, edits } = useEditorState();
  const editor = useEditor();
  const navigate = useNavigate();
  const key = keyOf('queue', id);
  const queue = config && (edits.of(config, key) as unknown as Queue | undefined);
  if (config && !queue) return <Gone what={t('aQueue')} to="/settings/queues" icon="stNew" />;
  const fresh = edits.fresh.has(key);
  const values = (config && edits.of(config, key)) ?? {};
  const words = (name: string) => field('queue', name).words(values[name], values);
  const drop = () => (editor.forget(key), void navigate('/settings/queues'));
  return (
    <Page
      crumbs={[
        [t('settings'), '/settings'],
        [t('queues'), '/settings/queues'],
      ]}
      title={queue?.name || t('newQueue')}
      of={key}
      actions={
        fresh ? (
          <button type="button" className="btn sm ghost" onClick={drop}>
            {t('discardNew')}
          </button>
        ) : undefined
      }
    >
      {queue && (
        <Fragment key={id}>
          <Section id="basics" title={t('basics')}>
            <Controls of={key} names={GROUPS.basics} />
            {fresh && config.pools.length > 1 && <PoolField of={key} />}
          </Section>
          <Group id="hours" title={t('businessHours')} of={key} names={GROUPS.hours} open={fresh} />
          <Group id="overflow" title={t('overflow')} of={key} names={GROUPS.overflow} open={fresh} />
          <Group
            id="service-level"
            title={t('serviceLevelGroup')}
            of={key}
            names={GROUPS.serviceLevel}
            summary={t('goalWithin', { goal: words('service_level_goal'), time: words('service_level_ms') })}
          />
          <Members queue={id} />
          <Group
            id="assignment"
            title={t('assignmentGroup')}
            of={key}
            names={GROUPS.assignment}
            plain={words('strategy')}
          />
          <Group id="replies" title={t('replyTimes')} of={key} names={GROUPS.replies} plain={words('reply_ms')} />
          <Group
            id="limits"
            title={t('limits')}
            means={t('queueLimitsMean')}
            of={key}
            names={GROUPS.limits}
            plain={words('max_waiting')}
          />
          <Group id="greeting" title={t('greeting')} of={key} names={GROUPS.greeting} />
          <Group
            id="gone"
            title={t('lostAgents')}
            means={t('lostAgentsMean')}
            of={key}
            names={GROUPS.gone}
            plain={words('agent_lost')}
          />
          <Group id="silent" title={t('silentCustomers')} of={key} names={GROUPS.silent} plain={t('notSet')} />
          <Group id="alerts" title={t('queueAlerts')} of={key} names={GROUPS.alerts} plain={t('none')} />
          <Group id="advanced" title={t('advancedGroup')} of={key} names={GROUPS.advanced} plain={t('notSet')} />
          {!fresh && <Waiting id={id} />}
          {!fresh && <UsedBy id={id} />}
        </Fragment>
      )}
    </Page>
  );
}

function PoolField({ of: key }: { of: string }) {
  const { config } = useEditorState();
  const editor = useEditor();
  const b = useField(key, 'pool');
  return (
    <Row b={b}>
      <select {...b.aria} className="in" value={b.text} onChange={(e) => editor.renew(key, { pool: e.target.value })}>
        {config?.pools.map((p) => (
          <option key={p.id} value={p.id} dir="auto">
            {p.name}
          </option>
        ))}
      </select>
    </Row>
  );
}

function Waiting({ id }: { id: string }) {
  const live = useLive();
  useEffect(() => live.watch('queues'), [live]);
  const q = useLiveState((s) => s.queues)?.find((v) => v.id === id);
  return (
    <Section id="waiting" title={t('waitingNow')} summary={q?.waiting ?? t('none')}>
      <div>
        <dl className="facts">
          <dt>{t('longestWaitNow')}</dt>
          <dd>{q?.oldest_since ? <Since at={q.oldest_since} /> : t('none')}</dd>
          <dt>{t('accepting')}</dt>
          <dd>{q?.accepting ?? 0}</dd>
          <dt>{t('withFreeSlot')}</dt>
          <dd>{q?.free ?? 0}</dd>
        </dl>
        <p className="hint">
          {t('orderStays')} <Link to={`/queues/${id}`}>{t('viewConversations')}</Link>
        </p>
      </div>
    </Section>
  );
}
