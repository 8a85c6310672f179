//go:build linux

package chatfaults_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"parley/internal/testlevel"
)

// People who talk through one node are spread over the nodes that join it, and no message is lost.
func TestChatsFollowNewNodes(t *testing.T) {
	testlevel.Proof(t)
	c := prepareNodes(t, 3, nil, func(int) []string { return []string{"PARLEY_PEERS_REBALANCE_CLIENTS=true"} })
	first := *c
	first.all = c.all[:1]
	c.all[0].start("--join", "")
	k := newCrowd(&first, 40, 2*time.Second)
	for _, n := range c.all[1:] {
		n.start("--join", c.all[0].at.Gossip)
	}
	var clients map[string]int
	c.until(settleWithin, "the nodes have their shares of the clients", func() bool {
		clients = k.clientsByGateway()
		counts := slices.Collect(maps.Values(clients))
		return len(counts) == 3 && 2*slices.Max(counts) <= 3*slices.Min(counts)
	}, func() string { return fmt.Sprint(clients) })
	k.lively(patience, time.Now())
	k.finish()
}

func (k *customerLoad) clientsByGateway() map[string]int {
	k.mu.Lock()
	defer k.mu.Unlock()
	clients := map[string]int{}
	for _, sessions := range k.mu.who {
		for _, s := range sessions {
			clients[s.Gateway()]++
		}
	}
	return clients
}
