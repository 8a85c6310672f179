package feed

import (
	"testing"

	"pgregory.net/rapid"

	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
)

func TestHeaderIsThatOfTheEvent(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		e := event.Event{
			Seq: rapid.Uint64().Draw(t, "seq"), Kind: rapid.Uint32().Draw(t, "kind"), Erased: rapid.SampledFrom([]string{"", "on request"}).Draw(t, "erased"),
			By:    event.Author{Kind: event.Actor_Kind(rapid.IntRange(0, 7).Draw(t, "by")), ID: id.ID{15: rapid.Byte().Draw(t, "id")}},
			Cause: event.Source{Ref: conv(1), Seq: rapid.Uint64().Draw(t, "cause")},
			Pub:   rapid.Uint64Range(0, 2).Draw(t, "pub"),
		}
		data, err := event.Encode(&e)
		if got, want := HeaderOf(journal.Event{Data: data}), (Header{Kind: e.Kind, By: e.By, Erased: e.Erased != "", Public: e.Pub > 0}); err != nil || got != want {
			t.Fatalf("%+v, want %+v: %v", got, want, err)
		}
		if got := HeaderOf(journal.Event{Data: data[:len(data)-1]}); got != (Header{}) {
			t.Fatalf("%+v of an event that is cut off", got)
		}
	})
}
