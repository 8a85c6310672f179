package calls_test

import (
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors/internal/threenodes"
	"parley/engine/id"
)

// Only the leader of a queue's shard exports the queue, also after the leadership has moved.
func TestAQueueIsExportedOnce(t *testing.T) {
	threenodes.Run(t, threenodes.Options{}, func(c *threenodes.Cluster) {
		c.Nodes[0].Seed(1)
		c.Nodes[0].Starts(1)
		for _, leader := range c.Nodes {
			c.Lead(id.ShardOf(id.Pool, threenodes.Pool, c.Shards()), leader)
			time.Sleep(time.Second)
			for _, n := range c.Nodes {
				registry := prometheus.NewRegistry()
				registry.MustRegister(n.Actors.QueueMetrics())
				got, err := registry.Gather()
				if err != nil || (len(got) > 0) != (n == leader) {
					t.Errorf("node %d exports %d metrics while node %d leads: %v", n.Index, len(got), leader.Index, err)
				}
			}
		}
	})
}
