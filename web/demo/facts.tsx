import { Copy } from './copy';
import type { State } from './state';

/** The addresses of the demo, and how to stop it. */
export function Facts({ state }: { state: State }) {
  return (
    <section class="card" aria-labelledby="here">
      <h2 id="here">On this computer</h2>
      <dl class="facts2">
        <Fact name="Address" value={state.address} />
        <Fact name="Metrics" value={state.metrics} />
        <Fact name="Data" value={state.data} />
        <dt>API</dt>
        <dd>
          <a href="../api/docs" target="_blank" rel="noopener">
            Protocol and REST reference
          </a>
        </dd>
        {state.mail && (
          <>
            <dt>E-mail</dt>
            <dd>
              <a href="mail" target="_blank" rel="noopener">
                Read what was sent, or write as a customer
              </a>
            </dd>
          </>
        )}
        {state.history && (
          <>
            <dt>History</dt>
            <dd>Over two weeks are simulated. The supervisor can find out in Reports what went wrong last week.</dd>
          </>
        )}
        <dt>Stop</dt>
        <dd>
          Ctrl C in its terminal. {state.temporary ? 'The data goes with it; --data DIR keeps it.' : 'The data stays.'}
        </dd>
      </dl>
    </section>
  );
}

function Fact({ name, value }: { name: string; value: string }) {
  return (
    <>
      <dt>{name}</dt>
      <dd>
        <span class="mono cut" title={value}>
          {value}
        </span>
        <Copy what={name.toLowerCase()} text={value} />
      </dd>
    </>
  );
}
