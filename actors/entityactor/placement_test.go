package entityactor

import (
	"math/rand/v2"
	"testing"
	"time"

	"pgregory.net/rapid"

	"parley/engine/id"
)

// placeAll starts conversations at the given gateways of a cluster whose nodes lead the shards in turn. It returns the
// share of the fullest shard, as a multiple of the mean, and that of the conversations that their gateway leads.
func placeAll(chance *rand.Rand, nodes int, shards uint16, gateways []int) (fullest, local float64) {
	const count = 20_000
	leader := func(shard uint16) int { return int(shard) % nodes }
	placements, sizes := make([]placement, nodes), make([]float64, shards)
	for range count {
		gateway, ofContact := gateways[chance.IntN(len(gateways))], uint16(1+chance.IntN(int(shards-1)))
		near := func(shard uint16) bool { return leader(shard) == gateway }
		shard := placements[leader(ofContact)].choose(shards, ofContact, near)
		sizes[shard] += float64(shards-1) / count
		fullest = max(fullest, sizes[shard])
		if near(shard) {
			local += 1.0 / count
		}
	}
	return fullest, local
}

func TestConversationsBeginAtTheirGateway(t *testing.T) {
	const leadsNothing = 99
	for _, c := range []struct {
		name     string
		nodes    int
		shards   uint16
		gateways []int
		want     float64 // the least share that is local
	}{
		{"one node", 1, 10, []int{0}, 0.999},
		{"three nodes", 3, 10, []int{0, 1, 2}, 0.98},
		{"six nodes, which lead one shard or two", 6, 10, []int{0, 1, 2, 3, 4, 5}, 0.88},
		{"a cluster of 0.2.0", 3, 128, []int{0, 1, 2}, 0.95},
		{"all clients at one gateway", 3, 10, []int{1}, 0.4},
		{"a gateway that leads nothing", 3, 10, []int{leadsNothing}, 0},
		{"one shard", 3, 2, []int{0, 1, 2}, 0.3},
	} {
		t.Run(c.name, func(t *testing.T) {
			fullest, local := placeAll(rand.New(rand.NewPCG(1, 2)), c.nodes, c.shards, c.gateways)
			if fullest > 1.3 || local < c.want {
				t.Errorf("the fullest shard has %.2f of the mean, and %.3f are local", fullest, local)
			}
		})
	}
}

func TestAPlacedIDKeepsItsForm(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		shards := rapid.Uint16Range(id.MinShards, id.MaxShards).Draw(t, "shards")
		shard := rapid.Uint16Range(1, shards-1).Draw(t, "shard")
		drawn := id.V7(time.UnixMilli(1e12), [10]byte(rapid.SliceOfN(rapid.Byte(), 10, 10).Draw(t, "random")))
		placed := inShard(drawn, shard, shards)
		if id.ShardOf(id.Conversation, placed, shards) != shard || [12]byte(placed[:]) != [12]byte(drawn[:]) {
			t.Errorf("%v has become %v", drawn, placed)
		}
	})
}
