import { Suspense, useState } from 'react';
import { t } from '../../i18n';
import { Icon } from '../../ui/Icon';
import { lazyComponent } from '../../ui/lazyComponent';
import { Popover } from '../../ui/Popover';

/** Loaded when it is first opened. */
const EmojiGrid = lazyComponent(
  'main',
  () => import('./EmojiGrid'),
  (m) => m.EmojiGrid,
);

export function EmojiButton({ insert }: { insert: (text: string) => void }) {
  const [open, setOpen] = useState(false);
  return (
    <Popover
      open={open}
      close={() => setOpen(false)}
      side="top"
      gap={8}
      role="dialog"
      aria-label={t('emojis')}
      trapFocus
      target={
        <button
          type="button"
          className="ib sm"
          aria-label={t('emojis')}
          title={t('emojiTip')}
          aria-expanded={open}
          aria-haspopup="dialog"
          onClick={() => setOpen(!open)}
        >
          <Icon name="smile" />
        </button>
      }
    >
      <Suspense fallback={<div className="emo" />}>
        <EmojiGrid insert={(char) => (setOpen(false), insert(char))} />
      </Suspense>
    </Popover>
  );
}
