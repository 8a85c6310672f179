// Fills a centre of pagetest.mjs with the agents and queues of a large one, for benchmarks.

const FIRST = 'Ada Ben Chloé Dmitri Emeka Farah Greta Hiro Imani Joaquín'.split(' ');
const LAST = 'Abara Brandt Costa Dubois Eriksen Fofana Gupta Horváth Ito Jansen Kaya'.split(' ');
/** Commands in flight. */
const AT_ONCE = 8;

const id = (prefix, n) => `${prefix}_${(n + 1).toString(16).padStart(32, '0')}`;

/**
 * Adds queues, and agents who serve three of them each. Returns both lists. The agents have not signed in. The function
 * can be the `before` of consoleFixture.mjs.
 */
export async function largeCentre({ centre }, { agents = 5000, queues = 200 } = {}) {
  const put = async (kind, length, make) => {
    const list = Array.from({ length }, (_, n) => make(n));
    const rest = list.values();
    const send = async () => {
      for (const one of rest) await centre.agents.Lindiwe.call(`put_${kind}`, one);
    };
    await Promise.all(Array.from({ length: AT_ONCE }, send));
    return list;
  };
  const [{ id: pool }] = (await centre.config).pools;
  return {
    queues: await put('queue', queues, (n) => ({
      id: id('que', n),
      name: `Queue ${String(n + 1).padStart(3, '0')}`,
      pool,
    })),
    agents: await put('agent', agents, (n) => ({
      id: id('agt', n),
      name: `${FIRST[n % FIRST.length]} ${LAST[n % LAST.length]} ${n + 1}`,
      login: `agent${n + 1}`,
      role: 'agent',
      limit: -1,
      queues: [1, 2, 3].map((rank) => ({ queue: id('que', (n + rank - 1) % queues), rank })),
    })),
  };
}
