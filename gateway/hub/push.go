package hub

import (
	"cmp"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/gateway/frame"
	"parley/gateway/protocol"
	"parley/service/wire"
)

func (t *topic) onlinePush() protocol.Push {
	return protocol.Push{Ev: "online", Conv: t.name(), Body: protocol.OnlinePush{On: t.mu.view.GetCustomerConnected()}}
}

func (t *topic) name() string { return id.Format(id.Conversation, t.feed.ref.ID) }

// push encodes a frame once for each reader and sends it to the follows selected by to. The frame may be
// dropped. Agents who have lost the conversation do not receive it. The lock must be held.
func (t *topic) push(p protocol.Push, to func(f *Follow) bool) {
	var frames [centre.Readers][]byte
	c := t.feed.hub.Backend.Config()
	for _, f := range t.mu.follows {
		if !to(f) || f.isMuted() {
			continue
		}
		r, _ := f.reader(c)
		if frames[r] == nil {
			var err error
			if frames[r], err = frame.JSON(r, c, p); err != nil {
				t.feed.hub.Logger.Error("push not encoded", "ev", p.Ev, "err", err)
				return
			}
		}
		f.sub.Push(f, frames[r])
	}
}

// send sends a frame to one follow, even if its agent has lost the conversation. The lock must be held.
func (t *topic) send(f *Follow, p protocol.Push) {
	c := t.feed.hub.Backend.Config()
	r, _ := f.reader(c)
	b, err := frame.JSON(r, c, p)
	if err != nil {
		t.feed.hub.Logger.Error("push not encoded", "ev", p.Ev, "err", err)
		return
	}
	f.sub.Push(f, b)
}

// pushTo is push for one follow.
func (t *topic) pushTo(one *Follow, p protocol.Push) {
	t.push(p, func(f *Follow) bool { return f == one })
}

// relay forwards typing, typed text and marks to the other side. The customer receives them only from agents who answer in the
// conversation, and never about notes.
func (t *topic) relay(scope *wire.Scope, v actors.Volatile) {
	byCustomer := v.By.IsCustomer()
	agents := func(f *Follow) bool { return f.agent && !f.is(v.By) }
	colleagues := func(f *Follow) bool { return agents(f) && (byCustomer || t.mayNotice(f, v.By)) }
	customers := func(f *Follow) bool { return !f.agent && t.answers(v.By) }
	switch v.Kind {
	case "typing":
		typing := protocol.TypingPush{Who: wire.Author(scope, v.By), On: v.On, Note: v.Note}
		t.push(protocol.Push{Ev: "typing", Conv: t.name(), Body: typing}, func(f *Follow) bool {
			return colleagues(f) || !v.Note && customers(f)
		})
	case actors.KindColleague:
		t.share()
	case "viewing":
		if v.By.ID != id.FromBytes(t.mu.view.GetAgent()) { // a new leader has no KindColleague
			t.share()
		}
		t.push(protocol.Push{Ev: "viewing", Conv: t.name(), Body: protocol.ViewingPush{Who: wire.Author(scope, v.By), On: v.On, Tab: v.Text}},
			colleagues)
	case "peek":
		if byCustomer {
			t.push(protocol.Push{Ev: "peek", Conv: t.name(), Body: protocol.PeekPush{Text: v.Text}}, t.answersOrLeads)
		}
	case actors.KindStream:
		// A later event may be the finished message or a handover. After any other one, the next chunk makes up for this one.
		if v.Text == "" || t.mu.view.GetSeq() <= v.Seen {
			stream := protocol.StreamPush{From: wire.Author(scope, v.By), Text: v.Text}
			t.push(protocol.Push{Ev: "stream", Conv: t.name(), Body: stream}, func(f *Follow) bool {
				return !f.agent || agents(f)
			})
		}
	case actors.KindVisit:
		t.visited(v)
	case actors.KindMarks:
		t.mark(v)
	}
}

// mayNotice reports whether an agent's follow is told that a colleague reads the conversation or types in it. A supervisor who observes
// the work of an agent is shown to other observers only (F72). The lock must be held.
func (t *topic) mayNotice(f *Follow, reader event.Author) bool {
	return f.is(reader) || !t.observes(reader) || t.observes(f.sub.Author())
}

// observes reports whether somebody is a supervisor, and another agent has the conversation or its offer. The lock must be held.
func (t *topic) observes(who event.Author) bool {
	has := cmp.Or(owner(t.mu.view), offerOf(t.mu.view).Agent)
	return !has.IsZero() && has != who.ID && !t.answers(who) && t.feed.hub.Backend.Config().Agent(who.ID).Leads()
}
