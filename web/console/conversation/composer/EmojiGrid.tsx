import { useEffect, useRef } from 'react';
import { showEmojis } from '../../../kit/emojipicker';
import { emojis } from './emoji';

export function EmojiGrid({ insert }: { insert: (text: string) => void }) {
  const box = useRef<HTMLDivElement>(null);
  const pick = useRef(insert);
  pick.current = insert;
  useEffect(
    () => void emojis().then((all) => box.current && showEmojis(box.current, all, (char) => pick.current(char))),
    [],
  );
  return <div ref={box} className="emo" />;
}
