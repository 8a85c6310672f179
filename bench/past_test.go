package bench_test

import (
	"testing"
	"time"

	"parley/bench"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// Every step of every dialogue is accepted by the rules, and the newest conversations are not finished.
func TestThePastIsWhatTheRulesDecide(t *testing.T) {
	corpus, err := bench.Corpus("")
	if err != nil {
		t.Fatal(err)
	}
	queue, inbox, agent := id.ID{15: 1}, id.ID{15: 2}, id.ID{15: 3}
	p := &bench.Past{Shards: id.DefaultShards, Corpus: corpus, Until: time.UnixMilli(1_764_000_000_000), Span: 1000 * time.Hour, Count: 400, Config: &centre.Config{
		Inboxes: map[id.ID]*centre.Inbox{inbox: {Id: inbox.Bytes(), Name: "Shop", Queue: queue.Bytes(), Style: centre.Style_LIVE_RETURN}},
		Queues:  map[id.ID]*centre.Queue{queue: {Id: queue.Bytes()}},
		Agents:  map[id.ID]*centre.Agent{agent: {Id: agent.Bytes(), Queues: []*centre.Member{{Queue: queue.Bytes()}}}},
	}}
	got, numbers := map[conv.Status]int{}, map[uint64]bool{}
	for range p.Count {
		c, err := p.Next()
		if err != nil {
			t.Fatal(err)
		}
		s := conversation.New()
		for i := range c.Events {
			s.Evolve(&c.Events[i])
		}
		got[s.View().Status]++
		numbers[c.Number] = true
	}
	if got[conv.Status_NEW] != 2 || got[conv.Status_OPEN] != 2 || got[conv.Status_CLOSED] != p.Count-4 || len(numbers) != p.Count {
		t.Errorf("%v with %d numbers", got, len(numbers))
	}
}
