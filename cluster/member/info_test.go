package member

import (
	"strings"
	"testing"
	"time"

	"parley/engine/id"
)

// A node that may start can report everything later. memberlist panics if a description is too long.
func TestTheDescriptionFitsLater(t *testing.T) {
	longest := 0
	for n := range maxMeta {
		self := Info{ID: id.ID{1}, Name: "a", Run: 1 << 63, Newest: 5, Zone: strings.Repeat("z", 63), Link: "10.0.0.1:7947", Client: strings.Repeat("x", n)}
		o := Options{Self: self, Cluster: id.ID{1}, Key: make([]byte, KeyLength), Now: time.Now}
		if o.Validate() != nil {
			break
		}
		self.Birth, self.Version, self.Skewed, self.Health = 1<<64-1, 5, true, Health{CPUStarved, true}
		self.Unindexed = AllShards()
		b, err := self.encode()
		if err != nil {
			t.Fatal(err)
		}
		if got, err := decode("a", b); err != nil || got.Zone != self.Zone {
			t.Fatalf("zone %q, %v", got.Zone, err)
		}
		longest = n
	}
	if longest < 120 {
		t.Errorf("the URL of the gateway may have only %d bytes", longest)
	}
}

func TestUnindexedShardsAreReported(t *testing.T) {
	var one ShardSet
	one.Add(9)
	for _, set := range []ShardSet{{}, one, AllShards()} {
		b, err := Info{ID: id.ID{1}, Unindexed: set}.encode()
		if err != nil {
			t.Fatal(err)
		}
		if got, err := decode("a", b); err != nil || got.Unindexed != set {
			t.Errorf("%x is read as %x, %v", set, got.Unindexed, err)
		}
	}
}
