package people

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"parley/bench/measure"
	"parley/client"
	"parley/internal/jsonscan"
)

// Habits say where a customer writes, and how fast.
type Habits struct {
	Number int // from 0; it decides the order of the dialogues
	Inbox  string
	Topic  string // empty = none

	Pace       time.Duration // between two messages, from half to one and a half of it; 0 = none
	Every      time.Duration // between two messages of a schedule, which replaces Pace; 0 = there is none
	StartEvery time.Duration // between two starts of a schedule; 0 = there is none
	Mix        *Mix          // may be nil
	Watchers   []*Watcher
}

// Customer is one simulated customer, who has one conversation after the other.
type Customer struct {
	Habits
	StartDue time.Time // of the last start of the schedule
	Kill     *Kill     // until a message that was sent after it is acknowledged; may be nil

	contact string
	group   *Group
	conn    *client.Session
	served  atomic.Bool               // an agent holds the present conversation
	owed    atomic.Pointer[time.Time] // when the message was due that comes next or is under way; nil: there is none
	resumed atomic.Int64              // when a connection to the last gateway was lost and resumed while served, unix ms

	lines    chan delivery // messages the customer received
	seen     chan delivery // messages that the watchers received
	assigned chan string   // agent
	closed   chan bool     // whether a rating is asked for
	mu       struct {
		sync.Mutex
		track *sequence // of the present conversation
	}

	arrival *Arrival  // nil: the customer waits for an agent until the patience ends
	waits   bool      // the arrival has neither got an agent nor left
	due     time.Time // of the next message
	agent   string    // the assigned agent
	record  entry     // of the present conversation
}

// NewCustomer returns a customer who is not connected.
func (g *Group) NewCustomer(h Habits) *Customer {
	if h.Mix != nil {
		h.Mix.chance = rand.New(rand.NewPCG(uint64(h.Number), 2))
	}
	return &Customer{Habits: h, group: g, seen: make(chan delivery, len(h.Watchers))}
}

// Connect makes one attempt to connect as somebody whom the centre does not know.
func (c *Customer) Connect(ctx context.Context) error {
	c.lines, c.assigned, c.closed = make(chan delivery, 64), make(chan string, 4), make(chan bool, 4)
	hello := object{"role": "customer", "inbox": c.Inbox, "secret": client.NewSecret()}
	var ok struct {
		Self actor `json:"self"`
	}
	o := c.group.options(c.group.customersAt(), hello, c.event)
	o.Noted = c.noted
	conn, err := client.Open(ctx, o, &ok)
	if err != nil {
		return err
	}
	c.conn, c.contact = conn, ok.Self.ID
	c.group.opened(conn, "customer")
	return nil
}

// Close ends the connection, if there is one.
func (c *Customer) Close() {
	if c.conn != nil {
		c.conn.Close()
	}
}

// Owes reports whether a message of the present conversation was due before a time, and is not yet complete.
func (c *Customer) Owes(before time.Time) bool {
	due := c.owed.Load()
	return due != nil && due.Before(before)
}

// Reconnect connects to the same gateway again, like a page that is loaded again.
func (c *Customer) Reconnect() { c.conn.Reconnect() }

// ResumedAt returns when the customer was back after the last gateway had been killed, or the zero of unix time.
func (c *Customer) ResumedAt() time.Time { return time.UnixMilli(c.resumed.Load()) }

// noted records the return from the last gateway, which is the one that is killed. A customer of another gateway may
// resume long after the kill, when the mix moves it to the killed one; that says nothing about the failover.
func (c *Customer) noted(n client.Note) {
	c.group.noted(n)
	survivors := c.group.Gateways[:len(c.group.Gateways)-1]
	if n.What == client.Resumed && c.served.Load() && !slices.Contains(survivors, n.From) {
		c.resumed.Store(time.Now().UnixMilli())
	}
}

func (c *Customer) event(f client.Frame) {
	now := time.Now()
	if f.Seq == 0 || !c.fresh(f, now) {
		return
	}
	switch f.Ev {
	case "message":
		if key := StringField(f.Body, "key"); key != "" { // automatic messages have none
			c.lines <- delivery{key: key, seq: f.Seq, at: now}
		}
	case "assigned":
		c.assigned <- StringField(jsonscan.Member(f.Body, "agent"), "id")
	case "closed":
		c.closed <- string(jsonscan.Member(f.Body, "survey")) == "true"
	}
}

// fresh reports whether an event of the present conversation is new.
func (c *Customer) fresh(f client.Frame, now time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if f.Seq == 1 && f.Ev == "started" {
		c.mu.track = &sequence{who: "customer", conv: f.Conv, all: c.group.Counters}
	}
	if c.mu.track == nil || c.mu.track.conv != f.Conv {
		return false
	}
	c.mu.track.keepFrame(f, now)
	return c.mu.track.record(f.Seq)
}

// heard returns the last events.
func (c *Customer) heard() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.mu.track.String()
}

// received waits for a message, with the acknowledged number unless that is 0. One that does not come in time is late: only
// the audit can tell whether it is lost.
func (c *Customer) received(ctx context.Context, lines <-chan delivery, want delivery, what string) (delivery, error) {
	got, err := measure.Await(ctx, lines, c.group.Patience)
	for err == nil && got.by != "" && got.by != c.agent { // another agent sees it, to whom it was about to be offered
		c.group.Counters.Overheard.Add(1)
		got, err = measure.Await(ctx, lines, c.group.Patience)
	}
	switch {
	case errors.Is(err, measure.ErrPatience):
		c.group.Counters.Note(&c.group.Counters.Late, "%s did not come within %v (%s)", what, c.group.Patience, want.key)
	case err == nil && (got.key != want.key || want.seq != 0 && got.seq != want.seq):
		c.group.Counters.Note(&c.group.Counters.OutOfOrder, "%s: %s came as %d instead of %s as %d", what, got.key, got.seq, want.key, want.seq)
		err = fmt.Errorf("%s: another line came; %s", what, c.heard())
	}
	return got, err
}
