import { t } from '../../i18n';
import { Action, Sheet } from '../../ui/Sheet';
import { EmojiGrid } from './EmojiGrid';

interface Props {
  close: () => void;
  attach: () => void;
  insert: (text: string) => void;
  canned: () => void;
  after: (() => void) | undefined;
}

/** On phones: the tools of the text field in a sheet. */
export function PlusSheet({ close, attach, insert, canned, after }: Props) {
  return (
    <Sheet label={t('attachOrEmoji')} close={close} className="below">
      <ul className="actions">
        <Action icon="clip" run={() => (close(), attach())}>
          {t('attachFile')}
        </Action>
        <Action icon="slash" run={() => (close(), canned())}>
          {t('cannedResponses')}
        </Action>
        {after && (
          <Action icon="check" run={() => (close(), after())}>
            {t('sendAndResolve')}
          </Action>
        )}
      </ul>
      <EmojiGrid insert={(char) => (close(), requestAnimationFrame(() => insert(char)))} />
    </Sheet>
  );
}
