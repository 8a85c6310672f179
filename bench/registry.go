package bench

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"parley/client"
)

// registry connects customers and agents by conversation, whichever of them learns of it first.
type registry struct {
	tally           *counters
	freed           *latencies // from resolving a conversation to the agent's next offer
	acks            *latencies // of messages without those that start a conversation
	recovered       *latencies // from the kill to the next acknowledgement of each conversation
	queries         *latencies // of supervisors
	burst           *latencies // to the offers of the conversations that start before burstUntil
	burstUntil      time.Time
	gateways        []string
	customersAt     func() []string // gateways of the next customer, in the order in which they are tried
	agentsAt        func() []string
	answer, silence time.Duration
	patience        time.Duration // with which a command is sent again
	noted           func(client.Note)
	opened          func(*client.Session, string)
	mu              struct {
		sync.Mutex
		slots map[string]*agentSide
		seats map[string]*agent
	}
}

// agentSide is the agent's side of one conversation.
type agentSide struct {
	offers chan time.Time
	lines  chan delivery // messages the agent received
	over   chan struct{} // closed when the messages are no longer read
}

// nobody replaces a customer who has ended, so that a late message neither waits for a reader nor adds an entry.
var nobody = func() *agentSide {
	s := &agentSide{over: make(chan struct{})}
	close(s.over)
	return s
}()

// newRegistry seats customers at the first gateway and agents at the second, when there is one. With Chats.Balanced, only the first of each is there.
func newRegistry(t *counters, c Chats) *registry {
	d := &registry{tally: t, gateways: c.Gateways(), freed: newLatencies(), acks: newLatencies(), recovered: newLatencies(), queries: newLatencies(), burst: newLatencies(),
		answer: c.Answer, silence: c.Silence, patience: c.Patience}
	d.customersAt, d.agentsAt = rotation(c.Gateways(), 0, c.Balanced), rotation(c.Gateways(), 1, c.Balanced)
	d.noted = func(n client.Note) {
		t.count(n)
		if c.Noted != nil {
			c.Noted(n)
		}
	}
	if d.opened = c.Opened; d.opened == nil {
		d.opened = func(*client.Session, string) {}
	}
	d.mu.slots, d.mu.seats = make(map[string]*agentSide), make(map[string]*agent)
	return d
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
func (d *registry) options(at []string, hello map[string]any, events func(client.Frame)) client.SessionOptions {
	return client.SessionOptions{Gateways: at, Hello: hello, Events: events, Answer: d.answer, Silence: d.silence, Noted: d.noted, DialContext: dialSpread}
}

// do repeats a command until it succeeds, and gives up after the patience. via is the gateway that answered.
func (d *registry) do(ctx context.Context, by *client.Session, cmd, key string, body, ok any) (via string, err error) {
	due, cancel := context.WithTimeout(ctx, d.patience)
	defer cancel()
	via, err = by.DoVia(due, cmd, key, body, ok)
	if err != nil && ctx.Err() == nil && due.Err() != nil {
		err = fmt.Errorf("%s was not taken in %v: %w", cmd, d.patience, err)
	}
	return via, err
}

// command is do with a new key, for a command whose answer is not needed.
func (d *registry) command(ctx context.Context, by *client.Session, cmd string, body any) error {
	_, err := d.do(ctx, by, cmd, by.Key(), body, nil)
	return err
}

func (d *registry) slot(conv string) *agentSide {
	d.mu.Lock()
	defer d.mu.Unlock()
	s := d.mu.slots[conv]
	if s == nil {
		s = &agentSide{offers: make(chan time.Time, 1), lines: make(chan delivery, 64), over: make(chan struct{})}
		d.mu.slots[conv] = s
	}
	return s
}

func (d *registry) forget(conv string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if s := d.mu.slots[conv]; s != nil && s != nobody {
		close(s.over)
	}
	d.mu.slots[conv] = nobody
}

// heard returns the last events of a conversation for each agent.
func (d *registry) heard(conv string) string {
	d.mu.Lock()
	defer d.mu.Unlock()
	var all []string
	for _, s := range d.mu.seats {
		s.mu.Lock()
		if t := s.mu.tracks[conv]; t != nil {
			all = append(all, t.String())
		}
		s.mu.Unlock()
	}
	return strings.Join(all, "; ")
}

func (d *registry) agent(agent string) *agent {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.mu.seats[agent]
}

// closeAgents ends the sessions of all agents.
func (d *registry) closeAgents() {
	d.mu.Lock()
	all := slices.Collect(maps.Values(d.mu.seats))
	d.mu.Unlock() // their events need the lock
	for _, s := range all {
		s.conn.Close()
	}
}
