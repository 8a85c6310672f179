package routing_test

import (
	"testing"
	"time"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/engine/routing"
	"parley/engine/stage"
)

var (
	now   = time.Date(2026, 1, 5, 9, 0, 0, 0, time.UTC)
	sales = stage.ID(11)
	care  = stage.ID(12)
)

func free(agent uint64, queues ...id.ID) routing.Candidate {
	c := routing.Candidate{Agent: stage.ID(agent), Connected: true, Accepting: true, Room: 1, TicketRoom: 1, IdleSince: 100, Version: 1}
	for _, q := range queues {
		c.Queues = append(c.Queues, routing.Membership{Queue: q, Rank: 1, Room: routing.NoLimit})
	}
	return c
}

func waits(c uint64, queue id.ID, since int64) routing.Waiting {
	return routing.NewWaiting(queue, &que.Entry{Conversation: stage.ID(c).Bytes(), N: 1, Rank: &conv.Rank{QueuePriority: 50, SinceMs: since}})
}

func TestMatch(t *testing.T) {
	with := func(c routing.Candidate, f func(*routing.Candidate)) routing.Candidate { f(&c); return c }
	rank := func(w routing.Waiting, f func(*conv.Rank)) routing.Waiting {
		f(w.Rank)
		return routing.NewWaiting(w.Queue, w.Entry)
	}
	passing := func(w routing.Waiting, agent uint64, d time.Duration) routing.Waiting {
		w.Exclude = append(w.Exclude, &que.Exclusion{Agent: stage.ID(agent).Bytes(), Until: now.Add(d).UnixMilli()})
		return w
	}
	preferring := func(w routing.Waiting, agent uint64) routing.Waiting { w.Prefer = stage.ID(agent).Bytes(); return w }
	timed := func(w routing.Waiting, wait *conv.Wait) routing.Waiting {
		return rank(w, func(r *conv.Rank) { r.Wait = wait })
	}
	soon := now.UnixMilli() + 1
	last := func(agent uint64, until int64) []routing.Waiting {
		return []routing.Waiting{timed(waits(101, sales, 1), &conv.Wait{LastAgent: stage.ID(agent).Bytes(), LastAgentUntil: until}), waits(102, sales, 2)}
	}
	ranks := func(afterOffer int) []routing.Candidate {
		return []routing.Candidate{
			with(free(1, sales), func(c *routing.Candidate) { c.Room, c.RoomAfterOffer = 0, afterOffer }), with(free(2, sales), func(c *routing.Candidate) { c.Queues[0].Rank = 2 })}
	}
	tests := []struct {
		name       string
		waiting    []routing.Waiting
		candidates []routing.Candidate
		c, agent   uint64 // 0 = nobody
	}{
		{"nobody waits", nil, []routing.Candidate{free(1, sales)}, 0, 0},
		{"nobody is there", []routing.Waiting{waits(101, sales, 1)}, nil, 0, 0},
		{"the oldest first", []routing.Waiting{waits(101, sales, 2), waits(102, sales, 1)}, []routing.Candidate{free(1, sales)}, 102, 1},
		{"who has read articles by the first question", []routing.Waiting{waits(101, sales, 5), rank(waits(102, sales, 9), func(r *conv.Rank) { r.AheadMs = 6 })}, []routing.Candidate{free(1, sales)}, 102, 1},
		{"over all queues of the agent", []routing.Waiting{waits(101, sales, 2), waits(102, care, 1)}, []routing.Candidate{free(1, sales, care)}, 102, 1},
		{"the queue's priority before age", []routing.Waiting{waits(101, sales, 1), rank(waits(102, care, 9), func(r *conv.Rank) { r.QueuePriority = 1 })}, []routing.Candidate{free(1, sales, care)}, 102, 1},
		{"who has left after who is there", []routing.Waiting{rank(waits(101, sales, 1), func(r *conv.Rank) { r.Away = true }), waits(102, sales, 9)}, []routing.Candidate{free(1, sales)}, 102, 1},
		{"who has left from the head of the queue after who is there", []routing.Waiting{rank(waits(101, sales, 1), func(r *conv.Rank) { r.Head, r.Away = true, true }), waits(102, sales, 9)}, []routing.Candidate{free(1, sales)}, 102, 1},
		{"a ticket after every chat", []routing.Waiting{rank(waits(101, sales, 1), func(r *conv.Rank) { r.Ticket, r.Head, r.Priority, r.QueuePriority = true, true, 1, 1 }), rank(waits(102, sales, 9), func(r *conv.Rank) { r.Away = true })}, []routing.Candidate{free(1, sales)}, 102, 1},
		{"a ticket when no chat waits for the agent", []routing.Waiting{rank(waits(101, sales, 1), func(r *conv.Rank) { r.Ticket = true }), waits(102, care, 9)}, []routing.Candidate{free(1, sales)}, 101, 1},
		{"a chat beside all tickets that an agent may have", []routing.Waiting{waits(101, sales, 9)}, []routing.Candidate{with(free(1, sales), func(c *routing.Candidate) { c.TicketRoom = 0 })}, 101, 1},
		{"no ticket beyond their limit", []routing.Waiting{rank(waits(101, sales, 1), func(r *conv.Rank) { r.Ticket = true })}, []routing.Candidate{with(free(1, sales), func(c *routing.Candidate) { c.TicketRoom = 0 })}, 0, 0},
		{"a ticket beside all chats that an agent may have", []routing.Waiting{rank(waits(101, sales, 1), func(r *conv.Rank) { r.Ticket = true })}, []routing.Candidate{with(free(1, sales), func(c *routing.Candidate) { c.Room, c.Queues[0].Room = 0, 0 })}, 101, 1},
		{"no ticket while a chat waits for the agent", []routing.Waiting{rank(waits(101, sales, 1), func(r *conv.Rank) { r.Ticket = true }), waits(102, care, 9)}, []routing.Candidate{with(free(1, sales, care), func(c *routing.Candidate) { c.Room = 0 })}, 0, 0},
		{"one that an agent has, to another agent", []routing.Waiting{rank(waits(101, sales, 1), func(r *conv.Rank) { r.Owner = stage.ID(1).Bytes() })}, []routing.Candidate{free(1, sales), free(2, sales)}, 101, 2},
		{"and to nobody else", []routing.Waiting{rank(waits(101, sales, 1), func(r *conv.Rank) { r.Owner = stage.ID(1).Bytes() })}, []routing.Candidate{free(1, sales)}, 0, 0},
		{"by its age among those that wait", []routing.Waiting{waits(101, sales, 1), rank(waits(102, sales, 2), func(r *conv.Rank) { r.Owner = stage.ID(1).Bytes() }), waits(103, sales, 3)}, []routing.Candidate{free(2, sales)}, 101, 2},
		{"before those who wait for less time", []routing.Waiting{rank(waits(102, sales, 2), func(r *conv.Rank) { r.Owner = stage.ID(1).Bytes() }), waits(103, sales, 3)}, []routing.Candidate{free(2, sales)}, 102, 2},
		{"never at the head", []routing.Waiting{rank(waits(101, sales, 9), func(r *conv.Rank) { r.Owner, r.Head = stage.ID(1).Bytes(), true }), waits(102, sales, 2)}, []routing.Candidate{free(2, sales)}, 102, 2},
		{"no ticket while a chat waits behind one that an agent has", []routing.Waiting{rank(waits(101, sales, 1), func(r *conv.Rank) { r.Ticket = true }), rank(waits(102, sales, 2), func(r *conv.Rank) { r.Owner = stage.ID(1).Bytes() }), waits(103, sales, 3)}, []routing.Candidate{
			with(free(2, sales), func(c *routing.Candidate) { c.Room = 0 })}, 0, 0},
		{"one that an agent has before tickets, which do not wait for it", []routing.Waiting{rank(waits(101, sales, 1), func(r *conv.Rank) { r.Ticket = true }), rank(waits(102, sales, 9), func(r *conv.Rank) { r.Owner = stage.ID(1).Bytes() })}, []routing.Candidate{
			free(1, sales), with(free(2, sales), func(c *routing.Candidate) { c.Room = 0 })}, 101, 1},
		{"the head before all", []routing.Waiting{rank(waits(101, sales, 1), func(r *conv.Rank) { r.QueuePriority = 1 }), rank(waits(102, care, 9), func(r *conv.Rank) { r.Head = true })}, []routing.Candidate{free(1, sales, care)}, 102, 1},
		{"the best whom somebody can take", []routing.Waiting{waits(101, sales, 1), waits(102, care, 2)}, []routing.Candidate{free(1, care)}, 102, 1},
		{"not one that is picked by hand", []routing.Waiting{rank(waits(101, sales, 1), func(r *conv.Rank) { r.PullOnly = true }), waits(102, sales, 9)}, []routing.Candidate{free(1, sales)}, 102, 1},
		{"members only", []routing.Waiting{waits(101, sales, 1)}, []routing.Candidate{free(1, care)}, 0, 0},
		{"connected only", []routing.Waiting{waits(101, sales, 1)}, []routing.Candidate{with(free(1, sales), func(c *routing.Candidate) { c.Connected = false })}, 0, 0},
		{"accepting only", []routing.Waiting{waits(101, sales, 1)}, []routing.Candidate{with(free(1, sales), func(c *routing.Candidate) { c.Accepting = false })}, 0, 0},
		{"with room only", []routing.Waiting{waits(101, sales, 1)}, []routing.Candidate{with(free(1, sales), func(c *routing.Candidate) { c.Room = 0 })}, 0, 0},
		{"with room in the queue only", []routing.Waiting{waits(101, sales, 1)}, []routing.Candidate{with(free(1, sales), func(c *routing.Candidate) { c.Queues[0].Room = 0 })}, 0, 0},
		{"who was passed over waits", []routing.Waiting{passing(waits(101, sales, 1), 1, time.Second), waits(102, sales, 2)}, []routing.Candidate{free(1, sales)}, 102, 1},
		{"until then", []routing.Waiting{passing(waits(101, sales, 1), 1, 0)}, []routing.Candidate{free(1, sales)}, 101, 1},
		{"an offer is out", []routing.Waiting{waits(101, sales, 1).WithOffer(&que.OfferOut{R: stage.ID(7).Bytes()})}, []routing.Candidate{free(1, sales)}, 0, 0},
		{"tier before idle", []routing.Waiting{waits(101, sales, 1)}, []routing.Candidate{
			with(free(1, sales), func(c *routing.Candidate) { c.Queues[0].Rank, c.IdleSince = 2, 1 }), free(2, sales)}, 101, 2},
		{"longest idle", []routing.Waiting{waits(101, sales, 1)}, []routing.Candidate{
			free(1, sales), with(free(2, sales), func(c *routing.Candidate) { c.IdleSince = 99 })}, 101, 2},
		{"the owner of a return before tier and idle", []routing.Waiting{preferring(waits(101, sales, 1), 2)}, []routing.Candidate{
			with(free(1, sales), func(c *routing.Candidate) { c.IdleSince = 1 }), with(free(2, sales), func(c *routing.Candidate) { c.Queues[0].Rank = 2 })}, 101, 2},
		{"an owner who is not there keeps nobody waiting", []routing.Waiting{preferring(waits(101, sales, 1), 9)}, []routing.Candidate{free(1, sales)}, 101, 1},
		{"an owner who let it go is passed over", []routing.Waiting{passing(preferring(waits(101, sales, 1), 2), 2, time.Second)}, []routing.Candidate{free(1, sales), free(2, sales)}, 101, 1},
		{"the last agent before a better rank", last(2, soon), []routing.Candidate{free(1, sales), ranks(0)[1]}, 101, 2},
		{"a busy last agent is waited for, and others pass", last(1, soon), ranks(0), 102, 2},
		{"only for some time", last(1, now.UnixMilli()), ranks(0), 101, 2},
		{"an absent last agent is not waited for", last(1, soon), []routing.Candidate{with(free(1, sales), func(c *routing.Candidate) { c.Accepting = false }), free(2, sales)}, 101, 2},
		{"a better rank with an open offer is waited for", []routing.Waiting{timed(waits(101, sales, 1), &conv.Wait{RankUntil: soon})}, ranks(1), 0, 0},
		{"not if the offer takes the last slot", []routing.Waiting{timed(waits(101, sales, 1), &conv.Wait{RankUntil: soon})}, ranks(0), 101, 2},
		{"not after the time", []routing.Waiting{timed(waits(101, sales, 1), &conv.Wait{RankUntil: now.UnixMilli()})}, ranks(1), 101, 2},
		{"a raised one before newer ones of any priority", []routing.Waiting{timed(waits(101, sales, 1), &conv.Wait{Raised: true}), rank(waits(102, care, 2), func(r *conv.Rank) { r.QueuePriority, r.Priority = 1, 1 })}, []routing.Candidate{free(1, sales, care)}, 101, 1},
		{"not one that may overflow", []routing.Waiting{timed(waits(101, sales, 1), &conv.Wait{Overflowing: true}), waits(102, sales, 2)}, []routing.Candidate{free(1, sales)}, 102, 1},
		{"then the id", []routing.Waiting{waits(101, sales, 1)}, []routing.Candidate{free(2, sales), free(1, sales)}, 101, 1},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			c, agent, ok := routing.Match(tt.waiting, tt.candidates, now)
			if ok != (tt.c != 0) || ok && (c != stage.ID(tt.c) || agent != stage.ID(tt.agent)) {
				t.Fatalf("%s to %s, %v", c, agent, ok)
			}
			p := routing.NewPool()
			for _, w := range tt.waiting {
				p.PutWaiting(w)
			}
			for _, c := range tt.candidates {
				p.PutCandidate(c)
			}
			pair, ok := p.Next(now)
			if ok != (tt.c != 0) || ok && (pair.Waiting.Conversation != c || pair.Agent != agent) {
				t.Fatalf("the pool: %+v, %v", pair, ok)
			}
		})
	}
}

func TestRecordTellsWhy(t *testing.T) {
	p := routing.NewPool()
	w := waits(101, sales, now.UnixMilli()-1500)
	w.Exclude = []*que.Exclusion{{Agent: stage.ID(3).Bytes(), Until: now.Add(time.Minute).UnixMilli()}}
	p.PutWaiting(w)
	p.PutWaiting(waits(102, sales, now.UnixMilli()))
	p.PutCandidate(free(1, sales))
	idle := free(2, sales)
	idle.IdleSince = 1
	p.PutCandidate(idle)
	p.PutCandidate(free(3, sales))
	for n, f := range map[uint64]func(*routing.Candidate){
		4: func(c *routing.Candidate) { c.Connected = false },
		5: func(c *routing.Candidate) { c.Accepting = false },
		6: func(c *routing.Candidate) { c.Room = 0 },
		7: func(c *routing.Candidate) { c.Queues[0].Room = 0 },
	} {
		c := free(n, sales)
		f(&c)
		p.PutCandidate(c)
	}
	for n := uint64(50); n < 90; n++ {
		c := free(n, sales)
		c.Connected = false
		p.PutCandidate(c)
	}
	pair, ok := p.Next(now)
	r := pair.Record
	if !ok || id.FromBytes(r.Winner) != stage.ID(2) || r.Rule != routing.Rule_LONGEST_IDLE || r.Candidates != 2 || r.Members != 47 || r.Waiting != 2 || r.WaitedMs != 1500 {
		t.Fatalf("%v", r)
	}
	why := map[id.ID]routing.Reason{}
	for _, e := range r.Excluded {
		why[id.FromBytes(e.Agent)] = e.Reason
	}
	if len(r.Excluded) != 20 || why[stage.ID(3)] != routing.Reason_PASSED_OVER || why[stage.ID(4)] != routing.Reason_NOT_CONNECTED ||
		why[stage.ID(5)] != routing.Reason_NOT_ACCEPTING || why[stage.ID(6)] != routing.Reason_NO_ROOM || why[stage.ID(7)] != routing.Reason_NO_QUEUE_ROOM {
		t.Fatalf("%v", r.Excluded)
	}
	if r.SizeVT() > 700 {
		t.Fatalf("a record of %d bytes", r.SizeVT())
	}
}

func TestHolds(t *testing.T) {
	p := routing.NewPool()
	p.PutWaiting(waits(101, sales, 1))
	p.PutWaiting(waits(102, sales, 2))
	p.PutCandidate(free(1, sales))
	next := func(at time.Time) uint64 {
		pair, ok := p.Next(at)
		if !ok {
			return 0
		}
		return uint64(pair.Waiting.Conversation[15])
	}
	if next(now) != 101 || next(now) != 0 {
		t.Fatal("one slot is handed out once")
	}
	if got := p.NextChange(); !got.Equal(now.Add(routing.AnswerWithin)) {
		t.Fatalf("next change %s", got)
	}
	at := now.Add(routing.AnswerWithin)
	if next(at) != 0 {
		t.Fatal("who did not answer was asked again")
	}
	p.PutCandidate(free(1, sales))
	if next(at) != 101 {
		t.Fatal("its state is known anew: asked again")
	}
	p.Granted(stage.ID(101), stage.ID(1), 2, at)
	full := free(1, sales)
	full.Version, full.Room = 2, 0
	p.PutCandidate(full)
	if next(at) != 0 {
		t.Fatal("full")
	}
	freed := free(1, sales)
	freed.Version = 3
	p.PutCandidate(freed)
	p.PutCandidate(full) // late
	if next(at) != 102 {
		t.Fatal("the slot came free")
	}
	p.Refused(stage.ID(102), stage.ID(1), 3)
	if next(at) != 0 {
		t.Fatal("refused in the state we know: not asked again")
	}
	freed.Version = 4
	p.PutCandidate(freed)
	if next(at) != 102 {
		t.Fatal("a newer state")
	}
	p.Refused(stage.ID(102), stage.ID(1), 2)
	if next(at) != 102 {
		t.Fatal("refused in an older state than we know: asked again")
	}
	if waiting := p.Waiting(sales); waiting != 2 || !p.Starved(sales) {
		t.Fatalf("%d wait, and somebody is free: %v", waiting, !p.Starved(sales))
	}
	p.RemoveCandidate(stage.ID(1))
	p.RemoveWaiting(stage.ID(101), 1)
	p.RemoveWaiting(stage.ID(102), 0) // an earlier attempt
	if waiting := p.Waiting(sales); waiting != 1 {
		t.Fatalf("%d wait", waiting)
	}
	if p.Waiting(care) != 0 || p.Starved(care) {
		t.Fatal("nothing is known of it")
	}
}

// The conversation leaves while an agent is being asked, and no answer arrives. The agent's capacity does not stay reserved
// forever.
func TestUnansweredFreesTheRoom(t *testing.T) {
	p := routing.NewPool()
	p.PutWaiting(waits(101, sales, 1))
	p.PutCandidate(free(1, sales))
	if _, ok := p.Next(now); !ok {
		t.Fatal("no pair")
	}
	p.RemoveWaiting(stage.ID(101), 1)
	p.PutWaiting(waits(102, sales, 2))
	p.Unanswered(stage.ID(101), stage.ID(1))
	if _, ok := p.Next(now); ok {
		t.Fatal("asked again before its state is known anew")
	}
	p.PutCandidate(free(1, sales))
	if pair, ok := p.Next(now); !ok || pair.Waiting.Conversation != stage.ID(102) {
		t.Fatalf("%+v, %v", pair, ok)
	}
}

func TestStaffed(t *testing.T) {
	queue, agent := id.ID{1}, id.ID{2}
	p := routing.NewPool()
	state := func(connected, accepting bool, room int) {
		p.PutCandidate(routing.Candidate{Agent: agent, Connected: connected, Accepting: accepting, Room: room, Queues: []routing.Membership{{Queue: queue, Rank: 1, Room: routing.NoLimit}}})
	}
	expect := func(what string, want bool) {
		t.Helper()
		if p.Staffed(queue) != want {
			t.Errorf("%s: staffed %v", what, !want)
		}
	}
	expect("nobody", false)
	state(true, true, 3)
	expect("free", true)
	state(true, true, 0)
	expect("at the limit", true)
	state(true, false, 3)
	expect("not accepting", false)
	p.SetPullOnly(queue, true)
	expect("picks by hand", true)
}
