import { moment } from '../format/clock';
import { t } from './locales';

/** When the customer has written a message that arrived late. */
export function WrittenAt({ at }: { at: number }) {
  return (
    <>
      <span className="t-warn">{t('writtenAt', { time: moment(at) })}</span>
      <span aria-hidden="true">·</span>
    </>
  );
}

/** The question before a message is deleted that a channel cannot take back. */
export function DeleteQuestion() {
  return <p>{t('deleteInChannelAsk')}</p>;
}
