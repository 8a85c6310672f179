package people

import (
	"cmp"
	"context"
	"errors"
	"math/rand/v2"
	"strings"
	"syscall"
	"time"

	"parley/bench/fixture"
	"parley/client"
	"parley/gateway/protocol"
	"parley/internal/backoff"
)

// Arrival is a customer who comes at a set time, has one conversation, and leaves if nobody answers.
type Arrival struct {
	Habits
	Dialogue Dialogue
	Due      time.Time
	Patience time.Duration // from Due, until the customer leaves without an agent

	Agents     Consoles      // who could take it
	WrapUp     time.Duration // for which the ended conversation still takes the agent's room
	HeldBackAt time.Duration // from this wait on, a setting of the queue may have delayed the offer on purpose; 0 = never
}

// Visit plays the conversation of an arrival, and counts a failure. When talking ends, so does the conversation.
func (g *Group) Visit(ctx, talking context.Context, a Arrival) {
	g.hasArrivals.Store(true)
	t := g.NewCustomer(a.Habits)
	t.arrival, t.waits = &a, true
	g.Waiting.Add(1)
	defer t.endWait(talking, false)
	defer t.Close()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	connected, err := t.connectPatiently(ctx, talking, cancel)
	if connected {
		err = t.replay(ctx, talking, a.Dialogue, a.Due)
	} else {
		g.Ack.Add(time.Since(a.Due)) // the first message would have taken at least so long
	}
	failed := err != nil && ctx.Err() == nil
	if failed {
		g.Fail("%v", err)
	}
	if failed || !connected {
		g.Steps.Slow.Add(1)
	}
}

// unreachableAfter is the time without a connection or a refusal after which a customer who leaves counts as failed.
const unreachableAfter = 5 * time.Second

// connectPatiently tries the gateways in turn, as a widget does, until the customer gives up. interrupt ends ctx.
func (c *Customer) connectPatiently(
	ctx, talking context.Context, interrupt func(),
) (connected bool, err error) {
	waiting, cancel := context.WithDeadline(talking, c.arrival.Due.Add(c.arrival.Patience))
	defer cancel()
	stop := context.AfterFunc(waiting, interrupt)
	defer stop()
	for attempt := 1; ; attempt++ {
		err := c.Connect(ctx)
		if err == nil {
			return stop(), nil
		}
		c.group.Counters.FailedConnections.Add(1)
		refusal, refused := errors.AsType[*client.Error](err)
		if refused && !refusal.Retry() {
			return false, err
		}
		if code := cmp.Or(fixture.CodeOf(err), refusalOfUpgrade(err)); code != "" {
			c.group.noted(client.Note{What: client.Refused, Code: code})
		}
		var wait time.Duration
		if refused || attempt%len(c.group.Gateways) == 0 {
			wait = time.Second/2 + rand.N(time.Second)
		}
		if waiting.Err() != nil || !backoff.Sleep(waiting, wait) {
			if !refused && time.Since(c.arrival.Due) > unreachableAfter {
				c.group.Fail("a customer could not connect: %v", err)
			}
			return false, nil
		}
	}
}

// OutOfConnections is the code of a refusal by the generator's own machine, which has no file handle or port left.
const OutOfConnections = "generator"

// refusalOfUpgrade returns a code if a connection has failed because of a limit, and "" for a gateway that is away.
func refusalOfUpgrade(err error) string {
	switch {
	case errors.Is(err, syscall.EMFILE), errors.Is(err, syscall.EADDRNOTAVAIL):
		return OutOfConnections
	case strings.Contains(err.Error(), "429 Too Many Requests"):
		return protocol.TooManyConns
	}
	return ""
}

// endWait counts how the wait of an arrival has ended. Only the first call counts.
func (c *Customer) endWait(talking context.Context, served bool) {
	if !c.waits {
		return
	}
	c.waits = false
	c.group.Waiting.Add(-1)
	switch {
	case served:
		c.group.Wait.Add(time.Since(c.arrival.Due))
	case talking.Err() == nil:
		c.group.Abandoned.Add(1)
	default:
		c.group.StillWaiting.Add(1)
	}
}

// leave ends a conversation that was started at sent, and that nobody has taken. If an agent has had room for it, that
// time counts for the routing, or a queue that is stuck would have no figure.
func (c *Customer) leave(ctx, talking context.Context, sent time.Time) error {
	c.endWait(talking, false)
	var idle time.Duration
	now := time.Now()
	for _, console := range c.arrival.Agents {
		idle = max(idle, console.idleFor(sent, now))
	}
	if idle > time.Second && !c.arrival.heldBack(now.Sub(sent)) { // at the end of a run all agents have room
		c.group.Routing.Add(idle)
	}
	return c.group.Command(ctx, c.conn, "end", object{"conv": c.record.conv})
}

func (a *Arrival) heldBack(waited time.Duration) bool {
	return a.HeldBackAt > 0 && waited >= a.HeldBackAt
}

// answered ends the wait of a conversation that was started at sent.
func (c *Customer) answered(talking context.Context, sent time.Time, offer offered) {
	c.endWait(talking, true)
	if waited := offer.at.Sub(sent); !c.arrival.heldBack(waited) {
		c.group.Routing.Add(min(waited, offer.at.Sub(offer.roomSince)))
	}
}
