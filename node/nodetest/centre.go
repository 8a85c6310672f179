package nodetest

import (
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

// Centre is a Rig in a synctest bubble, with clients that call the table of commands directly. They meet no
// sockets, pushes or rate limits. Their answers are projected for the caller, as a transport does.
type Centre struct {
	*Rig
	T       *testing.T
	Outside http.ServeMux // gets the requests to integrations

	keys      atomic.Uint32
	skipped   atomic.Int64 // the sum of all calls of Skip
	sessions  sync.Map     // the keys are of type actors.SessionPair
	customers byte
}

// Run runs a test in virtual time and in parallel with others, in the centre of gatewaytest.Seed.
func Run(t *testing.T, test func(*testing.T, *Centre)) {
	t.Helper()
	RunWith(t, gatewaytest.Options{Lists: true}, test)
}

// RunWith is like Run, on a node with other options. It ignores o.Now.
func RunWith(t *testing.T, o gatewaytest.Options, test func(*testing.T, *Centre)) {
	t.Helper()
	Bubble(t, func(t *testing.T) {
		c := &Centre{T: t}
		o.Now = c.now
		c.Rig = Start(t, Options{Node: o, Outside: &c.Outside})
		var heartbeats sync.WaitGroup
		heartbeats.Go(c.keepSessions)
		t.Cleanup(heartbeats.Wait)
		test(t, c)
	})
}

// keepSessions reports the sessions of connected clients until the test ends. The node would end them otherwise.
func (c *Centre) keepSessions() {
	for tick := time.Tick(5 * time.Second); ; {
		select {
		case <-c.T.Context().Done():
			return
		case <-tick:
		}
		var live []actors.SessionPair
		for pair := range c.sessions.Range {
			live = append(live, pair.(actors.SessionPair))
		}
		c.Node.Beat(live)
	}
}

func (c *Centre) now() time.Time { return time.Now().Add(time.Duration(c.skipped.Load())) }

// Pass lets time pass, and waits until the node is idle.
func (c *Centre) Pass(d time.Duration) { Pass(d) }

// Skip is like Pass for hours or days, in which the idle timers of a node would fire millions of times. Only the last minute passes. For
// the rest the centre's clock is set forward, so it is ahead of time.Now afterwards.
func (c *Centre) Skip(d time.Duration) {
	synctest.Wait()
	c.skipped.Add(int64(d - time.Minute))
	c.Pass(time.Minute)
}

// NoError ends the test if there is an error.
func (c *Centre) NoError(err error) {
	c.T.Helper()
	if err != nil {
		c.T.Fatal(err)
	}
}

// Key returns a new idempotency key.
func (c *Centre) Key() string { return protocol.FormatKey(c.newID()) }

func (c *Centre) newID() id.ID {
	n := c.keys.Add(1)
	return id.V7(c.now(), [10]byte{7: byte(n >> 16), 8: byte(n >> 8), 9: byte(n)})
}

// Configure changes the configuration as the operator, without the checks of the service.
func (c *Centre) Configure(change *cfg.Command) {
	c.T.Helper()
	c.Node.Do(event.Author{Kind: event.Actor_OPERATOR}, org.Self, change)
}
