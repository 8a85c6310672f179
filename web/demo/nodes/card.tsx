import { useState } from 'preact/hooks';
import { power, refresh } from '../../kit/icons';
import { Icon } from '../../widget/icon';
import { singleClick } from './singleClick';
import {
  type Action,
  changeNode,
  type Cluster,
  crashActor,
  type Entity,
  type Node,
  type Rebuild,
  type Restart,
} from './state';

const KINDS: [Entity['kind'], string][] = [
  ['agent', 'Agents'],
  ['queue', 'Queues'],
  ['conversation', 'Conversations in memory'],
];

interface CardProps {
  node: Node;
  /** Whether at most one node is running. */
  last: boolean;
  /** Whether shards are unavailable, so that none move. */
  outage: boolean;
  onChange: (cluster: Cluster) => void;
}

/** One node, with its shards, load and actors. */
export function Card({ node, last, outage, onChange }: CardProps) {
  const [waiting, setWaiting] = useState(false);
  const [fault, setFault] = useState('');
  const [restart, setRestart] = useState<Restart & Entity>();
  const up = node.pid > 0;
  const busy = waiting || node.change !== undefined;
  const awaitsShards = node.added && up && !busy && !outage && node.held + node.arriving === 0;

  function change(action: Action): void {
    setFault('');
    setRestart(undefined);
    setWaiting(true);
    void changeNode(action, node.name)
      .then(onChange, (e: Error) => setFault(e.message))
      .then(() => setWaiting(false));
  }

  function crash(entity: Entity): void {
    setFault('');
    void crashActor(node.name, entity).then(
      (done) => setRestart({ ...entity, ...done }),
      (e: Error) => setFault(e.message),
    );
  }

  return (
    <section class={up ? 'card node' : 'card node off'} aria-labelledby={`node-${node.name}`}>
      <header class="row">
        <h2 id={`node-${node.name}`}>Node {node.name}</h2>
        <span class="meta grow">{node.change ?? (up ? `process ${node.pid}` : 'down')}</span>
        {node.added && (
          <button type="button" class="btn sm" disabled={busy} onClick={() => change('remove')}>
            Remove
          </button>
        )}
        <button
          type="button"
          class={up ? 'btn sm danger' : 'btn sm'}
          disabled={busy || (up && last)}
          onClick={singleClick(() => change(up ? 'kill' : 'start'))}
        >
          <Icon of={up ? power : refresh} small />
          {up ? 'Kill' : 'Start again'}
        </button>
      </header>
      <p class="share">
        <b>{node.leads}</b> <span class="meta">shards led, {node.held} held</span>{' '}
        {awaitsShards && <span class="chip">shards come within 30 s</span>}
        {node.arriving > 0 && <span class="chip acc">{node.arriving} arriving</span>}{' '}
        {node.leaving > 0 && <span class="chip">{node.leaving} leaving</span>}
      </p>
      <dl class="load">
        <Figure name="Clients" value={node.load?.clients} />
        <Figure name="Actors" value={node.load?.actors} />
        <Figure name="CPU" value={node.load && `${Math.round(100 * node.load.cpu)} %`} />
      </dl>
      {node.rebuilds.map((rebuild) => (
        <Progress key={rebuild.index} rebuild={rebuild} />
      ))}
      {KINDS.map(([kind, title]) => (
        <Actors key={kind} title={title} of={node.entities.filter((e) => e.kind === kind)} onCrash={crash} />
      ))}
      <div role="status">{restart && <Restarted restart={restart} />}</div>
      {fault && (
        <p class="err" role="alert">
          {fault}
        </p>
      )}
      {up && (
        <p class="meta links">
          <a href={`${node.url}/shop/`}>Shop at this gateway</a> · <a href={`${node.ops_url}/metrics`}>metrics</a>
        </p>
      )}
    </section>
  );
}

function Figure({ name, value }: { name: string; value: number | string | undefined }) {
  return (
    <div>
      <dt class="meta">{name}</dt>
      <dd>{value ?? '–'}</dd>
    </div>
  );
}

function Progress({ rebuild }: { rebuild: Rebuild }) {
  return (
    <label class="rebuild meta">
      Building the index {rebuild.index}
      {rebuild.seconds_left ? `, about ${rebuild.seconds_left} s left` : ''}
      <progress value={rebuild.done} />
    </label>
  );
}

function Actors({ title, of, onCrash }: { title: string; of: Entity[]; onCrash: (entity: Entity) => void }) {
  return (
    <div class="kind">
      <h3>{title}</h3>
      {of.length > 0 ? (
        <ul>
          {of.map((entity) => (
            <li key={entity.name}>
              <button type="button" aria-label={`Crash ${entity.name}`} onClick={() => onCrash(entity)}>
                {entity.name}
              </button>
            </li>
          ))}
        </ul>
      ) : (
        <p class="meta">none here</p>
      )}
    </div>
  );
}

function Restarted({ restart }: { restart: Restart & Entity }) {
  return (
    <ol class="restart">
      <li>
        The actor of <b>{restart.name}</b> crashed: {restart.before}.
      </li>
      <li>Its supervisor started a new one from the log.</li>
      <li>
        That one answered after {restart.ms.toFixed(1)} ms: {restart.after}.
      </li>
    </ol>
  );
}
