import '../../kit/inter.css';
import '../../kit/tokens.css';
import '../../kit/base.css';
import '../../kit/parts.css';
import '../demo.css';
import './nodes.css';
import { render } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { check, logo, plus } from '../../kit/icons';
import { Icon } from '../../widget/icon';
import { BUSIEST } from '../crowd';
import { followScheme } from '../live';
import { setRate } from '../state';
import { Card } from './card';
import { singleClick } from './singleClick';
import { addNode, type Cluster, fetchCluster } from './state';

/** How often the page is updated. */
const LOOK_MS = 1000;

const OUTAGES = {
  full: 'The centre has stopped, because no shard has two of its three nodes. Nothing is lost. Start a node again.',
  partial:
    'A part of the centre has stopped, because some shards lack two of their three nodes. Nothing is lost. ' +
    'Start a node again.',
};

followScheme();

function Nodes() {
  const [cluster, setCluster] = useState<Cluster | null>(null);
  const [away, setAway] = useState(false);

  useEffect(() => {
    let over = false;
    const look = (): void =>
      void fetchCluster()
        .then(
          (c) => (setCluster(c), setAway(false)),
          () => setAway(true),
        )
        .then(() => !over && setTimeout(look, LOOK_MS));
    look();
    return () => void (over = true);
  }, []);

  const running = cluster?.nodes.filter((n) => n.pid > 0).length ?? 0;
  return (
    <main class="d">
      <div class="top1">
        <svg class="i lg" viewBox="0 0 24 24" aria-hidden="true" dangerouslySetInnerHTML={{ __html: logo }} />
        <div class="grow">
          <h1>{away ? 'The demo is stopped' : `${cluster?.nodes.length ?? 3} nodes, one contact centre`}</h1>
          <p>Kill a node, add one, or press an actor to crash it. Nothing is lost, and nobody has to reload.</p>
        </div>
        {cluster && !away && <Safety cluster={cluster} />}
      </div>
      {cluster && (
        <>
          {cluster.outage && !away && (
            <p class="bar bad outage" role="alert">
              {OUTAGES[cluster.outage]}
            </p>
          )}
          <Actions cluster={cluster} onChange={setCluster} />
          <div class="nodes">
            {cluster.nodes.map((node) => (
              <Card
                key={node.name}
                node={node}
                last={running <= 1}
                outage={Boolean(cluster.outage)}
                onChange={setCluster}
              />
            ))}
          </div>
        </>
      )}
    </main>
  );
}

function Safety({ cluster }: { cluster: Cluster }) {
  const down = cluster.nodes.filter((n) => n.pid === 0 && !n.change).length;
  const risk = down > 0 ? `${down} of ${cluster.nodes.length} down` : 'catching up';
  return (
    <span class={cluster.safe ? 'chip ok' : cluster.outage ? 'chip bad' : 'chip warn'} role="status">
      {cluster.safe && <Icon of={check} small />}
      {cluster.safe ? 'any one may fail' : risk}
    </span>
  );
}

function Actions({ cluster, onChange }: { cluster: Cluster; onChange: (cluster: Cluster) => void }) {
  const [fault, setFault] = useState('');
  const crowded = cluster.customers.an_hour > 0 && !cluster.customers.paused;
  const full = cluster.nodes.length >= cluster.most;
  const starting = cluster.nodes.some((n) => n.change === 'starting');

  function show(result: Promise<Cluster>): void {
    setFault('');
    void result.then(onChange, (e: Error) => setFault(e.message));
  }

  return (
    <>
      <div class="actions">
        <a class="btn" href={cluster.shop} target="_blank" rel="noopener">
          Open the shop
        </a>
        <a class="btn" href="../" target="_blank" rel="noopener">
          Sign in as somebody
        </a>
        <button
          type="button"
          class="btn"
          onClick={singleClick(() => show(setRate(crowded ? 0 : BUSIEST, false).then(fetchCluster)))}
        >
          {crowded ? 'Stop new customers' : 'Fill the room'}
        </button>
        <button
          type="button"
          class="btn"
          disabled={full || starting || Boolean(cluster.outage)}
          onClick={singleClick(() => show(addNode()))}
        >
          <Icon of={plus} small />
          Add a node
        </button>
      </div>
      {fault && (
        <p class="err" role="alert">
          {fault}
        </p>
      )}
    </>
  );
}

render(<Nodes />, document.getElementById('root')!);
