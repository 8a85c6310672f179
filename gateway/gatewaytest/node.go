// Package gatewaytest runs a small contact centre in memory for the tests of the gateway's packages: a node with the entities
// of the engine, on a log in memory. It works inside a synctest bubble and outside of one.
package gatewaytest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/actors"
	"parley/actors/actornode"
	"parley/actors/entityactor"
	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/centre"
	"parley/engine/entities"
	"parley/engine/id"
	"parley/index/audit"
	"parley/index/list"
	"parley/index/report"
	"parley/index/search"
	"parley/internal/randtest"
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
}

// Node is a node that leads every shard. It implements backend.Backend, with the faults of Backend.
type Node struct {
	Backend
	t        testing.TB
	Texts    *search.Index // nil without lists
	close    func()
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

func start(o Options) (*Node, error) {
	options := actornode.Options{Now: o.Now, Rand: o.Rand, Types: entities.Types(), Handlers: o.Handlers}
	var lists *list.Index
	var figures *report.Index
	var texts *search.Index
	var log *audit.Index
	var f *feed.Feed
	var node *actornode.Node
	var host *journaltest.Host
	if o.Lists {
		var err error
		if lists, err = list.Open(list.Options{Dir: "lists", FS: vfs.NewMem(), Now: o.Now,
			Config:  func() *centre.Config { return node.Config() },
			CatchUp: func(ctx context.Context) []uint16 { return f.CatchUp(ctx, list.Name) }}); err != nil {
			return nil, err
		}
		if figures, err = report.Open(report.Options{Dir: "reports", FS: vfs.NewMem(),
			Config:  func() *centre.Config { return node.Config() },
			CatchUp: func(ctx context.Context) []uint16 { return f.CatchUp(ctx, report.Name) }}); err != nil {
			return nil, err
		}
		if texts, err = search.Open(search.Options{Now: o.Now, Config: func() *centre.Config { return node.Config() },
			Events: func(shard uint16, e id.Ref, fromSeq uint64, limit int) ([]journal.Event, error) {
				return host.Events(shard, e, fromSeq, limit)
			}, Restart: func() { f.Restart(search.Name) }}); err != nil {
			return nil, errors.Join(err, lists.Close(), figures.Close())
		}
		if log, err = audit.Open(audit.Options{Dir: "audit", FS: vfs.NewMem(),
			CatchUp: func(ctx context.Context) []uint16 { return f.CatchUp(ctx, audit.Name) }}); err != nil {
			return nil, errors.Join(err, lists.Close())
		}
		options.Conversations, options.Reports, options.Texts, options.AuditLog = lists, figures, texts, log
	}
	node, err := actornode.New(options)
	if err != nil {
		return nil, err
	}
	jo := journaltest.Options(vfs.NewMem())
	jo.Now, jo.Rand = o.Now, o.Rand
	if o.Journal != nil {
		o.Journal(&jo)
	}
	host, err = journaltest.NewHost(jo, o.Watch(node.Watcher()))
	if err != nil {
		return nil, err
	}
	node.Start(host)
	n := &Node{Backend: Backend{Node: node}, Texts: texts}
	if !o.Lists {
		n.close = sync.OnceFunc(func() {
			node.Stop()
			_ = host.Close()
		})
		return n, host.Start()
	}
	f, err = feed.New(feed.Options{Log: host, HeadSeq: entityactor.HeadSeq, Now: o.Now})
	if err != nil {
		return nil, err
	}
	if err := errors.Join(f.AddIndex(lists), f.AddIndex(figures), f.AddIndex(texts), f.AddIndex(log), host.Start()); err != nil {
		return nil, err
	}
	f.Start()
	n.close = sync.OnceFunc(func() {
		f.Close()
		node.Stop()
		_ = errors.Join(lists.Close(), figures.Close(), texts.Close(), log.Close(), host.Close())
	})
	return n, nil
}

// Stop ends the node. Gateways that use it are closed before.
func (n *Node) Stop() {
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Second)
	defer cancel()
	_ = n.Drain(ctx)
	n.close()
}
