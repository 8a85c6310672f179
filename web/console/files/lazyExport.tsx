import { Suspense } from 'react';
import { useLive } from '../session/context';
import { lazyComponent } from '../ui/lazyComponent';
import type { Source } from './conversationTables';

const Button = lazyComponent(
  'files',
  () => import('./ExportButton'),
  (m) => m.ExportButton,
);

/** The button that saves a list of conversations as a file. Only supervisors and administrators have it. */
export function Export(props: { of: Source; label?: string }) {
  if (useLive().session.agent.role === 'agent') return null;
  return (
    <Suspense>
      <Button {...props} />
    </Suspense>
  );
}
