import { Icon } from '../ui/Icon';

/** Says that figures are missing or old. */
export function IntradayWarning({ text }: { text: string }) {
  return (
    <div className="bar warn" role="status">
      <Icon name="warn" className="sm" />
      <span>{text}</span>
    </div>
  );
}
