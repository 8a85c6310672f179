package shardactor

import (
	"testing"
	"time"

	"parley/actors/entityactor"
	"parley/actors/mailbox"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/engine/routing"
)

// News of a queue that arrives while the queue is being read is newer than the result of the read. A conversation that has
// left must not stay in the distributor, and one with an open offer must not be offered again.
func TestNewsDuringRead(t *testing.T) {
	s := newShardActor(newTestShard(), mailbox.New(nil, 16))
	s.lease.host.ShardNode = configuredNode{config: &centre.Config{}}
	defer s.agenda.end()
	queue, left, offered, came := id.ID{1}, id.ID{2}, id.ID{3}, id.ID{4}
	d := newDistributor(s, id.ID{5})
	d.queues[queue] = &queueState{}

	waits := func(c id.ID) routing.Waiting {
		return routing.NewWaiting(queue, &que.Entry{Conversation: c.Bytes(), N: 1, Rank: &conv.Rank{}})
	}
	news := func(seq uint64, body *que.Event) event.Event { return event.Event{Seq: seq, Body: body} }
	d.follow(queue, []event.Event{
		news(7, &que.Event{Body: &que.Event_Left{Left: &que.Left{Conversation: came.Bytes(), N: 1}}}), // returned in 8, which was read
		news(9, &que.Event{Body: &que.Event_Left{Left: &que.Left{Conversation: left.Bytes(), N: 1}}}),
		news(10, &que.Event{Body: &que.Event_OfferOut{OfferOut: &que.OfferOut{Conversation: offered.Bytes(), N: 1, R: id.ID{6}.Bytes()}}}),
	})
	d.filled(queue, 8, []routing.Waiting{waits(left), waits(offered), waits(came)})

	if waiting := d.index.Waiting(queue); waiting != 2 {
		t.Errorf("%d wait, want the two that did not leave", waiting)
	}
	if !d.waiting[left].IsZero() || d.waiting[came].IsZero() || d.waiting[offered].IsZero() {
		t.Errorf("waiting: %v", d.waiting)
	}
	d.index.PutCandidate(routing.Candidate{Agent: id.ID{7}, Connected: true, Accepting: true, Room: 1, Queues: []routing.Membership{{Queue: queue, Room: 1}}})
	if p, _ := d.index.Next(time.Now()); p.Waiting.Conversation != came {
		t.Errorf("%v is offered next, want the one without an offer", p.Waiting.Conversation)
	}
}

// configuredNode is a node with a configuration and nothing else.
type configuredNode struct {
	Node
	config *centre.Config
}

func (n configuredNode) Config() *centre.Config { return n.config }

func TestStateOfAnOlderConfigurationIsReadAgain(t *testing.T) {
	for version, want := range map[uint64]bool{0: false, 4: true, 5: false, 6: false} {
		shard, agent := newTestShard(), id.ID{7}
		shard.host.ShardNode = configuredNode{config: &centre.Config{Version: 5}}
		s := newShardActor(shard, mailbox.New(nil, 16))
		d := newDistributor(s, id.ID{5})
		d.agents[agent] = &agentState{}
		d.candidate(routing.Candidate{Agent: agent, Config: version})
		s.agenda.end()
		if d.agents[agent].stale != want {
			t.Errorf("version %d: read again: %v, want %v", version, !want, want)
		}
	}
}

// newTestShard returns a shard whose actor does not run.
func newTestShard() *Shard {
	e := entityactor.NewHost(nil)
	e.Now, e.Clock = time.Now, time.Now
	l := &Shard{host: &Host{Host: e, Metrics: NewMetrics(nil), ShardCap: 8}}
	l.Lease = entityactor.NewLease(e, l, journal.Leadership{Shard: 1, Term: 6})
	return l
}
