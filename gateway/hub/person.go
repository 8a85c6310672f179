package hub

import (
	"slices"
	"sync"

	"parley/actors"
	"parley/engine/agent"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/ctc"
)

// person is an agent or a contact that sessions of this node listen to.
type person struct {
	feed *feed
	mu   struct {
		sync.Mutex
		agent     *agt.View // the newest view with later events applied; nil before the first view
		gone      bool
		joined    bool // the contact has joined another one: its secret has expired
		listeners []*Listener
		started   []id.ID // conversations that the contact has started since this node follows it, oldest first
	}
}

// Listener is one session that listens to a person.
type Listener struct {
	person  *person
	changed func()
}

// Listen follows an agent or a contact; changed is called on a worker after each change and must not block.
func (h *Hub) Listen(ref id.Ref, changed func()) *Listener {
	h.mu.Lock()
	p := h.mu.people[ref.ID]
	fresh := p == nil
	if fresh {
		p = &person{}
		p.feed = &feed{hub: h, ref: ref, to: p}
		h.mu.people[ref.ID] = p
	}
	e := &Listener{person: p, changed: changed}
	p.mu.Lock()
	p.mu.listeners = append(p.mu.listeners, e)
	p.mu.Unlock()
	h.mu.Unlock()
	if fresh {
		p.feed.open()
	}
	return e
}

// Notify calls the listeners of an agent or a contact, as a change of its state does.
func (h *Hub) Notify(who id.ID) {
	h.mu.Lock()
	p := h.mu.people[who]
	h.mu.Unlock()
	if p != nil {
		p.notify()
	}
}

// Close ends the listener.
func (e *Listener) Close() {
	p, h := e.person, e.person.feed.hub
	h.mu.Lock()
	p.mu.Lock()
	if i := slices.Index(p.mu.listeners, e); i >= 0 {
		p.mu.listeners = slices.Delete(p.mu.listeners, i, i+1)
	}
	unused := len(p.mu.listeners) == 0
	if h.mu.people[p.feed.ref.ID] == p && unused {
		delete(h.mu.people, p.feed.ref.ID)
	}
	p.mu.Unlock()
	h.mu.Unlock()
	if unused {
		p.feed.close()
	}
}

// Agent returns the current state of the agent, or nil before the first view. It must not be changed.
func (e *Listener) Agent() *agt.View {
	e.person.mu.Lock()
	defer e.person.mu.Unlock()
	return e.person.mu.agent
}

// Started returns the conversations that the contact has started since this node began to listen, at most the newest 20.
func (e *Listener) Started() []id.ID {
	e.person.mu.Lock()
	defer e.person.mu.Unlock()
	return slices.Clone(e.person.mu.started)
}

// Joined reports whether the contact has joined another one, which ends its sessions.
func (e *Listener) Joined() bool {
	e.person.mu.Lock()
	defer e.person.mu.Unlock()
	return e.person.mu.joined
}

func (p *person) notify() {
	p.mu.Lock()
	listeners := slices.Clone(p.mu.listeners)
	p.mu.Unlock()
	for _, e := range listeners {
		e.changed()
	}
}

// opened stores the first view. Conversations that a contact starts after it are added to the list of started ones, and the
// session knows which of them its hello contained.
func (p *person) opened(m event.Message) {
	v, ok := m.(*ctc.View)
	if !ok {
		p.view(m)
		return
	}
	p.mu.Lock()
	p.mu.joined = len(v.Joined) > 0
	for _, line := range v.Conversations {
		p.start(id.FromBytes(line.Conversation))
	}
	p.mu.Unlock()
	p.notify()
}

// start adds a conversation that the contact has started. The lock must be held.
func (p *person) start(c id.ID) {
	if slices.Contains(p.mu.started, c) {
		return
	}
	p.mu.started = append(p.mu.started, c)
	p.mu.started = p.mu.started[max(0, len(p.mu.started)-maxStarted):]
}

func (p *person) view(m event.Message) {
	v, ok := m.(*agt.View)
	if !ok {
		return
	}
	p.mu.Lock()
	if p.mu.agent != nil && v.Version < p.mu.agent.Version {
		p.mu.Unlock()
		return
	}
	p.mu.agent = v
	p.mu.Unlock()
	p.notify()
}

func (p *person) events(events []event.Event) {
	changed := false
	p.mu.Lock()
	for i := range events {
		switch m := events[i].Body.(type) {
		case *agt.Event:
			changed = true
			p.mu.agent = agent.ApplyTo(p.mu.agent, &events[i])
		case *ctc.Event:
			changed = changed || m.GetStarting() != nil || m.GetTakenOver() != nil || m.GetJoined() != nil
			if s := m.GetStarting(); s != nil {
				p.start(id.FromBytes(s.Conversation))
			}
			for _, line := range m.GetTakenOver().GetConversations() {
				p.start(id.FromBytes(line.Conversation))
			}
			p.mu.joined = p.mu.joined || m.GetJoined() != nil
		}
	}
	p.mu.Unlock()
	if changed {
		p.notify()
	}
}

// maxStarted is the maximum number of started conversations that are remembered for a contact.
const maxStarted = 20

// skipped opens the subscription again, for a view with the events that were dropped.
func (p *person) skipped() { p.feed.open() }

func (p *person) volatile(actors.Volatile) {}

// lost marks the person as ended. A session that starts a conversation subscribes again.
func (p *person) lost(error) {
	h := p.feed.hub
	h.mu.Lock()
	defer h.mu.Unlock()
	p.mu.Lock()
	p.mu.gone = true
	p.mu.Unlock()
	if h.mu.people[p.feed.ref.ID] == p {
		delete(h.mu.people, p.feed.ref.ID)
	}
}

// Ended reports whether the listener receives nothing more.
func (e *Listener) Ended() bool {
	e.person.mu.Lock()
	defer e.person.mu.Unlock()
	return e.person.mu.gone
}
