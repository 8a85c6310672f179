package hub

import (
	"sync"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/frame"
	"parley/gateway/protocol"
	"parley/internal/backoff"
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
		queues queuesWatchers
		agents map[Subscriber]*agentsWatcher
		state  *boardState // nil if there are no watchers
		closed bool
	}
	clock sync.WaitGroup
}

func newBoard(h *Hub) *Board {
	b := &Board{hub: h}
	b.mu.queues, b.mu.agents = newQueuesWatchers(), map[Subscriber]*agentsWatcher{}
	return b
}

// Board returns the hub's board.
func (h *Hub) Board() *Board { return h.board }

// WatchQueues starts to send the state of the queues. The first push has all of them. With short, later ones have those that have changed.
func (b *Board) WatchQueues(s Subscriber, short bool) {
	b.change(func() { b.mu.queues.add(s, short) })
}

// WatchAgents starts to send the state of the agents, or of those in only and those whom the wall shows. The first push has all of them.
// With short, a deactivation does not cause another such push. wall is nil or has passed reports.CheckWall.
func (b *Board) WatchAgents(s Subscriber, short bool, only []id.ID, wall *protocol.WallQuery) {
	var agents []string
	for _, a := range only {
		agents = append(agents, id.Format(id.Agent, a))
	}
	b.change(func() {
		// A wall changes its watch often, and gets only the difference. After an export that would be larger than the whole.
		if w := b.mu.agents[s]; w != nil && wall != nil && w.wall != nil && !w.wall.Export {
			w.agents, w.wall, w.asked = agents, wall, true
		} else {
			b.mu.agents[s] = &agentsWatcher{agentsKey: agentsKey{short: short}, agents: agents, wall: wall, asked: true}
		}
	})
}

// UnwatchQueues ends WatchQueues.
func (b *Board) UnwatchQueues(s Subscriber) { b.change(func() { b.mu.queues.remove(s) }) }

// UnwatchAgents ends WatchAgents.
func (b *Board) UnwatchAgents(s Subscriber) { b.change(func() { delete(b.mu.agents, s) }) }

func (b *Board) close() {
	b.change(func() { b.mu.closed = true })
	b.clock.Wait()
}

// change calls f with the lock. Then it starts the timer for the first watcher, or ends it and all subscriptions after the last one.
func (b *Board) change(f func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	f()
	watched := len(b.mu.queues.all)+len(b.mu.agents) > 0 && !b.mu.closed
	switch {
	case watched && b.mu.state == nil:
		state := newBoardState(b.hub)
		b.mu.state = state
		b.clock.Go(func() { b.run(state) })
	case !watched && b.mu.state != nil:
		b.mu.state.close()
		b.mu.state = nil
	}
}

// step calls f with the lock and with the current configuration in effect, unless the state was closed.
func (b *Board) step(state *boardState, f func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.mu.state != state {
		return
	}
	if old, now := state.config, b.hub.Backend.Config(); old != now {
		diff := centre.Diff(old, now)
		state.configure(now, diff)
		b.mu.queues.configure(state, old, diff)
	}
	f()
}

func (b *Board) run(state *boardState) {
	t := time.NewTicker(agentsEvery)
	defer t.Stop()
	b.step(state, func() {}) // before the first digests and views arrive, all queues would look empty and all agents offline
	for tick := 0; ; tick++ {
		select {
		case <-t.C:
		case <-state.ctx.Done():
			return
		}
		var batches [][]*queuesGroup
		b.step(state, func() {
			b.sendAgents(state)
			batches = b.mu.queues.beginTick(state, tick)
		})
		for i, batch := range batches {
			if i > 0 && !backoff.Sleep(state.ctx, agentsEvery/time.Duration(2*len(batches))) {
				return
			}
			b.step(state, func() {
				for _, g := range batch {
					g.update(state)
				}
			})
		}
	}
}

// Show sends the complete current state to a watcher again.
func (b *Board) Show(s Subscriber) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if w := b.mu.queues.all[s]; w != nil {
		b.mu.queues.restart(w)
	}
	if w := b.mu.agents[s]; w != nil {
		w.started = false
	}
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
