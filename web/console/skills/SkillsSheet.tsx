import type { Row } from '@parley/client';
import { useState } from 'react';
import { useLive, useLiveState } from '../session/context';
import { errorText } from '../session/errorText';
import { Sheet, SheetTitle } from '../ui/Sheet';
import { t } from './locales';
import { RequirementList } from './SkillLists';
import { activeRequirements, skillsText } from './skills';

/** Changes the skills that a conversation requires. */
export function SkillsSheet({ row, close }: { row: Row; close: () => void }) {
  const live = useLive();
  const names = useLiveState((s) => s.properties?.skills) ?? [];
  const [required, setRequired] = useState(() => activeRequirements(row.skills, live.now()));
  const [problem, setProblem] = useState('');
  const [busy, setBusy] = useState(false);
  const save = async () => {
    // A requirement that has ended while the sheet was open would begin again.
    const skills = activeRequirements(required, live.now()).filter((r) => r.name !== '');
    setBusy(true);
    try {
      const { warnings = [] } = await live.connection.call('set_skills', { conv: row.conv, skills });
      const unmet = skills.filter((r) => warnings.some((w) => w.code === 'no_members' || w.name === r.name));
      if (unmet.length > 0)
        live.toast(t('skillsNotInQueue', { queue: row.queue.name, skills: skillsText(unmet) }), { bad: true });
      close();
    } catch (error) {
      setProblem(errorText(error));
      setBusy(false);
    }
  };
  return (
    <Sheet label={t('skillsTitle')} close={close} className="below skills-sheet">
      <SheetTitle text={t('skillsTitle')} close={close} />
      <form onSubmit={(e) => (e.preventDefault(), void save())}>
        <p className="meta">{t('skillsMean')}</p>
        <RequirementList typed value={required} names={names} set={(next) => (setRequired(next), setProblem(''))} />
        {problem && (
          <p className="t-bad" role="alert">
            {problem}
          </p>
        )}
        <button type="submit" className="btn pri" disabled={busy}>
          {t('saveSkills')}
        </button>
      </form>
    </Sheet>
  );
}
