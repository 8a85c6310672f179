package placement_test

import (
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"parley/cluster/placement"
	"parley/engine/id"
)

// nodes draws n members that may lead shards.
func nodes(t *rapid.T, least, most int) []placement.Node {
	n := rapid.IntRange(least, most).Draw(t, "nodes")
	dice := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 1))
	all := make([]placement.Node, n)
	for i := range all {
		for b := range all[i].ID {
			all[i].ID[b] = byte(dice.Uint32())
		}
		all[i].Leads = true
	}
	return all
}

// count draws a number of shards, most often one of the two that most clusters have.
func count(t *rapid.T) uint16 {
	return rapid.OneOf(rapid.Just[uint16](id.DefaultShards), rapid.Just[uint16](id.MaxShards), rapid.Uint16Range(id.MinShards, id.MaxShards)).Draw(t, "shards")
}

func load(p *placement.Plan) (holds, leads map[id.ID]int) {
	holds, leads = map[id.ID]int{}, map[id.ID]int{}
	for shard := uint16(0); shard < id.MaxShards && p.Holders(shard) != nil; shard++ {
		for _, n := range p.Holders(shard) {
			holds[n]++
		}
		leads[p.Leader(shard)]++
	}
	return holds, leads
}

// moved counts the replicas of the second plan that are not in the first.
func moved(from, to *placement.Plan) int {
	n := 0
	for shard := range uint16(id.MaxShards) {
		for _, node := range to.Holders(shard) {
			if !slices.Contains(from.Holders(shard), node) {
				n++
			}
		}
	}
	return n
}

func TestBalance(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		shards, all := count(t), nodes(t, 1, 32)
		p := placement.Make(shards, all)
		copies := min(placement.Copies, len(all))
		for shard := range shards {
			h := slices.Clone(p.Holders(shard))
			slices.SortFunc(h, func(a, b id.ID) int { return slices.Compare(a[:], b[:]) })
			if len(slices.Compact(h)) != copies || !slices.Contains(h, p.Leader(shard)) {
				t.Fatalf("shard %d is on %v, led by %v", shard, h, p.Leader(shard))
			}
		}
		holds, leads := load(&p)
		for _, n := range all {
			if most := placement.Cap(shards, len(all), copies); holds[n.ID] > most {
				t.Errorf("%v holds %d, at most %d", n.ID, holds[n.ID], most)
			}
			if most := placement.Cap(shards, len(all), 1); leads[n.ID] > most {
				t.Errorf("%v leads %d, at most %d", n.ID, leads[n.ID], most)
			}
		}
	})
}

// With few shards, the nodes' shares of the shards of entities differ by at most one. So each of nine nodes leads exactly one of
// the default number.
func TestFewShardsAreSpreadEvenly(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		shards, all := rapid.SampledFrom([]uint16{id.DefaultShards, 19}).Draw(t, "shards"), nodes(t, 1, 32)
		p := placement.Make(shards, all)
		holds, leads := load(&p)
		for _, n := range p.Holders(0) {
			holds[n]--
		}
		leads[p.Leader(0)]--
		even := func(what string, got map[id.ID]int, total int) {
			for _, n := range all {
				if got[n.ID] < total/len(all) || got[n.ID] > (total+len(all)-1)/len(all) {
					t.Errorf("one of %d nodes %s %d of %d", len(all), what, got[n.ID], total)
				}
			}
		}
		even("holds", holds, int(shards-1)*min(placement.Copies, len(all)))
		even("leads", leads, int(shards-1))
	})
}

// Nodes of the previous release compute this plan too. With another one, leaders would move shards back and forth.
func TestThePlanForTheMostShardsIsFrozen(t *testing.T) {
	sum := sha256.New()
	var all []placement.Node
	for n := range byte(12) {
		all = append(all, placement.Node{ID: node(n + 1), Leads: n != 3})
		p := placement.Make(id.MaxShards, all)
		for shard := range uint16(id.MaxShards) {
			fmt.Fprintln(sum, p.Holders(shard), p.Leader(shard))
		}
	}
	if got := fmt.Sprintf("%x", sum.Sum(nil)[:8]); got != "9b0cefa7e8115328" {
		t.Errorf("the plans have the checksum %s", got)
	}
}

// All nodes compute the same plan, in whatever order they know the members, and at any time.
func TestSamePlanEverywhere(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		shards, all := count(t), nodes(t, 1, 12)
		other := append(slices.Clone(all), all[0])
		rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "order"), 1)).Shuffle(len(other), func(i, j int) { other[i], other[j] = other[j], other[i] })
		a, b := placement.Make(shards, all), placement.Make(shards, other)
		for shard := range uint16(id.MaxShards) {
			if !slices.Equal(a.Holders(shard), b.Holders(shard)) || a.Leader(shard) != b.Leader(shard) {
				t.Fatalf("shard %d: %v and %v", shard, a.Holders(shard), b.Holders(shard))
			}
		}
	})
}

// When a node joins or is lost, at most 1.5 times the necessary replicas move, which are those of this node.
func TestFewMoves(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		all := nodes(t, 4, 16)
		big, small := placement.Make(id.MaxShards, all), placement.Make(id.MaxShards, all[1:])
		if copies := min(placement.Copies, len(all)-1); copies < placement.Copies {
			return
		}
		share := id.MaxShards * placement.Copies / len(all)
		holds, _ := load(&big)
		if n, most := moved(&small, &big), max(share, holds[all[0].ID])*3/2; n > most {
			t.Errorf("a join to %d nodes moves %d, at most %d", len(all)-1, n, most)
		}
		if n, most := moved(&big, &small), max(share, holds[all[0].ID])*3/2; n > most {
			t.Errorf("a loss from %d nodes moves %d, at most %d", len(all), n, most)
		}
	})
}

// A node that is being drained keeps its replicas and leads no shard as long as another node can.
func TestDrainedLeadsNothing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		shards, all := count(t), nodes(t, 2, 9)
		before := placement.Make(shards, all)
		all[0].Leads = false
		after := placement.Make(shards, all)
		for shard := range uint16(id.MaxShards) {
			if !slices.Equal(before.Holders(shard), after.Holders(shard)) {
				t.Fatalf("shard %d moved from %v to %v", shard, before.Holders(shard), after.Holders(shard))
			}
		}
		if _, leads := load(&after); leads[all[0].ID] > 0 {
			t.Errorf("leads %d", leads[all[0].ID])
		}
		for i := range all {
			all[i].Leads = false
		}
		last := placement.Make(shards, all)
		if _, leads := load(&last); leads[id.ID{}] > 0 {
			t.Error("with all of them drained nobody leads")
		}
	})
}
