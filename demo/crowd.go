package demo

import (
	"context"
	"fmt"
	"log/slog"
	mathrand "math/rand/v2"
	"sync"
	"time"

	"parley/bench/people"
)

// The bounds of a crowd.
const (
	MostAnHour = 600 // customers who come in an hour
	mostHere   = 100 // who are here at once; who comes beyond goes away again
	// perCustomer converts a number of customers into a rate: each of them comes about every five minutes.
	perCustomer = 12
	firstAfter  = 2 * time.Second // until a customer enters an empty shop; agents sign in meanwhile
)

// Rate is how many simulated customers come; the shape of GET and POST /demo/customers (web/demo/state.ts).
type Rate struct {
	AnHour int  `json:"an_hour"` // 0 to MostAnHour; 0 = nobody comes
	Paused bool `json:"paused"`
	Here   int  `json:"here"` // of those, in the shop at the moment; read-only
}

// RateOf returns the rate at which about so many customers keep coming.
func RateOf(customers int) Rate { return Rate{AnHour: min(customers*perCustomer, MostAnHour)} }

// arriving reports whether new customers come.
func (r Rate) arriving() bool { return r.AnHour > 0 && !r.Paused }

// Crowd are simulated customers who come to the shop, wait, talk like people do, and go. Their lines are our own dialogues.
type Crowd struct {
	log *slog.Logger
	mu  struct {
		sync.Mutex
		rate Rate
	}
	changed chan struct{} // the rate was set
	moved   chan struct{} // the rate was set, or a customer has left
	running sync.WaitGroup
}

// NewCrowd begins with nobody.
func NewCrowd(log *slog.Logger) *Crowd {
	return &Crowd{log: log, changed: make(chan struct{}, 1), moved: make(chan struct{}, 1)}
}

// Set changes how many come; it holds at once for those to come. Errors: a rate out of range, which changes nothing.
func (c *Crowd) Set(r Rate) error {
	if r.AnHour < 0 || r.AnHour > MostAnHour {
		return fmt.Errorf("simulated customers: %d an hour is not within 0 to %d", r.AnHour, MostAnHour)
	}
	c.mu.Lock()
	c.mu.rate.AnHour, c.mu.rate.Paused = r.AnHour, r.Paused
	c.mu.Unlock()
	signal(c.changed)
	signal(c.moved)
	return nil
}

// Rate returns what was set, and who is here.
func (c *Crowd) Rate() Rate {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.mu.rate
}

// Run lets them come until ctx ends, and waits until all have gone.
// work is called when the first customers are due, and its context ends when the last have gone.
func (c *Crowd) Run(ctx context.Context, gateways Gateways, work func(context.Context, []people.Dialogue)) error {
	corpus, err := people.Corpus("")
	if err != nil {
		return err
	}
	defer c.running.Wait()
	c.running.Go(func() {
		for c.await(ctx, true) {
			shift, end := context.WithCancel(ctx)
			var agents sync.WaitGroup
			agents.Go(func() { work(shift, corpus) })
			c.await(ctx, false)
			end()
			agents.Wait()
		}
	})
	for n := uint64(0); ; n++ {
		dice := mathrand.New(mathrand.NewPCG(n, mostHere))
		if !c.next(ctx, dice) {
			return nil
		}
		if urls, err := gateways.of(int(n)); err == nil {
			c.comes(ctx, urls, somebody(dice, corpus))
		}
	}
}

// await waits until customers are here or due, or until none are. It returns false if ctx ends.
func (c *Crowd) await(ctx context.Context, busy bool) bool {
	for ctx.Err() == nil {
		r := c.Rate()
		if busy == (r.arriving() || r.Here > 0) {
			return true
		}
		select {
		case <-c.moved:
		case <-ctx.Done():
		}
	}
	return false
}

// next waits until the next one is due, by the rate as it is then, and reports whether there is one.
func (c *Crowd) next(ctx context.Context, dice *mathrand.Rand) bool {
	t := time.NewTimer(gap(c.Rate(), dice))
	defer t.Stop()
	for {
		select {
		case <-t.C:
			if c.Rate().arriving() {
				return true
			}
		case <-c.changed: // from ten to six hundred an hour must not take six minutes
			if r := c.Rate(); r.Here == 0 {
				t.Reset(firstAfter)
			} else {
				t.Reset(gap(r, dice))
			}
		case <-ctx.Done():
			return false
		}
	}
}

// gap is the time until the next one comes: around the mean, never much shorter, so that small rates do not look broken.
func gap(r Rate, dice *mathrand.Rand) time.Duration {
	if !r.arriving() {
		return time.Hour
	}
	return time.Duration(float64(time.Hour) / float64(r.AnHour) * (0.5 + dice.Float64()))
}

func (c *Crowd) comes(ctx context.Context, gateways []string, who customer) {
	c.mu.Lock()
	full := c.mu.rate.Here >= mostHere
	if !full {
		c.mu.rate.Here++
	}
	c.mu.Unlock()
	if full {
		return
	}
	c.running.Go(func() {
		if err := who.visit(ctx, gateways); err != nil && ctx.Err() == nil {
			c.log.Debug("simulated customer", "err", err)
		}
		c.mu.Lock()
		defer c.mu.Unlock()
		c.mu.rate.Here--
		signal(c.moved)
	})
}
