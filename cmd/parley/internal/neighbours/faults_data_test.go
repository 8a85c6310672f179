//go:build linux

package neighbours_test

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"parley/client"
	"parley/cluster/journal"
	config "parley/engine/centre"
	"parley/engine/entities"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/gateway/protocol"
	parley "parley/node"
	"parley/node/admin"
)

func unchanged(*parley.Options) {}

// onApply calls change for each event that a node writes to its replicas.
func onApply(change func(event []byte) []byte) func(*parley.Options) {
	return func(o *parley.Options) {
		o.Journal = func(j *journal.Options) {
			j.Faults.Bend = func(_ uint16, _ uint64, event []byte) []byte { return change(event) }
		}
	}
}

// corruptReplica changes a text in one of two replicas, and begins the daily comparison.
func corruptReplica(i *incident) {
	nodes := []*parley.Node{
		i.embed(unchanged),
		i.embed(onApply(func(event []byte) []byte { return bytes.ReplaceAll(event, []byte("Hello"), []byte("Hallo")) })),
	}
	i.open()
	i.settle()
	i.cause(func() {
		_, err := i.startConversation()
		must(i.t, err)
		for _, n := range nodes {
			for shard := range n.Replicas().Shards() {
				term := n.Replicas().Term(shard)
				if term != 0 {
					must(i.t, n.Replicas().Propose(journal.Proposal{Batch: journal.ScrubBatch(shard, term, time.Now())}))
				}
			}
		}
	})
}

// stall returns a function that blocks from the call of begin until the test ends.
func (c *centre) stall() (wait, begin func()) {
	var begun atomic.Bool
	wait = func() {
		if begun.Load() {
			<-c.t.Context().Done()
		}
	}
	return wait, func() { begun.Store(true) }
}

// startConversations starts some conversations at once. It ignores those that are told to wait.
func (c *centre) startConversations() {
	var running sync.WaitGroup
	for range 50 {
		running.Go(func() { _, _ = c.startConversation() })
	}
	running.Wait()
}

// stallReplica lets a node that leads nothing store its log, but not apply it.
func stallReplica(i *incident) {
	wait, begin := i.stall()
	i.embed(unchanged)
	i.embed(unchanged)
	c := i.embed(onApply(func(event []byte) []byte {
		wait()
		return event
	}))
	i.open()
	i.settle()
	drain := admin.DrainRequest{Node: "c"}
	must(i.t, admin.Client{Addr: i.members[0].OpsURL}.Call(i.t.Context(), http.MethodPost, "/cluster/drain", drain, nil))
	i.until(func() error {
		if led := c.Replicas().Stats().Led; led > 0 {
			return fmt.Errorf("c leads %d shards", led)
		}
		return nil
	})
	i.cause(func() {
		begin()
		i.untilFound("parley_replica_lag_entries > 10000", i.startConversations)
	})
}

// stallIndexes blocks the writes to the files of the indexes.
func stallIndexes(i *incident) {
	wait, begin := i.stall()
	i.embed(func(o *parley.Options) {
		o.FS = errorfs.Wrap(vfs.Default, errorfs.InjectorFunc(func(op errorfs.Op) error {
			if op.Kind == errorfs.OpFileWrite && strings.Contains(op.Path, "/"+journal.IndexName+"/") {
				wait()
			}
			return nil
		}))
	})
	i.open()
	i.cause(func() {
		begin()
		i.untilFound("parley_feed_lag_entries > 10000", i.startConversations)
	})
}

// embedWithBug starts a node in which the rules of one kind of entity panic, from the call of begin on.
func (c *centre) embedWithBug(kind id.Kind) (begin func()) {
	var failing atomic.Bool
	c.embed(func(o *parley.Options) {
		o.Types = entities.Types()
		at := slices.IndexFunc(o.Types, func(t entity.Type) bool { return t.Kind == kind })
		working := o.Types[at]
		o.Types[at].New = func() entity.Machine { return panicking{working.New(), &failing} }
		o.Types[at].View = func(m entity.Machine, self id.ID, c *config.Config) event.Message {
			return working.View(m.(panicking).Machine, self, c)
		}
	})
	c.open()
	return func() { failing.Store(true) }
}

// panicking is an entity whose rules panic while failing is set.
type panicking struct {
	entity.Machine
	failing *atomic.Bool
}

func (p panicking) Decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	if p.failing.Load() {
		panic("a bug in the rules")
	}
	return p.Machine.Decide(in, env)
}

// breakContact has a customer try again and again.
func breakContact(i *incident) {
	begin := i.embedWithBug(id.Contact)
	visitor := client.Visitor(i.inbox, client.NewSecret())
	i.cause(func() {
		begin()
		i.every(2*time.Second, func() {
			_ = client.REST(i.t.Context(), i.members[0].URL, visitor, "start", protocol.Start{Text: "Hello"}, new(any))
		})
	})
}

// failStarts has each customer try once, so that nothing gets into quarantine.
func failStarts(i *incident) {
	begin := i.embedWithBug(id.Contact)
	i.cause(func() {
		begin()
		i.customersWrite(250 * time.Millisecond)
	})
}

// parkEffect waits for the minute in which a message to a failing queue is repeated.
func parkEffect(i *incident) {
	begin := i.embedWithBug(id.Queue)
	i.cause(func() {
		begin()
		_, _ = i.startConversation() // it may wait for the queue in vain
		i.untilFound("parley_effects_parked > 0", func() {})
	})
}
