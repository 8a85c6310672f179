package hub

import (
	"bytes"
	"cmp"
	"slices"
	"sync"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/gateway/frame"
	"parley/gateway/protocol"
	"parley/internal/zone"
	"parley/service/wire"
)

// How often the state of the queues and of the agents is sent.
const (
	queuesEvery = 2 * time.Second
	agentsEvery = 250 * time.Millisecond
)

// Board sends the state of all queues and agents to the agents and supervisors who watch it. It subscribes to them only while
// there are watchers. Each frame is encoded once for all.
type Board struct {
	hub *Hub
	mu  struct {
		sync.Mutex
		queues      map[Subscriber][]byte // the frame that was sent last; nil if none was sent yet
		agents      map[Subscriber]bool   // false if nothing was sent yet
		listeners   map[id.ID]*Listener
		queueStates map[id.ID]*queueState
		rows        map[id.ID]protocol.AgentRow // the rows that were sent last
		stop        chan struct{}               // stops the timer; nil if there are no watchers
		closed      bool
	}
	clock sync.WaitGroup
}

func newBoard(h *Hub) *Board {
	b := &Board{hub: h}
	b.mu.queues, b.mu.agents = map[Subscriber][]byte{}, map[Subscriber]bool{}
	b.mu.listeners, b.mu.queueStates, b.mu.rows = map[id.ID]*Listener{}, map[id.ID]*queueState{}, map[id.ID]protocol.AgentRow{}
	return b
}

// Board returns the hub's board.
func (h *Hub) Board() *Board { return h.board }

// WatchQueues starts to send the state of the queues. The first push has all of them.
func (b *Board) WatchQueues(s Subscriber) { watch(b, b.mu.queues, s) }

// WatchAgents starts to send the state of the agents. The first push has all of them.
func (b *Board) WatchAgents(s Subscriber) { watch(b, b.mu.agents, s) }

// UnwatchQueues ends WatchQueues.
func (b *Board) UnwatchQueues(s Subscriber) { unwatch(b, b.mu.queues, s) }

// UnwatchAgents ends WatchAgents.
func (b *Board) UnwatchAgents(s Subscriber) { unwatch(b, b.mu.agents, s) }

func watch[T any](b *Board, who map[Subscriber]T, s Subscriber) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.mu.closed {
		return
	}
	var nothing T
	who[s] = nothing
	if b.mu.stop == nil {
		b.mu.stop = make(chan struct{})
		stop := b.mu.stop
		b.clock.Go(func() { b.run(stop) })
	}
}

func unwatch[T any](b *Board, who map[Subscriber]T, s Subscriber) {
	b.mu.Lock()
	delete(who, s)
	last := len(b.mu.queues)+len(b.mu.agents) == 0
	b.mu.Unlock()
	if last {
		b.stopIfUnwatched()
	}
}

// stopIfUnwatched stops the timer and all subscriptions if there are no watchers.
func (b *Board) stopIfUnwatched() {
	b.mu.Lock()
	if len(b.mu.queues)+len(b.mu.agents) > 0 && !b.mu.closed || b.mu.stop == nil {
		b.mu.Unlock()
		return
	}
	close(b.mu.stop)
	b.mu.stop = nil
	listeners, queueStates := b.mu.listeners, b.mu.queueStates
	b.mu.listeners, b.mu.queueStates = map[id.ID]*Listener{}, map[id.ID]*queueState{}
	b.mu.Unlock()
	for _, e := range listeners {
		e.Close()
	}
	for q := range queueStates {
		b.hub.queueStates.leave(q, func(l *queueState) { l.mu.watched = false })
	}
}

func (b *Board) close() {
	b.mu.Lock()
	b.mu.closed = true
	b.mu.Unlock()
	b.stopIfUnwatched()
	b.clock.Wait()
}

func (b *Board) run(stop chan struct{}) {
	t := time.NewTicker(agentsEvery)
	defer t.Stop()
	for n := 0; ; n++ {
		c := b.hub.Backend.Config()
		b.listen(c)
		if n > 0 { // before the first digests and views arrive, all queues would look empty and all agents offline
			b.sendQueues(c, n%int(queuesEvery/agentsEvery) == 1)
			b.sendAgents(c)
		}
		select {
		case <-t.C:
		case <-stop:
			return
		}
	}
}

// listen subscribes to all queues and agents of the configuration.
func (b *Board) listen(c *centre.Config) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.mu.stop == nil {
		return
	}
	for a := range c.Agents {
		if b.mu.listeners[a] == nil {
			b.mu.listeners[a] = b.hub.Listen(id.Ref{Kind: id.Agent, ID: a}, func() {})
		}
	}
	for q := range c.Queues {
		if b.mu.queueStates[q] == nil {
			b.mu.queueStates[q] = b.hub.queueStates.get(q, func(l *queueState) { l.mu.watched = true })
		}
	}
}

// Show sends the complete current state to a watcher again.
func (b *Board) Show(s Subscriber) {
	c := b.hub.Backend.Config()
	b.mu.Lock()
	defer b.mu.Unlock()
	if told := b.mu.queues[s]; told != nil {
		s.Push(nil, told)
	}
	if !b.mu.agents[s] {
		return
	}
	if f := b.allAgents(c); f != nil {
		s.Push(nil, f)
	}
}

// allAgents returns a frame with the last known state of all agents, or nil if there are none.
func (b *Board) allAgents(c *centre.Config) []byte {
	var rows []protocol.AgentRow
	for a, row := range b.mu.rows {
		if conf := c.Agent(a); conf != nil && !conf.Deactivated {
			rows = append(rows, row)
		}
	}
	return agentsFrame(rows, true)
}

func (b *Board) agent(a id.ID) *agt.View {
	if e := b.mu.listeners[a]; e != nil {
		return e.Agent()
	}
	return nil
}

func (l *queueState) newest() *que.Digest {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.mu.digest
}

// sendQueues sends the queues to all watchers, or only to those who have received nothing yet.
func (b *Board) sendQueues(c *centre.Config, all bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	due := map[Subscriber][]byte{}
	for s, told := range b.mu.queues {
		if all || told == nil {
			due[s] = told
		}
	}
	if len(due) == 0 {
		return
	}
	now := b.hub.Now()
	var ids []id.ID
	var rows []protocol.QueueRow
	for q, l := range b.mu.queueStates {
		if c.Queue(q) != nil {
			d := l.newest()
			row := wire.QueueRow(q, d, c, b.agent)
			row.PerAssignmentMS = pace(d, now)
			row.WaitMS = estimate(row.Waiting+1, row.PerAssignmentMS)
			row.WaitFromMS, row.WaitToMS = waitRange(d, row.Waiting+1)
			row.Late = late(d, now.Add(-c.Queue(q).ReplyLimit()))
			hours := c.Hours(q, zone.OrUTC)
			row.Closed, row.OpensAt = !hours.OpenAt(now), opensAt(hours, now)
			if o := c.Queue(q).GetOverride(); o.At(now) {
				row.ByHand = &protocol.ByHand{Open: o.Open, Until: o.Until, Say: o.Say}
				if by := id.FromBytes(o.By); c.Principal(by) != nil {
					row.ByHand.By = new(wire.Named(by, c))
				}
			}
			if at := hours.NextBegin(now); !at.IsZero() {
				row.BeginsAt = at.UnixMilli()
			}
			ids, rows = append(ids, q), append(rows, row)
		}
	}
	frames := map[string][]byte{} // by the watcher's permission for each row
	for s, told := range due {
		seen, who := make([]byte, len(ids)), s.Author().ID
		for i, q := range ids {
			switch {
			case !c.Sees(who, q):
			case c.Takes(who, q):
				seen[i] = takesQueue
			default:
				seen[i] = readsQueue
			}
			if seen[i] != hiddenQueue && c.Manages(who, q) {
				seen[i] |= managesQueue
			}
		}
		f, encoded := frames[string(seen)]
		if !encoded {
			f = queuesFrame(rows, seen)
			frames[string(seen)] = f
		}
		if f != nil && !bytes.Equal(f, told) {
			s.Push(nil, f)
			b.mu.queues[s] = f
		}
	}
}

// late returns the number of conversations whose first wait was too long, including those that have been waiting since the given
// time or longer. The digest of a long queue contains only every nth conversation, so the result is an estimate there.
func late(d *que.Digest, since time.Time) int {
	n, last := int(d.GetLate()), len(d.GetFirst())
	waits := func(r *conv.Rank) bool { return !r.GetAgain() && r.GetSinceMs() <= since.UnixMilli() }
	for _, e := range d.GetFirst() {
		if waits(e.Rank) {
			n++
		}
	}
	for _, m := range d.GetMarks() {
		if waits(m.Rank) {
			n += int(m.Position) - last
		}
		last = int(m.Position)
	}
	return n
}

// What a watcher may do with the conversations of a queue: nothing, read them, or take them. Who manages it may do that besides.
const (
	hiddenQueue  = 0
	readsQueue   = 1
	takesQueue   = 2
	managesQueue = 4
)

// queuesFrame returns a push with the rows that are not hidden, sorted by name, or nil if it cannot be encoded.
func queuesFrame(rows []protocol.QueueRow, seen []byte) []byte {
	p := protocol.QueuesPush{Queues: []protocol.QueueRow{}}
	for i, row := range rows {
		if seen[i] != hiddenQueue {
			row.ReadOnly, row.Manages = seen[i]&takesQueue == 0, seen[i]&managesQueue != 0
			p.Queues = append(p.Queues, row)
		}
	}
	slices.SortFunc(p.Queues, func(x, y protocol.QueueRow) int { return cmp.Or(cmp.Compare(x.Name, y.Name), cmp.Compare(x.ID, y.ID)) })
	f, err := frame.JSON(protocol.Push{Ev: "queues", Body: p})
	if err != nil {
		return nil
	}
	return f
}

func (b *Board) sendAgents(c *centre.Config) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.mu.agents) == 0 {
		return
	}
	var rows []protocol.AgentRow
	left := false // an agent was deactivated, which only a complete list can express
	for a, conf := range c.Agents {
		if conf.Deactivated {
			_, had := b.mu.rows[a]
			left = left || had
			delete(b.mu.rows, a) // an agent who is activated again is sent as a new one
			continue
		}
		row := wire.AgentRow(a, b.agent(a), c)
		if b.mu.rows[a] != row {
			b.mu.rows[a] = row
			rows = append(rows, row)
		}
	}
	changed, whole := agentsFrame(rows, false), []byte(nil)
	for s, has := range b.mu.agents {
		f := changed
		if !has || left {
			if whole == nil {
				whole = b.allAgents(c)
			}
			f = whole
		}
		if f != nil {
			s.Push(nil, f)
			b.mu.agents[s] = true
		}
	}
}

// agentsFrame returns a push with some or all agents, sorted by name, or nil if there are no rows.
func agentsFrame(rows []protocol.AgentRow, all bool) []byte {
	if len(rows) == 0 {
		return nil
	}
	slices.SortFunc(rows, func(x, y protocol.AgentRow) int { return cmp.Or(cmp.Compare(x.Name, y.Name), cmp.Compare(x.ID, y.ID)) })
	f, err := frame.JSON(protocol.Push{Ev: "agents", Body: protocol.AgentsPush{Agents: rows, All: all}})
	if err != nil {
		return nil
	}
	return f
}
