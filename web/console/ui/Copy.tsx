import { useEffect, useState } from 'react';
import { copyText } from '../../kit/copy';
import { t } from '../i18n';
import { useLive } from '../session/context';
import { Icon } from './Icon';

/** A button that copies a text and confirms it for a moment. what names the text, such as `e-mail`. */
export function Copy({ text, what }: { text: string; what: string }) {
  const live = useLive();
  const [done, setDone] = useState(false);
  useEffect(() => {
    if (!done) return;
    const timer = setTimeout(() => setDone(false), 1_500);
    return () => clearTimeout(timer);
  }, [done]);
  const copy = () =>
    void copyText(text).then(
      () => setDone(true),
      () => live.toast(t('notCopied'), { bad: true }),
    );
  return (
    <button
      type="button"
      className="ib"
      aria-label={done ? t('copied') : t('copyWhat', { what })}
      title={done ? t('copied') : t('copy')}
      onClick={copy}
    >
      <Icon name={done ? 'check' : 'copy'} className="sm" />
    </button>
  );
}
