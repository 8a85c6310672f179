import { Icon, type IconName } from '../ui/Icon';
import './toolButton.css';

/** A button beside the title of a page. On a phone it shows only its icon. */
export function ToolButton({ icon, name, run }: { icon: IconName; name: string; run: () => void }) {
  return (
    <button type="button" className="btn sm ghost tool" aria-label={name} title={name} onClick={run}>
      <Icon name={icon} className="sm" />
      <span>{name}</span>
    </button>
  );
}
