import { t as main } from '../speech';
import { t } from '../words/lists';
import { Copy, Empty } from './bits';
import { useLive } from './context';
import { rich } from './rich';

/** In place of a conversation that this page has shown and that the reader may not read any more, with the reply that was not sent. */
export function Gone({ conv, number }: { conv: string; number: string }) {
  const draft = useLive().drafts.get(conv, 'reply');
  return (
    <Empty icon="lock" title={t('convGone', { number })}>
      {t('convGoneWhy')}
      {draft !== '' && <><br /><br />{rich(main('answerNotSent'), { text: <bdi>{draft}</bdi> })} <Copy text={draft} what={main('yourAnswer')} /></>}
    </Empty>
  );
}
