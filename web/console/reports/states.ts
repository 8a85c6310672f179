import type { components } from '../../client/gen/api';
import { begins } from './report';

export type States = components['schemas']['StatesOK'];
export type AgentStates = States['agents'][number];
export type State = AgentStates['states'][number]['state'];

/** A part of a day in which an agent did one thing. */
export interface Span {
  from: number;
  until: number;
  state: State;
  reason?: string;
}

/** The states of an agent between two times. */
export function spansOf({ states }: AgentStates, from: number, until: number): Span[] {
  return states
    .map((s, i) => ({ ...s, from: Math.max(s.from, from), until: Math.min(states[i + 1]?.from ?? until, until) }))
    .filter((s) => s.until > s.from);
}

/** How long the parts in a state are together, and for breaks each reason. */
export function lasted(spans: readonly Span[], state: State): { ms: number; reasons: [reason: string, ms: number][] } {
  const reasons = new Map<string, number>();
  let ms = 0;
  for (const s of spans) {
    if (s.state !== state) continue;
    ms += s.until - s.from;
    if (s.reason) reasons.set(s.reason, (reasons.get(s.reason) ?? 0) + s.until - s.from);
  }
  return { ms, reasons: [...reasons] };
}

/** The days from the first to the last, by the clocks of the centre, the newest first. */
export function daysOf(first: string, last: string, zone: string): { day: string; from: number; until: number }[] {
  const days = [];
  for (let at = Date.parse(last); at >= Date.parse(first); at -= 86_400_000) {
    const [day, next] = [at, at + 86_400_000].map((t) => new Date(t).toISOString().slice(0, 10)) as [string, string];
    days.push({ day, from: begins(day, zone), until: begins(next, zone) });
  }
  return days;
}
