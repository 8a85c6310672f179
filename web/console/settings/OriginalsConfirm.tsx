import { tag } from '../i18n';
import { rich } from '../ui/rich';
import { Sheet } from '../ui/Sheet';
import { t } from './locales';
import type { Inbox } from './model/config';
import { field } from './model/fields';

/** Asks what to do with the originals of e-mails before masking is turned on. The answer is '' if nothing is to be saved. */
export function OriginalsConfirm({ inboxes, answer }: { inboxes: Inbox[]; answer: (keep: string) => void }) {
  const { label, options } = field('inbox', 'mail_originals');
  const names = new Intl.ListFormat(tag(), { type: 'conjunction' }).format(inboxes.map((i) => i.name));
  return (
    <Sheet label={t('originalsAsk')} close={() => answer('')}>
      <h2>{t('originalsAsk')}</h2>
      <p style={{ margin: '12px 0 16px', overflowWrap: 'anywhere' }}>
        {rich(t('originalsUnmasked'), { inboxes: <b dir="auto">{names}</b> })}
      </p>
      <div className="row" role="group" aria-label={label} style={{ flexWrap: 'wrap' }}>
        <button type="button" className="btn pri" data-first onClick={() => answer('unless_masked')}>
          {options?.unless_masked?.name}
        </button>
        {['never', 'always'].map((keep) => (
          <button key={keep} type="button" className="btn" onClick={() => answer(keep)}>
            {options?.[keep]?.name}
          </button>
        ))}
        <button type="button" className="btn ghost" onClick={() => answer('')}>
          {t('retentionCancel')}
        </button>
      </div>
    </Sheet>
  );
}
