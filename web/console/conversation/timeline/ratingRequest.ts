import type { EventOf } from '@parley/client';
import { moment } from '../../format/clock';
import { type Key, t } from '../../i18n';

type Request = EventOf<'rating_request'>['body'];

const WHY_SKIPPED: Partial<Record<NonNullable<Request['reason']>, Key>> = {
  asked_recently: 'ratingTooSoon',
  no_reply: 'ratingNoReply',
  undelivered: 'ratingUndelivered',
  automatic_sender: 'ratingAutomatic',
  unconfirmed_sender: 'ratingUnconfirmed',
  no_address: 'ratingNoAddress',
  mail_off: 'ratingMailOff',
  window_closed: 'ratingWindowClosed',
  no_buttons: 'ratingNoButtons',
  channel_gone: 'ratingChannelGone',
  text_too_long: 'ratingTooLong',
  turned_off: 'ratingTurnedOff',
};

/** The line for a step of a request for a rating; undefined if its message or e-mail shows that step. */
export function ratingRequestText({ state, until = 0, reason }: Request): string | undefined {
  switch (state) {
    case 'planned':
      return t('ratingPlanned', { time: moment(until) });
    case 'skipped':
      return t('ratingSkipped', { why: t((reason && WHY_SKIPPED[reason]) ?? 'ratingUnavailable') });
    case 'cancelled':
      return t('ratingCancelled');
    case 'failed':
      return t('ratingFailed');
    default:
      return undefined;
  }
}
