// Package people simulates customers, agents and supervisors over the public protocol. They check each message.
package people

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"parley/bench/measure"
	"parley/client"
)

// Options describe how simulated people connect, and who learns what they do.
type Options struct {
	Gateways []string // customers use the first one first, and agents the second
	Balanced bool     // everybody uses all gateways in turn instead, as behind a load balancer
	Counters *measure.Counters

	Patience        time.Duration // how long a command, a message, an offer or an end may take
	Answer, Silence time.Duration // as in client.SessionOptions
	Speed           float64       // how many times faster than real pages the consoles act; 0 = 1
	AuditByAgents   bool          // each agent reads its own, because a server limits the requests of one token

	// These may be nil, and are called from many goroutines.
	Opened func(*client.Session, string) // with each session, and whether it is a customer's or an agent's
	Watch  func(Message)                 // with each delivered message
	Noted  func(client.Note)             // with the events of connections
	Record io.Writer                     // gets each frame that a console sends, as a line of JSON
}

// Figures are what the people of a group measure together.
type Figures struct {
	// Messages and starts count from the moment at which they were due, so their times include the connection and
	// all commands that precede them.
	Ack        *measure.Latencies // of all messages; without those that start a conversation, if the others have a schedule
	MessageAck *measure.Latencies // without the messages that start a conversation
	Deliver    *measure.Latencies
	Watched    *measure.Latencies // until all watchers have a message
	Offer      *measure.Latencies // from the start to the offer
	BurstOffer *measure.Latencies // the same for the starts before Group.BurstUntil, which Offer leaves out
	Freed      *measure.Latencies // from resolving a conversation to the agent's next offer
	Routing    *measure.Latencies // to the offer, from when the customer waited and that agent had room
	Wait       *measure.Latencies // from the arrival until an agent has accepted; without those who got no agent
	Recovered  *measure.Latencies // from the kill to the next acknowledgement of each conversation
	Queries    *measure.Latencies // of supervisors

	Steps Steps

	Messages, Finished atomic.Int64
	Abandoned          atomic.Int64 // arrivals who left without an agent before the end of the run
	StillWaiting       atomic.Int64 // arrivals who had no agent at the end of the run
	Waiting, Served    atomic.Int64 // customers at this moment
}

// Group is a group of simulated people. It connects customers and agents by conversation, whichever of them learns
// of it first.
type Group struct {
	Options
	Figures
	BurstUntil time.Time

	ledger      ledger
	hasArrivals atomic.Bool
	customersAt func() []string // gateways of the next customer, in the order in which they are tried
	agentsAt    func() []string
	mu          struct {
		sync.Mutex
		slots map[string]*agentSide
		seats map[string]*agent
	}
}

// offered is an offer as an agent got it.
type offered struct {
	at        time.Time
	roomSince time.Time // when the agent last had no room; zero: never
}

// agentSide is the agent's side of one conversation.
type agentSide struct {
	offers chan offered
	lines  chan delivery // messages the agent received
	over   chan struct{} // closed when the messages are no longer read
}

// nobody replaces a customer who has ended, so that a late message neither waits for a reader nor adds an entry.
var nobody = func() *agentSide {
	s := &agentSide{over: make(chan struct{})}
	close(s.over)
	return s
}()

// NewGroup returns a group without people.
func NewGroup(o Options) *Group {
	o.Counters = cmp.Or(o.Counters, &measure.Counters{})
	d := &Group{Options: o}
	for _, l := range []**measure.Latencies{
		&d.Ack, &d.MessageAck, &d.Deliver, &d.Watched, &d.Offer, &d.BurstOffer, &d.Freed, &d.Routing, &d.Wait,
		&d.Recovered, &d.Queries,
	} {
		*l = measure.NewLatencies()
	}
	d.customersAt = rotation(o.Gateways, 0, o.Balanced)
	d.agentsAt = rotation(o.Gateways, 1, o.Balanced)
	d.mu.slots, d.mu.seats = make(map[string]*agentSide), make(map[string]*agent)
	return d
}

// DiscardFigures ends a warm-up.
func (g *Group) DiscardFigures() {
	for _, l := range []*measure.Latencies{g.Ack, g.Deliver, g.Offer, g.MessageAck, g.Queries} {
		l.Reset()
	}
	g.Messages.Store(0)
	g.Finished.Store(0)
}

func (g *Group) noted(n client.Note) {
	g.Counters.Count(n)
	if n.What == client.Resumed || n.What == client.Moved {
		g.Steps.add(n.Away)
	}
	if g.Noted != nil {
		g.Noted(n)
	}
}

func (g *Group) opened(s *client.Session, who string) {
	if g.Opened != nil {
		g.Opened(s, who)
	}
}

// Fail counts a conversation or a command that has failed.
func (g *Group) Fail(format string, args ...any) {
	g.Counters.Note(&g.Counters.Failed, format, args...)
}

// OpenAdministrator opens a session that ignores all events.
func (g *Group) OpenAdministrator(ctx context.Context, token string) (*client.Session, error) {
	hello := object{"role": "agent", "token": token, "short": true}
	return client.Open(ctx, g.options(g.Gateways, hello, func(client.Frame) {}), nil)
}

// rotation returns a function that lists the gateways for a new client, beginning at the index first. If balanced, each call begins at the next one.
func rotation(gateways []string, first int, balanced bool) func() []string {
	var calls atomic.Int64
	return func() []string {
		at := first
		if balanced {
			at += int(calls.Add(1) - 1)
		}
		at %= len(gateways)
		return slices.Concat(gateways[at:], gateways[:at])
	}
}

// options returns the options of a session.
func (g *Group) options(at []string, hello map[string]any, events func(client.Frame)) client.SessionOptions {
	return client.SessionOptions{
		Gateways: at, Hello: hello, Events: events, Answer: g.Answer, Silence: g.Silence, Noted: g.noted,
		DialContext: dialerOf(at[0]),
	}
}

// do repeats a command until it succeeds, and gives up after the patience. via is the gateway that answered.
func (g *Group) do(ctx context.Context, by *client.Session, cmd, key string, body, ok any) (via string, err error) {
	due, cancel := context.WithTimeout(ctx, g.Patience)
	defer cancel()
	via, err = by.DoVia(due, cmd, key, body, ok)
	if err != nil && ctx.Err() == nil && due.Err() != nil {
		err = fmt.Errorf("%s was not taken in %v: %w", cmd, g.Patience, err)
	}
	return via, err
}

// Command is do with a new key, for a command whose answer is not needed.
func (g *Group) Command(ctx context.Context, by *client.Session, cmd string, body any) error {
	_, err := g.do(ctx, by, cmd, by.Key(), body, nil)
	return err
}

func (g *Group) slot(conv string) *agentSide {
	g.mu.Lock()
	defer g.mu.Unlock()
	s := g.mu.slots[conv]
	if s == nil {
		s = &agentSide{offers: make(chan offered, 1), lines: make(chan delivery, 64), over: make(chan struct{})}
		g.mu.slots[conv] = s
	}
	return s
}

func (g *Group) forget(conv string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if s := g.mu.slots[conv]; s != nil && s != nobody {
		close(s.over)
	}
	g.mu.slots[conv] = nobody
}

// heard returns the last events of a conversation for each agent.
func (g *Group) heard(conv string) string {
	g.mu.Lock()
	defer g.mu.Unlock()
	var all []string
	for _, s := range g.mu.seats {
		s.mu.Lock()
		if t := s.mu.tracks[conv]; t != nil {
			all = append(all, t.String())
		}
		s.mu.Unlock()
	}
	return strings.Join(all, "; ")
}

func (g *Group) agent(agent string) *agent {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.mu.seats[agent]
}

// CloseAgents ends the sessions of all agents.
func (g *Group) CloseAgents() {
	g.mu.Lock()
	all := slices.Collect(maps.Values(g.mu.seats))
	g.mu.Unlock() // their events need the lock
	for _, s := range all {
		s.conn.Close()
	}
}
