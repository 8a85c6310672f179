package bench

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"parley/client"
	"parley/gateway/protocol"
)

// How often the console repeats its requests (web/console), before the time is compressed.
const (
	parkedEvery = 20 * time.Second
	namesEvery  = time.Minute // at most, while an agent opens conversations
	alertsEvery = 2 * time.Second
	reportEvery = 15 * time.Second
)

// console is a simulated agent or supervisor who also watches and requests what the console does.
type console struct {
	*agent
	supervises bool
	queue      string // to which a supervisor is limited; empty: all queues
	team       string // of the members of that queue

	agentBytes               atomic.Int64 // of the pushes of agents
	bytes, helloBytes        atomic.Int64
	queuePushes, agentPushes atomic.Int64 // how many have arrived
	away                     atomic.Bool  // the connection was lost, and the watches are not renewed yet
	back                     chan struct{}

	names struct {
		sync.Mutex
		etag string
	}
}

// open says hello.
func (c *console) open(ctx context.Context, d *registry, token string) (err error) {
	c.back = make(chan struct{}, 1)
	o := d.options(d.agentsAt(), map[string]any{"role": "agent", "token": token, "short": true}, nil)
	o.Received, o.Noted = c.received, func(n client.Note) {
		d.noted(n)
		switch n.What {
		case client.Lost:
			c.away.Store(true)
		case client.Resumed:
			select {
			case c.back <- struct{}{}:
			default:
			}
		}
	}
	c.agent, err = d.openAgent(ctx, o)
	return err
}

func (c *console) received(f client.Frame, size int) {
	c.bytes.Add(int64(size))
	c.helloBytes.CompareAndSwap(0, int64(size))
	switch f.Ev {
	case "queues":
		c.queuePushes.Add(1)
	case "agents":
		c.agentPushes.Add(1)
		c.agentBytes.Add(int64(size))
	}
}

func (c *console) ask(ctx context.Context, cmd string, body, ok any) error {
	_, err := c.registry.do(ctx, c.conn, cmd, c.conn.Key(), body, ok)
	return err
}

// signIn requests what the first page needs, and has an agent accept work.
func (c *console) signIn(ctx context.Context) error {
	if err := c.subscribe(ctx); err != nil {
		return err
	}
	if err := c.ask(ctx, "views", protocol.Empty{}, nil); err != nil || c.supervises {
		return err
	}
	return c.ask(ctx, "presence", map[string]any{"state": "accepting"}, nil)
}

// subscribe is what follows each hello.
func (c *console) subscribe(ctx context.Context) error {
	if err := c.readNames(ctx); err != nil {
		return err
	}
	if err := c.ask(ctx, "watch", protocol.Watch{View: "queues"}, nil); err != nil || !c.supervises {
		return err
	}
	return c.ask(ctx, "watch", protocol.Watch{View: "agents", Wall: &protocol.WallQuery{Team: c.team}}, nil)
}

// shown reports whether the first push of each watch has arrived.
func (c *console) shown() bool {
	return c.queuePushes.Load() > 0 && (!c.supervises || c.agentPushes.Load() > 0)
}

func (c *console) readNames(ctx context.Context) error {
	c.names.Lock()
	defer c.names.Unlock()
	var ok struct {
		ETag string `json:"etag"`
	}
	err := c.ask(ctx, "short_config", protocol.ShortConfig{ETag: c.names.etag}, &ok)
	c.names.etag = ok.ETag
	return err
}

// work repeats the console's requests, and renews its watches after a lost connection, until working ends.
func (c *console) work(ctx, working context.Context, speed float64, wg *sync.WaitGroup) {
	note := func(err error) {
		if err != nil && ctx.Err() == nil {
			c.registry.tally.note(&c.registry.tally.failed, "%v", fmt.Errorf("console of %s: %w", c.id, err))
		}
	}
	repeat := func(every time.Duration, request func() error) {
		every = time.Duration(float64(every) / speed)
		wg.Go(func() {
			for wait := rand.N(every); pause(working, wait); wait = every {
				note(request())
			}
		})
	}
	repeat(namesEvery, func() error { return c.readNames(ctx) })
	repeat(parkedEvery, func() error {
		return c.ask(ctx, "list", protocol.List{Owner: c.id, Ended: new(false), Limit: new(200)}, nil)
	})
	if c.supervises {
		repeat(alertsEvery, func() error {
			return c.ask(ctx, "list", protocol.List{Sort: "unanswered", Kind: "live", CountLimit: consoleCountLimit}, nil)
		})
		repeat(reportEvery, func() error {
			now := time.Now()
			return c.ask(ctx, "report", map[string]any{"metric": "service_level", "by": "queue", "since": now.Add(-time.Hour).UnixMilli(), "until": now.UnixMilli()}, nil)
		})
	}
	wg.Go(func() {
		for {
			select {
			case <-c.back:
				note(c.subscribe(ctx))
				c.away.Store(false)
			case <-working.Done():
				return
			}
		}
	})
}

// consoles is a group of them.
type consoles []*console

// bytes returns what all have received.
func (all consoles) bytes() (sum float64) {
	for _, c := range all {
		sum += float64(c.bytes.Load())
	}
	return sum
}

// await waits until a condition holds for each console.
func (all consoles) await(ctx context.Context, what string, holds func(*console) bool) error {
	for _, c := range all {
		for late := time.Now().Add(c.registry.patience); !holds(c); {
			if !pause(ctx, 20*time.Millisecond) {
				return ctx.Err()
			}
			if time.Now().After(late) {
				return fmt.Errorf("%s: %w", what, errPatience)
			}
		}
	}
	return nil
}
