import type { Row } from '@parley/client';
import { Suspense, useState } from 'react';
import { createPortal } from 'react-dom';
import { clock } from '../format/clock';
import { t } from '../lists/locales';
import { useNow } from '../session/context';
import { Icon } from '../ui/Icon';
import { SkillsSheet } from './lazySkills';
import { activeRequirements, skillText } from './skills';

/** The skills that a conversation requires, as an entry of its properties. Those that will be dropped show the time left. */
export function RequiredSkills({ row }: { row: Row }) {
  const [editing, setEditing] = useState(false);
  const now = useNow(row.skills?.some((r) => r.until) ? 1_000 : 60_000);
  return (
    <>
      <dt className="skills">{t('convSkills')}</dt>
      <dd className="lbs">
        {activeRequirements(row.skills, now).map((r, i) => (
          <span key={i} className="chip line skill" title={skillText(r)}>
            <bdi className="cut">{skillText(r)}</bdi>
            {r.until && <span className="num">· {t('skillTimeLeft', { time: clock(r.until - now) })}</span>}
          </span>
        ))}
        <button
          type="button"
          className="ib"
          aria-label={t('changeSkills')}
          title={t('changeSkills')}
          disabled={row.status === 'closed'}
          onClick={() => setEditing(true)}
        >
          <Icon name="plus" className="sm" />
        </button>
      </dd>
      {/* Outside of the card, whose styles would apply to the sheet. */}
      <Suspense>
        {editing && createPortal(<SkillsSheet row={row} close={() => setEditing(false)} />, document.body)}
      </Suspense>
    </>
  );
}
