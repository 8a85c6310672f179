package entityactor

import (
	"testing"

	"pgregory.net/rapid"

	"parley/engine/event"
	"parley/engine/id"
)

func TestSourceFilterMissesNothing(t *testing.T) {
	const limit = 8
	sources := rapid.Custom(func(t *rapid.T) event.Source {
		kind := rapid.SampledFrom([]id.Kind{id.Conversation, id.Agent}).Draw(t, "kind")
		return event.Source{Ref: id.Ref{Kind: kind, ID: id.ID{rapid.ByteMax(30).Draw(t, "id")}}, Seq: rapid.Uint64Range(1, 4).Draw(t, "seq")}
	})
	rapid.Check(t, func(t *rapid.T) {
		var f sourceFilter
		all := rapid.SliceOfN(sources, 20, 60).Draw(t, "effects")
		for n, s := range all {
			if f.add(s, limit); len(f.highest) >= limit {
				t.Fatalf("%d sources", len(f.highest))
			}
			for _, s := range all[:n+1] {
				if !f.mayContain(s) {
					t.Fatalf("%v is missing", s)
				}
			}
		}
	})
}
