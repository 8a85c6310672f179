import { tag } from '../../i18n';
import { t } from '../locales';
import { type Config, type Key, keyOf, kindOf, type Thing } from './config';
import type { Edits } from './edits';
import { field } from './fields';
import { stepsOf } from './overflow';

/** Returns how many conversations the centre allows an agent to have at once. */
export function centreLimit(settings: Thing | undefined): number {
  return Number(field('settings', 'limit').words(settings?.limit, {}));
}

type Ruling = (of: Thing, other: (key: Key) => Thing | undefined) => string;

const centres: Ruling = (of, other) => {
  const limit = centreLimit(other('settings'));
  return Number(of.limit) > limit ? t('aboveCentres', { limit }) : '';
};
const byHand: Ruling = (of) => (of.pull_only ? t('onlyPicked') : '');
const withoutUnreadMail: Ruling = (of) =>
  of.mail_unread_off ? t('switchedOffBy', { label: field('inbox', 'mail_unread_off').label }) : '';
const withoutMessage: Ruling = (of) => (of.proactive ? '' : t('needsMessage'));

/**
 * Rules for settings that another one can override, by kind and name. Each returns the reason, or '' if the setting
 * has an effect.
 */
const RULINGS: Readonly<Record<string, Ruling>> = {
  'agent limit': centres,
  'agent access': (of, other) =>
    other('settings')?.open_conversations && of.access === 'own_queues' ? t('allOpen') : '',
  'queue limit': centres,
  'queue priority': byHand,
  'queue offer_ms': byHand,
  'queue strategy': byHand,
  'queue last_agent_ms': byHand,
  'queue rank_wait_ms': byHand,
  'queue overflow': (of) =>
    !of.max_waiting && stepsOf(of.overflow).some((s) => s.when === 'full')
      ? t('overflowNeverFull', { label: field('queue', 'max_waiting').label })
      : '',
  'queue language_skill_ms': byHand,
  'queue misses': byHand,
  'queue exclude_ms': byHand,
  'queue auto_accept': byHand,
  'queue reminder': (of) => (of.inactive_ms ? '' : t('needsSetting', { label: field('queue', 'inactive_ms').label })),
  'inbox greeting': (of, other) => {
    const queue = other(keyOf('queue', String(of.queue)));
    return queue?.greeting ? t('greetingOverruled', { queue: String(queue.name) }) : '';
  },
  ...Object.fromEntries(
    ['live', 'live_return', 'messaging'].map((style): [string, Ruling] => [
      `inbox close_${style}_ms`,
      (of) =>
        of.style === style && (of.close_after_ms || !of[`close_${style}_ms`])
          ? t('ownStyleTime', { label: field('inbox', 'close_after_ms').label })
          : '',
    ]),
  ),
  'inbox consent_link': (of) => (of.consent ? '' : t('needsSetting', { label: field('inbox', 'consent').label })),
  'inbox handover_text': (of) => (of.bot ? '' : t('needsSetting', { label: field('inbox', 'bot').label })),
  'inbox rating_delay_ms': (of) =>
    of.rating_by_email ? '' : t('needsSetting', { label: field('inbox', 'rating_by_email').label }),
  'inbox rating_text': (of) =>
    of.rating_in_messengers ? '' : t('needsSetting', { label: field('inbox', 'rating_in_messengers').label }),
  'inbox mail_after_ms': withoutUnreadMail,
  'inbox mail_every_ms': withoutUnreadMail,
  'inbox proactive_agent': withoutMessage,
  'inbox proactive_after_ms': withoutMessage,
  'inbox proactive_pages': withoutMessage,
};

/** These settings stay on the page with their reason, because another value has an effect, or they have one in part. */
const WARNED = new Set([
  'agent limit',
  'agent access',
  'queue limit',
  'queue overflow',
  'queue nobody',
  'inbox greeting',
  'inbox rating_by_email',
]);

/** Reports whether no value of a setting has an effect under the other settings. */
export const isInert = (config: Config, edits: Edits, key: Key, name: string): boolean =>
  !WARNED.has(`${kindOf(key)} ${name}`) && overruled(config, edits, key, name) !== '';

/**
 * Returns which inboxes of a queue that takes tickets have no account by which the answers could be sent; '' if all
 * have one.
 */
function mailMissing(config: Config, edits: Edits, queue: Key): string {
  const without = config.inboxes
    .map((i) => edits.of(config, keyOf('inbox', i.id)) as typeof i | undefined)
    .filter((i) => i && keyOf('queue', i.queue) === queue && !config.mail?.[i.id]?.smtp);
  return without.length > 0
    ? t('ticketsNeedMail', {
        inboxes: new Intl.ListFormat(tag(), { type: 'conjunction' }).format(without.map((i) => i!.name)),
      })
    : '';
}

/** Returns what an inbox lacks to ask for ratings by e-mail; '' if nothing. */
function ratingMailMissing(config: Config, inbox: Thing): string {
  const missing: string[] = [];
  if (!config.mail?.[String(inbox.id)]?.smtp) missing.push(t('ratingNeedsMail'));
  if (config.no_public_url) missing.push(t('ratingNeedsUrl'));
  return missing.join(' ');
}

/** Returns why a setting has no effect, with unsaved changes applied; '' if it has. */
export function overruled(config: Config, edits: Edits, key: Key, name: string): string {
  const of = edits.of(config, key);
  if (of?.nobody === 'ticket' && kindOf(key) === 'queue' && name === 'nobody') return mailMissing(config, edits, key);
  if (of?.rating_by_email && name === 'rating_by_email') return ratingMailMissing(config, of);
  return (of && RULINGS[`${kindOf(key)} ${name}`]?.(of, (other) => edits.of(config, other))) ?? '';
}
