package agent

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/agt"
)

// maxMentions is the maximum number of conversations whose mentions are kept; the oldest are forgotten first.
const maxMentions = 50

const noticesEndSince = 7 // cluster version

// mention records that a note mentions the agent (F44). The conversation has checked the agent and the cluster version.
func (m *Machine) mention(c *agt.Mention, env *entity.Env) (entity.Outcome, error) {
	o := m.begin(env)
	old := m.mentions[id.FromBytes(c.Conversation)]
	if old.GetSeq() >= c.Seq || m.deactivated(env) {
		return o.Outcome, nil
	}
	if c.Reason != "" && isUnreadMention(old) && env.ClusterVersion >= noticesEndSince {
		c = proto.CloneOf(c)
		c.CoversMention = true
	}
	o.event(&agt.Event{Body: &agt.Event_Mentioned{Mentioned: c}})
	return o.Outcome, nil
}

// isUnreadMention reports whether a row stands for a note that the agent has not read.
func isUnreadMention(row *agt.Mention) bool {
	return row != nil && !row.Read && (row.Reason == "" || row.CoversMention)
}

// endNotice removes the notice of a merge or a side conversation (F78). A mention stays until it
// is read (F44). The conversation has checked the cluster version.
func (m *Machine) endNotice(c *agt.EndNotice) entity.Outcome {
	o := m.begin(nil)
	row := m.mentions[id.FromBytes(c.Conversation)]
	if row.GetReason() != "" && row.Seq <= c.Seq && !isUnreadMention(row) {
		o.event(&agt.Event{Body: &agt.Event_NoticeEnded{NoticeEnded: c}})
	}
	return o.Outcome
}

func (m *Machine) readMention(c *agt.ReadMention) (entity.Outcome, error) {
	o := m.begin(nil)
	if row := m.mentions[id.FromBytes(c.Conversation)]; row != nil && !row.Read {
		o.event(&agt.Event{Body: &agt.Event_MentionRead{MentionRead: c}})
	}
	return o.Outcome, nil
}

func (m *Machine) mentioned(ev *agt.Mention, at int64) {
	row := proto.CloneOf(ev)
	row.At = at
	m.putMention(id.FromBytes(ev.Conversation), row)
	if len(m.mentions) > maxMentions {
		m.putMention(oldest(m.mentions, func(row *agt.Mention) int64 { return row.At }), nil)
	}
}

func (m *Machine) mentionRead(ev *agt.ReadMention) {
	c := id.FromBytes(ev.Conversation)
	if old := m.mentions[c]; old != nil {
		row := proto.CloneOf(old) // views share the old one
		row.Read = true
		m.putMention(c, row)
	}
}

// putMention stores the row of a conversation; nil removes it.
func (m *Machine) putMention(c id.ID, row *agt.Mention) {
	if row == nil {
		delete(m.mentions, c)
	} else {
		m.mentions[c] = row
	}
	m.touch(rowMention, c[:])
}

// mentionsNewestFirst returns the mentions for a view.
func (m *Machine) mentionsNewestFirst() []*agt.Mention {
	var all []*agt.Mention
	for _, c := range sortedKeys(m.mentions) {
		all = append(all, m.mentions[c])
	}
	slices.SortStableFunc(all, func(a, b *agt.Mention) int { return cmp.Compare(b.At, a.At) })
	return all
}
