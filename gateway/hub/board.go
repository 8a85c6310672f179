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
		requests []func() // for the next step; sessions do not wait for the board, because thousands connect at once
		running  bool
	}
	clock sync.WaitGroup

	// Only run uses the watchers.
	queues queuesWatchers
	agents map[Subscriber]*agentsWatcher
}

func newBoard(h *Hub) *Board {
	return &Board{hub: h, queues: newQueuesWatchers(), agents: map[Subscriber]*agentsWatcher{}}
}

// Board returns the hub's board.
func (h *Hub) Board() *Board { return h.board }

// QueuesForm says what a watcher of queues gets after the first push.
type QueuesForm struct {
	Short       bool // a push has only the queues that have changed
	WaitingOnly bool // a change of their figures does not count; see withoutFigures
}

// WatchQueues starts to send the state of the queues. The first push has all of them.
func (b *Board) WatchQueues(s Subscriber, form QueuesForm) {
	b.request(func() { b.queues.add(s, form) })
}

// WatchAgents starts to send the state of the agents, or of those in only and those whom the wall shows. The first push has all of them.
// With short, a deactivation does not cause another such push. wall is nil or has passed reports.CheckWall.
func (b *Board) WatchAgents(s Subscriber, short bool, only []id.ID, wall *protocol.WallQuery) {
	var agents []string
	for _, a := range only {
		agents = append(agents, id.Format(id.Agent, a))
	}
	b.request(func() {
		// A wall changes its watch often, and gets only the difference. After an export that would be larger than the whole.
		if w := b.agents[s]; w != nil && wall != nil && w.wall != nil && !w.wall.Export {
			w.agents, w.wall, w.asked = agents, wall, true
		} else {
			b.agents[s] = &agentsWatcher{short: short, agents: agents, wall: wall, asked: true}
		}
	})
}

// UnwatchQueues ends WatchQueues.
func (b *Board) UnwatchQueues(s Subscriber) { b.ifRunning(func() { b.queues.remove(s) }) }

// UnwatchAgents ends WatchAgents.
func (b *Board) UnwatchAgents(s Subscriber) { b.ifRunning(func() { delete(b.agents, s) }) }

// Show sends the complete current state to a watcher again.
func (b *Board) Show(s Subscriber) {
	b.ifRunning(func() {
		if w := b.queues.all[s]; w != nil {
			b.queues.restart(w)
		}
		if w := b.agents[s]; w != nil {
			w.started = false
		}
	})
}

// close waits for run. The hub's context must have ended.
func (b *Board) close() {
	b.mu.Lock()
	b.mu.requests = nil
	b.mu.Unlock()
	b.clock.Wait()
}

// request has run call f, and starts run if necessary.
func (b *Board) request(f func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.hub.ctx.Err() != nil {
		return
	}
	if b.mu.requests = append(b.mu.requests, f); !b.mu.running {
		b.mu.running = true
		b.clock.Go(b.run)
	}
}

// ifRunning has run call f, unless there are no watchers.
func (b *Board) ifRunning(f func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.mu.running {
		b.mu.requests = append(b.mu.requests, f)
	}
}

// step applies the requests and the current configuration.
func (b *Board) step(state *boardState) {
	b.mu.Lock()
	requests := b.mu.requests
	b.mu.requests = nil
	b.mu.Unlock()
	for _, f := range requests {
		f()
	}
	if old, now := state.config, b.hub.Backend.Config(); old != now {
		diff := centre.Diff(old, now)
		state.configure(now, diff)
		b.queues.configure(state, old, diff)
	}
}

func (b *Board) run() {
	state, t := newBoardState(b.hub), time.NewTicker(agentsEvery)
	defer t.Stop()
	b.step(state) // before the first digests and views arrive, all queues would look empty and all agents offline
	for tick := 0; ; tick++ {
		select {
		case <-t.C:
		case <-b.hub.ctx.Done():
			return // the hub ends all subscriptions
		}
		if b.step(state); b.stopIfUnwatched(state) {
			return
		}
		b.sendAgents(state)
		batches := b.queues.beginTick(state, tick)
		for i, batch := range batches {
			if i > 0 {
				backoff.Sleep(b.hub.ctx, agentsEvery/time.Duration(2*len(batches)))
				b.step(state)
			}
			for _, g := range batch {
				g.update(state)
			}
		}
	}
}

// stopIfUnwatched ends all subscriptions if there are no watchers.
func (b *Board) stopIfUnwatched(state *boardState) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.mu.requests)+len(b.queues.all)+len(b.agents) > 0 {
		return false
	}
	state.close()
	b.mu.running = false
	return true
}

// encode returns the frame of a push, or nil if it cannot be encoded.
func encode(r centre.Reader, c *centre.Config, ev string, body any) []byte {
	f, err := frame.JSON(r, c, protocol.Push{Ev: ev, Body: body})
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
