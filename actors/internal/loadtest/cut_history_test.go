package loadtest_test

import (
	"time"

	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

// What a cut must not have.
const (
	needsCause    = "an effect without its cause"
	needsDecision = "a finished effect without the target's decision"
	needsConfig   = "an event without the configuration that it rests on"
	needsWaiting  = "a reservation for a conversation that does not wait"
	needsEarlier  = "a command without the one that was answered before"
	lacksAcked    = "an acknowledged command is missing"
)

var dependencyKinds = []string{needsCause, needsDecision, needsConfig, needsWaiting, needsEarlier}

// entry is a place in the log. Index 0 stands for one that does not exist.
type entry struct {
	shard  uint16
	index  uint64
	entity id.Ref
}

// dependency says that a cut with one entry must have another.
type dependency struct {
	kind   string
	of, on entry

	// decided is when the target of a finished effect wrote its decision. If that is after the cut, the verdict was of an earlier attempt that
	// changed nothing and so wrote nothing.
	decided time.Time
}

// history is what the entries of a round say about each other. It knows nothing of markers.
type history struct {
	dependencies  []dependency
	keys          map[id.ID]entry // by a client's key: the first entry of the command
	conversations []entry         // the first entry of each

	facts map[any]entry // the first entry that states a fact
	needs []need
}

// need is a dependency on a fact whose entry may not have been read yet.
type need struct {
	kind string
	of   entry
	fact any
}

// The facts.
type (
	sent     event.Source
	received event.Source
	waits    struct {
		conversation id.ID
		attempt      uint64
	}
	queueExists id.ID
	inboxUses   id.ID // the queue
	isMember    struct{ agent, queue id.ID }
)

func (s *cutRound) readHistory() *history {
	h := &history{keys: map[id.ID]entry{}, facts: map[any]entry{}}
	versions, decided := map[id.Ref]uint64{}, map[received]time.Time{}
	for shard, log := range s.log {
		for i, e := range log {
			err := journal.Run{Shard: uint16(shard), Entries: log[i : i+1]}.Batches(func(b *journal.Batch) {
				if b.Epoch != e.Term || b.Entity.Kind != id.Shard && b.Version != versions[b.Entity] {
					return // it was refused
				}
				versions[b.Entity] += uint64(len(b.Events))
				for _, r := range b.Received {
					if of := (received{r.Source, r.Seq}); decided[of].IsZero() {
						decided[of] = r.At
					}
				}
				s.must(h.read(entry{uint16(shard), e.Index, b.Entity}, b))
			})
			s.must(err)
		}
	}
	for _, n := range h.needs {
		d := dependency{kind: n.kind, of: n.of, on: h.facts[n.fact]}
		if r, ok := n.fact.(received); ok {
			if d.decided = decided[r]; d.decided.IsZero() {
				continue // the target has changed nothing
			}
		}
		h.dependencies = append(h.dependencies, d)
	}
	for _, cmd := range s.commands.all {
		if of, wrote := h.keys[cmd.key]; wrote && cmd.after != nil && h.keys[cmd.after.key].index != 0 {
			h.dependencies = append(h.dependencies, dependency{kind: needsEarlier, of: of, on: h.keys[cmd.after.key]})
		}
	}
	return h
}

func (s *loadRound) must(err error) {
	s.T.Helper()
	if err != nil {
		s.T.Fatal(err)
	}
}

func (h *history) state(fact any, at entry) {
	if _, known := h.facts[fact]; !known {
		h.facts[fact] = at
	}
}

func (h *history) need(kind string, of entry, fact any) {
	h.needs = append(h.needs, need{kind, of, fact})
}

func (h *history) read(at entry, b *journal.Batch) error {
	if b.Entity.Kind == id.Conversation && b.Version == 0 && len(b.Events) > 0 {
		h.conversations = append(h.conversations, at)
	}
	for _, k := range b.Keys {
		if _, known := h.keys[k.Key]; !known {
			h.keys[k.Key] = at
		}
	}
	for _, x := range b.Effects {
		h.state(sent{b.Entity, x.Seq}, at)
	}
	for _, r := range b.Received {
		h.state(received{r.Source, r.Seq}, at)
		h.need(needsCause, at, sent{r.Source, r.Seq})
	}
	for _, f := range b.Finished {
		h.need(needsDecision, at, received{f.Entity, f.Seq})
	}
	body := eventBodies[b.Entity.Kind]
	for i := 0; body != nil && i < len(b.Events); i++ {
		e, err := event.Decode(b.Events[i].Data, body)
		if err != nil {
			return err
		}
		h.readEvent(at, e.Body)
	}
	return nil
}

var eventBodies = map[id.Kind]func() event.Message{
	id.Org:          func() event.Message { return &cfg.Event{} },
	id.Queue:        func() event.Message { return &que.Event{} },
	id.Agent:        func() event.Message { return &agt.Event{} },
	id.Conversation: func() event.Message { return &conv.Event{} },
}

// readEvent finds what passes between entities without an effect: the configuration, and the choice of a distributor.
func (h *history) readEvent(at entry, body event.Message) {
	switch e := body.(type) {
	case *cfg.Event:
		h.state(queueExists(id.FromBytes(e.GetQueuePut().GetId())), at)
		h.state(inboxUses(id.FromBytes(e.GetInboxPut().GetQueue())), at)
		for _, m := range e.GetAgentPut().GetQueues() {
			h.state(isMember{id.FromBytes(e.GetAgentPut().Id), id.FromBytes(m.Queue)}, at)
		}
	case *que.Event:
		h.need(needsConfig, at, queueExists(at.entity.ID))
		if w := e.GetWaiting(); w != nil {
			h.state(waits{id.FromBytes(w.Conversation), w.N}, at)
		}
	case *agt.Event:
		if r := e.GetReserved(); r != nil && !r.ByName {
			h.need(needsWaiting, at, waits{id.FromBytes(r.Conversation), r.N})
			h.need(needsConfig, at, isMember{at.entity.ID, id.FromBytes(r.Queue)})
		}
	case *conv.Event:
		if q := e.GetQueued(); q != nil {
			h.need(needsConfig, at, inboxUses(id.FromBytes(q.Queue)))
		}
	}
}
