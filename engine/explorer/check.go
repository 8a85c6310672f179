package explorer

import (
	"fmt"
	"slices"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/routing"
)

var names = [entities]string{"conv0", "conv1", "agent0", "agent1", "queue0", "queue1"}

// holder returns the agent to whom a conversation is offered or assigned, and the reservation; false when there is none.
func holder(s *conv.State) (agent id.ID, r id.ID, ok bool) {
	switch s.Route {
	case conv.Route_OFFERED:
		return id.FromBytes(s.OfferedTo), id.FromBytes(s.R), true
	case conv.Route_ASSIGNED:
		return id.FromBytes(s.Owner), id.FromBytes(s.R), true
	}
	return id.ID{}, id.ID{}, false
}

// always checks what holds in every state: the agent of a conversation has its reservation, and holds no more conversations of one kind
// and wrap-ups than the limit allows (except returning ones, T14).
func (x *Explorer) always(w *globalState) error {
	type heldKind struct {
		agent id.ID
		kind  conv.Kind
	}
	load := map[heldKind]int{}
	for c := range 2 {
		s := x.snapshots[w.states[c]].conv
		agent, r, ok := holder(s)
		if !ok {
			continue
		}
		held := heldKind{agent, s.Kind}
		load[held]++
		a := who(id.Ref{Kind: id.Agent, ID: agent})
		wrapUps := 0
		if s.Kind == conv.Kind_KIND_LIVE {
			wrapUps = len(x.snapshots[w.states[a]].agent.WrapUps)
		}
		reserved := slices.ContainsFunc(x.snapshots[w.states[a]].agent.Reservations, func(v *agt.Reservation) bool {
			return id.FromBytes(v.R) == r && id.FromBytes(v.Conversation) == refs[c].ID
		})
		if !reserved {
			return fmt.Errorf("%s is with %s by %s, which the agent has not reserved", names[c], names[a], r)
		}
		if load[held]+wrapUps > 1 && !x.returns {
			return fmt.Errorf("%s is oversold", names[a])
		}
	}
	return nil
}

// quiet reports whether no message is under way and no question is open. Late copies may never arrive.
func (x *Explorer) quiet(w *globalState) bool {
	if len(w.lanes)+len(w.parked)+len(w.soft) > 0 {
		return false
	}
	for c := range 2 {
		if x.snapshots[w.states[c]].conv.Seek != nil {
			return false
		}
	}
	for _, a := range []int{agent0, agent1} {
		if !x.snapshots[w.states[a]].machine.Wake().IsZero() {
			return false
		}
	}
	return true
}

// atRest checks what holds in every quiet state: agents hold exactly the conversations that are with them, queues list
// exactly those that wait, and every conversation is in one place.
func (x *Explorer) atRest(w *globalState) error {
	for _, a := range []int{agent0, agent1} {
		for _, v := range x.snapshots[w.states[a]].agent.Reservations {
			c := who(id.Ref{Kind: id.Conversation, ID: id.FromBytes(v.Conversation)})
			agent, r, ok := holder(x.snapshots[w.states[c]].conv)
			if !ok || agent != refs[a].ID || r != id.FromBytes(v.R) {
				return fmt.Errorf("%s leaks reservation %s of %s", names[a], id.FromBytes(v.R), names[c])
			}
		}
	}
	for c := range 2 {
		s, q := x.snapshots[w.states[c]].conv, x.queueOfConversation(w, c)
		_, elsewhere := x.snapshots[w.states[queue0+queue1-q]].queue[refs[c].ID]
		e, waits := x.snapshots[w.states[q]].queue[refs[c].ID]
		should := s.Route == conv.Route_QUEUED || s.Route == conv.Route_OFFERED
		switch {
		case elsewhere:
			return fmt.Errorf("%s is still in the queue that it has left", names[c])
		case s.Route == conv.Route_QUEUED && s.Rank.GetWait().GetOverflowing():
			return fmt.Errorf("%s is offered to nobody, and asks no queue", names[c])
		case waits != should:
			return fmt.Errorf("%s: route %s, in the queue: %v", names[c], s.Route, waits)
		case waits && e.N != s.QueuedN:
			return fmt.Errorf("%s waits in attempt %d, the queue knows %d", names[c], s.QueuedN, e.N)
		case s.Route == conv.Route_QUEUED && len(e.R) > 0:
			return fmt.Errorf("%s waits, the queue believes an offer is out", names[c])
		case s.Status == conv.Status_NEW && s.Route == conv.Route_IDLE && s.ReturnUntil == 0:
			return fmt.Errorf("%s is nowhere", names[c])
		}
	}
	return nil
}

// settle delivers all messages without further faults, and then connects both agents. Every open conversation must then
// reach an agent.
func (x *Explorer) settle(w *globalState) error {
	w = w.clone()
	w.soft, w.late = nil, nil
	w, err := x.drain(w)
	if err != nil {
		return err
	}
	for _, a := range []int{agent0, agent1} {
		for _, body := range []event.Message{connect(), presence(agt.Presence_ACCEPTING)} {
			w, _ = x.apply(w, a, input{kind: byCommand, number: x.commandNumber(event.Agent(refs[a].ID), body)})
		}
	}
	if w, err = x.drain(w); err != nil {
		return err
	}
	if err := x.givenBack(w); err != nil {
		return err
	}
	for range 20 {
		if w, err = x.drain(x.accept(w)); err != nil {
			return err
		}
		pair, ok := x.pool(w).Next(start.AddDate(1, 0, 0))
		if !ok {
			return x.served(w)
		}
		c := who(id.Ref{Kind: id.Conversation, ID: pair.Waiting.Conversation})
		w = x.ask(w, c, who(id.Ref{Kind: id.Agent, ID: pair.Agent}), x.queueOfConversation(w, c), pair.Waiting.N)
		l := w.soft[0]
		w.soft = nil
		w, _ = x.receive(w, l)
	}
	return fmt.Errorf("conversations go round and round")
}

// givenBack checks that no conversation waits, without another agent having accepted it, while its last agent is present and
// has capacity (T15).
func (x *Explorer) givenBack(w *globalState) error {
	for c := range 2 {
		s := x.snapshots[w.states[c]].conv
		last := id.FromBytes(s.LastAgent)
		if last.IsZero() {
			continue
		}
		a := x.snapshots[w.states[who(id.Ref{Kind: id.Agent, ID: last})]].agent
		room := a.Limit - a.Workload
		if s.Rank.GetTicket() {
			room = a.TicketLimit - a.Tickets
		}
		if s.Status == conv.Status_NEW && s.Rank.GetHead() && id.FromBytes(s.OfferedTo) != last && room > 0 {
			return fmt.Errorf("%s waits, and %s, who had it, is there", names[c], names[who(id.Ref{Kind: id.Agent, ID: last})])
		}
	}
	return nil
}

// served checks that no conversation waits while there is capacity for both.
func (x *Explorer) served(w *globalState) error {
	for c := range 2 {
		if s := x.snapshots[w.states[c]].conv; s.Status == conv.Status_NEW {
			return fmt.Errorf("%s is stuck: route %s", names[c], s.Route)
		}
	}
	return nil
}

// accept delivers all messages and lets agents accept every offer.
func (x *Explorer) accept(w *globalState) *globalState {
	for carried := true; carried; w, carried = x.carry(w) {
		for c := range 2 {
			s := x.snapshots[w.states[c]].conv
			if s.Route == conv.Route_OFFERED {
				w, _ = x.apply(w, c, input{kind: byCommand, number: x.commandNumber(event.Agent(id.FromBytes(s.OfferedTo)),
					&conv.Command{Body: &conv.Command_Accept{Accept: &conv.Accept{R: s.R}}})})
			}
		}
	}
	return w
}

// pool returns the distributor's index as a new distributor would fill it.
func (x *Explorer) pool(w *globalState) *routing.Pool {
	p := routing.NewPool()
	for _, q := range queueOf {
		for e := range x.snapshots[w.states[q]].machine.(lister).All(refs[q].ID) {
			p.PutWaiting(e)
		}
	}
	for _, a := range []int{agent0, agent1} {
		p.PutCandidate(x.snapshots[w.states[a]].machine.(candidate).Candidate(refs[a].ID, x.config))
	}
	return p
}

// drain delivers all messages and fires the deadlines that only ask questions until the state is quiet. It must then be at
// rest.
func (x *Explorer) drain(w *globalState) (*globalState, error) {
	for range 500 {
		if n, ok := x.carry(w); ok {
			w = n
			continue
		}
		n := x.askOpen(w)
		if n == nil {
			return w, x.rested(w)
		}
		w = n
	}
	return nil, fmt.Errorf("no end of letters")
}

func (x *Explorer) rested(w *globalState) error {
	if err := x.always(w); err != nil {
		return err
	}
	return x.atRest(w)
}

// carry delivers one message or verdict; false when none is under way.
func (x *Explorer) carry(w *globalState) (*globalState, bool) {
	for _, posts := range []func(*globalState) *[]delivery{
		func(w *globalState) *[]delivery { return &w.lanes }, func(w *globalState) *[]delivery { return &w.parked },
	} {
		if ps := *posts(w); len(ps) > 0 {
			p := ps[0]
			if p.verdict == 0 {
				n, v := x.receive(w, p.letter)
				(*posts(n))[0].verdict = v
				return n, true
			}
			n := w.clone()
			*posts(n) = slices.Delete(*posts(n), 0, 1)
			return x.answer(n, p), true
		}
	}
	return w, false
}

// askOpen fires the deadline of an entity with an open question: a search of a conversation, its wait for an owner on a
// break, a reservation that was not confirmed, or a wrap-up.
func (x *Explorer) askOpen(w *globalState) *globalState {
	for e := range queue0 {
		s := x.snapshots[w.states[e]]
		if e < agent0 && s.conv.Seek == nil && s.conv.ReturnUntil == 0 || s.machine.Wake().IsZero() {
			continue
		}
		if n, out := x.apply(w, e, input{kind: byWake}); out.state != w.states[e] {
			return n
		}
	}
	return nil
}
