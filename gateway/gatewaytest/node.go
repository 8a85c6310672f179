// Package gatewaytest runs a small contact centre in memory for the tests of the gateway's packages: a node with the entities
// of the engine, on a log in memory. It works inside a synctest bubble and outside of one.
package gatewaytest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/actors"
	"parley/actors/actornode"
	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/entities"
	"parley/engine/entity"
	"parley/index/search"
	"parley/internal/randtest"
	"parley/node/core"
	"parley/privacy"
)

// Options are what tests may want otherwise. The zero value is a node with the centre of Seed.
type Options struct {
	Now      func() time.Time                             // nil: time.Now
	Rand     io.Reader                                    // nil: the same in each run
	Handlers []actors.Handler                             // of effects outside the engine
	Lists    bool                                         // keep the indexes that lists of conversations, reports and the audit log are read from
	Seed     func(context.Context, *actornode.Node) error // nil: Seed
	Journal  func(*journal.Options)                       // nil: as journaltest.Options makes them
	Watch    func(journal.Watcher) journal.Watcher        // sees what the log applies; nil: nobody does

	ClusterVersion uint32 // 0: that of this build
}

// Node is a node that leads every shard. It implements backend.Backend, with the faults of Backend.
type Node struct {
	Backend
	t        testing.TB
	Texts    *search.Index // nil without lists
	Feed     *feed.Feed    // nil without lists
	Eraser   *privacy.Eraser
	stop     func()
	version  *atomic.Uint32
	contacts sync.Map // of the conversations that Write was called for
}

// Start starts a node and configures its centre. The node stops with the test.
func Start(t testing.TB, o Options) *Node {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	n, err := New(ctx, o)
	if err != nil {
		t.Fatalf("start a node: %v", err)
	}
	n.t = t
	t.Cleanup(n.Stop)
	return n
}

// New is Start for programs. The caller must call Stop. Methods that fail the test panic.
func New(ctx context.Context, o Options) (*Node, error) {
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Rand == nil {
		o.Rand = randtest.New(1)
	}
	if o.Seed == nil {
		o.Seed = Seed
	}
	if o.Watch == nil {
		o.Watch = func(w journal.Watcher) journal.Watcher { return w }
	}
	n, err := start(o)
	if err != nil {
		return nil, err
	}
	if err := errors.Join(n.Ready(ctx), o.Seed(ctx, n.Node)); err != nil {
		n.Stop()
		return nil, fmt.Errorf("configure the centre: %w", err)
	}
	return n, nil
}

// start starts the core of a node on a log without Raft, whose ticks would make a week in a bubble take minutes.
func start(o Options) (*Node, error) {
	options := core.Options{
		Actors: actornode.Options{Now: o.Now, Rand: o.Rand, Types: entities.Types(), Handlers: o.Handlers},
		NewHost: func(w journal.Watcher) (core.Host, error) {
			jo := journaltest.Options(vfs.NewMem())
			jo.Now, jo.Rand = o.Now, o.Rand
			if o.Journal != nil {
				o.Journal(&jo)
			}
			return journaltest.NewHost(jo, o.Watch(w))
		},
	}
	version := new(atomic.Uint32)
	if o.ClusterVersion != 0 {
		version.Store(o.ClusterVersion)
		options.Actors.ClusterVersion = version.Load
	}
	if o.Lists {
		options.Indexes = &core.Indexes{Dir: "index", FS: vfs.NewMem()}
	}
	c, err := core.New(options)
	if err != nil {
		return nil, err
	}
	n := &Node{Node: c.Actors, Texts: c.Search, Feed: c.Feed, Eraser: c.Eraser}
	n.version = version
	n.stop = sync.OnceFunc(func() {
		ctx, cancel := context.WithTimeout(context.Background(), 3*time.Second)
		defer cancel()
		_ = c.Shutdown(ctx) // a test may leave commands unanswered
	})
	return n, c.Start()
}

// Upgrade raises Options.ClusterVersion to that of this build.
func (n *Node) Upgrade() { n.version.Store(entity.Version) }

// Stop ends the node. Gateways that use it are closed before.
func (n *Node) Stop() { n.stop() }
