package scenario

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"parley/bench/measure"
	"parley/bench/people"
	"parley/internal/backoff"
)

// Side is one of the two people of a conversation.
type Side int

// The sides.
const (
	Customer Side = iota
	Agent
)

// Protocol is what differs between the products that Pairs compares.
type Protocol interface {
	// Open sets up a conversation between a customer with a new connection and an agent, whose connection serves PerAgent conversations. They are
	// opened one after the other, from number 0. got is called with the text of each message that a side receives, its own included, and does not block.
	Open(ctx context.Context, number int, got func(at Side, text string)) (Send, error)

	// Close ends all connections.
	Close()
}

// Send sends a message and returns when the server has acknowledged it.
type Send func(ctx context.Context, by Side, text string) error

// Pairs is the scenario that any chat or message server can play: conversations that are set up beforehand and do not end. The two sides write in
// turn, and a message counts when it is acknowledged and the other side has it.
type Pairs struct {
	Conversations int
	WarmUp        time.Duration // before the measurement
	MaxWarmUp     time.Duration // up to which it goes on until each conversation has completed warmMessages
	Duration      time.Duration
	MaxDuration   time.Duration // up to which the measurement goes on until it has measuredMessages for each conversation
	Rate          float64       // as Chats.Rate
	Patience      time.Duration // after which a message counts as late
	Corpus        []people.Dialogue
	Progress      measure.Progress
}

// A slow server needs seconds for one message of each conversation. It is not steady before the second, because all begin at once.
const (
	warmMessages     = 2
	measuredMessages = 3
)

// pair is one conversation. Each text begins with the number of its message; the customer's are even.
type pair struct {
	number    int
	send      Send
	all       *measure.Counters
	next      [2]atomic.Int64 // the number that each side expects
	delivered chan time.Time
}

func (p *pair) got(at Side, text string) {
	first, _, _ := strings.Cut(text, " ")
	n, err := strconv.ParseInt(first, 10, 64)
	if err != nil || Side(n%2) == at {
		return // part of the setup, or the side's own message
	}
	switch next := p.next[at].Load(); {
	case n < next:
		p.all.Note(&p.all.Duplicated, "message %d of conversation %d came again", n, p.number)
	case n > next:
		p.all.Note(&p.all.OutOfOrder, "message %d of conversation %d came in the place of %d", n, p.number, next)
	default:
		p.next[at].Add(2)
		select {
		case p.delivered <- time.Now():
		default:
		}
	}
}

// Run measures one server, whose CPU time is that of the given processes and their children. A report with faults is no error.
func (c Pairs) Run(ctx context.Context, server Protocol, pids ...int) (*Report, error) {
	defer server.Close()
	all := &measure.Counters{}
	pairs := make([]*pair, c.Conversations)
	for i := range pairs {
		p := &pair{number: i, all: all, delivered: make(chan time.Time, 1)}
		p.next[Customer].Store(1)
		limited, cancel := context.WithTimeout(ctx, c.Patience)
		send, err := server.Open(limited, i, p.got)
		if cancel(); err != nil {
			return nil, fmt.Errorf("open conversation %d: %w", i+1, err)
		}
		p.send, pairs[i] = send, p
		c.Progress("opening conversations", i+1, len(pairs))
	}
	talking, stop := context.WithCancel(ctx)
	var warmedUp, measuring atomic.Bool
	var messages, cold atomic.Int64
	cold.Store(int64(len(pairs)))
	warm, enough := make(chan struct{}), make(chan struct{})
	ack, deliver := measure.NewLatencies(), measure.NewLatencies()
	var wg sync.WaitGroup
	for _, p := range pairs {
		wg.Go(func() {
			completed := 0
			c.talk(ctx, talking, p, func(acked, delivered time.Duration) {
				if warmedUp.Load() { // also after the end, or a stall that lasts until then would be left out
					ack.Add(acked)
					deliver.Add(delivered)
				}
				if measuring.Load() && messages.Add(1) == int64(measuredMessages*len(pairs)) {
					close(enough)
				}
				if completed++; completed == warmMessages && cold.Add(-1) == 0 {
					close(warm)
				}
			})
		})
	}
	measure.Rest(ctx, c.WarmUp, "warming up", c.Progress)
	_, _ = measure.Await(ctx, warm, c.MaxWarmUp-c.WarmUp)
	rep := &Report{Conversations: c.Conversations, Cold: cold.Load()}
	cpu, own, began := measure.FamilyCPU(pids), measure.OwnCPU(), time.Now()
	warmedUp.Store(true)
	measuring.Store(true)
	measure.Rest(ctx, c.Duration, "talking", c.Progress)
	_, _ = measure.Await(ctx, enough, c.MaxDuration-c.Duration)
	measuring.Store(false)
	rep.Seconds, rep.Messages = time.Since(began).Seconds(), messages.Load()
	own, cpu = measure.OwnCPU()-own, measure.FamilyCPU(pids)-cpu
	stop()
	wg.Wait()
	count := float64(rep.Messages)
	rep.Rate, rep.ServerCPU, rep.ClientCPU = count/rep.Seconds, measure.Ratio(float64(cpu.Microseconds()), count), measure.Ratio(float64(own.Microseconds()), count)
	rep.Ack, rep.Deliver = ack.Quantiles(), deliver.Quantiles()
	if rep.Messages == 0 && all.FirstFault() == "" {
		all.Note(&all.Failed, "no message was completed in %v; a longer duration may help", c.Duration)
	}
	rep.tell(all)
	return rep, ctx.Err()
}

// talk sends messages until talking ends or one of them fails.
func (c Pairs) talk(ctx, talking context.Context, p *pair, done func(acked, delivered time.Duration)) {
	turns := c.Corpus[p.number%len(c.Corpus)].Turns
	every := Chats{Conversations: c.Conversations}.interval(c.Rate)
	due := time.Now().Add(rand.N(every + 1))
	for n := 0; talking.Err() == nil; n, due = n+1, due.Add(every) {
		if wait := time.Until(due); wait > 0 && !backoff.Sleep(talking, wait) {
			return
		}
		sent := due
		if every == 0 {
			sent = time.Now()
		}
		limited, cancel := context.WithTimeout(ctx, c.Patience)
		err := p.send(limited, Side(n%2), strconv.Itoa(n)+" "+turns[n%len(turns)].Text)
		acked := time.Since(sent)
		var delivered time.Time
		if cancel(); err == nil {
			delivered, err = measure.Await(ctx, p.delivered, c.Patience)
		}
		switch {
		case ctx.Err() != nil:
			return
		case errors.Is(err, measure.ErrPatience):
			p.all.Note(&p.all.Late, "message %d of conversation %d was acknowledged and did not come in time", n, p.number)
			return
		case err != nil:
			p.all.Note(&p.all.Failed, "message %d of conversation %d: %v", n, p.number, err)
			return
		}
		done(acked, delivered.Sub(sent))
	}
}
