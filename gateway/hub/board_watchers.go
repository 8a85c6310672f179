package hub

import (
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
)

// The watchers of queues take turns, because messages would wait behind thousands of writes at the same moment.
const (
	queuesTurns = int(queuesEvery / agentsEvery)
	groupSize   = 64 // watchers, at most
)

// queuesKey is equal for the watchers who get the same frames.
type queuesKey struct {
	reader centre.Reader
	form   QueuesForm
	// access has the id and the permissions of each queue that the watcher sees.
	access string
}

type queuesWatcher struct {
	Subscriber
	agent id.ID
	form  QueuesForm
	group *queuesGroup // nil while the watcher waits for all queues
}

func (w *queuesWatcher) key(state *boardState) queuesKey {
	c := state.config
	return queuesKey{reader: c.StaffReader(w.agent), form: w.form, access: accessOf(c, w.agent, state.listed)}
}

// queuesGroup are watchers who get the same frames at the same time.
type queuesGroup struct {
	queuesKey
	watchers []*queuesWatcher
	turn     int
	sentAt   uint64 // the round of the last update
}

// queuesWatchers are all watchers of queues.
type queuesWatchers struct {
	all     map[Subscriber]*queuesWatcher
	waiting map[*queuesWatcher]bool // those without a group
	groups  map[queuesKey][]*queuesGroup
	inTurn  [queuesTurns]int // the number of groups
}

func newQueuesWatchers() queuesWatchers {
	return queuesWatchers{all: map[Subscriber]*queuesWatcher{}, waiting: map[*queuesWatcher]bool{}, groups: map[queuesKey][]*queuesGroup{}}
}

func (ws *queuesWatchers) add(s Subscriber, form QueuesForm) {
	ws.remove(s)
	w := &queuesWatcher{Subscriber: s, agent: s.Author().ID, form: form}
	ws.all[s], ws.waiting[w] = w, true
}

func (ws *queuesWatchers) remove(s Subscriber) {
	if w := ws.all[s]; w != nil {
		ws.restart(w)
		delete(ws.waiting, w)
		delete(ws.all, s)
	}
}

// restart takes a watcher out of its group. It gets all queues with the next tick.
func (ws *queuesWatchers) restart(w *queuesWatcher) {
	g := w.group
	if g == nil {
		return
	}
	w.group, ws.waiting[w] = nil, true
	if g.watchers = slices.DeleteFunc(g.watchers, func(o *queuesWatcher) bool { return o == w }); len(g.watchers) > 0 {
		return
	}
	ws.inTurn[g.turn]--
	ws.groups[g.queuesKey] = slices.DeleteFunc(ws.groups[g.queuesKey], func(o *queuesGroup) bool { return o == g })
	if len(ws.groups[g.queuesKey]) == 0 {
		delete(ws.groups, g.queuesKey)
	}
}

// join puts a watcher who has got all queues in this round into a group.
func (ws *queuesWatchers) join(w *queuesWatcher, k queuesKey, round uint64) {
	if i := slices.IndexFunc(ws.groups[k], func(g *queuesGroup) bool { return len(g.watchers) < groupSize }); i >= 0 {
		w.group = ws.groups[k][i]
	} else {
		turn := slices.Index(ws.inTurn[:], slices.Min(ws.inTurn[:]))
		ws.inTurn[turn]++
		w.group = &queuesGroup{queuesKey: k, turn: turn, sentAt: round}
		ws.groups[k] = append(ws.groups[k], w.group)
	}
	w.group.watchers = append(w.group.watchers, w)
	delete(ws.waiting, w)
}

// configure restarts the watchers whose permissions are others than in the old configuration.
func (ws *queuesWatchers) configure(state *boardState, old *centre.Config, diff centre.Changes) {
	now := state.config
	switch {
	case state.listQueues() || diff.Serving || diff.Roles || old.Settings.GetOpenConversations() != now.Settings.GetOpenConversations():
		ws.checkAccess(state, func(id.ID) bool { return true })
	case len(diff.Agents) > 0:
		changed := map[id.ID]bool{}
		for _, a := range diff.Agents {
			changed[a] = true
		}
		ws.checkAccess(state, func(a id.ID) bool { return changed[a] })
	}
}

func (ws *queuesWatchers) checkAccess(state *boardState, concerns func(agent id.ID) bool) {
	for _, w := range ws.all {
		if w.group != nil && concerns(w.agent) && w.key(state) != w.group.queuesKey {
			ws.restart(w)
		}
	}
}

// beginTick sends all queues to those who wait for them. It returns the groups whose turn it is, in batches of about groupSize watchers.
func (ws *queuesWatchers) beginTick(state *boardState, tick int) (batches [][]*queuesGroup) {
	state.round++
	if state.listQueues() {
		ws.checkAccess(state, func(id.ID) bool { return true })
	}
	frames := map[queuesKey][]byte{}
	for w := range ws.waiting {
		k := w.key(state)
		if frames[k] == nil {
			frames[k] = state.queuesFrame(k, 0)
		}
		push(w, frames[k])
		ws.join(w, k, state.round)
	}
	room := 0
	for _, groups := range ws.groups {
		for _, g := range groups {
			if g.turn != tick%queuesTurns {
				continue
			}
			if room <= 0 {
				batches, room = append(batches, nil), groupSize
			}
			batches[len(batches)-1] = append(batches[len(batches)-1], g)
			room -= len(g.watchers)
		}
	}
	return batches
}

// update sends the changes of the group's queues.
func (g *queuesGroup) update(state *boardState) {
	f := state.queuesFrame(g.queuesKey, g.sentAt)
	g.sentAt = state.round
	for _, w := range g.watchers {
		push(w, f)
	}
}

// Permissions of a watcher for a queue, beside reading its conversations.
const (
	takesQueue = 1 << iota
	managesQueue
)

func accessOf(c *centre.Config, who id.ID, queues []id.ID) string {
	var access []byte
	a := c.Agent(who)
	onlyOwn := a != nil && !c.SeesAll(a) && !c.Settings.GetOpenConversations() // saves most lookups
	for _, q := range queues {
		if onlyOwn && !slices.ContainsFunc(a.GetQueues(), func(m *centre.Member) bool { return id.FromBytes(m.Queue) == q }) || !c.Sees(who, q) {
			continue
		}
		var may byte
		if c.Takes(who, q) {
			may |= takesQueue
		}
		if c.Manages(who, q) {
			may |= managesQueue
		}
		access = append(append(access, q[:]...), may)
	}
	return string(access)
}
