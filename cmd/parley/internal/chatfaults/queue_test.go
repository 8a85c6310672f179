//go:build linux

package chatfaults_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/bench/scenario"
	"parley/client"
	"parley/engine/id"
)

// clerkCount is the number of agents who serve the long queue, with one conversation each at a time.
const clerkCount = 20

// TestChatsQueue kills the leader of a very long queue when all agents become available, and measures the time until the next
// offer.
func TestChatsQueue(t *testing.T) {
	rounds := roundsOr(t, 1)
	c := newNodes(t, 3, nil, calm...)
	stage, err := fixture.Prepare(t.Context(), c.all[0].at.URL, c.token(), clerkCount, 1)
	must(t, err)
	fill(c, stage.Inbox, *waitingFlag)
	pool, err := id.Parse(id.Pool, stage.Pool)
	must(t, err)
	shard := id.ShardOf(id.Pool, pool, id.DefaultShards)
	clerks, held := make([]*acceptingAgent, clerkCount), make([]offer, clerkCount)
	each(t, clerkCount, func(i int) error {
		a, err := seat(t, c, stage.Tokens[i])
		if err != nil {
			return err
		}
		clerks[i] = a
		held[i], err = a.next(t)
		return err
	})
	var first, all delays
	for i := range rounds {
		victim := c.avoid(shard, clerks)
		killed := time.Now()
		victim.kill()
		lengths := make(delays, clerkCount)
		each(t, clerkCount, func(at int) error {
			a := clerks[at]
			err := a.Do(t.Context(), "resolve", map[string]any{"conv": held[at].conv}, nil)
			if err != nil {
				return err
			}
			held[at], err = a.next(t)
			lengths[at] = held[at].at.Sub(killed)
			return err
		})
		slices.Sort(lengths)
		first, all = append(first, lengths[0]), append(all, lengths...)
		t.Logf("round %d: killed %s, load %s: first offer after %v; every agent's next: %v", i, victim.name, load(), lengths[0].Round(time.Millisecond), lengths)
		victim.start()
		c.settle()
	}
	slices.Sort(first)
	slices.Sort(all)
	t.Logf("%d wait: first new offer %v; every agent's next %v", *waitingFlag, first, all)
}

// fill starts a conversation for each of these customers through REST. They wait without a connection.
func fill(c *nodes, inbox string, count int) {
	c.t.Helper()
	http.DefaultTransport.(*http.Transport).MaxIdleConnsPerHost = measure.AtOnce // or each start is a connection of its own
	began := time.Now()
	must(c.t, scenario.Enqueue(c.t.Context(), c.gateways(), inbox, count, func(string, int, int) {}))
	c.t.Logf("%d wait after %.0f s, load %s", count, time.Since(began).Seconds(), load())
}

// leaderOf is the node that leads a shard.
func (c *nodes) leaderOf(shard uint16) *node {
	c.t.Helper()
	for _, n := range c.all {
		if c.leads(n)[shard] {
			return n
		}
	}
	c.t.Fatalf("nobody leads shard %d", shard)
	return nil
}

// avoid moves agents away from the leader of a shard, and returns that node.
func (c *nodes) avoid(shard uint16, clerks []*acceptingAgent) *node {
	c.t.Helper()
	for {
		leader := c.leaderOf(shard)
		each(c.t, len(clerks), func(i int) error {
			return stay(clerks[i].Session, c.beside(leader, i).at.URL, "config", nil)
		})
		if c.leaderOf(shard) == leader { // it may have moved meanwhile
			return leader
		}
	}
}

// beside returns another node.
func (c *nodes) beside(of *node, which int) *node {
	others := slices.DeleteFunc(slices.Clone(c.all), func(n *node) bool { return n == of })
	return others[which%len(others)]
}

// acceptingAgent is an agent who accepts every offer.
type acceptingAgent struct {
	*client.Session
	self   string
	offers chan offer
	seen   string // the last accepted offer
}

type offer struct {
	conv, id string
	at       time.Time // when the agent received it
}

type named struct {
	ID string `json:"id"`
}

func seat(t *testing.T, c *nodes, token string) (*acceptingAgent, error) {
	a := &acceptingAgent{offers: make(chan offer, 16)}
	var all []string
	for _, n := range c.all {
		all = append(all, n.at.URL)
	}
	var hello struct {
		Self named `json:"self"`
	}
	known := make(chan struct{})
	s, err := client.Open(t.Context(), client.SessionOptions{Gateways: all, Hello: map[string]any{"role": "agent", "token": token},
		Events: func(f client.Frame) { <-known; a.event(f) }}, &hello)
	if err != nil {
		return nil, err
	}
	t.Cleanup(func() { _ = s.Close() })
	a.Session, a.self = s, hello.Self.ID
	close(known)
	return a, a.Do(t.Context(), "presence", map[string]any{"state": "accepting"}, nil)
}

// event finds offers: in the row of a new conversation, or in the event of a known one.
func (a *acceptingAgent) event(f client.Frame) {
	var body struct {
		Offer string `json:"offer"`
		Agent named  `json:"agent"`
		Row   struct {
			Conv      string `json:"conv"`
			Offer     string `json:"offer"`
			OfferedTo named  `json:"offered_to"`
		} `json:"row"`
	}
	if f.Ev != "row" && f.Ev != "offered" || json.Unmarshal(f.Body, &body) != nil {
		return
	}
	o, to := offer{f.Conv, body.Offer, time.Now()}, body.Agent.ID
	if f.Ev == "row" {
		o.conv, o.id, to = body.Row.Conv, body.Row.Offer, body.Row.OfferedTo.ID
	}
	if o.id == "" || to != a.self || o.id == a.seen {
		return
	}
	a.seen = o.id
	a.offers <- o
}

// next waits for an offer and accepts it.
func (a *acceptingAgent) next(t *testing.T) (offer, error) {
	for {
		select {
		case o := <-a.offers:
			err := a.Do(t.Context(), "accept", map[string]any{"conv": o.conv, "offer": o.id}, nil)
			var refusal *client.Error
			if errors.As(err, &refusal) { // it ended meanwhile; another one will come
				continue
			}
			return o, err
		case <-time.After(patience):
			return offer{}, fmt.Errorf("no offer for %s in %v", a.self, patience)
		}
	}
}
