import * as conversationIcons from '../../kit/conversationIcons';
import * as icons from '../../kit/icons';

const drawings = { ...icons, ...conversationIcons };

export type IconName = keyof typeof drawings;

/** Icons with a horizontal direction, which are mirrored in right-to-left languages. */
const TURNS: ReadonlySet<IconName> = new Set(['cleft', 'cright', 'arrow', 'reply', 'forward', 'hist', 'merge']);

/** An icon of the kit, sized by its class. It always appears beside a text or inside a labelled control. */
export function Icon({ name, className = '' }: { name: IconName; className?: string }) {
  // The icons are constants of the kit and never contain user input.
  return (
    <svg
      className={`i ${className}${TURNS.has(name) ? ' turns' : ''}`}
      viewBox="0 0 24 24"
      aria-hidden="true"
      focusable="false"
      dangerouslySetInnerHTML={{ __html: drawings[name] }}
    />
  );
}

export function iconOf(name: string): IconName {
  return name in drawings ? (name as IconName) : 'arrow';
}
