import { type KeyboardEvent, useEffect, useId, useMemo, useRef, useState } from 'react';
import { type NavigateFunction, useNavigate } from 'react-router';
import { ArticleSheet, useArticles } from '../conversation/ArticleSheet';
import type { Article } from '../conversation/useArticleSearch';
import { assignTo } from '../conversation/Assignees';
import { assignable } from '../conversation/obstacle';
import { obstacle } from '../conversation/obstacle';
import { nameOf } from '../conversation/rows';
import { statusWord } from '../conversation/StatusMark';
import { searchPath } from '../lists/buckets';
import type { ListRow } from '../lists/listTypes';
import { t } from '../lists/locales';
import { useLive, useLiveState } from '../session/context';
import type { Live } from '../session/live';
import { presenceGlyph, presenceWord } from '../session/me';
import { useAgents, useAgentStates } from '../session/useAgents';
import { activeQueues } from '../session/useQueues';
import { choices, setPresence } from '../shell/Presence';
import { Avatar } from '../ui/Avatar';
import { Icon, iconOf } from '../ui/Icon';
import { Keys, MAC } from '../ui/Keys';
import { Sheet } from '../ui/Sheet';
import { COMMANDS, type Group } from './commands';
import { available, perform } from './KeyListener';
import { caps } from './keymap';
import { type Entry, search, used, withArticles, withDestinations } from './paletteSearch';
import { useDestinations } from './useDestinations';

export { TicketSheet } from '../conversation/TicketSheet';

/** The command palette: finds actions for the selection, pages, settings, conversations, people and articles by name. */
export function Palette({ close, newTicket }: { close: () => void; newTicket: () => void }) {
  const live = useLive();
  const navigate = useNavigate();
  const name = `parley.recent.${live.session.agent.id}`;
  const [typed, setTyped] = useState('');
  // The entry that was chosen with the arrows or the pointer stays so when others arrive. Otherwise the first one is
  // highlighted.
  const [chosen, choose] = useState<string>();
  const [recent] = useState(() => (live.kept.get(name) ?? '').split('\n').filter(Boolean));
  // The actions depend on what was on screen when the palette was opened.
  const [commands] = useState(() => collect(live, navigate, newTicket));
  const destinations = useDestinations();
  const entries = useMemo(
    () => withDestinations(commands, destinations, (path) => void navigate(path)),
    [commands, destinations, navigate],
  );
  /** The queues or inboxes of which one is chosen for a setting. */
  const [objects, setObjects] = useState<Entry[]>();
  const [inserts] = useState(() => available('reply'));
  const assignees = useAssignees(typed);
  const others = useOthers(navigate);
  const [reading, read] = useState<Article | null>(null);
  const articles = useArticles(typed.trim(), read);
  const found = useMemo(() => {
    if (objects) return search(objects, typed, []);
    const ids = new Set(entries.map((e) => e.id));
    const text = typed.trim();
    const all: Entry = {
      id: 'texts',
      group: t('findAnything'),
      name: t('searchTextsFor', { text }),
      icon: 'search',
      run: () => void navigate(searchPath(text)),
    };
    const matches = search(
      withNumber([...entries, ...assignees, ...others.filter((e) => !ids.has(e.id))], typed, navigate),
      typed,
      recent,
    );
    return text === '' ? matches : withArticles(matches, articles, all, text);
  }, [objects, entries, assignees, others, articles, typed, recent, navigate]);
  const at = Math.max(
    0,
    found.findIndex((e) => e.id === chosen),
  );
  const setAt = (i: number) => choose(found[i]?.id);
  // Shows next to an agent why they would not expect a conversation.
  const agents = useAgentStates(found.flatMap((e) => e.face ?? []));
  const away = ({ face }: Entry) => {
    const view = face && agents?.get(face.id);
    const why = view && face.id !== live.session.agent.id ? obstacle(view, 1) : null;
    return why === 'full' ? t('ofMost', { n: view!.workload, most: view!.limit }) : why ? presenceWord(why) : '';
  };
  const list = useId();
  const box = useRef<HTMLDivElement>(null);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    box.current?.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' });
  }, [at, found]);

  const finish = (action: () => void) => {
    close();
    // Runs after the sheet has restored the focus, because the command may move it.
    requestAnimationFrame(() => requestAnimationFrame(action));
  };
  const ask = async (entry: Entry) => {
    const group = t('settingOfWhich', { name: entry.name });
    const offered = await entry.choices!().catch(() => []);
    if (!box.current) return; // the palette was closed meanwhile
    const all = offered.map((one) => ({
      id: one.path,
      group,
      name: one.name,
      icon: 'arrow',
      run: () => void navigate(one.path),
    }));
    if (all.length < 2) return finish((all[0] ?? entry).run);
    setObjects(all);
    setTyped('');
    input.current?.focus();
  };
  const run = (entry: Entry | undefined) => {
    if (!entry) return;
    if (articles.includes(entry)) return entry.run();
    if (!objects) live.kept.set(name, used(recent, entry.id).join('\n'));
    if (entry.choices) void ask(entry);
    else finish(entry.run);
  };
  const keys = (e: KeyboardEvent) => {
    const to = { ArrowDown: at + 1, ArrowUp: at - 1, PageDown: at + 8, PageUp: at - 8 }[e.key];
    if (to !== undefined)
      void (
        e.preventDefault(),
        setAt(
          found.length === 0
            ? 0
            : e.key.startsWith('Page')
              ? Math.max(0, Math.min(found.length - 1, to))
              : (to + found.length) % found.length,
        )
      );
    else if (e.key === 'Enter') void (e.preventDefault(), run(found[at]));
    else if (e.key === 'Backspace' && typed === '') setObjects(undefined);
  };
  if (reading) return <ArticleSheet article={reading} field={inserts ? 'reply' : undefined} close={close} />;
  return (
    <Sheet label={t('commands')} close={close} bare className="pal">
      <div className="q">
        <Icon name="search" />
        <input
          ref={input}
          role="combobox"
          aria-expanded="true"
          aria-controls={list}
          aria-activedescendant={found[at] ? `${list}-${at}` : undefined}
          aria-autocomplete="list"
          aria-label={t('findAll')}
          placeholder={t('findAnything')}
          autoComplete="off"
          spellCheck={false}
          autoFocus
          value={typed}
          onChange={(e) => (setTyped(e.target.value), choose(undefined))}
          onKeyDown={keys}
        />
        <kbd aria-hidden="true">Esc</kbd>
      </div>
      <div className="hits" role="listbox" id={list} aria-label={t('results')} ref={box}>
        {grouped(found).map(([group, hits]) => (
          <div key={group} role="group" aria-label={group}>
            <div className="over cut" aria-hidden="true">
              {group}
            </div>
            {hits.map(([entry, i]) => (
              <div
                key={entry.id}
                role="option"
                id={`${list}-${i}`}
                aria-selected={i === at}
                className="hit"
                onPointerMove={() => setAt(i)}
                onClick={() => run(entry)}
              >
                {entry.face ? (
                  <Avatar id={entry.face.id} name={entry.face.name} size={20} />
                ) : entry.icon.startsWith('pz ') ? (
                  <span className={entry.icon} />
                ) : (
                  <Icon name={iconOf(entry.icon)} />
                )}
                <span className="grow cut" dir="auto">
                  {entry.name}
                </span>
                {entry.keys && entry.keys.length > 0 ? (
                  <Keys keys={entry.keys} />
                ) : (
                  (entry.hint || away(entry)) && <span className="meta">{entry.hint || away(entry)}</span>
                )}
              </div>
            ))}
          </div>
        ))}
      </div>
      <p className="meta none" role="status">
        {found.every((e) => e.id === 'texts') ? t('nothingFound') : ''}
      </p>
    </Sheet>
  );
}

function grouped(found: Entry[]): [string, [Entry, number][]][] {
  const groups = new Map<string, [Entry, number][]>();
  found.forEach((entry, i) => groups.set(entry.group, [...(groups.get(entry.group) ?? []), [entry, i]]));
  return [...groups];
}

/** Adds an entry for a number such as `4821` or `#4821` that opens this conversation, even if it is not loaded. */
function withNumber(entries: Entry[], typed: string, navigate: NavigateFunction): Entry[] {
  const number = /^#?(\d{1,10})$/.exec(typed.trim())?.[1];
  if (number === undefined || entries.some((e) => e.id.startsWith('conv:') && e.name.startsWith(`#${number},`)))
    return entries;
  return [
    ...entries,
    {
      id: `open:${number}`,
      group: t('conversations'),
      name: t('openNumber', { number }),
      icon: 'arrow',
      run: () => void navigate(`/c/${number}`),
    },
  ];
}

type Summary = Pick<ListRow, 'conv' | 'number' | 'name' | 'email' | 'last' | 'status' | 'route'>;

const talk =
  (navigate: NavigateFunction) =>
  (r: Summary): Entry => ({
    id: `conv:${r.conv}`,
    group: t('conversations'),
    name: `#${r.number}, ${nameOf(r)}`,
    icon: 'chat',
    also: `${r.email ?? ''} ${r.last?.text ?? ''}`,
    hint: statusWord(r),
    quiet: true,
    run: () => void navigate(`/c/${r.number}?id=${r.conv}`),
  });

/**
 * Returns the newest conversations of all agents, because a customer may ask about one that this page has not loaded.
 * They arrive later than the other entries and are placed after them, so that the selection does not change.
 */
function useOthers(navigate: NavigateFunction): Entry[] {
  const live = useLive();
  const [others, set] = useState<Entry[]>([]);
  useEffect(() => {
    live.connection.request('list', { limit: 200, ...live.countLimit(1) }).then(
      ({ rows }) => set(rows.map((r) => ({ ...talk(navigate)(r), group: t('moreConvs') }))),
      () => {},
    );
  }, [live, navigate]);
  return others;
}

/** Returns an entry for each agent to whom the conversation on screen can be assigned. */
function useAssignees(typed: string): Entry[] {
  const live = useLive();
  const [row] = useState(() => {
    const { rows, current } = live.store.state;
    const shown = current === null ? undefined : rows.get(current);
    return shown?.status !== 'closed' && available('assign') ? shown : undefined;
  });
  const members = useLiveState((s) => s.properties?.members);
  const among = row && members?.[row.queue.id] ? { queues: [row.queue.id] } : {};
  const text = typed.trim().split(' ').at(-1)!.slice(0, 200);
  const { agents } = useAgents(row && text !== '' ? { ...among, text, can_reply: true } : null);
  return useMemo(() => {
    if (!row) return [];
    return agents
      .filter((a) => a.id !== row.owner?.id && assignable(members, a.id, [row.queue.id]))
      .map((a) => ({
        id: `assign:${a.id}`,
        group: t('people'),
        name: t('assignNumberToName', {
          number: row.number,
          name: a.id === live.session.agent.id ? t('nameYou', { name: a.name }) : a.name,
        }),
        icon: 'swap',
        face: a,
        quiet: true,
        run: () => void assignTo(live, row, a),
      }));
  }, [live, row, agents, members]);
}

function collect(live: Live, navigate: NavigateFunction, newTicket: () => void): Entry[] {
  const { rows, current, centre, me } = live.store.state;
  const row = current === null ? undefined : rows.get(current);
  const selection = row ? `#${row.number}, ${nameOf(row)}` : t('conversation');
  const of = (groups: Group[], title: string): Entry[] =>
    COMMANDS.filter((c) => groups.includes(c.group) && !c.keyOnly && available(c.id)).map((c) => ({
      id: `cmd:${c.id}`,
      group: title,
      name: t(c.name),
      icon: c.icon,
      keys: caps(live.keymap.keyOf(c.id), MAC),
      run: () => void perform(c.id),
    }));
  const queues: Entry[] = activeQueues(live.store.state).map((q) => ({
    id: `queue:${q.id}`,
    group: t('goTo'),
    name: t('queueNamed', { queue: q.name }),
    icon: 'stNew',
    run: () => void navigate(`/queues/${q.id}`),
  }));
  const presence: Entry[] = choices(centre).map((c, i) => ({
    id: `presence:${c.state}:${c.reason ?? ''}`,
    group: t('presence'),
    name: c.name,
    icon: `pz ${presenceGlyph(c.state)}`,
    also: t('presence'),
    hint: me?.presence === c.state && (c.reason === undefined || c.reason === me.reason) ? t('now') : undefined,
    keys: [],
    quiet: i > 3,
    run: () => void setPresence(live, c),
  }));
  const talks = [...rows.values()].map(talk(navigate));
  const ticket: Entry = {
    id: 'newTicket',
    group: t('everywhere'),
    name: t('newTicket'),
    icon: 'plus',
    quiet: true,
    run: newTicket,
  };
  return [
    ...of(['offer'], t('offer')),
    ...of(['conversation', 'write'], selection),
    ...of(['list'], t('list')),
    ...of(['go'], t('goTo')),
    ...queues,
    ...presence,
    ...of(['page'], t('everywhere')),
    ticket,
    ...talks,
  ];
}
