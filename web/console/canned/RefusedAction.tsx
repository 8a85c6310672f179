import { type Action, type EventOf, Refusal } from '@parley/client';
import { refusal } from '../session/errorText';
import { useNames } from './ActionEditor';
import { t } from './locales';

const UNUSABLE: Partial<Record<Action['do'], 'labelUnusable' | 'valueUnusable'>> = {
  add_label: 'labelUnusable',
  set_attribute: 'valueUnusable',
};

/** The line of the timeline about an action of a message or a rule that had no effect. */
export function RefusedAction({ event: { body, by } }: { event: EventOf<'action_refused'> }) {
  const { name } = useNames([body]);
  if (body.code === 'rule_skipped') return <bdi>{t('ruleSkipped', { name: by?.rule?.name ?? '' })}</bdi>;
  const unusable = body.code === 'invalid' && UNUSABLE[body.do];
  const why = unusable ? t(unusable) : refusal(new Refusal(body)).said;
  return <bdi>{t('actionRefused', { name: name(body), why })}</bdi>;
}
