package placement_test

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"parley/cluster/placement"
	"parley/engine/id"
)

// zoned draws nodes in up to five zones of any size, and some without one.
func zoned(t *rapid.T, least, most int) []placement.Node {
	all := nodes(t, least, most)
	names := []string{"a", "b", "c", "", "d", "e"}[:rapid.IntRange(1, 6).Draw(t, "zones")]
	for i := range all {
		all[i].Zone = rapid.SampledFrom(names).Draw(t, "zone")
	}
	return all
}

// inZones returns nodes in zones of these sizes.
func inZones(sizes ...int) (all []placement.Node) {
	for zone, size := range sizes {
		for range size {
			all = append(all, placement.Node{ID: node(byte(len(all) + 1)), Zone: fmt.Sprint(zone), Leads: true})
		}
	}
	return all
}

// zonesOf counts the zones of some nodes. A node without a zone is alone in one.
func zonesOf(all []placement.Node, some ...id.ID) int {
	seen := map[string]bool{}
	for _, n := range all {
		if slices.Contains(some, n.ID) {
			seen[map[bool]string{true: n.ID.String(), false: n.Zone}[n.Zone == ""]] = true
		}
	}
	return len(seen)
}

// widest is the slow model: it tries all sets of three nodes, and returns those that are in the most zones.
func widest(all []placement.Node) (sets [][]id.ID) {
	most := 0
	for a := range all {
		for b := range a {
			for c := range b {
				set := []id.ID{all[a].ID, all[b].ID, all[c].ID}
				if n := zonesOf(all, set...); n > most {
					most, sets = n, [][]id.ID{set}
				} else if n == most {
					sets = append(sets, set)
				}
			}
		}
	}
	return sets
}

func TestReplicasAreInAsManyZonesAsPossible(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		shards, all := count(t), zoned(t, 3, 12)
		p, best := placement.Make(shards, all), widest(all)
		other := placement.Make(shards, rapid.Permutation(all).Draw(t, "order"))
		for shard := range shards {
			h := p.Holders(shard)
			isIt := func(set []id.ID) bool {
				return !slices.ContainsFunc(set, func(n id.ID) bool { return !slices.Contains(h, n) })
			}
			if len(h) != placement.Copies || !slices.ContainsFunc(best, isIt) || !slices.Contains(h, p.Leader(shard)) {
				t.Fatalf("shard %d is on %v in %d zones, led by %v", shard, h, zonesOf(all, h...), p.Leader(shard))
			}
			if !slices.Equal(h, other.Holders(shard)) || p.Leader(shard) != other.Leader(shard) {
				t.Fatalf("shard %d depends on the order of the nodes", shard)
			}
		}
	})
}

// No replica can move to a node that holds two shards less, unless its shard would be in fewer zones then.
func TestZonesAreFilledEvenly(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		shards, all := rapid.Uint16Range(id.MinShards, 40).Draw(t, "shards"), zoned(t, 3, 12)
		p := placement.Make(shards, all)
		holds, _ := load(&p)
		for _, n := range p.Holders(0) {
			holds[n]--
		}
		for shard := uint16(1); shard < shards; shard++ {
			h := p.Holders(shard)
			for i, from := range h {
				for _, to := range all {
					then := slices.Replace(slices.Clone(h), i, i+1, to.ID)
					if !slices.Contains(h, to.ID) && holds[from] > holds[to.ID]+1 && zonesOf(all, then...) >= zonesOf(all, h...) {
						t.Fatalf("shard %d is on a node with %d shards, and could be on one with %d", shard, holds[from], holds[to.ID])
					}
				}
			}
		}
	})
}

func TestSharesOfZones(t *testing.T) {
	for _, tt := range []struct {
		name        string
		shards      uint16
		sizes, most []int // by zone: its nodes, and the most shards that one of them holds, with shard 0
		leads       int   // the most shards that a node leads
	}{
		{"even", 13, []int{2, 2, 2}, []int{7, 7, 7}, 3},
		{"uneven", 13, []int{4, 1, 1}, []int{4, 13, 13}, 3},
		{"two zones", 13, []int{3, 3}, []int{7, 7}, 3},
		{"two uneven zones", 13, []int{4, 1}, []int{7, 13}, 4},
		{"four zones", 13, []int{3, 1, 1, 1}, []int{5, 9, 9, 9}, 3},
		{"even, with the most shards", 128, []int{2, 2, 2}, []int{71, 71, 71}, 24},
		{"uneven, with the most shards", 128, []int{4, 1, 1}, []int{36, 128, 128}, 24},
	} {
		t.Run(tt.name, func(t *testing.T) {
			all := inZones(tt.sizes...)
			p := placement.Make(tt.shards, all)
			holds, leads := load(&p)
			for _, n := range all {
				if most := tt.most[n.Zone[0]-'0']; holds[n.ID] > most {
					t.Errorf("a node of zone %s holds %d, at most %d", n.Zone, holds[n.ID], most)
				}
			}
			if got := slices.Max(slices.Collect(maps.Values(leads))); got > tt.leads {
				t.Errorf("a node leads %d, at most %d", got, tt.leads)
			}
		})
	}
}

// Zones that every plan respects change nothing: one for all nodes, or one for each.
func TestZonesThatLimitNothing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		shards, all, own := count(t), nodes(t, 1, 12), rapid.Bool().Draw(t, "own")
		before := placement.Make(shards, all)
		for i := range all {
			if all[i].Zone = "a"; own {
				all[i].Zone = fmt.Sprint(i)
			}
		}
		if after := placement.Make(shards, all); moved(&before, &after) > 0 {
			t.Errorf("%d replicas move", moved(&before, &after))
		}
	})
}

// The checksum is that of release 0.3.0, whose nodes plan beside newer ones during an upgrade.
func TestThePlanWithoutZonesIsFrozen(t *testing.T) {
	sum := sha256.New()
	var all []placement.Node
	for n := range byte(20) {
		all = append(all, placement.Node{ID: node(n + 1), Leads: n%5 != 3})
		for shards := uint16(id.MinShards); shards <= id.MaxShards; shards += 1 + shards/20*8 {
			p := placement.Make(shards, all)
			for shard := range shards {
				fmt.Fprintln(sum, p.Holders(shard), p.Leader(shard))
			}
		}
	}
	if got := fmt.Sprintf("%x", sum.Sum(nil)[:8]); got != "e7dfdf11db58ef9b" {
		t.Errorf("the plans have the checksum %s", got)
	}
}

// A node that joins one of three zones causes at most twice the necessary moves, which are those of its own replicas.
func TestFewMovesInZones(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		all := nodes(t, 4, 12)
		for i := range all {
			all[i].Zone = fmt.Sprint(i % 3)
		}
		big, small := placement.Make(id.MaxShards, all), placement.Make(id.MaxShards, all[1:])
		if holds, _ := load(&big); moved(&small, &big) > 2*holds[all[0].ID] {
			t.Errorf("a node that gets %d replicas moves %d", holds[all[0].ID], moved(&small, &big))
		}
	})
}
