package rebalancer_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
)

// A node that no longer leads shard 0 refuses to record a replacement.
func TestReplacedIsWrittenOrRefused(t *testing.T) {
	inBubble(t, func(w *world) {
		a, b, c := w.addNewest("a", 1), w.addNewest("b", 1), w.addNewest("c", 1)
		w.until("on three nodes", time.Minute, func() bool { return w.settled(a, b, c) })
		leader := a
		for _, n := range []*node{b, c} {
			if n.host.Term(0) != 0 {
				leader = n
			}
		}
		gone := id.ID{1, 2, 3}
		say := func(write bool) error {
			body, err := json.Marshal(map[string]any{"ID": gone, "Name": "x", "Write": write})
			if err != nil {
				t.Fatal(err)
			}
			for _, n := range []*node{a, b, c} {
				if n != leader {
					_, err = leader.asks.Ask(context.Background(), n.id, "steward-replaced", body)
				}
			}
			return err
		}
		if err := say(false); err != nil {
			t.Errorf("told: %v", err)
		}
		if err := say(true); err == nil || !strings.Contains(err.Error(), "does not lead shard 0") {
			t.Errorf("asked to write: %v", err)
		}
	})
}
