package calls_test

import (
	"fmt"
	"testing"
	"time"

	"parley/actors/internal/threenodes"
)

// Conversations start one after the other in different shards, before and after a restart of all nodes.
func TestNumbersRiseWithTime(t *testing.T) {
	for _, nodes := range []int{1, 3} {
		t.Run(fmt.Sprint(nodes, " nodes"), func(t *testing.T) {
			threenodes.Run(t, threenodes.Options{Nodes: nodes, Seed: 5}, func(c *threenodes.Cluster) {
				c.Nodes[0].Seed(1)
				var last uint64
				for i := range 240 {
					if i == 200 {
						for _, n := range c.Nodes {
							n.Kill()
						}
						for _, n := range c.Nodes {
							n.Start()
						}
						c.Settle()
					}
					time.Sleep(time.Second) // followers learn of a commit a moment after the leader
					n := c.Nodes[i%nodes]
					number := n.Conversation(n.Starts(i)).Number
					// After a restart, a node knows only what the shards that it leads have reserved.
					if settling := nodes > 1 && i >= 200 && i < 210; number <= last && !settling {
						t.Fatalf("conversation %d has the number %d after %d", i, number, last)
					}
					last = number
				}
			})
		})
	}
}
