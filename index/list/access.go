package list

import (
	"crypto/sha256"
	"slices"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// readScope has the fields of a conversation that decide which queues it belongs to.
type readScope struct{ queue, inbox, topic uint32 }

// decision says whether the viewer may read the conversations of a scope without having taken part.
type decision struct {
	readScope
	known   bool
	stays   bool // those that stay in their queue
	returns bool // those that have ended, and would return to the queue of their topic or inbox
}

// sees reports whether the viewer sees a conversation without having taken part.
func (f *filter) sees(e *entry) bool {
	if f.config == nil {
		return f.queues[e.queue]
	}
	if f.seesAll {
		return true
	}
	p := readScope{e.queue, e.inbox, e.topic}
	if f.recent == nil {
		f.recent = new([256]decision)
	}
	d := &f.recent[uint8(p.queue+31*p.inbox+97*p.topic)]
	if !d.known || d.readScope != p {
		*d = f.decide(p)
	}
	if d.stays == d.returns || !e.ended() || e.queueByRule {
		return d.stays
	}
	if _, stays := f.config.Serves(f.index.ids.id(e.owner), f.index.ids.id(e.queue)); stays {
		return d.stays
	}
	return d.returns
}

// seesScope reports whether the viewer sees some, and all, ended conversations in the scope of an entry without having taken part.
func (f *filter) seesScope(e *entry) (some, all bool) {
	switch {
	case f.everything, f.seesAll:
		return true, true
	case f.config == nil:
		return f.queues[e.queue], f.queues[e.queue]
	}
	d := f.decide(readScope{e.queue, e.inbox, e.topic})
	if e.queueByRule {
		return d.stays, d.stays
	}
	return d.stays || d.returns, d.stays && d.returns
}

func (f *filter) decide(p readScope) decision {
	d := f.seen[p]
	if d.known {
		return d
	}
	queue, inbox := f.index.ids.id(p.queue), f.index.ids.id(p.inbox)
	v := &conv.View{Queue: queue[:], Inbox: inbox[:], Topic: f.topicOf(p), Status: conv.Status_OPEN}
	d = decision{readScope: p, known: true, stays: conversation.SeenBy(v, f.config, f.viewer)}
	v.Status = conv.Status_CLOSED
	d.returns = conversation.SeenBy(v, f.config, f.viewer)
	f.seen[p] = d
	return d
}

// topicOf returns the name of a scope's topic, or "" if its inbox has no such topic now.
func (f *filter) topicOf(p readScope) string {
	for _, t := range f.config.Inbox(f.index.ids.id(p.inbox)).GetTopics() {
		if p.topic != 0 && topicID(t.Name) == f.index.ids.id(p.topic) {
			return t.Name
		}
	}
	return ""
}

// homes returns the queues of which a viewer must see one to see a conversation by its scope; see conversation.SeenBy.
func (f *filter) homes(p readScope) []id.ID {
	queue, entry := f.index.ids.id(p.queue), f.config.Entry(f.index.ids.id(p.inbox), f.topicOf(p))
	homes := []id.ID{queue}
	for _, q := range [...]id.ID{f.config.Serving(queue), f.config.Serving(entry)} {
		if !q.IsZero() && !slices.Contains(homes, q) {
			homes = append(homes, q)
		}
	}
	return homes
}

// supervised returns the members of the teams whose conversations a viewer sees beyond their queues.
func supervised(c *centre.Config, viewer id.ID) (members [][]byte) {
	if a := c.Agent(viewer); !a.Leads() && c.CustomRoleOf(a) == nil || c.SeesAll(a) {
		return nil
	}
	for _, t := range c.Teams {
		if c.SeesTeam(viewer, t) {
			members = append(members, t.Members...)
		}
	}
	return members
}

// topicID returns an id for the name of a topic, by which it gets a number of the dictionary. It is zero without a topic.
func topicID(name string) id.ID {
	if name == "" {
		return id.ID{}
	}
	sum := sha256.Sum256([]byte(name))
	return id.ID(sum[:16])
}
