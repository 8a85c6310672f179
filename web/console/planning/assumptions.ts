/**
 * What a planner assumes beside the history, by its name in the address. Each is a percentage or a number of minutes.
 * The suggested value applies until another one is entered.
 */
export const ASSUMPTIONS = {
  shrinkage: { label: 'staffingShrinkage', unit: 'percent', min: 0, max: 95, suggested: 30 },
  occupancy: { label: 'staffingOccupancy', unit: 'percent', min: 10, max: 100, suggested: 85 },
  slowdown: { label: 'slowdown', unit: 'percent', min: 0, max: 100, suggested: 13 },
  extra: { label: 'staffingExtra', unit: 'percent', min: -90, max: 1000, suggested: 0 },
  ticket: { label: 'staffingTicketWork', unit: 'minute', min: 0, max: 480, suggested: 10 },
} as const;

export type Assumption = keyof typeof ASSUMPTIONS;
export type Assumed = Record<Assumption, number>;

export const ASSUMPTION_NAMES = Object.keys(ASSUMPTIONS) as Assumption[];

/** Reads a number with a decimal point or comma. It refuses three decimal places, because "1,000" may mean a thousand. */
function numberIn(typed: string): number {
  const text = typed.replaceAll(/[٠-٩]/g, (digit) => String('٠١٢٣٤٥٦٧٨٩'.indexOf(digit))).replace(/[,٫]/, '.');
  return /^[-+]?\d*(\.\d{0,2})?$/.test(text) ? Number(text) : NaN;
}

/** Returns the values of an address. One that is not allowed is NaN. */
export function assumedIn(search: URLSearchParams): Assumed {
  const entries = ASSUMPTION_NAMES.map((name) => {
    const { min, max, suggested } = ASSUMPTIONS[name];
    const value = search.get(name) ? numberIn(search.get(name)!) : suggested;
    return [name, value >= min && value <= max ? value : NaN];
  });
  return Object.fromEntries(entries) as Assumed;
}

/**
 * Returns the parameters of the command `staffing`, or undefined if a value is not allowed. The page applies the
 * shrinkage itself.
 */
export function parametersOf(assumed: Assumed) {
  if (Object.values(assumed).some(Number.isNaN)) return undefined;
  return {
    max_occupancy: assumed.occupancy / 100,
    slowdown: assumed.slowdown / 100,
    extra_volume: assumed.extra / 100,
    ticket_work_ms: Math.round(assumed.ticket * 60_000),
  };
}
