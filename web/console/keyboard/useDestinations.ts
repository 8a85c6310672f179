import { useEffect, useState } from 'react';
import { loadNamespace } from '../i18n';
import { useLive } from '../session/context';
import type { Destination } from './paletteSearch';

/** Returns the pages, reports and settings, which are loaded when the palette is opened. Without them it still has the commands. */
export function useDestinations(): readonly Destination[] {
  const live = useLive();
  const [all, set] = useState<readonly Destination[]>([]);
  useEffect(() => {
    loadNamespace('keyboard', import('./destinations'))
      .then(({ destinations }) => destinations((cmd, body) => live.connection.call(cmd, body), live.session.agent.id))
      .then(set, () => {});
  }, [live]);
  return all;
}
