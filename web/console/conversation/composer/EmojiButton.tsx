import { Popover } from '@mantine/core';
import { Suspense, useState } from 'react';
import { t } from '../../i18n';
import { Icon } from '../../ui/Icon';
import { lazyComponent } from '../../ui/lazyComponent';
import { ON_TOP } from '../../ui/PopMenu';

/** Loaded when it is first opened. */
const EmojiGrid = lazyComponent(
  'main',
  () => import('./EmojiGrid'),
  (m) => m.EmojiGrid,
);

export function EmojiButton({ insert }: { insert: (text: string) => void }) {
  const [open, setOpen] = useState(false);
  /** An emoji was chosen, and the text field has the focus. */
  const [chosen, setChosen] = useState(false);
  const toggle = () => void (setOpen(!open), setChosen(false));
  return (
    <Popover
      opened={open}
      onChange={setOpen}
      position="top-start"
      trapFocus
      returnFocus={!chosen}
      withRoles={false}
      withinPortal={false}
    >
      <Popover.Target>
        <button
          type="button"
          className="ib sm"
          aria-label={t('emojis')}
          title={t('emojiTip')}
          aria-expanded={open}
          aria-haspopup="dialog"
          onClick={toggle}
        >
          <Icon name="smile" />
        </button>
      </Popover.Target>
      <Popover.Dropdown {...ON_TOP} role="dialog" aria-label={t('emojis')}>
        <Suspense fallback={<div className="emo" />}>
          <EmojiGrid insert={(char) => (setOpen(false), setChosen(true), insert(char))} />
        </Suspense>
      </Popover.Dropdown>
    </Popover>
  );
}
