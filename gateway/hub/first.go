package hub

import (
	"slices"

	"parley/engine/centre"
	"parley/engine/event"
)

// sendFirstEvents does for a customer who has just started the conversation what Fill would do, without the log and a goroutine. It does
// nothing unless the backend has all public events in memory. The lock must be held, and the follow must have received nothing.
func (t *topic) sendFirstEvents(f *Follow) {
	v := t.mu.view
	if len(v.Marks.GetOf()) > 0 {
		return // translating them may need the log
	}
	events := slices.DeleteFunc(t.feed.hub.Backend.TakeFirstEvents(f.Conv), func(e event.Event) bool { return e.Pub == 0 })
	if len(events) == 0 || uint64(len(events)) != v.Pub {
		return
	}
	f.sub.Lock()
	f.Live = true
	f.sub.Unlock()
	scope := t.scope(centre.CustomerReader, v)
	for i := range events {
		e := &events[i]
		t.mu.pairs.add(e.Seq, e.Pub)
		f.sub.Event(f, e.Pub, t.encodeForCustomers(scope, e, nil))
	}
	t.sendObject(f, positions{})
}
