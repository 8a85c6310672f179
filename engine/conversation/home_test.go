package conversation_test

import (
	"errors"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

var (
	sales   = name("sales")
	reroute = &conv.Command{Body: &conv.Command_Reroute{Reroute: &conv.Reroute{}}}
	forGood = &conv.Command{Body: &conv.Command_AgentGone{AgentGone: &conv.AgentGone{Agent: ana.Bytes(), R: r1.Bytes(), ForGood: true}}}
)

// merged makes all agents members of another queue, and the inbox use that queue.
func merged(k *talk) *talk {
	member := []*centre.Member{{Queue: sales.Bytes()}}
	k.cfg.Queues[sales] = &centre.Queue{Id: sales.Bytes(), Priority: 3}
	k.cfg.Inboxes[inbox].Queue = sales.Bytes()
	for _, a := range k.cfg.Agents {
		if a.Queues != nil {
			a.Queues = member
		}
	}
	return k
}

func (k *talk) waitsIn(t *testing.T, queue id.ID) {
	t.Helper()
	if v := k.s.View(); id.FromBytes(v.Queue) != queue || v.Rank.QueuePriority != k.cfg.Queues[queue].Rank() {
		t.Fatalf("queue %q, rank %v", v.Queue, v.Rank)
	}
}

func TestMergedQueueWhoWaits(t *testing.T) {
	k := begun(t, centre.Style_LIVE_RETURN)
	k.do(fromAgent, reroute)
	k.expect(t, nil, nil)
	since := merged(k).s.View().Rank.SinceMs
	k.do(fromAgent, reroute)
	k.expect(t, []string{"Queued"}, []string{"queue.Remove 1 TRANSFERRED", "queue.Enqueue 2"})
	if k.last[0].Target.ID != support || k.last[1].Target.ID != sales {
		t.Fatalf("from %v to %v", k.last[0].Target, k.last[1].Target)
	}
	k.waitsIn(t, sales)
	if k.s.View().Rank.SinceMs != since {
		t.Fatal("the age is lost")
	}
	k = begun(t, centre.Style_LIVE_RETURN)
	k.do(fromAgent, offer(r1, ana, 1))
	merged(k).do(fromAgent, reroute)
	k.expect(t, nil, nil) // first the offer is answered
	k.do(event.Agent(ana), decline(r1))
	k.waitsIn(t, sales)
}

func TestMergedQueueWhoReturns(t *testing.T) {
	k := merged(resolved(t, centre.Style_LIVE_RETURN))
	k.do(customer, say("One more thing"))
	k.expect(t, []string{"Posted", "Reopened", "Queued"}, []string{"queue.Enqueue 2", "agent.Expect"})
	k.waitsIn(t, sales)
	if e := k.last[0].Body.(*que.Command).GetEnqueue(); id.FromBytes(e.Prefer) != ana || !e.Rank.Head {
		t.Fatalf("enqueue %v", e)
	}
	k.do(fromAgent, ownerBack(ana))
	r, _ := k.reserve()
	k.do(fromAgent, offer(r, ana, 3))
	k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, ana)
}

func TestMergedQueueWhoIsInHand(t *testing.T) {
	k := merged(opened(t, centre.Style_LIVE_RETURN))
	k.do(fromAgent, forGood)
	k.expect(t, nil, nil) // ana is a member of the other queue, too
	k.do(event.Agent(ana), assign(bo))
	r, reserve := k.reserve()
	if c := reserve.Body.(*agt.Command).GetReserve(); id.FromBytes(c.Queue) != sales {
		t.Fatalf("reserve %v", c)
	}
	k.do(event.Entity(id.Ref{Kind: id.Agent, ID: bo}), offer(r, bo, 2))
	k.expect(t, []string{"Assigned"}, []string{"agent.Confirm", "agent.Release MOVED"})
	k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, bo)
	k.do(event.Agent(bo), unassign)
	k.waitsIn(t, sales)
}

// After a merge the longest wait of the new queue applies, from the time of the merge.
func TestMergedQueueLongestWait(t *testing.T) {
	for _, tt := range []struct{ before, after time.Duration }{{0, time.Minute}, {time.Minute, 0}, {time.Minute, time.Hour}} {
		k := newTalk(t)
		k.cfg.Queues[support].MaxWaitMs = tt.before.Milliseconds()
		k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), start(centre.Style_MESSAGING))
		k.advance(30 * time.Second)
		merged(k).cfg.Queues[sales].MaxWaitMs = tt.after.Milliseconds()
		k.do(fromAgent, reroute)
		var want time.Time
		if tt.after > 0 {
			want = k.now.Add(tt.after)
		}
		if got := k.s.Wake(); !got.Equal(want) {
			t.Errorf("%v, then %v: ends at %v, want %v", tt.before, tt.after, got, want)
		}
	}
}

// A supervisor with access to all queues can assign conversations of a queue without members. Others cannot.
func TestQueueNobodyServes(t *testing.T) {
	k := begun(t, centre.Style_LIVE_RETURN)
	for _, a := range k.cfg.Agents {
		a.Queues = nil
	}
	k.do(fromAgent, reroute)
	k.expect(t, nil, nil)
	if _, err := k.try(event.Agent(bo), assign(bo)); !errors.Is(err, conversation.ErrNotMember) {
		t.Fatal(err)
	}
	k.cfg.Agents[sue].Access = "own_queues"
	for _, open := range []bool{true, false} {
		k.cfg.Settings = &centre.Settings{OpenConversations: open}
		for _, to := range []id.ID{bo, sue} {
			if _, err := k.try(event.Agent(sue), assign(to)); !errors.Is(err, conversation.ErrNotMember) {
				t.Fatalf("a supervisor of other queues, with open conversations %v: %v", open, err)
			}
		}
	}
	k.cfg.Agents[sue].Access = ""
	k.do(event.Agent(sue), assign(bo))
	r, reserve := k.reserve()
	if !reserve.Body.(*agt.Command).GetReserve().Forced {
		t.Fatal("the agent refuses whoever is no member")
	}
	k.do(event.Entity(id.Ref{Kind: id.Agent, ID: bo}), offer(r, bo, 2))
	gone := &conv.Command{Body: &conv.Command_AgentGone{AgentGone: &conv.AgentGone{Agent: bo.Bytes(), R: r.Bytes(), ForGood: true}}}
	k.do(fromAgent, gone)
	k.expect(t, nil, nil) // there is no other agent
	k.do(event.Agent(bo), resolve)
	k.do(event.Agent(sue), reopen)
	_, reserve = k.reserve()
	if _, err := k.answered(reserve, entity.Code("offline"), &agt.Reply{}); err != nil {
		t.Fatal(err)
	}
	k.is(t, conv.Status_RESOLVED, conv.Route_IDLE, none)
}
