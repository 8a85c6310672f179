import { percent } from '../format/units';
import { t } from './locales';

/** At this slowdown, an agent with four chats does the work of 2.9 agents, which is a common rule of thumb. */
export const USUAL_SLOWDOWN = 0.13;

const SLOWDOWNS = [0, 0.05, 0.1, USUAL_SLOWDOWN, 0.2, 0.3, 0.5, 0.75, 1];

/** The choice of the share by which each further chat makes all chats of an agent longer. */
export function SlowdownSelect({ value, onChange }: { value: number; onChange: (share: number) => void }) {
  return (
    <label>
      <span>{t('slowdown')}</span>
      <select className="in" value={value} onChange={(e) => onChange(Number(e.target.value))}>
        {SLOWDOWNS.map((share) => (
          <option key={share} value={share}>
            {share === USUAL_SLOWDOWN ? t('slowdownUsual', { share: percent(share) }) : percent(share)}
          </option>
        ))}
      </select>
    </label>
  );
}
