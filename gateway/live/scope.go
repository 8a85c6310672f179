package live

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"slices"
	"strconv"

	"parley/engine/centre"
	"parley/engine/id"
)

// scope names the conversations that a viewer sees without having taken part.
type scope struct {
	topics []topic // the viewer's queues, and the members of the viewer's teams; sorted
	access accessKey
}

// accessKey is equal for scopes with the same topics, and is never zero.
type accessKey [sha256.Size]byte

func scopeOf(viewer id.ID, c *centre.Config) scope {
	topics := slices.Concat(queueTopics(viewer, c), memberTopics(viewer, c))
	slices.SortFunc(topics, func(a, b topic) int {
		return cmp.Or(cmp.Compare(a.kind, b.kind), bytes.Compare(a.id[:], b.id[:]))
	})
	topics = slices.Compact(topics)
	encoded := strconv.AppendBool(nil, c.SeesEveryQueue(viewer))
	for _, t := range topics {
		encoded = append(append(encoded, byte(t.kind)), t.id[:]...)
	}
	return scope{topics, sha256.Sum256(encoded)}
}

func queueTopics(viewer id.ID, c *centre.Config) (topics []topic) {
	a := c.Agent(viewer)
	add := func(queue id.ID) {
		if c.Sees(viewer, queue) {
			topics = append(topics, topic{kind: ofQueue, id: queue})
		}
	}
	if c.SeesAll(a) || c.Settings.GetOpenConversations() {
		for queue := range c.Queues {
			add(queue)
		}
		return topics
	}
	for _, m := range a.GetQueues() {
		add(id.FromBytes(m.Queue))
	}
	return topics
}

func memberTopics(viewer id.ID, c *centre.Config) (topics []topic) {
	a := c.Agent(viewer)
	if !a.Leads() && c.CustomRoleOf(a) == nil {
		return nil
	}
	for _, t := range c.Teams {
		if !c.SeesTeam(viewer, t) {
			continue
		}
		for _, member := range t.Members {
			topics = append(topics, topic{kind: ofOwner, id: id.FromBytes(member)})
		}
	}
	return topics
}
