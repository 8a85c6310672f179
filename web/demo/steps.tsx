import { check } from '../kit/icons';
import { Icon } from '../widget/icon';
import { Copy } from './copy';
import type { Live } from './live';
import type { State } from './state';
import { clock, type Step, type TourName, TOURS } from './tour';

const TITLES: Record<TourName, string> = {
  managers: 'For support managers: ten minutes',
  administrators: 'For system administrators: five minutes',
};

/** A tour: its steps, and which are completed. */
export function Tour({ live, of }: { live: Live; of: TourName }) {
  const { walked, state } = live;
  const agent = nameOf(live);
  const steps: readonly Step[] = TOURS[of];
  const next = steps.find((s) => !walked.done.includes(s));
  return (
    <section class="card" aria-labelledby={of}>
      <div class="row">
        <h2 id={of} class="grow">
          {TITLES[of]}
        </h2>
        <span class="meta" role="status">
          {steps.filter((s) => walked.done.includes(s)).length} of {steps.length} done
        </span>
      </div>
      <ol class="try">
        {steps.map((step, i) => {
          const done = walked.done.includes(step);
          const { title, text } = words(step, agent, state!, done, walked.waited_ms);
          return (
            <li
              key={step}
              class={done ? 'done' : step === next ? 'next' : ''}
              aria-current={step === next ? 'step' : undefined}
            >
              <span class="n" aria-hidden="true">
                {done ? <Icon of={check} small /> : i + 1}
              </span>
              <div>
                <b>
                  {title}
                  {done && <span class="vh">, done</span>}
                </b>
                <p>{text}</p>
              </div>
              {step === 'plug' &&
                (state!.nodes_url ? (
                  <Open href={state!.nodes_url} opened={() => live.tick('plug')} />
                ) : (
                  !done && <Copy what="the command" text={`kill -9 ${state!.pid}`} />
                ))}
              {step === 'paste' && <Copy what="the line" text={snippet(state!)} copied={() => live.tick('paste')} />}
              {step === 'watch' && (
                <Open href={`${origin(state!.metrics)}/readyz?verbose`} opened={() => live.tick('watch')} />
              )}
              {step === 'install' && <Open href="/help/operate/operations" opened={() => live.tick('install')} />}
            </li>
          );
        })}
      </ol>
    </section>
  );
}

function Open({ href, opened }: { href: string; opened: () => void }) {
  return (
    <a class="btn sm" href={href} target="_blank" rel="noreferrer" onClick={opened}>
      Open
    </a>
  );
}

const origin = (address: string) => new URL(address).origin;

/** The line that puts the chat of the demo's shop on another page. */
function snippet({ address, inbox }: State): string {
  return `<script async src="${origin(address)}/widget.js" data-key="${inbox}"></script>`;
}

export function nameOf({ state }: Live): string {
  return state?.people.find((p) => p.role === 'agent')?.name.split(' ')[0] ?? 'an agent';
}

/**
 * The flags that the start command needs to find the same centre again. A temporary folder cannot be found otherwise.
 */
function Folder({ state }: { state: State }) {
  return state.temporary ? (
    <>
      {' '}
      with <span class="cmd">--data {state.data}</span>
    </>
  ) : null;
}

/** Shown while the server is not running: how to start it again with all data. */
export function Again({ state }: { state: State | null }) {
  if (state?.nodes_url)
    return (
      <>
        <a href={state.nodes_url}>The page of the nodes</a> shows whether others are running.
      </>
    );
  return (
    <>
      Start it again with the same command{state && <Folder state={state} />}:{' '}
      {state?.temporary ? 'killed, it has lost nothing. After Ctrl C the folder is gone.' : 'nothing is missing.'}
    </>
  );
}

/** The text of a step, before and after it is completed. */
export function words(
  step: Step,
  agent: string,
  state: State,
  done: boolean,
  waited?: number,
): { title: string; text: preact.ComponentChildren } {
  switch (step) {
    case 'wrote':
      return {
        title: 'Write as a customer',
        text: done
          ? waited
            ? `You waited ${clock(waited)}.`
            : 'You are in the queue.'
          : 'Type a line into the chat of the shop, and send it.',
      };
    case 'answered':
      return {
        title: `Accept as ${agent}, answer, leave a note`,
        text: done ? 'The customer never sees the note.' : 'An agent who is online gets the offer. N writes a note.',
      };
    case 'lapsed':
      return {
        title: 'Let an offer lapse',
        text: done
          ? 'It went on by itself.'
          : 'Write as another customer, from a private window, and do nothing for 30 seconds: the next free agent is asked.',
      };
    case 'plug':
      if (state.nodes_url) return { title: 'Pull the plug', text: 'Kill one of the three nodes while people talk.' };
      return {
        title: 'Pull the plug',
        text: done ? (
          'It is another process now. Nothing is missing.'
        ) : (
          <>
            In a terminal: <span class="cmd">kill -9 {state.pid}</span>, then the same start command
            <Folder state={state} />.
          </>
        ),
      };
    case 'paste':
      return {
        title: 'Paste this line into your page',
        text: (
          <>
            <span class="cmd line">{snippet(state)}</span> The chat is then on that page. Any HTML file on this computer
            will do.
          </>
        ),
      };
    case 'watch':
      return {
        title: 'Look at its health',
        text: 'Every check with its reason, for load balancers and people. Prometheus reads the metrics beside it.',
      };
    case 'install':
      return {
        title: 'Set it up for good',
        text: (
          <>
            A package, a container or one file.{' '}
            {!state.nodes_url && (
              <>
                <span class="cmd">parley demo --nodes 3</span> shows a cluster that loses a node.
              </>
            )}
          </>
        ),
      };
    case 'room':
      return {
        title: 'Fill the room',
        text: done
          ? 'Customers and agents come by themselves.'
          : 'Let simulated customers and agents come, and look at the live dashboard as the supervisor.',
      };
  }
}
