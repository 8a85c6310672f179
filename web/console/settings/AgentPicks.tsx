import { type ComponentProps, useRef, useState } from 'react';
import { useCommand } from '../keyboard/KeyListener';
import { toggle } from '../lists/listHooks';
import { t } from './locales';
import { type Share, shareOf } from './model/bulkEdit';
import type { Agent } from './model/config';
import { useShownAgents } from './useShownAgents';

const NONE: ReadonlySet<string> = new Set();

export interface Picks {
  agents: readonly Agent[];
  has: (id: string) => boolean;
  /** Selects an agent or clears the selection; with range, selects everybody between the last one and this one. */
  pick: (id: string, range: boolean) => void;
  /** Selects everybody who is shown, or clears their selection. */
  shown: (on: boolean) => void;
  /** Replaces the selection. */
  only: (agents: readonly Agent[]) => void;
  clear: () => void;
}

/**
 * The agents selected for a common change, by check box or by keyboard as in the list of conversations. The selection
 * is kept when the search changes.
 */
export function usePicks(all: readonly Agent[], shown: readonly Agent[]): Picks {
  const [picked, set] = useState(NONE);
  useShownAgents({ agents: [...picked] });
  const last = useRef('');
  const order = shown.map((a) => a.id);
  const pick = (id: string, range: boolean) => {
    set(toggle(picked, order, id, range ? last.current : ''));
    last.current = id;
  };
  const mark = (range: boolean) => () => {
    const id = document.activeElement?.closest<HTMLElement>('tr[data-agent]')?.dataset.agent;
    if (id === undefined) return false;
    return pick(id, range);
  };
  useCommand('mark', mark(false));
  useCommand('markTo', mark(true));
  useCommand('back', picked.size > 0 ? () => set(NONE) : null);
  return {
    agents: all.filter((a) => picked.has(a.id)),
    has: (id) => picked.has(id),
    pick,
    shown: (on) => set(new Set(on ? [...picked, ...order] : [...picked].filter((id) => !order.includes(id)))),
    only: (agents) => set(new Set(agents.map((a) => a.id))),
    clear: () => set(NONE),
  };
}

/** A check box that can be indeterminate, which is a DOM property and has no attribute. */
export function ShareBox({ share, ...more }: { share: Share } & ComponentProps<'input'>) {
  return (
    <input
      {...more}
      type="checkbox"
      className="ck"
      checked={share === 'all'}
      ref={(box) => void (box && (box.indeterminate = share === 'some'))}
    />
  );
}

/** The check box that selects all agents shown. */
export function AllBox({ picks, shown, stale }: { picks: Picks; shown: readonly Agent[]; stale: boolean }) {
  const n = shown.filter((a) => picks.has(a.id)).length;
  const share = shareOf(n, shown.length);
  return (
    <ShareBox
      share={share}
      id="all-agents"
      disabled={stale}
      aria-label={t('selectAllShown')}
      title={t('allShown')}
      onChange={() => picks.shown(share !== 'all')}
    />
  );
}
