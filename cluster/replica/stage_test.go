package replica

import (
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/id"
)

// Steps of a stage never overlap, and each signal is followed by a step.
func TestStageMissesNoSignal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var sent, running atomic.Int64
		var seen int64
		s := &stage{queue: make(chan *stage, 1), step: func() {
			if running.Add(1) > 1 {
				t.Error("two steps at the same time")
			}
			seen = sent.Load()
			running.Add(-1)
		}}
		defer close(s.queue)
		for range 3 {
			go func() {
				for next := range s.queue {
					for next != nil {
						next = next.run()
					}
				}
			}()
		}
		for range 200 {
			var senders sync.WaitGroup
			for range 4 {
				senders.Go(func() {
					for range 50 {
						sent.Add(1)
						s.signal()
					}
				})
			}
			senders.Wait()
			synctest.Wait()
			if seen != sent.Load() {
				t.Fatalf("the last step saw %d of %d signals", seen, sent.Load())
			}
		}
	})
}

// steppedHost is a single node without goroutines, whose stages the test runs.
type steppedHost struct {
	*Host
	version uint64
}

func newSteppedHost(t *testing.T) *steppedHost {
	h := &steppedHost{Host: must(New(Options{Store: must(journal.OpenStore(journaltest.Options(vfs.NewMem()))), Now: time.Now, Workers: 1}))}
	t.Cleanup(func() { check(h.Close()) })
	check(h.boot())
	h.runAll()
	return h
}

// runAll runs stages until all are idle. It returns how often a goroutine would have been woken, and the number of steps.
func (h *steppedHost) runAll() (wakes, steps int) {
	for ; len(h.runnable) > 0; wakes++ {
		for s := <-h.runnable; s != nil; s = s.run() {
			steps++
		}
	}
	return wakes, steps
}

// propose proposes the next event of an entity in shard 1.
func (h *steppedHost) propose(done func(journal.Result)) {
	h.version++
	check(h.Propose(journal.Proposal{Done: done, Batch: &journal.Batch{Shard: 1, Entity: id.Ref{Kind: id.Conversation, ID: id.ID{1}},
		Epoch: h.Term(1), Version: h.version - 1, Events: []journal.Event{{Seq: h.version, Data: []byte("event")}}}}))
}

// One goroutine takes a proposal through worker, writer, worker and applier.
func TestProposalWakesOneGoroutine(t *testing.T) {
	h := newSteppedHost(t)
	var got journal.Outcome
	h.propose(func(r journal.Result) { got = r.Outcome })
	if wakes, steps := h.runAll(); got != journal.Applied || wakes != 1 || steps != 4 {
		t.Errorf("outcome %v after %d wake-ups and %d steps, want 1 and 4", got, wakes, steps)
	}
}

func TestConfirmTermDoesNotWaitForTheApplier(t *testing.T) {
	h := newSteppedHost(t)
	h.propose(nil)
	applier := (<-h.runnable).run().run().run()
	var read, confirmed bool
	h.ReadIndex(1, h.Term(1), func(err error) { read = err == nil })
	h.ConfirmTerm(1, h.Term(1), func(err error) { confirmed = err == nil })
	if h.runAll(); read || !confirmed {
		t.Errorf("while the applier stalls: read %v, confirmed %v", read, confirmed)
	}
	h.runnable <- applier
	if h.runAll(); !read {
		t.Error("the read is not answered")
	}
}

// A read that waits for the applier needs no tick, whether the result arrives before or after the read begins to wait.
func TestReadIsAnsweredWhenItsEntryIsApplied(t *testing.T) {
	for _, resultFirst := range []bool{false, true} {
		h := newSteppedHost(t)
		h.propose(nil)
		applier := (<-h.runnable).run().run().run()
		answered := false
		if resultFirst {
			h.worker(1).mailbox.put(event{kind: request, do: func(*worker, *group) { h.appliers[0].run() }})
		}
		h.ReadIndex(1, h.Term(1), func(err error) { answered = err == nil })
		h.runAll()
		if answered != resultFirst {
			t.Errorf("result first: %v, but answered before the applier's stage has run: %v", resultFirst, answered)
		}
		h.runnable <- applier
		if h.runAll(); !answered {
			t.Errorf("result first: %v: the read is not answered", resultFirst)
		}
	}
}

// Most of these allocations are raft's, for each round of a group.
func TestAllocationsOfProposal(t *testing.T) {
	h := newSteppedHost(t)
	got := testing.AllocsPerRun(200, func() {
		h.propose(nil)
		h.runAll()
	})
	if got > 85 {
		t.Errorf("%v allocations for a proposal in a round of its own", got)
	}
}
