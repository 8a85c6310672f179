package wire

import (
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/internal/zone"
)

// replyDue returns when half the time for the agent's next reply is over, and when all of it is (T20), in Unix milliseconds. Both are 0
// if no agent has to reply, or the queue sets no limit. The time for the first reply does not begin before the agent has the conversation.
func replyDue(v *conv.View, c *centre.Config) (warn, due int64) {
	if v.UnansweredSince == 0 || v.Status != conv.Status_OPEN || v.Kind == conv.Kind_KIND_TICKET {
		return 0, 0
	}
	queue, since := id.FromBytes(v.Queue), v.UnansweredSince
	if !v.Answered {
		since = max(since, v.AssignedAt)
	}
	hours, target := c.Hours(queue, zone.OrUTC).OfReplies(), c.Queue(queue).ReplyTarget(!v.Answered)
	if target == 0 {
		return 0, 0
	}
	return openFor(hours, since, target/2), openFor(hours, since, target)
}

// resolveDue returns by when a conversation should be resolved, in Unix milliseconds; 0 = it is, or the queue sets no limit.
func resolveDue(v *conv.View, c *centre.Config) int64 {
	queue := id.FromBytes(v.Queue)
	target := c.Queue(queue).ResolveTarget()
	if target == 0 || conversation.Ended(v) {
		return 0
	}
	return openFor(c.Hours(queue, zone.OrUTC).OfReplies(), max(v.StartedAt, v.ReopenedAt), target)
}

// openFor returns when a queue will have been open for d since a time; 0 = not soon.
func openFor(hours centre.Hours, since int64, d time.Duration) int64 {
	if t := hours.After(time.UnixMilli(since), d); !t.IsZero() {
		return t.UnixMilli()
	}
	return 0
}
