package audit

import (
	"slices"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
)

// MaxStates is the largest number of states in an answer.
const MaxStates = 10_000

// StateAfter returns the state of an agent that begins with an event, or nil if before, the last state, goes on. before is nil for an
// agent who never had one.
func StateAfter(e *event.Event, before *State) *State {
	s := &State{At: e.At.UnixMilli()}
	body, _ := e.Body.(*agt.Event)
	switch b := body.GetBody().(type) {
	case *agt.Event_PresenceSet:
		s.Presence, s.Reason = b.PresenceSet.Presence, b.PresenceSet.Reason
	case *agt.Event_WentOffline:
	default:
		return nil
	}
	if s.same(before) {
		return nil
	}
	return s
}

// StateSet returns the entry of a state.
func StateSet(e *event.Event, agent id.ID, s *State) *Entry {
	entry := entryOf(e, EntryKind_STATE)
	entry.Entity, entry.State = agent.Bytes(), s
	return entry
}

// CloneFor returns the query for other shards.
func (x *StatesQuery) CloneFor(shards []uint32) *StatesQuery {
	return &StatesQuery{Shards: shards, Agents: x.Agents, Since: x.Since, Until: x.Until}
}

// Within returns the states from a time on: the first one begins at that time. There are none for an agent who was offline all the time.
func (x *AgentStates) Within(since int64) (states []*State) {
	last := &State{At: since}
	add := func() {
		if n := len(states); n == 0 || !last.same(states[n-1]) {
			states = append(states, last)
		}
	}
	for _, s := range x.States {
		if s.At > last.At { // otherwise the last one took no time
			add()
		}
		last = &State{At: max(s.At, since), Presence: s.Presence, Reason: s.Reason}
	}
	if add(); len(states) == 1 && last.Presence == agt.Presence_OFFLINE {
		return nil
	}
	return states
}

func (x *State) same(other *State) bool {
	return x.GetPresence() == other.GetPresence() && x.GetReason() == other.GetReason()
}

// RecountStates returns the same for an agent with these events, slowly and by other rules: the state at a moment is that of the last event
// before it.
func RecountStates(events []event.Event, since, until int64) (states []*State) {
	events = slices.DeleteFunc(slices.Clone(events), func(e event.Event) bool { // most others are about conversations, and there are many
		b, _ := e.Body.(*agt.Event)
		return b.GetPresenceSet() == nil && b.GetWentOffline() == nil
	})
	moments := []int64{since}
	for i := range events {
		if at := events[i].At.UnixMilli(); at > since && at < until {
			moments = append(moments, at)
		}
	}
	offline := true
	for _, moment := range moments {
		now := &State{At: moment}
		for i := range events {
			if events[i].At.UnixMilli() > moment {
				break
			}
			if b, ok := events[i].Body.(*agt.Event); ok && b.GetWentOffline() != nil {
				now = &State{At: moment}
			} else if set := b.GetPresenceSet(); set != nil {
				now = &State{At: moment, Presence: set.Presence, Reason: set.Reason}
			}
		}
		offline = offline && now.Presence == agt.Presence_OFFLINE
		if len(states) == 0 || now.Presence != states[len(states)-1].Presence || now.Reason != states[len(states)-1].Reason {
			states = append(states, now)
		}
	}
	if offline {
		return nil
	}
	return states
}
