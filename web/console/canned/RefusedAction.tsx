import { type EventOf, Refusal } from '@parley/client';
import { refusal } from '../session/errorText';
import { useNames } from './ActionEditor';
import { t } from './locales';

/** The line of the timeline about an action of a message that had no effect. */
export function RefusedAction({ event: { body } }: { event: EventOf<'action_refused'> }) {
  const { name } = useNames([body]);
  const why = body.do === 'add_label' && body.code === 'invalid' ? t('labelUnusable') : refusal(new Refusal(body)).said;
  return <bdi>{t('actionRefused', { name: name(body), why })}</bdi>;
}
