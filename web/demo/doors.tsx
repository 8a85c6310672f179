import { useState } from 'preact/hooks';
import { arrow, cart, file, help, refresh, split } from '../kit/icons';
import { Avatar, Icon } from '../widget/icon';
import { fresh, type Live } from './live';
import type { Person } from './state';

const ABOUT: Record<Person['role'], string> = {
  agent: 'Takes what is offered, answers, leaves notes, resolves.',
  supervisor: 'Who waits, who is there, and every conversation.',
  administrator: 'Queues, agents, and inboxes with the real chat beside them.',
};

interface DoorProps {
  icon: string;
  title: string;
  text: string;
  go: string;
  href: string;
  first?: boolean;
  plain?: boolean;
}

/** The links to the demo's pages. Each opens in its own tab, because two people in one browser need two windows. */
export function Doors({ live }: { live: Live }) {
  return (
    <div class="doors">
      <Door
        first
        icon={split}
        title="Both sides at once"
        text="The shop on the left, an agent’s console on the right. The quickest way to see it work."
        go="Open side by side"
        href="side-by-side/"
      />
      <Door
        icon={cart}
        title="Customer"
        text="The shop page with the chat. No sign-in."
        go="Open the shop"
        href="../shop/"
      />
      {live.state!.people.map((person) => (
        <Seat key={person.id} person={person} live={live} />
      ))}
      {live.state!.history && (
        <Door
          plain
          icon={file}
          title="Help centre"
          text="The shop’s articles, as its customers read and search them."
          go="Open"
          href={`../articles/${live.state!.inbox}`}
        />
      )}
      <Door
        plain
        icon={help}
        title="Manual"
        text="How to install, answer, watch over and run it."
        go="Read"
        href="../help"
      />
    </div>
  );
}

function Door({ icon, title, text, go, href, first, plain }: DoorProps) {
  return (
    <a class={first ? 'card door pri' : 'card door'} href={href} target="_blank" rel="noopener">
      <div class="tp">
        <span class={plain ? 'ic plain' : 'ic'}>
          <Icon of={icon} />
        </span>
        <h2>{title}</h2>
      </div>
      <p>{text}</p>
      <span class="go">
        {go} <Icon of={arrow} small />
      </span>
    </a>
  );
}

/** The link of one person. It works once; after that this element offers a new one. */
function Seat({ person, live }: { person: Person; live: Live }) {
  const [used, setUsed] = useState('');
  const spent = used === person.url;
  const over = spent || !fresh(live.made);
  const inside = (
    <>
      <div class="tp">
        <Avatar id={person.id} name={person.name} />
        <h2>
          {person.name.split(' ')[0]}, {person.role}
        </h2>
      </div>
      <p>{ABOUT[person.role]}</p>
      <span class="go">
        {over ? (
          <>
            <Icon of={refresh} small /> Get a new link
            <span class="meta">{spent ? 'used' : 'too old'}</span>
          </>
        ) : (
          <>
            Sign in <Icon of={arrow} small />
            <span class="meta">once, 30 min</span>
          </>
        )}
      </span>
    </>
  );
  if (over) {
    return (
      <button type="button" class="card door" onClick={live.renew}>
        {inside}
      </button>
    );
  }
  return (
    <a class="card door" href={person.url} target="_blank" rel="noopener" onClick={() => setUsed(person.url)}>
      {inside}
    </a>
  );
}
