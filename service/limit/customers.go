package limit

import (
	"context"
	"sync"
	"time"

	"parley/engine/id"
	"parley/internal/backoff"
)

const (
	// reportEvery is the least time between two reports to the other gateways.
	reportEvery = time.Second
	// generationLasts is how long a customer is remembered at least, unless maxGeneration others write meanwhile.
	generationLasts = 2 * time.Minute
	// maxGeneration bounds the customers of one generation, and those of one report.
	maxGeneration = 50_000
	// reportEntry is the size of a customer in a report: the id, and one byte for the number of messages.
	reportEntry = len(id.ID{}) + 1
)

// Customers limits the messages of each customer, over all sessions and transports of a gateway. With Share and Add it
// also counts those at other gateways. They arrive late, so a customer can exceed the burst, and then waits for as
// long as the excess takes at the rate. Customers is safe for use from any goroutine.
type Customers struct {
	rate    float64
	burst   int
	pending chan struct{} // has an element while unreported is not empty

	mu struct {
		sync.Mutex
		// A customer who writes moves to the young generation, and the old one is dropped as a whole. So no message
		// waits for a search for idle customers.
		young, old map[id.ID]*Pace
		since      time.Time       // when the young generation began
		unreported map[id.ID]uint8 // messages since the last report; nil without Share
	}
}

// NewCustomers returns a limit of rate messages a second, and burst at once.
func NewCustomers(rate float64, burst int) *Customers {
	return &Customers{rate: rate, burst: burst, pending: make(chan struct{}, 1)}
}

// Take counts the message with a key, as Pace.Take does.
func (c *Customers) Take(customer, key id.ID, now time.Time) (wait time.Duration, ok bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	p := c.pace(customer, now)
	repeated := p.remembers(key)
	wait, ok = p.Take(key, now, c.rate, c.burst)
	if ok && !repeated && c.mu.unreported != nil && len(c.mu.unreported) < maxGeneration {
		if len(c.mu.unreported) == 0 {
			c.pending <- struct{}{}
		}
		c.mu.unreported[customer] = min(c.mu.unreported[customer], 254) + 1
	}
	return wait, ok
}

func (c *Customers) pace(customer id.ID, now time.Time) *Pace {
	m := &c.mu
	if m.young == nil || len(m.young) >= maxGeneration || now.Sub(m.since) >= generationLasts {
		m.young, m.old, m.since = map[id.ID]*Pace{}, m.young, now
	}
	p := m.young[customer]
	if p != nil {
		return p
	}
	p = m.old[customer]
	if p == nil {
		p = &Pace{}
	}
	m.young[customer] = p
	return p
}

// Share passes reports of the counted messages to send, until ctx ends. Other gateways pass them to Add. send may
// block, and is not called while no customer writes. Share must be called at most once.
func (c *Customers) Share(ctx context.Context, send func(report []byte)) {
	c.takeUnreported()
	for {
		select {
		case <-ctx.Done():
			return
		case <-c.pending:
		}
		if !backoff.Sleep(ctx, reportEvery) {
			return
		}
		var report []byte
		for customer, messages := range c.takeUnreported() {
			report = append(append(report, customer[:]...), messages)
		}
		send(report)
	}
}

func (c *Customers) takeUnreported() map[id.ID]uint8 {
	c.mu.Lock()
	defer c.mu.Unlock()
	taken := c.mu.unreported
	c.mu.unreported = map[id.ID]uint8{}
	return taken
}

// Add counts the messages in the report of another gateway.
func (c *Customers) Add(report []byte, now time.Time) {
	for ; len(report) >= reportEntry; report = report[reportEntry:] {
		customer, messages := id.ID(report[:reportEntry-1]), report[reportEntry-1]
		c.mu.Lock() // for each customer, so that a long report delays no message
		c.pace(customer, now).bucket.borrow(float64(messages), now, c.rate)
		c.mu.Unlock()
	}
}
