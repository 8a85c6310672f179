import { useTip } from '../keyboard/KeyListener';
import { Icon } from '../ui/Icon';
import { t } from './locales';
import './side.css';

/** Warns that the composer below a third party's answer does not write to them. */
export function SideNews({ reply }: { reply: (() => void) | null }) {
  const tip = useTip();
  return (
    <div className="bar info ro side-news" role="status">
      <Icon name="forward" className="sm" />
      <span className="grow">{t('sideNotBelow')}</span>
      {reply && (
        <button type="button" className="btn sm" title={tip('sideReply', t('cmdSideReply'))} onClick={reply}>
          {t('cmdSideReply')}
        </button>
      )}
    </div>
  );
}
