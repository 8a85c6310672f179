import type { Now } from './state';

/** The steps of both tours in their order. */
export const TOURS = {
  managers: ['wrote', 'answered', 'lapsed', 'room', 'paste'],
  administrators: ['plug', 'watch', 'install'],
} as const;
export type TourName = keyof typeof TOURS;
export type Step = (typeof TOURS)[TourName][number];
const STEPS: readonly Step[] = Object.values(TOURS).flat();

/**
 * What this browser remembers of the tour for one data folder. A different process means that the server was restarted.
 */
export interface Walked {
  done: Step[];
  waited_ms?: number;
  pid?: number;
}

/** Applies the server's state. A completed step stays completed. */
export function walk(before: Walked, { pid, tour, customers }: Now): Walked {
  const restarted = before.pid !== undefined && before.pid !== pid && tour.resumed && before.done.includes('wrote');
  const taken: Partial<Record<Step, boolean>> = {
    wrote: tour.wrote,
    answered: tour.answered && tour.noted,
    lapsed: tour.lapsed,
    plug: restarted,
    room: customers.an_hour > 0,
  };
  return {
    done: STEPS.filter((s) => taken[s] || before.done.includes(s)),
    waited_ms: before.waited_ms ?? tour.waited_ms,
    pid,
  };
}

/** A step that only this page can detect, such as copying a line. */
export function tick(before: Walked, step: Step): Walked {
  return { ...before, done: STEPS.filter((s) => s === step || before.done.includes(s)) };
}

const place = (data: string) => `parley.tour:${data}`;

export function recall(data: string): Walked {
  try {
    const kept = JSON.parse(localStorage.getItem(place(data)) ?? '') as Walked;
    return Array.isArray(kept.done) ? kept : { done: [] };
  } catch {
    return { done: [] };
  }
}

export function remember(data: string, walked: Walked): void {
  try {
    localStorage.setItem(place(data), JSON.stringify(walked));
  } catch {
    // The browser stores nothing, so completed steps are kept until the page is closed.
  }
}

/** `m:ss`, as clocks show it in all languages. */
export function clock(ms: number): string {
  const seconds = Math.max(0, Math.round(ms / 1000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
