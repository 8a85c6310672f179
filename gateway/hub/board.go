package hub

import (
	"sync"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/frame"
	"parley/gateway/protocol"
)

// How often the state of the queues and of the agents is sent.
const (
	queuesEvery = 2 * time.Second
	agentsEvery = 250 * time.Millisecond
	wallsEvery  = time.Second
)

// Board sends the state of all queues and agents to the agents and supervisors who watch it. It subscribes to them only while
// there are watchers. A frame is encoded once for all who get the same.
type Board struct {
	hub *Hub
	mu  struct {
		sync.Mutex
		queues      map[Subscriber]*queuesWatcher
		agents      map[Subscriber]*agentsWatcher
		listeners   map[id.ID]*Listener
		queueStates map[id.ID]*queueState
		queueRows   map[id.ID]protocol.QueueRow
		unsent      map[id.ID]bool              // the queues whose rows have changed since the last update of all watchers
		agentRows   map[id.ID]protocol.AgentRow // as they were sent last
		walls       wallPace
		basis       accessBasis
		stop        chan struct{} // stops the timer; nil if there are no watchers
		closed      bool
	}
	clock sync.WaitGroup
}

func newBoard(h *Hub) *Board {
	b := &Board{hub: h}
	b.mu.queues, b.mu.agents = map[Subscriber]*queuesWatcher{}, map[Subscriber]*agentsWatcher{}
	b.mu.listeners, b.mu.queueStates = map[id.ID]*Listener{}, map[id.ID]*queueState{}
	b.mu.queueRows, b.mu.unsent, b.mu.agentRows = map[id.ID]protocol.QueueRow{}, map[id.ID]bool{}, map[id.ID]protocol.AgentRow{}
	return b
}

// Board returns the hub's board.
func (h *Hub) Board() *Board { return h.board }

// WatchQueues starts to send the state of the queues. The first push has all of them. With short, later ones have those that have changed.
func (b *Board) WatchQueues(s Subscriber, short bool) {
	watch(b, b.mu.queues, s, &queuesWatcher{queuesKey: queuesKey{short: short}})
}

// WatchAgents starts to send the state of the agents, or of those in only and those whom the wall shows. The first push has all of them.
// With short, a deactivation does not cause another such push. wall is nil or has passed reports.CheckWall.
func (b *Board) WatchAgents(s Subscriber, short bool, only []id.ID, wall *protocol.WallQuery) {
	var agents []string
	for _, a := range only {
		agents = append(agents, id.Format(id.Agent, a))
	}
	b.mu.Lock()
	w := b.mu.agents[s]
	// A wall changes its watch often, and gets only the difference. After an export that would be larger than the whole.
	continues := w != nil && wall != nil && w.wall != nil && !w.wall.Export
	if continues {
		w.agents, w.wall, w.asked = agents, wall, true
	}
	b.mu.Unlock()
	if !continues {
		watch(b, b.mu.agents, s, &agentsWatcher{agentsKey: agentsKey{short: short}, agents: agents, wall: wall, asked: true})
	}
}

// UnwatchQueues ends WatchQueues.
func (b *Board) UnwatchQueues(s Subscriber) { unwatch(b, b.mu.queues, s) }

// UnwatchAgents ends WatchAgents.
func (b *Board) UnwatchAgents(s Subscriber) { unwatch(b, b.mu.agents, s) }

func watch[T any](b *Board, who map[Subscriber]T, s Subscriber, watcher T) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.mu.closed {
		return
	}
	who[s] = watcher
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
	b.mu.Lock()
	defer b.mu.Unlock()
	if w := b.mu.queues[s]; w != nil && w.started {
		push(s, b.queuesFrame(w.queuesKey, true))
	}
	if w := b.mu.agents[s]; w != nil && w.started {
		push(s, w.frame(w.whole(b.mu.agentRows)))
	}
}

func (b *Board) agent(a id.ID) *agt.View {
	if e := b.mu.listeners[a]; e != nil {
		return e.Agent()
	}
	return nil
}

// encode returns the frame of a push, or nil if it cannot be encoded.
func encode(ev string, body any) []byte {
	f, err := frame.JSON(protocol.Push{Ev: ev, Body: body})
	if err != nil {
		return nil
	}
	return f
}

func push(s Subscriber, f []byte) {
	if f != nil {
		s.Push(nil, f)
	}
}
