package hub

import (
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/service/backend"
)

// silent is a backend whose queues have no leader.
type silent struct {
	backend.Backend
	config *centre.Config
}

func (s silent) Config() *centre.Config             { return s.config }
func (silent) Subscribe(id.Ref, actors.Sink) func() { return func() {} }

// Thousands of customers may connect while the queues of their inbox have no leader. Only the first ones wait for it, and once for all queues.
func TestQueuesThatDoNotAnswerDelayOnlyTheFirstCustomers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		inbox, sales, support := id.ID{1}, id.ID{2}, id.ID{3}
		h := New(Options{Now: time.Now, Workers: 1, Backend: silent{config: &centre.Config{
			Inboxes: map[id.ID]*centre.Inbox{inbox: {Queue: sales.Bytes(), Topics: []*centre.Topic{{Name: "Returns", Queue: support.Bytes()}}}},
			Queues:  map[id.ID]*centre.Queue{sales: {}, support: {}},
		}}})
		defer h.Close()
		for _, want := range []time.Duration{firstDigest, 0} {
			began := time.Now()
			if got := h.Availability(t.Context(), inbox); got.State != "wait" || time.Since(began) != want {
				t.Errorf("%s after %v, want wait after %v", got.State, time.Since(began), want)
			}
		}
	})
}
