package hub_test

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/gateway/hub"
	"parley/service/backend"
)

// losing is a backend whose first subscription ends permanently, and whose others never open.
type losing struct {
	backend.Backend
	n atomic.Int32
}

func (l *losing) Subscribe(_ id.Ref, sink actors.Sink) func() {
	if l.n.Add(1) == 1 {
		go sink.Lost(actors.ErrStopped)
	}
	return func() {}
}

// countingSubscriber counts how often it is informed that a conversation is gone.
type countingSubscriber struct{ gone atomic.Int32 }

func (*countingSubscriber) Event(*hub.Follow, uint64, []byte) {}
func (*countingSubscriber) Push(*hub.Follow, []byte)          {}
func (*countingSubscriber) Behind(*hub.Follow)                {}
func (*countingSubscriber) Changed(*hub.Follow)               {}
func (d *countingSubscriber) Gone(*hub.Follow)                { d.gone.Add(1) }
func (*countingSubscriber) Author() event.Author              { return event.Author{} }
func (*countingSubscriber) Lock()                             {}
func (*countingSubscriber) Unlock()                           {}

// A session that follows a conversation right after its subscription ended, while others still use the old topic, receives its
// events.
func TestWhoComesAfterALossHears(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := &losing{}
		h := hub.New(hub.Options{Backend: b, Now: time.Now, Workers: 1})
		first, second := &countingSubscriber{}, &countingSubscriber{}
		f1 := h.Follow(id.ID{1}, true, hub.Cursor{}, first)
		synctest.Wait()
		if first.gone.Load() != 1 {
			t.Fatal("the loss was not told")
		}
		f2 := h.Follow(id.ID{1}, true, hub.Cursor{}, second)
		f1.Close()
		synctest.Wait()
		if b.n.Load() != 2 {
			t.Errorf("%d subscriptions, want another one", b.n.Load())
		}
		f2.Close()
		h.Close()
	})
}
