// Package simulation runs the state machines of conversations, queues and agents and the distributor's index in virtual time.
package simulation

import (
	"encoding/binary"
	"iter"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

// Scenario is the input of a simulation. Its times count from the beginning of the simulation, and are cut to milliseconds.
type Scenario struct {
	Config   *centre.Config
	Inbox    id.ID             // in which conversations begin
	Arrivals iter.Seq[Arrival] // in order of time
	Presence []PresenceChange
	Offline  bool // agents are offline until their first change of presence; otherwise they accept conversations from the beginning

	// Slowdown is the share by which each further conversation makes all those of an agent longer, from 0 to MaxSlowdown. The handle times and
	// steps of the arrivals are those of an agent who holds no other conversation.
	Slowdown float64

	Begin time.Time                        // the wall-clock time at the beginning; zero = a Monday, 00:00 UTC
	Zone  func(name string) *time.Location // as in entity.Env

	Warmup    time.Duration // conversations that arrive before this time are simulated but not measured
	Until     time.Duration // end of the arrivals and of the measurement; zero = the end of the last conversation
	Cut       bool          // the simulation ends at Until, even if conversations are open
	Threshold time.Duration // longest wait that meets the service level

	// Progress is called with the virtual time every few dozen steps. An error ends the simulation. It may be nil.
	Progress func(now time.Duration) error

	// Estimated is called for each wait that Result.ETA counts. It may be nil.
	Estimated func(Estimate)
}

// Arrival is one customer.
type Arrival struct {
	At       time.Duration
	Queue    id.ID
	Handle   time.Duration // from the assignment, or the last of Steps, until the agent resolves the conversation
	Patience time.Duration // wait after which the customer leaves; zero = never

	Start       *conv.Start   // replaces Queue and the scenario's inbox, and gets its contact from the simulation; may be nil
	Answers     []Answer      // to the first offers of the conversation
	AcceptAfter time.Duration // for further offers, which are always accepted in time
	Steps       []Step        // what happens after the assignment
	AfterWork   time.Duration // for which the slot stays in use after the last step has resolved it; the queue's wrap-up is part of this time

	// Observe is called with each event of the conversation, which it must not keep. It is not called at all for a customer who can only
	// leave a ticket. It may be nil.
	Observe func(*event.Event)
}

// Answer is how an agent answers an offer. The offer lapses if the answer comes too late.
type Answer struct {
	After   time.Duration
	Decline bool
}

// Step is a command of the customer, or of the agent who has the conversation. It has no effect if it is refused.
type Step struct {
	After      time.Duration // since the step before; time in which the conversation waits for an agent does not count
	ByCustomer bool
	Command    *conv.Command
}

// PresenceChange is the time at which an agent sets a presence, for example to begin or end a break. An agent who goes
// offline finishes the open conversations first.
type PresenceChange struct {
	At       time.Duration
	Agent    id.ID
	Presence agt.Presence
	Quota    int // after so many assignments the agent stops accepting; zero = no limit
}

// Uniform returns a scenario without arrivals in which all agents serve all queues, and hold up to concurrency conversations each.
// There is no target for the first reply, and the other settings have their defaults. ID(1) is the first agent, and also the first queue.
func Uniform(queues, agents, concurrency int) Scenario {
	inbox := ID(1)
	c := &centre.Config{
		Settings: &centre.Settings{Limit: int32(concurrency)},
		Inboxes:  map[id.ID]*centre.Inbox{inbox: {Id: inbox.Bytes(), Style: centre.Style_LIVE}},
		Queues:   map[id.ID]*centre.Queue{},
		Agents:   map[id.ID]*centre.Agent{},
	}
	var memberships []*centre.Member
	for i := range queues {
		q := ID(i + 1)
		c.Queues[q] = &centre.Queue{Id: q.Bytes(), FirstReplyMs: centre.Off}
		memberships = append(memberships, &centre.Member{Queue: q.Bytes()})
	}
	for i := range agents {
		a := ID(i + 1)
		c.Agents[a] = &centre.Agent{Id: a.Bytes(), Role: centre.Role_AGENT, Limit: -1, Queues: memberships}
	}
	return Scenario{Config: c.Index(), Inbox: inbox}
}

// ID returns the id with the given number. Ids are in the order of their numbers.
func ID(n int) id.ID {
	var i id.ID
	binary.BigEndian.PutUint64(i[8:], uint64(n))
	return i
}
