package loadtest_test

import (
	"bytes"
	"context"
	"slices"
	"time"

	"parley/actors"
	"parley/actors/internal/threenodes"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

// check waits until nothing changes any more, and compares logs, ledger and recorders. The I numbers are the invariants of the
// design.
func (s *loadRound) check() {
	s.AtRest()
	s.checkMerges()
	owned := map[string]int{}
	people := slices.Clone(s.people)
	for _, d := range s.duplicates {
		people = append(people, d.customer)
	}
	for _, c := range people {
		list := s.history(s.Nodes[0], c.where)
		for _, n := range s.Nodes[1:] {
			if other := s.history(n, c.where); !sameEvents(list, other) {
				s.T.Errorf("%s: %d and %d events, by whom one asks (I3)", c.name, len(list), len(other))
			}
		}
		s.checkSaid(c, list)
		s.checkOffers(c, list)
		v := s.Nodes[0].Conversation(c.where)
		if len(v.Agent) > 0 {
			owned[string(v.Agent)]++
		}
		s.checkRecorder(c.name, c.recorder, c.where, v.Pub)
		for _, d := range s.agents {
			if e := d.recorders[c.where.ID]; e != nil {
				s.checkRecorder(d.name+" of "+c.name, e, c.where, v.Seq)
			}
		}
	}
	for _, d := range s.agents {
		s.checkDesk(d, owned[string(d.self.ID.Bytes())])
	}
}

// checkSaid checks that each acknowledged message is in the log once (I1, I2), and that events are numbered from 1 without a
// gap (I3).
func (s *loadRound) checkSaid(c *customer, list []event.Event) {
	times := map[string]int{}
	var pub uint64
	for i := range list {
		e := &list[i]
		if e.Seq != uint64(i)+1 {
			s.T.Errorf("%s: event %d has number %d (I3)", c.name, i+1, e.Seq)
		}
		if e.Pub > 0 {
			if pub++; e.Pub != pub {
				s.T.Errorf("%s: public event %d has number %d (I3)", c.name, pub, e.Pub)
			}
		}
		if p := e.Body.(*conv.Event).GetPosted(); p != nil && p.Kind() != conv.Reference {
			times[p.Text]++
		}
	}
	for text, n := range times {
		if n > 1 {
			s.T.Errorf("%s: %q stands in the log %d times (I2)", c.name, text, n)
		}
	}
	for text, where := range s.ledger.acked {
		if where == c.where && times[text] == 0 {
			s.T.Errorf("%s: %q was acknowledged and is not there (I1)", c.name, text)
		}
	}
}

// checkOffers checks that one agent at a time has a conversation (I5), and that each offer ends once and lapses only after its
// time (I9).
func (s *loadRound) checkOffers(c *customer, list []event.Event) {
	var owner, offered []byte
	takeOvers := map[string]bool{} // reservations of the agents who are asked to take it from its owner (T20, T22)
	var until int64
	for i := range list {
		switch b := list[i].Body.(*conv.Event).Body.(type) {
		case *conv.Event_Offered:
			if offered != nil || owner != nil {
				s.T.Errorf("%s: offered at %d while %x has it and %x is asked (I5)", c.name, i+1, owner, offered)
			}
			offered, until = b.Offered.R, b.Offered.Until
		case *conv.Event_OfferEnded:
			if !bytes.Equal(offered, b.OfferEnded.R) {
				s.T.Errorf("%s: at %d an offer ends that is not open (I9)", c.name, i+1)
			}
			if b.OfferEnded.Why == conv.OfferEnd_LAPSED && list[i].At.UnixMilli() < until {
				s.T.Errorf("%s: the offer at %d lapsed before its time (I9)", c.name, i+1)
			}
			offered = nil
		case *conv.Event_Invited:
			takeOvers[string(b.Invited.R)] = b.Invited.Transfer
		case *conv.Event_InvitationEnded:
			delete(takeOvers, string(b.InvitationEnded.R))
		case *conv.Event_Assigned:
			if owner != nil && !takeOvers[string(b.Assigned.R)] || offered != nil && !bytes.Equal(offered, b.Assigned.R) {
				s.T.Errorf("%s: assigned at %d while %x has it and %x is asked (I5)", c.name, i+1, owner, offered)
			}
			owner, offered = b.Assigned.Agent, nil
			clear(takeOvers)
		case *conv.Event_Unassigned, *conv.Event_Closed:
			owner = nil
		}
	}
}

// checkRecorder checks that a session received all events once and in order (I15).
func (s *loadRound) checkRecorder(name string, e *recorder, talk id.Ref, end uint64) {
	for late := time.Now().Add(20 * time.Second); time.Now().Before(late); pass(50 * time.Millisecond) {
		e.at(s, talk, s.dice)
		e.Lock()
		last := e.last()
		e.Unlock()
		if last >= end {
			break
		}
	}
	e.Lock()
	defer e.Unlock()
	for i, n := range e.numbers {
		if n != uint64(i)+1 {
			s.T.Fatalf("%s: heard %d as number %d (I15)", name, n, i+1)
		}
	}
	if uint64(len(e.numbers)) != end {
		s.T.Errorf("%s: heard %d of %d (I15)", name, len(e.numbers), end)
	}
}

// checkDesk checks that an idle agent's workload is the number of its conversations and offers, within the limit (I6).
func (s *loadRound) checkDesk(d *simulatedAgent, owns int) {
	v, _ := d.view(d.self).(*agt.View)
	if v == nil {
		s.T.Errorf("%s cannot be read", d.name)
		return
	}
	confirmed := 0
	for _, r := range v.Reservations {
		if r.Confirmed {
			confirmed++
		}
	}
	if confirmed != owns || v.Workload > v.Limit {
		s.T.Errorf("%s owns %d, has %d in its books, works %d of %d (I6)", d.name, owns, confirmed, v.Workload, v.Limit)
	}
}

// history reads the whole log of an entity through a node.
func (s *loadRound) history(n *threenodes.Node, talk id.Ref) (all []event.Event) {
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	for {
		list, err := n.Actors.History(ctx, actors.History{Target: talk, After: uint64(len(all)), Limit: 1000})
		if err != nil {
			s.T.Fatalf("node %d, history: %v", n.Index, err)
		}
		if len(list) == 0 {
			return all
		}
		all = append(all, list...)
	}
}

func sameEvents(a, b []event.Event) bool {
	return slices.EqualFunc(a, b, func(a, b event.Event) bool {
		ab, _ := a.Body.MarshalVT()
		bb, _ := b.Body.MarshalVT()
		return a.Seq == b.Seq && a.Pub == b.Pub && a.At.Equal(b.At) && bytes.Equal(ab, bb)
	})
}
