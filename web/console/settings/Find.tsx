import { fold } from '../format/text';
import { Icon } from '../ui/Icon';

/** The field that narrows a list of the settings. */
export function Find({ label, text, set }: { label: string; text: string; set: (text: string) => void }) {
  return (
    <div className="in find">
      <Icon name="search" className="sm" />
      <input
        type="search"
        maxLength={200}
        aria-label={label}
        placeholder={label}
        value={text}
        onChange={(e) => set(e.target.value)}
      />
    </div>
  );
}

/** Returns the objects whose names contain the text. */
export function named<T extends { name: string }>(all: readonly T[], text: string): readonly T[] {
  const wanted = fold(text);
  return wanted === '' ? all : all.filter((one) => foldedName(one).includes(wanted));
}

const folded = new WeakMap<object, string>();

function foldedName(one: { name: string }): string {
  if (!folded.has(one)) folded.set(one, fold(one.name));
  return folded.get(one)!;
}
