import '../kit/inter.css';
import '../kit/tokens.css';
import '../kit/base.css';
import '../kit/parts.css';
import './demo.css';
import { render } from 'preact';
import { check, logo } from '../kit/icons';
import { Icon } from '../widget/icon';
import { Crowd } from './crowd';
import { Doors } from './doors';
import { Facts } from './facts';
import { followScheme, useDemo } from './live';
import { Again, Tour } from './steps';

followScheme();

function Demo() {
  const live = useDemo();
  const { state, away } = live;
  return (
    <main class="d">
      <div class="top1">
        <svg class="i lg" viewBox="0 0 24 24" aria-hidden="true" dangerouslySetInnerHTML={{ __html: logo }} />
        <div class="grow">
          <h1>{away ? 'Your contact centre is stopped' : 'Your contact centre is running'}</h1>
          <p>
            {away ? (
              <Again state={state} />
            ) : (
              state &&
              `${state.centre}: ${state.people.length} people, ${state.queues} queues. Everything stays on this computer.`
            )}
          </p>
        </div>
        {state?.ready_ms !== undefined && !state.nodes_url && !away && (
          <span class="chip ok">
            <Icon of={check} small />
            ready in {(state.ready_ms / 1000).toFixed(1)} s
          </span>
        )}
      </div>
      {state && (
        <>
          <Doors live={live} />
          <div class="two">
            <div class="side2">
              <Tour live={live} of="managers" />
              <Tour live={live} of="administrators" />
            </div>
            <div class="side2">
              <Crowd live={live} />
              <Facts state={state} />
            </div>
          </div>
        </>
      )}
    </main>
  );
}

render(<Demo />, document.getElementById('root')!);
