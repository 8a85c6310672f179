import { type KeyboardEvent, useLayoutEffect, useRef, useState } from 'react';
import { t as main } from '../i18n';
import { t } from '../lists/locales';
import { useLive, useLiveState } from '../session/context';
import { Copy } from '../ui/Copy';
import { Empty } from '../ui/Placeholders';
import { rich } from '../ui/rich';

/** Letters that were meant for the reply field must not run commands. */
const swallow = (e: KeyboardEvent) =>
  e.key.length === 1 && !e.ctrlKey && !e.metaKey && !e.altKey && e.stopPropagation();

/**
 * In place of a conversation that this page has shown and that the reader may not read any more, with the replies
 * that were not sent.
 */
export function Gone({ conv, number }: { conv: string; number: string }) {
  const { drafts, offers, outbox } = useLive();
  const erased = drafts.erased(conv);
  const [dropped, setDropped] = useState(false);
  const draft = dropped ? '' : drafts.get(conv, 'reply');
  const refused = useLiveState((s) => s.outbox).filter((item) => item.conv === conv && item.state === 'failed');
  const reason = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    if (document.activeElement?.matches('body, [data-pane]')) reason.current?.focus();
  }, []);
  const drop = () => (drafts.set(conv, 'reply', ''), setDropped(true));
  return (
    <Empty icon={erased ? 'trash' : 'lock'} title={t(erased ? 'convWasErased' : 'convGone', { number })}>
      <span ref={reason} tabIndex={-1} style={{ outline: 'none' }} onKeyDown={swallow}>
        {t(erased ? 'convWasErasedWhy' : offers.unaccepted.has(conv) ? 'convGoneOffer' : 'convGoneWhy')}
      </span>
      {refused.map(({ key, text, files = [] }) => (
        <Unsent
          key={key}
          text={text || files.map((file) => file.name).join(', ')}
          discard={() => outbox.discard(key)}
        />
      ))}
      {draft !== '' && <Unsent text={draft} discard={drop} />}
    </Empty>
  );
}

function Unsent({ text, discard }: { text: string; discard: () => void }) {
  return (
    <>
      <br />
      <br />
      {rich(main('answerNotSent'), { text: <bdi>{text}</bdi> })} <Copy text={text} what={main('yourAnswer')} />{' '}
      <button type="button" className="btn sm" onClick={discard}>
        {main('discard')}
      </button>
    </>
  );
}
