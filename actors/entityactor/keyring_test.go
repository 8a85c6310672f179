package entityactor

import (
	"testing"

	"pgregory.net/rapid"

	"parley/engine/id"
)

// Keys arrive in any order, and some of them twice.
func TestKeyringAgainstAMap(t *testing.T) {
	const limit = 4
	rapid.Check(t, func(t *rapid.T) {
		var ring keyring
		model, order := map[keyRef]*decidedCommand{}, map[id.ID][]id.ID{}
		refs := rapid.Custom(func(t *rapid.T) keyRef {
			return keyRef{id.ID{rapid.ByteMax(1).Draw(t, "sender")}, id.ID{rapid.ByteMax(8).Draw(t, "key"), 1}}
		})
		for _, r := range rapid.SliceOfN(refs, 20, 60).Draw(t, "keys") {
			if got := ring.get(r); got != model[r] {
				t.Fatalf("%v: got %p, want %p", r, got, model[r])
			}
			if model[r] == nil {
				order[r.sender] = append(order[r.sender], r.key)
			}
			model[r] = &decidedCommand{key: r}
			ring.put(model[r])
			var want id.ID
			if keys := order[r.sender]; len(keys) > limit {
				want, order[r.sender] = keys[0], keys[1:]
				delete(model, keyRef{r.sender, want})
			}
			if got, _ := ring.takeExcess(r.sender, limit); got != want {
				t.Fatalf("%v was removed, want %v", got, want)
			}
		}
	})
}
