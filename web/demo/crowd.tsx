import { useState } from 'preact/hooks';
import { oct, pause, play } from '../kit/icons';
import { Icon } from '../widget/icon';
import type { Live } from './live';
import { setRate } from './state';

/** The most customers in an hour. */
export const BUSIEST = 600;
const PRESETS: [string, number][] = [
  ['Quiet', 30],
  ['Monday 9:00', 180],
  ['Black Friday', BUSIEST],
];

/** Simulated customers: how many come in an hour, and whether they are paused. */
export function Crowd({ live }: { live: Live }) {
  const { customers } = live.state!;
  /** The text while the slider is being moved. */
  const [held, setHeld] = useState<number | null>(null);
  const [fault, setFault] = useState('');
  const rate = held ?? customers.an_hour;

  function set(an_hour: number, paused: boolean): void {
    setFault('');
    void setRate(an_hour, paused)
      .then(live.took, (e: Error) => setFault(e.message))
      .then(() => setHeld(null));
  }

  return (
    <section class="card" aria-labelledby="simh">
      <h2 id="simh">Simulated customers</h2>
      <div class="sim">
        <input
          type="range"
          min="0"
          max={BUSIEST}
          step="10"
          value={rate}
          style={`--v: ${(rate / BUSIEST) * 100}%`}
          aria-labelledby="simh"
          aria-valuetext={`${rate} an hour`}
          onInput={(e) => setHeld(Number(e.currentTarget.value))}
          onChange={(e) => set(Number(e.currentTarget.value), false)}
        />
        <span>
          <b>{rate}</b> <span class="meta">an hour</span>
        </span>
      </div>
      <div class="row presets">
        <button
          type="button"
          class="btn sm"
          disabled={customers.an_hour === 0}
          onClick={() => set(customers.an_hour, !customers.paused)}
        >
          <Icon of={customers.paused ? play : pause} small />
          {customers.paused ? 'Go on' : 'Pause'}
        </button>
        {PRESETS.map(([name, an_hour]) => (
          <button
            key={name}
            type="button"
            class="btn sm"
            aria-pressed={customers.an_hour === an_hour}
            onClick={() => set(an_hour, false)}
          >
            {name}
          </button>
        ))}
      </div>
      {fault ? (
        <p class="err" role="alert">
          <Icon of={oct} small /> {fault}
        </p>
      ) : (
        <p class="meta here">{said(customers)}</p>
      )}
    </section>
  );
}

function said({ an_hour, paused, here }: { an_hour: number; paused: boolean; here: number }): string {
  const inside = here === 1 ? '1 is here now.' : `${here} are here now.`;
  if (an_hour === 0)
    return here > 0 ? `Nobody new comes. ${inside}` : 'Nobody comes yet. Simulated agents will answer them.';
  return paused ? `Nobody new comes while paused. ${inside}` : inside;
}
