package simulation

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"parley/engine/agent"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/queue"
	"parley/engine/routing"
)

var agentType, conversationType, queueType = agent.Type(), conversation.Type(), queue.Type()

// ErrUnsorted is returned if an arrival is earlier than the one before it.
var ErrUnsorted = errors.New("simulation: the arrivals are not in order of time")

const progressEvery = 32 // steps

// simulation is the state of one run. All its times are milliseconds since the beginning.
type simulation struct {
	Scenario
	now     int64
	steps   int
	ids     int
	env     entity.Env
	event   event.Event      // the one that is being applied; it is reused to save allocations
	hosts   map[id.Ref]*host // without closed conversations
	queues  []*queueHost
	agents  map[id.ID]*member
	changed []*member // agents whose state is newer than that in the pool
	pool    *routing.Pool
	pending []delivery
	timers  timers
	stats   stats

	create func(id.Ref) *host // of a Script: adds the entity that an input is for
}

// Run simulates a scenario until its last conversation has ended. The same scenario always has the same result.
//
// Errors: ErrUnsorted, the error of Scenario.Progress, and the refusal of a command, for example of an arrival in an unknown queue.
func Run(sc Scenario) (Result, error) {
	s := &simulation{Scenario: sc, hosts: map[id.Ref]*host{}, agents: map[id.ID]*member{}, pool: routing.NewPool(), timers: newTimers(), stats: newStats(sc)}
	if s.Begin.IsZero() {
		s.Begin = defaultBegin
	}
	s.env = entity.Env{Config: sc.Config, Zone: sc.Zone, ClusterVersion: entity.Version, NewID: s.newID, Number: func() uint64 { return uint64(s.ids) }}
	if err := s.begin(); err != nil {
		return Result{}, err
	}
	for a := range sc.Arrivals {
		if sc.Until > 0 && a.At >= sc.Until {
			break
		}
		at := a.At.Milliseconds()
		if at < s.now {
			return Result{}, ErrUnsorted
		}
		if err := s.advance(at); err != nil {
			return Result{}, err
		}
		if err := s.step(at, func() { s.arrive(a) }); err != nil {
			return Result{}, err
		}
	}
	end := int64(math.MaxInt64)
	if sc.Cut {
		end = sc.Until.Milliseconds()
	}
	if err := s.advance(end); err != nil {
		return Result{}, err
	}
	return s.stats.result(), nil
}

func (s *simulation) newID() id.ID {
	s.ids++
	return ID(s.ids)
}

// begin creates the queues and agents, and schedules the changes of presence.
func (s *simulation) begin() error {
	for _, q := range sortedIDs(s.Config.Queues) {
		s.pool.SetPullOnly(q, s.Config.Queue(q).PullOnly)
		s.queues = append(s.queues, s.newQueue(q))
	}
	for _, a := range sortedIDs(s.Config.Agents) {
		if c := s.Config.Agent(a); !c.Deactivated && len(c.Queues) > 0 {
			s.addMember(a)
		}
	}
	for _, p := range s.Presence {
		m := s.agents[p.Agent]
		if m == nil {
			return fmt.Errorf("simulation: presence of %s, who serves no queue", p.Agent)
		}
		s.timers.set(&timer{fire: func() { m.quota = p.Quota; s.setPresence(m, p.Presence) }}, p.At.Milliseconds())
	}
	if err := s.step(0, func() {}); err != nil {
		return err
	}
	return s.step(0, s.updateStaffing)
}

func sortedIDs[V any](m map[id.ID]V) []id.ID {
	return slices.SortedFunc(maps.Keys(m), func(a, b id.ID) int { return bytes.Compare(a[:], b[:]) })
}

// advance runs the timers and the pool's deadlines up to and including a time.
func (s *simulation) advance(until int64) error {
	for {
		t, ok := s.timers.First()
		if change := s.pool.NextChange(); !change.IsZero() && (!ok || s.sinceBegin(change) < t.at) {
			t, ok = &timer{at: s.sinceBegin(change), fire: func() {}}, true
		}
		if !ok || t.at > until {
			return nil
		}
		s.timers.stop(t)
		if err := s.step(max(s.now, t.at), t.fire); err != nil {
			return err
		}
	}
}

// step sets the clock and runs an action with all that follows from it. Messages take no time.
func (s *simulation) step(at int64, action func()) error {
	s.now, s.env.Now = at, time.UnixMilli(s.Begin.UnixMilli()+at).UTC()
	if s.steps++; s.steps%progressEvery == 0 && s.Progress != nil {
		if err := s.Progress(time.Duration(at) * time.Millisecond); err != nil {
			return err
		}
	}
	action()
	if err := s.distribute(); err != nil {
		return fmt.Errorf("simulation: after %d ms: %w", at, err)
	}
	return nil
}

// distribute delivers the pending inputs, and assigns all conversations for which there is an agent. The pool knows the present
// state of all agents whenever it chooses, so a refused reservation is an error.
func (s *simulation) distribute() error {
	for {
		if err := s.deliverAll(); err != nil {
			return err
		}
		if s.updatePool(); len(s.pending) > 0 {
			continue
		}
		p, ok := s.pool.Next(s.env.Now)
		if !ok {
			return nil
		}
		reply, err := s.decide(s.agents[p.Agent].host, entity.Input{By: event.System, Body: p.Reserve(s.newID(), s.Config)})
		if err != nil {
			return fmt.Errorf("agent %s refused a reservation: %w", p.Agent, err)
		}
		s.pool.Granted(p.Waiting.Conversation, p.Agent, reply.(*agt.Reply).Version, s.env.Now)
	}
}
