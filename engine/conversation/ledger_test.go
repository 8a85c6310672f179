package conversation_test

import (
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/que"
)

// ledger is what agents and queues know from the effects of the conversation: who has a reservation, and where the conversation
// waits. It must match the conversation after every step. Otherwise an agent would lose capacity, or a customer would wait in no queue
// or in two.
type ledger struct {
	live    map[id.ID]bool   // reservations not released yet
	confirm map[id.ID]bool   // reservations confirmed
	queued  map[id.ID]uint64 // attempt by queue in which the conversation waits
	n       uint64           // last attempt
	others  uint64           // attempt in which other agents are offered it, because its owner does not reply; 0 = none
	ended   int
}

func (l *ledger) post(t fataler, effects []entity.Send, s *conversation.State) {
	t.Helper()
	v := s.View()
	if l.live == nil {
		l.live, l.confirm, l.queued = map[id.ID]bool{}, map[id.ID]bool{}, map[id.ID]uint64{}
	}
	for _, e := range effects {
		if e.Subject != self.ID && e.Target.Kind != id.Mail { // transcripts need no order
			t.Fatalf("subject %v of %s", e.Subject, effectName(e))
		}
		switch c := e.Body.(type) {
		case *agt.Command:
			delete(l.live, id.FromBytes(c.GetRelease().GetR()))
			if c.GetConfirm() != nil {
				l.confirm[id.FromBytes(c.GetConfirm().R)] = true
			}
		case *que.Command:
			if q := c.GetEnqueue(); q != nil {
				if q.N <= l.n {
					t.Fatalf("attempt %d after %d", q.N, l.n)
				}
				l.n, l.others = q.N, 0
				if delete(l.queued, e.Target.ID); len(q.Rank.Owner) > 0 {
					l.others = q.N
				} else {
					l.queued[e.Target.ID] = q.N
				}
			}
			if q := c.GetRemove(); q != nil {
				if q.N >= l.queued[e.Target.ID] {
					delete(l.queued, e.Target.ID)
				}
				if q.N >= l.others {
					l.others = 0
				}
			}
		case *ctc.Command:
			if c.GetEnded() != nil {
				l.ended++
			}
			if c.GetResumed() != nil {
				l.ended--
			}
		}
	}
	held := map[id.ID]bool{}
	if r := id.FromBytes(v.R); !r.IsZero() {
		held[r] = true
	}
	for _, i := range v.Invitations {
		held[id.FromBytes(i.R)] = true
		if i.Until == 0 && !l.confirm[id.FromBytes(i.R)] {
			t.Fatalf("%q takes part and was never confirmed", i.Agent)
		}
	}
	for r := range l.live {
		if !held[r] {
			t.Fatalf("reservation %q leaks: the conversation holds %v", r, held)
		}
	}
	l.live = held
	if v.Route == conv.Route_ASSIGNED && !l.confirm[id.FromBytes(v.R)] {
		t.Fatalf("owner of %q was never confirmed", v.R)
	}
	if n := conversation.Unattended(s); l.others != n {
		t.Fatalf("the queue offers attempt %d to others, the conversation knows %d", l.others, n)
	}
	want := 0
	if v.Route == conv.Route_QUEUED || v.Route == conv.Route_OFFERED {
		want = 1
	}
	if len(l.queued) != want || want == 1 && l.queued[id.FromBytes(v.Queue)] == 0 {
		t.Fatalf("%v in queue %q, and waits in %v", v.Route, v.Queue, l.queued)
	}
	if closed := v.Status == conv.Status_CLOSED; closed != (l.ended == 1) {
		t.Fatalf("closed %v, the contact was told %d times", closed, l.ended)
	}
}
