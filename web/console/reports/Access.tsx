import { Link } from 'react-router';
import { useLiveState } from '../session/context';
import { useHiddenQueues } from '../session/useQueues';
import { useTeams } from '../session/useTeams';
import { Icon } from '../ui/Icon';
import { t } from './locales';
import { addressOf, type Choice } from './report';

/** Returns to how many of the queues of a report the reader has access. */
function useQueueAccess({ queue }: Choice): 'all' | 'some' | 'none' {
  const hidden = useHiddenQueues();
  const seesNone = useLiveState((s) => s.queues?.length === 0);
  if (queue) return hidden.some(({ id }) => id === queue) ? 'none' : 'all';
  return hidden.length === 0 ? 'all' : seesNone ? 'none' : 'some';
}

/** Whether a report is about agents. It then has the work of the reader's teams in every queue. */
const ofAgents = ({ metric, by, team, agent }: Choice) =>
  Boolean(team || agent) || by === 'team' || by === 'agent' || metric === 'occupancy' || metric === 'states';

/** Whether a report would count nothing, because the reader has no access to its queues. */
export const useNoAccess = (choice: Choice): boolean => useQueueAccess(choice) === 'none' && !ofAgents(choice);

/** Returns the text of an empty report. It claims nothing about what the reader may not see. */
export const useNothingText = (choice: Choice): string =>
  t(useQueueAccess(choice) === 'all' ? 'nothingCounted' : 'nothingReadable');

/** Says what a report leaves out, and leads the supervisor of a team to its work. */
export function AccessNote({ choice }: { choice: Choice }) {
  const access = useQueueAccess(choice);
  const teams = useTeams().filter(({ supervised }) => supervised);
  if (access === 'all' || teams.some(({ id }) => id === choice.team)) return null;
  const offered = teams.length > 0 && !ofAgents(choice);
  return (
    <p className="bar info rep-access">
      <Icon name="lock" className="sm" />
      <span>
        {t(ofAgents(choice) ? 'readableAgentsOnly' : access === 'some' ? 'ownQueuesOnly' : 'reportWithoutAccess')}{' '}
        {offered && <Link to={addressOf(choice, 'overview', { team: teams[0]!.id })}>{t('figuresOfTeams')}</Link>}
      </span>
    </p>
  );
}
