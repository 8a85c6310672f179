import type { Availability } from '@parley/client';
import { when } from './format';
import { t } from './i18n';

/**
 * Returns where the answer to a message comes, which is the same before and after it is sent. mail: the inbox sends
 * e-mail. remembered: the visitor is recognized after a reload.
 */
export function answerWords(mail = false, remembered = true, email = ''): string {
  if (!mail) return t(remembered ? 'messageKept' : 'answerWhileOpen');
  return email ? t('answerTo', { email }) : t('answerByMail');
}

/** Whether somebody answers a conversation about one topic. */
export type TopicAvailability = Omit<Availability, 'topics'> | null;

/**
 * Returns the availability for a topic. For an empty topic it is that of the topic that is answered first. withoutBot
 * is true if the bot of the inbox does not get the conversation.
 */
export function availabilityOf(inbox: Availability | null, topic: string, withoutBot: boolean): TopicAvailability {
  const all = (withoutBot && inbox?.agents) || inbox;
  return all?.topics?.find((one) => one.topic === topic) ?? all;
}

/**
 * Returns what a visitor should know before the first message; empty if somebody answers at once. mail: the inbox sends
 * e-mail.
 */
export function availabilityWords(now: TopicAvailability, mail: boolean, remembered = true): string {
  if (now?.state === 'wait') return t('nobodyFree');
  if (now?.state !== 'message') return '';
  return [`${t('nobodyAvailable')}.`, opening(now), answerWords(now.ticket && mail, remembered)]
    .filter(Boolean)
    .join(' ');
}

/** Returns when the queue opens again, or an empty text if that is not known. */
export function opening(now: Pick<Availability, 'opens_at'> | null): string {
  return now?.opens_at ? t('nextOpening', { when: when(now.opens_at, Date.now()) }) : '';
}
