package session_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/gateway/session"
	"parley/service/backend"
)

// slowViews is a cluster whose shards are changing their leaders, so that reading each view takes time.
type slowViews struct{ backend.Backend }

const moves = 500 * time.Millisecond

func (m slowViews) View(ctx context.Context, ref id.Ref) (event.Message, error) {
	time.Sleep(moves)
	return m.Backend.View(ctx, ref)
}

// An agent with many conversations reconnects in the time that a few views take, not in the sum of all.
func TestManyConversationsAreResumedTogether(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		var cursors []protocol.Cursor
		for n := range byte(20) {
			c, _ := r.customer(n)
			ok, _ := c.start("Hello")
			cursors = append(cursors, protocol.Cursor{Conv: ok.Conv, Seq: 1})
		}
		began := time.Now()
		_, hello := r.agent(gatewaytest.Ana, cursors...)
		if took := time.Since(began); took > 4*moves {
			t.Errorf("signed in after %v", took)
		}
		for i, c := range hello.Resumed {
			if c.TooOld || c.Conv != cursors[i].Conv {
				t.Errorf("resumed %d: %+v", i, c)
			}
		}
		if len(hello.Resumed) != len(cursors) {
			t.Errorf("%d of %d resumed", len(hello.Resumed), len(cursors))
		}
	}, func(o *session.Options, _ *hub.Options) { o.Env.Backend = slowViews{o.Env.Backend} })
}

// singleProcessor is a node with one processor: each view takes the same time for any reader.
type singleProcessor struct {
	backend.Backend
	processor chan struct{}
}

func (c singleProcessor) View(ctx context.Context, ref id.Ref) (event.Message, error) {
	select {
	case c.processor <- struct{}{}:
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	time.Sleep(40 * time.Millisecond)
	<-c.processor
	return c.Backend.View(ctx, ref)
}

// crowd is so many that two views each are 8 s of work.
const crowd = 100

// When thousands of clients connect at once, they sign in one after the other. If all started at the same time, hardly any
// would be answered in time.
func TestACrowdIsSignedInByTurns(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		for n := range byte(crowd) {
			c, _ := r.customer(n)
			c.start("Hello")
			_ = c.ws.Close()
		}
		var all sync.WaitGroup
		var now, later atomic.Int32
		for n := range byte(crowd) {
			c := r.connect()
			all.Go(func() {
				c.send(fmt.Sprintf(`{"id":1,"cmd":"hello","body":{"role":"customer","inbox":%q,"secret":%q}}`, inbox, gatewaytest.Secret(n)))
				switch g, err := c.read(); {
				case err != nil:
					t.Errorf("customer %d: %v", n, err)
				case g.Error == nil:
					now.Add(1)
				case g.Error.Row().Do == protocol.Retry:
					later.Add(1)
				default:
					t.Errorf("customer %d: %v", n, g.Error)
				}
			})
		}
		all.Wait()
		if now.Load() < crowd/2 {
			t.Errorf("%d of %d are signed in at once, %d are asked to come later", now.Load(), crowd, later.Load())
		}
	}, func(o *session.Options, _ *hub.Options) {
		o.Hellos, o.Limits.PerAddress, o.Starts = 16, 2*crowd, session.StartsAMinute(crowd)
		o.Env.Backend = singleProcessor{o.Env.Backend, make(chan struct{}, 1)}
	})
}

func TestAgentsOvertakeReturningCustomers(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		var all sync.WaitGroup
		defer all.Wait()
		for n := range byte(12) { // the last one waits for more than Limits.Hello
			c := r.connect()
			c.send(fmt.Sprintf(`{"id":1,"cmd":"hello","body":{"role":"customer","inbox":%q,"secret":%q,"resume":[{"conv":%q,"seq":1}]}}`,
				id.Format(id.Inbox, gatewaytest.Inbox), gatewaytest.Secret(n), id.Format(id.Conversation, id.ID{1})))
			all.Go(func() {
				if g, err := c.read(); err != nil || g.Error != nil {
					t.Errorf("customer %d: %v, %v", n, g.Error, err)
				}
			})
		}
		time.Sleep(time.Millisecond)
		began := time.Now()
		if r.agent(gatewaytest.Ana); time.Since(began) > 3*moves {
			t.Errorf("signed in after %v", time.Since(began))
		}
	}, func(o *session.Options, _ *hub.Options) { o.Hellos, o.Env.Backend = 1, slowViews{o.Env.Backend} })
}

func TestWatchesTakeEffectInTheirOrder(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		a, _ := r.agent(gatewaytest.Adam)
		for round := range 50 {
			for i := 1; i <= 8; i++ {
				a.send(fmt.Sprintf(`{"id":%d,"cmd":"watch","body":{"view":"agents","wall":{"offset":%d}}}`, i, 10*round+i))
			}
			want := fmt.Sprintf(`"offset":%d}`, 10*round+8)
			if g := a.until(func(g got) bool { return g.Ev == "agents" }); !strings.Contains(string(g.Body), want) {
				t.Fatalf("want %s in %s", want, g.Body)
			}
		}
	})
}
