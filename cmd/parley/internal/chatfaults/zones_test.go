//go:build linux

package chatfaults_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/cluster/rebalancer"
)

// TestChatsZones cuts off one of three zones with two nodes each while people chat, for longer than peers.replace_in.
func TestChatsZones(t *testing.T) {
	rounds := roundsOr(t, 1)
	network := ownNetwork(t, 6)
	if network == nil {
		return
	}
	c := startNodes(t, 6, network, func(i int) []string { return []string{"PARLEY_ZONE=" + zoneOf(i), "PARLEY_PEERS_REPLACE_IN=20s"} })
	c.untilCluster(c.all[0], "the replicas are spread over the zones", spread)
	play(t, c, rounds, func(k *customerLoad, _ int, dice *rand.Rand) hit { return c.loseZone(k, dice.IntN(3)) })
}

// zoneOf returns the zone of the node at a position.
func zoneOf(i int) string { return fmt.Sprint("z", i%3) }

// spread reports whether each node holds its half of a zone's replicas, and any zone can be lost.
func spread(s *rebalancer.Status) bool {
	return s.Safe && s.ZoneSafe && len(s.Zones) == 3 && len(s.Moves) == 0 &&
		!slices.ContainsFunc(s.Nodes, func(n rebalancer.NodeStatus) bool { return n.State != "serving" || n.Held < (s.Shards-1)/2 })
}

// loseZone cuts off the zone of a node, to which the customers are connected.
func (c *nodes) loseZone(k *customerLoad, victim int) hit {
	c.t.Helper()
	zone, witness := zoneOf(victim), c.all[victim+1]
	k.sit(c.all[victim].at.URL, witness.at.URL)
	h := hit{what: isolated, node: c.all[victim], led: c.leads(c.all[victim]), at: time.Now()}
	cut := func(port int) {
		for _, inside := range []int{victim + 1, victim + 4} {
			c.net.cut(port, inside)
			c.net.cut(inside, port)
		}
	}
	for i := range c.all {
		if zoneOf(i) != zone {
			cut(i + 1)
		}
	}
	without := func(s *rebalancer.Status) bool {
		return s.Led == s.Shards && !s.ZoneSafe && strings.HasPrefix(s.ZoneRemedy, "bring back zone "+zone) &&
			!slices.ContainsFunc(s.Nodes, func(n rebalancer.NodeStatus) bool { return (n.State == "gone") != (n.Zone == zone) })
	}
	c.untilCluster(witness, "the other zones lead all shards", without)
	c.untilCluster(h.node, "the zone leads nothing", func(s *rebalancer.Status) bool { return s.Led == 0 && !s.ZoneSafe })
	cut(0)
	k.lively(patience, time.Now())
	c.untilCluster(witness, "the other zones have all replicas", func(s *rebalancer.Status) bool { return without(s) && s.Safe && len(s.Moves) == 0 })
	h.ended = time.Now()
	c.net.heal()
	c.untilCluster(h.node, "the zone has its replicas again", spread)
	k.lively(patience, time.Now())
	return h
}

// untilCluster waits until a node gives a status that meets a condition.
func (c *nodes) untilCluster(of *node, what string, meets func(*rebalancer.Status) bool) {
	c.t.Helper()
	var last rebalancer.Status
	var err error
	began := time.Now()
	c.until(settleLimit(), what, func() bool {
		wait(400 * time.Millisecond) // each request costs a connection to every node
		last, err = c.status(of)
		return err == nil && meets(&last)
	}, func() string { return fmt.Sprintf("%+v %v", last, err) })
	c.t.Logf("%s after %.1f s", what, time.Since(began).Seconds())
}
