import type { AnswerOf } from '@parley/client';
import type { ReactNode } from 'react';
import { Link } from 'react-router';
import type { Alert } from './alerts';
import { t } from './locales';

type Queues = AnswerOf<'unseen_queues'>['queues'];

/** Returns an entry for each queue whose open conversations nobody sees. No scope has it, so every scope shows it. */
export function unseenAlerts(queues: Queues): (Alert & { to?: undefined; act: ReactNode })[] {
  return queues.map(({ id, name }) => ({
    key: `unseen-${id}`,
    tone: 'bad',
    icon: 'user',
    about: name,
    words: t('needUnseenQueue', { name: '{name}' }),
    act: (
      <Link className="btn sm" to={`/settings/queues/${id}#members`}>
        {t('addMembers')}
        <span className="vh">
          : <bdi>{name}</bdi>
        </span>
      </Link>
    ),
  }));
}
