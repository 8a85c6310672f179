import '../../kit/inter.css';
import '../../kit/tokens.css';
import '../../kit/base.css';
import '../../kit/parts.css';
import '../demo.css';
import './nodes.css';
import { render } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { check, logo, power, refresh } from '../../kit/icons';
import { Icon } from '../../widget/icon';
import { followScheme } from '../live';
import { type Cluster, fetchCluster, type Lives, type Node, order } from './state';

/** How often the page is updated. */
const LOOK_MS = 1000;

const KINDS: [Lives['kind'], string][] = [
  ['agent', 'Agents'],
  ['queue', 'Queues'],
  ['conversation', 'Conversations in memory'],
];

followScheme();

function Nodes() {
  const [cluster, setCluster] = useState<Cluster | null>(null);
  const [fault, setFault] = useState('');
  const [away, setAway] = useState(false);
  const [busy, setBusy] = useState('');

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

  function tell(what: 'kill' | 'start', node: string): void {
    setFault('');
    setBusy(node);
    void order(what, node)
      .then(setCluster, (e: Error) => setFault(e.message))
      .then(() => setBusy(''));
  }

  const down = cluster?.nodes.filter((n) => n.pid === 0).length ?? 0;
  return (
    <main class="d">
      <div class="top1">
        <svg class="i lg" viewBox="0 0 24 24" aria-hidden="true" dangerouslySetInnerHTML={{ __html: logo }} />
        <div class="grow">
          <h1>{away ? 'The demo is stopped' : 'Three nodes, one contact centre'}</h1>
          <p>Talk in the shop and the console while you kill a node. Nothing is lost, and nobody has to reload.</p>
        </div>
        {cluster && !away && (
          <span class={cluster.safe ? 'chip ok' : 'chip warn'} role="status">
            {cluster.safe && <Icon of={check} small />}
            {cluster.safe ? 'any one may fail' : down > 0 ? `${down} of ${cluster.nodes.length} down` : 'catching up'}
          </span>
        )}
      </div>
      {cluster && (
        <>
          <p class="shops">
            <a class="btn" href={cluster.shop} target="_blank" rel="noopener">
              Open the shop
            </a>{' '}
            <a class="btn" href="../" target="_blank" rel="noopener">
              Sign in as somebody
            </a>
          </p>
          {fault && (
            <p class="err" role="alert">
              {fault}
            </p>
          )}
          <div class="nodes">
            {cluster.nodes.map((node) => (
              <Card
                key={node.name}
                node={node}
                busy={busy === node.name}
                last={down === cluster.nodes.length - 1}
                tell={tell}
              />
            ))}
          </div>
        </>
      )}
    </main>
  );
}

interface CardProps {
  node: Node;
  busy: boolean;
  /** Whether it is the only running node. */
  last: boolean;
  tell: (what: 'kill' | 'start', node: string) => void;
}

function Card({ node, busy, last, tell }: CardProps) {
  const up = node.pid > 0;
  return (
    <section class={up ? 'card node' : 'card node off'} aria-labelledby={`node-${node.name}`}>
      <header class="row">
        <h2 id={`node-${node.name}`}>Node {node.name}</h2>
        <span class="meta">{up ? `process ${node.pid}` : 'down'}</span>
        <button
          type="button"
          class={up ? 'btn sm danger' : 'btn sm'}
          disabled={busy || (up && last)}
          onClick={() => tell(up ? 'kill' : 'start', node.name)}
        >
          <Icon of={up ? power : refresh} small />
          {busy ? 'One moment' : up ? 'Kill' : 'Start again'}
        </button>
      </header>
      <p class="share">
        <b>{node.leads}</b> <span class="meta">shards led, {node.held} held</span>
      </p>
      {KINDS.map(([kind, title]) => {
        const here = node.entities.filter((e) => e.kind === kind);
        return (
          <div key={kind} class="kind">
            <h3>{title}</h3>
            {here.length > 0 ? (
              <ul>
                {here.map((e) => (
                  <li key={e.name}>{e.name}</li>
                ))}
              </ul>
            ) : (
              <p class="meta">{up ? 'none here' : 'moved to the others'}</p>
            )}
          </div>
        );
      })}
      {up && (
        <p class="meta links">
          <a href={`${node.url}/shop/`}>Shop at this gateway</a> · <a href={`${node.ops_url}/metrics`}>metrics</a>
        </p>
      )}
    </section>
  );
}

render(<Nodes />, document.getElementById('root')!);
