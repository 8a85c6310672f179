import { useState } from 'react';
import { useSearchParams } from 'react-router';
import { Icon } from '../ui/Icon';
import { PopItem, PopMenu } from '../ui/PopMenu';
import { useChange } from '../ui/useTyped';

/** One filter: its current value and a menu to change it. The fields `with` are cleared by a change. */
export function Choice({
  field,
  all,
  of,
  missing,
  with: also = [],
  set,
}: {
  field: string;
  all: string;
  of: readonly { id: string; name: string }[];
  /** The name of a choice in the address that is not offered any more. */
  missing?: string;
  with?: readonly string[];
  /** Gets the choice, which otherwise goes to the address. */
  set?: (id: string) => void;
}) {
  const [open, setOpen] = useState(false);
  const [search] = useSearchParams();
  const change = useChange();
  const at = search.get(field);
  const choose = (id: string) => {
    setOpen(false);
    if (set) set(id);
    else change({ [field]: id, ...Object.fromEntries(also.map((name) => [name, ''])) });
  };
  const name = at === null ? all : (of.find((o) => o.id === at)?.name ?? missing ?? at);
  return (
    <PopMenu
      open={open}
      setOpen={setOpen}
      label={all}
      target={
        <button
          type="button"
          className={`chip ${at === null ? '' : 'acc'}`}
          aria-haspopup="menu"
          aria-expanded={open}
          onClick={() => setOpen(!open)}
        >
          <span className="cut">{name}</span>
          <Icon name="cdown" />
        </button>
      }
    >
      <PopItem checked={at === null} onClick={() => choose('')}>
        {all}
      </PopItem>
      {of.map((o) => (
        <PopItem key={o.id} checked={at === o.id} onClick={() => choose(o.id)}>
          <bdi>{o.name}</bdi>
        </PopItem>
      ))}
    </PopMenu>
  );
}
