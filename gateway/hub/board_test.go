package hub

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"pgregory.net/rapid"

	"parley/actors"
	"parley/actors/centretest"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/que"
	"parley/gateway/frame"
	"parley/gateway/protocol"
	"parley/service/backend"
	"parley/service/wire"
)

// boardBackend publishes the configurations and views that a test sets.
type boardBackend struct {
	backend.Backend
	config       atomic.Pointer[centre.Config]
	sinks, views sync.Map
}

func (b *boardBackend) Config() *centre.Config { return b.config.Load() }

func (b *boardBackend) Subscribe(r id.Ref, s actors.Sink) func() {
	b.sinks.Store(r.ID, s)
	return func() {}
}

func (b *boardBackend) publish(i id.ID, view event.Message) {
	synctest.Wait()
	if s, ok := b.sinks.Load(i); ok {
		b.views.Store(i, view)
		s.(actors.Sink).View(view)
	}
}

func published[T any](b *boardBackend, i id.ID) *T {
	v, _ := b.views.Load(i)
	view, _ := v.(*T)
	return view
}

// boardClient applies the pushes of a board.
type boardClient struct {
	Subscriber
	agent  id.ID
	queues map[string]protocol.QueueRow
	agents map[string]protocol.AgentRow
	last   time.Time

	waitingOnly bool
}

func (c *boardClient) Author() event.Author { return event.Agent(c.agent) }

func (c *boardClient) Push(_ *Follow, f []byte) {
	var p struct {
		Ev   string
		Body struct {
			protocol.AgentsPush
			Queues []protocol.QueueRow
		}
	}
	if err := json.Unmarshal(frame.Payload(f), &p); err != nil {
		panic(err)
	}
	if c.last = time.Now(); p.Body.All && p.Ev == "queues" {
		c.queues = map[string]protocol.QueueRow{}
	} else if p.Body.All {
		c.agents = map[string]protocol.AgentRow{}
	}
	for _, row := range p.Body.Queues {
		c.queues[row.ID] = row
	}
	for _, row := range p.Body.Agents {
		c.agents[row.ID] = row
	}
	for _, a := range p.Body.Gone {
		delete(c.agents, a)
	}
}

// After any changes, each watcher has what a computation from the configuration and the views gives.
func TestTheBoardFollowsChanges(t *testing.T) {
	walls := []*protocol.WallQuery{nil, {}, {Team: id.Format(id.Team, centretest.Team)}, {Queues: []string{id.Format(id.Queue, centretest.Queues[0])}}}
	rapid.Check(t, func(t *rapid.T) {
		rapid.SyncTest(t, func(t *rapid.T) {
			b := &boardBackend{}
			b.config.Store(centretest.Centre(t))
			h := New(Options{Now: time.Now, Workers: 1, Backend: b})
			defer h.Close()
			var clients []*boardClient
			for step := range 30 {
				if step%5 == 0 {
					c := &boardClient{agent: centretest.OneOf(t, centretest.Agents...), waitingOnly: centretest.OneOf(t, false, true)}
					clients = append(clients, c)
					h.board.WatchQueues(c, QueuesForm{Short: true, WaitingOnly: c.waitingOnly})
					h.board.WatchAgents(c, true, nil, centretest.OneOf(t, walls...))
				}
				switch centretest.OneOf(t, "agent", "configuration", "queue") {
				case "agent":
					b.publish(centretest.OneOf(t, centretest.Agents...), &agt.View{Presence: centretest.OneOf(t, agt.Presence_ACCEPTING, agt.Presence_BREAK),
						Connected: centretest.OneOf(t, true, false), Workload: centretest.OneOf[int32](t, 0, 1, 2), Limit: 2})
				case "configuration":
					b.config.Store(centretest.Change(t, b.Config()))
				case "queue":
					b.publish(centretest.OneOf(t, centretest.Queues...), &que.Digest{Waiting: centretest.OneOf[int32](t, 0, 1)})
				}
				wait := centretest.OneOf(t, queuesEvery, agentsEvery, 0)
				if time.Sleep(wait + time.Millisecond); wait == queuesEvery {
					for _, c := range clients {
						c.check(t, b, h.board)
					}
				}
			}
		})
	})
}

func (c *boardClient) check(t *rapid.T, b *boardBackend, board *Board) {
	synctest.Wait()
	board.mu.Lock() // orders these reads before the next step
	defer board.mu.Unlock()
	config, view := b.Config(), func(a id.ID) *agt.View { return published[agt.View](b, a) }
	queues := map[string]protocol.QueueRow{}
	for q, settings := range config.Queues {
		if row := wire.QueueRow(q, published[que.Digest](b, q), config, view); config.Sees(c.agent, q) && (!settings.Archived || row.Waiting > 0) {
			row.ReadOnly, row.Manages = !config.Takes(c.agent, q), config.Manages(c.agent, q)
			queues[row.ID] = row
		}
	}
	isCurrent := func(got, want protocol.QueueRow) bool {
		return reflect.DeepEqual(got, want) || c.waitingOnly && reflect.DeepEqual(withoutFigures(got), withoutFigures(want))
	}
	if !maps.EqualFunc(c.queues, queues, isCurrent) {
		t.Fatalf("queues %+v, want %+v", c.queues, queues)
	}
	rows, agents := map[id.ID]protocol.AgentRow{}, map[string]protocol.AgentRow{}
	for a, account := range config.Agents {
		if row := wire.AgentRow(a, view(a), config); !account.Deactivated {
			rows[a], agents[row.ID] = row, row
		}
	}
	if w := board.agents[c]; w.wall != nil {
		scope, leads := wallScopes{}.of(w.wall, config, rows), config.Agent(c.agent).Leads()
		want := scope.summary(w.wall)
		if leads && !(reflect.DeepEqual(w.summary, want) && reflect.DeepEqual(w.team, scope.team)) {
			t.Fatalf("wall %+v of %+v, want %+v of %+v", w.summary, w.team, want, scope.team)
		}
		maps.DeleteFunc(agents, func(a string, _ protocol.AgentRow) bool { return !leads || !slices.Contains(*want.Page, a) })
	}
	if !maps.Equal(c.agents, agents) {
		t.Fatalf("agents %+v, want %+v", c.agents, agents)
	}
}

func TestTheWatchersOfAQueueTakeTurns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, agent, queue := &boardBackend{}, id.ID{1}, id.ID{2}
		b.config.Store(&centre.Config{Agents: map[id.ID]*centre.Agent{agent: {Role: centre.Role_SUPERVISOR}}, Queues: map[id.ID]*centre.Queue{queue: {}}})
		h := New(Options{Now: time.Now, Workers: 1, Backend: b})
		clients := make([]boardClient, 20*groupSize)
		for i := range clients {
			clients[i].agent = agent
			h.board.WatchQueues(&clients[i], QueuesForm{Short: true})
		}
		time.Sleep(900 * time.Millisecond)
		b.publish(queue, &que.Digest{Waiting: 1})
		time.Sleep(queuesEvery)
		h.Close()
		at := map[time.Time]int{}
		for _, c := range clients {
			if at[c.last]++; at[c.last] > groupSize || c.queues[id.Format(id.Queue, queue)].Waiting != 1 {
				t.Fatalf("%d watchers at one moment, with %v", at[c.last], c.queues)
			}
		}
	})
}

func TestFiguresAreNotPushedToWatchersOfWhatWaits(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		rapid.SyncTest(t, func(t *rapid.T) {
			b := &boardBackend{}
			b.config.Store(centretest.Centre(t))
			h := New(Options{Now: time.Now, Workers: 1, Backend: b})
			defer h.Close()
			c := &boardClient{agent: centretest.OneOf(t, centretest.Agents...)}
			h.board.WatchQueues(c, QueuesForm{Short: true, WaitingOnly: true})
			time.Sleep(2 * queuesEvery)
			before := time.Now()
			for _, q := range centretest.Queues {
				b.publish(q, &que.Digest{Assigned: 1, AssignmentGapMs: 1000})
			}
			synctest.Sleep(2 * queuesEvery)
			h.board.mu.Lock() // orders this read before the next step
			defer h.board.mu.Unlock()
			if c.last.After(before) {
				t.Fatalf("an assignment was pushed: %+v", c.queues)
			}
		})
	})
}
