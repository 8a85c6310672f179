package entityactor

import (
	"testing"
	"time"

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

func TestKeyringDropsOldKeys(t *testing.T) {
	var ring keyring
	for n := range byte(5) {
		ring.put(&decidedCommand{key: keyRef{key: id.ID{n}}, at: time.Unix(int64(n), 0)})
	}
	n := ring.dropBefore(id.ID{}, time.Unix(3, 0))
	if n != 3 || ring.get(keyRef{key: id.ID{2}}) != nil || ring.get(keyRef{key: id.ID{3}}) == nil {
		t.Errorf("%d were dropped, and %v are left", n, ring[id.ID{}].all)
	}
}
