//go:build linux

package chatfaults_test

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"parley/bench/people"
	"parley/client"
	"parley/engine/id"
)

// hit is one fault that was caused.
type hit struct {
	what  string
	node  *node
	led   map[uint16]bool // shards that the node led before
	at    time.Time
	ended time.Time // the fault ended, or the node continued
}

// gaps are the delays that people noticed for all faults of a kind.
type gaps struct {
	ack      delays // sessions on other nodes, conversations led by the node that was hit: lines under way at the fault or sent in the second after it
	across   delays // of those, when sender and receiver are on two other nodes: to the receiver
	resume   delays // sessions of the node that was hit: until they were signed in again
	all      delays // every line under way from the fault to its end: to the receiver
	caught   delays // after a network healed: until the last line that was under way had arrived
	tried    int    // sent through a node that was cut off
	minority int    // acknowledged through it
	refused  int    // answers that asked to wait
	repeated int    // commands sent again
	refusals map[string]int
	happened int
}

func gather(k *customerLoad, kind string, hits []hit) *gaps {
	g := &gaps{refusals: map[string]int{}}
	for _, h := range hits {
		if h.what != kind {
			continue
		}
		g.happened++
		away := h.node.at.URL
		for _, l := range k.between(h.at, h.at.Add(time.Second)) {
			if l.From == away || l.To == away || !l.Acked.After(h.at) || !h.led[shardOf(l)] {
				continue
			}
			g.ack = append(g.ack, l.Acked.Sub(l.TimedFrom))
			if l.From != l.To {
				g.across = append(g.across, l.Delivered.Sub(l.TimedFrom))
			}
		}
		g.during(k, h)
	}
	for _, d := range []delays{g.ack, g.across, g.resume, g.all, g.caught} {
		slices.Sort(d)
	}
	return g
}

// cutAck is how long an acknowledgement may have been in flight when its node was cut off, on a busy machine.
const cutAck = time.Second

// during adds the delays from the start to the end of a fault.
func (g *gaps) during(k *customerLoad, h hit) {
	caught := time.Duration(0)
	for _, l := range k.between(h.at, h.ended) {
		g.all = append(g.all, l.Delivered.Sub(l.TimedFrom))
		caught = max(caught, l.Delivered.Sub(h.ended))
		if h.what == isolated && l.From == h.node.at.URL && l.TimedFrom.After(h.at) {
			g.tried++
		}
		if h.what == isolated && l.AckedBy == h.node.at.URL && l.Acked.After(h.at.Add(cutAck)) && l.Acked.Before(h.ended) {
			g.minority++
		}
	}
	g.caught = append(g.caught, caught)
	for _, n := range k.befell(h.at, h.ended.Add(10*time.Second)) {
		switch {
		case n.What == client.Resumed:
			if n.From == h.node.at.URL && n.at.Before(h.at.Add(30*time.Second)) {
				g.resume = append(g.resume, n.Away)
			}
		case n.at.After(h.ended):
		case n.What == client.Refused:
			g.refused++
			g.refusals[n.Code]++
		case n.What == client.Repeat:
			g.repeated++
		}
	}
}

func shardOf(l people.Message) uint16 {
	c, err := id.Parse(id.Conversation, l.Conv)
	if err != nil {
		panic(err)
	}
	return id.ShardOf(id.Conversation, c, id.DefaultShards)
}

func (g *gaps) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%d times; ack %v; across %v; resumed %v; all lines %v; caught up %v; %d sent again, %d refused for now", g.happened, g.ack, g.across, g.resume, g.all, g.caught, g.repeated, g.refused)
	for code, n := range g.refusals {
		fmt.Fprintf(&b, " %s:%d", code, n)
	}
	if g.minority > 0 {
		fmt.Fprintf(&b, "; %d ACKNOWLEDGED BY A MINORITY", g.minority)
	}
	return b.String()
}
