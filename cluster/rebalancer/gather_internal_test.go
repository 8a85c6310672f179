package rebalancer

import (
	"testing"

	"parley/engine/id"
)

// A shard whose leadership moves between two reports still has a leader, and is counted once if both nodes report it.
func TestFill(t *testing.T) {
	a, b, c := id.ID{15: 1}, id.ID{15: 2}, id.ID{15: 3}
	first := []Report{{Node: a, Shards: []LedShard{{Shard: 0, Term: 6}}}, {Node: b}}
	later := []Report{{Node: a}, {Node: b, Shards: []LedShard{{Shard: 0, Term: 7}, {Shard: 1, Term: 7}}}, {Node: c, Shards: []LedShard{{Shard: 2, Term: 6}}}}
	all := leaders(fill(first, later))
	if len(all) != 3 || all[0].by != a || all[1].by != b || all[2].by != c {
		t.Errorf("got %+v", all)
	}
}
