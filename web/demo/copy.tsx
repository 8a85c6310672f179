import { useState } from 'preact/hooks';
import { copyText } from '../kit/copy';
import { check, copy } from '../kit/icons';
import { Icon } from '../widget/icon';

/** copied: the text after copying. */
export function Copy({ what, text, copied }: { what: string; text: string; copied?: () => void }) {
  const [done, setDone] = useState(false);
  return (
    <button
      type="button"
      class="ib"
      aria-label={done ? 'Copied' : `Copy ${what}`}
      onClick={() => void copyText(text).then(() => (setDone(true), copied?.()))}
    >
      <Icon of={done ? check : copy} small />
    </button>
  );
}
