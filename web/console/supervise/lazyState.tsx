import { Suspense } from 'react';
import type { whisper } from '../conversation/whisper';
import type { Source } from '../lists/bulk/MoveButton';
import { useLiveState } from '../session/context';
import { lazyComponent } from '../ui/lazyComponent';

const code = () => import('./StateButton');
const Button = lazyComponent('supervise', code, (m) => m.StateButton);
const Strip = lazyComponent('supervise', code, (m) => m.SetByStrip);
const Note = lazyComponent('supervise', code, (m) => m.Whispered);

const Move = lazyComponent(
  'lists',
  () => import('../lists/bulk/MoveButton'),
  (m) => m.MoveButton,
);

/** What StateButton.tsx shows, loaded only for supervisors and for agents whom a supervisor addresses. */
export function SetState(props: { of: { id: string; name: string }; small?: boolean }) {
  return (
    <Suspense fallback={null}>
      <Button {...props} />
    </Suspense>
  );
}

/** Moves all conversations of a queue or an agent. */
export function MoveAll(props: { from: Source; name: string }) {
  return (
    <Suspense fallback={null}>
      <Move {...props} />
    </Suspense>
  );
}

export function SetBy() {
  return useLiveState((s) => s.me?.by) ? (
    <Suspense fallback={null}>
      <Strip />
    </Suspense>
  ) : null;
}

export function Whisper(props: { of: NonNullable<ReturnType<typeof whisper>>; close: () => void }) {
  return (
    <Suspense fallback={null}>
      <Note {...props} />
    </Suspense>
  );
}
