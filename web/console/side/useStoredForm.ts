import { useReducer } from 'react';
import type { SideSlot } from '../conversation/composer/drafts';
import { useLive } from '../session/context';

/** A form whose changed fields are stored as a draft of the conversation. */
export function useStoredForm<F extends object>(conv: string, slot: SideSlot | 'copies', initial: F) {
  const { drafts } = useLive();
  const [, render] = useReducer((n: number) => n + 1, 0);
  const stored = () => JSON.parse(drafts.get(conv, slot) || '{}') as Partial<F>;
  const change = (part: Partial<F>) => {
    drafts.set(conv, slot, JSON.stringify({ ...stored(), ...part }));
    render();
  };
  return [{ ...initial, ...stored() } as F, change] as const;
}
