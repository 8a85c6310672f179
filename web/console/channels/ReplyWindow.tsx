import type { Row } from '@parley/client';
import { Suspense } from 'react';
import { clock, full } from '../format/clock';
import { useNow } from '../session/context';
import { Icon } from '../ui/Icon';
import { lazyComponent } from '../ui/lazyComponent';
import { t } from './locales';

const TemplateButton = lazyComponent(
  'whatsapp',
  () => import('../whatsapp/TemplateSheet'),
  (m) => m.TemplateButton,
);

/** The time that is left is a warning below this. */
const SOON_MS = 3_600_000;

/** How long the messaging channel still takes replies. */
export function TimeLeft({ until }: { until: number }) {
  const left = until - useNow(1_000);
  return (
    <span
      className={`meta cut ${left < SOON_MS ? 't-warn' : ''}`}
      style={{ marginInline: 6 }}
      title={t('windowEnds', { time: full(until) })}
    >
      {t('windowLeft', { time: clock(left) })}
    </span>
  );
}

/** Says why the messaging channel takes no reply, and offers a template if the channel has them. */
export function ReplyBlocked({ row }: { row: Row }) {
  const { channel, deleted, templates } = row.messaging!;
  return (
    <div className="bar warn ro" role="status" style={{ marginBottom: 8 }}>
      <Icon name={deleted ? 'ban' : 'clock'} className="sm" />
      <span className="grow">{t(deleted ? 'channelDeleted' : 'windowClosed', { name: channel.name })}</span>
      {templates && (
        <Suspense>
          <TemplateButton row={row} />
        </Suspense>
      )}
    </div>
  );
}
