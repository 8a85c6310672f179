import type { Row } from '@parley/client';
import { Suspense, useReducer, useRef } from 'react';
import { t } from '../i18n';
import { useLive } from '../session/context';
import { allows } from '../session/role';
import type { Copies, ReadCopies } from './CopyFields';
import { CopyFields } from './lazySide';

/**
 * Cc and Bcc in the composer. The fields are shown exactly while they have a draft, so nobody gets a copy unseen.
 * `others` get one because of Reply to all.
 */
export function useCopies(row: Row, replying: boolean, others: string[] | undefined) {
  const { drafts } = useLive();
  const [, render] = useReducer((n: number) => n + 1, 0);
  const read = useRef<ReadCopies>(null);
  const pressed = useRef(false);
  if (!replying) pressed.current = false;
  const offered = replying && row.kind === 'ticket' && row.mail === true && allows('conversation.forward');
  const open = offered && drafts.get(row.conv, 'copies') !== '';
  const toggle = () => {
    pressed.current = !open;
    drafts.set(row.conv, 'copies', open ? '' : '{}');
    render();
  };
  return {
    button: offered && (
      <button type="button" className="btn sm ghost" aria-expanded={open} onClick={toggle}>
        {t(open ? 'removeCopies' : 'addCopies')}
      </button>
    ),
    fields: open && (
      <Suspense>
        <CopyFields ref={read} row={row} others={others} focus={pressed.current} />
      </Suspense>
    ),
    /** Returns the copies for a message that is sent now, and closes the fields. Undefined: they have an error. */
    take(): Copies | undefined {
      if (!open) return replying && others ? { cc: others } : {};
      const copies = read.current?.();
      if (copies) toggle();
      return copies;
    },
  };
}
