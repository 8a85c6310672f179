package conversation

import (
	"cmp"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// This file has the values that a target takes over from its sources. Each source keeps the
// target's own values too, so that merges can be undone in any order.

// source returns a conversation that is merged into this one, or nil.
func (c *core) source(other id.ID) *conv.MergeSource {
	for _, s := range c.merged {
		if idOf(s.Conversation) == other {
			return s
		}
	}
	return nil
}

// withOwnValues returns a source as the state keeps it.
func (d *draft) withOwnValues(s *conv.MergeSource) *conv.MergeSource {
	s = event.Clone(s)
	s.At, s.By = d.now(), nil
	s.OwnPriority, s.OwnUnansweredSince = d.rank.Priority, d.unansweredSince
	for _, other := range d.merged {
		if other.Priority == d.rank.Priority {
			s.OwnPriority = other.OwnPriority
		}
		if other.UnansweredSince != 0 {
			s.OwnUnansweredSince = other.OwnUnansweredSince
		}
	}
	return s
}

func higherPriority(a, b int32) int32 {
	const normal = 3 // it is stored as 0
	if cmp.Or(b, normal) < cmp.Or(a, normal) {
		return b
	}
	return a
}

// priorityWithout returns the priority after a source has left. One that was set since then stays.
func (c *core) priorityWithout(gone *conv.MergeSource) int32 {
	priority := gone.OwnPriority
	for _, s := range c.merged {
		priority = higherPriority(priority, s.Priority)
	}
	if c.rank.Priority != gone.Priority || higherPriority(priority, gone.Priority) == priority {
		return c.rank.Priority
	}
	return priority
}

// earlierTime returns the earlier of two times, of which 0 is none.
func earlierTime(a, b int64) int64 {
	if a == 0 || b == 0 {
		return max(a, b)
	}
	return min(a, b)
}

func (c *core) putSource(s *conv.MergeSource) {
	c.dropSource(idOf(s.Conversation))
	c.merged = append(slices.Clip(c.merged), s)
	if s.UnansweredSince == 0 || c.muted {
		return
	}
	c.staysOpen()
	c.moveUnanswered(earlierTime(c.unansweredSince, s.UnansweredSince))
	c.awaiting = append(slices.Clone(c.awaiting), s.UnansweredSince)
	slices.Sort(c.awaiting)
	c.awaiting = c.awaiting[:min(len(c.awaiting), maxAwaiting)]
}

func (c *core) dropSource(other id.ID) {
	gone := c.source(other)
	if gone == nil {
		return
	}
	var rest []*conv.MergeSource
	since := gone.OwnUnansweredSince
	for _, s := range c.merged {
		if s != gone {
			rest = append(rest, s)
			since = earlierTime(since, s.UnansweredSince)
		}
	}
	c.merged = rest
	if gone.UnansweredSince == 0 {
		return
	}
	if i := slices.Index(c.awaiting, gone.UnansweredSince); i >= 0 {
		c.awaiting = slices.Delete(slices.Clone(c.awaiting), i, i+1)
	}
	if len(c.awaiting) > 0 { // the customer may have written since the merge
		since = earlierTime(since, c.awaiting[0])
	}
	c.moveUnanswered(since)
}

// moveUnanswered changes since when the customer waits, without a message. The recorded clock
// moves too, because a clock with another start would count as met or missed.
func (c *core) moveUnanswered(since int64) {
	c.unansweredSince = since
	if c.targets.GetReply() == nil {
		return
	}
	c.targets = event.Clone(c.targets)
	c.targets.Reply.Since = max(since, c.reopenedAt)
	if since == 0 {
		c.targets.Reply = nil
	}
}

// changeSource replaces a source by a changed copy.
func (c *core) changeSource(s *conv.MergeSource, change func(*conv.MergeSource)) {
	changed := event.Clone(s)
	change(changed)
	c.merged = slices.Clone(c.merged)
	c.merged[slices.Index(c.merged, s)] = changed
}

// noteSideAnswer records an answer of a side conversation that has come by way of a source.
func (c *core) noteSideAnswer(source id.ID, byCustomer bool, at int64) {
	s := c.source(source)
	if s == nil {
		return
	}
	c.changeSource(s, func(s *conv.MergeSource) {
		s.SideAnswered = true
		if byCustomer {
			s.RelayedSince = cmp.Or(s.RelayedSince, at)
		}
	})
}

// settleSources forgets the needs of sources that a reply or the resolution has met.
func (c *core) settleSources(resolved bool) {
	answered := c.unansweredSince == 0 || resolved
	for _, s := range c.merged {
		stops := answered && isUnanswered(s) || resolved && (isUnfinished(s) || s.Resolution != nil)
		if !stops {
			continue
		}
		c.changeSource(s, func(s *conv.MergeSource) {
			s.UnansweredSince, s.OwnUnansweredSince, s.RelayedSince, s.Reply = 0, 0, 0, nil
			if s.Changes != nil {
				s.Changes.Awaiting = nil
			}
			if resolved {
				s.Unresolved, s.SideAnswered, s.Resolution = false, false, nil
				s.OwesReply, s.OnlyShown, s.ChatReply = false, false, 0
			}
		})
	}
}

// applyReplyToSources applies the reply of an agent. Nothing else but the resolution settles what
// is owed: neither the message of a bot or a program nor a status does.
func (c *core) applyReplyToSources() {
	for _, s := range c.merged {
		if !s.OwesReply {
			continue
		}
		c.changeSource(s, func(s *conv.MergeSource) {
			s.OwesReply, s.OnlyShown = false, false
			if c.isChat() && expectsReplyOutside(s) {
				s.ChatReply = c.pub
			}
		})
	}
}

// missedElsewhere reports whether a deadline has passed while the other conversation of a merge had
// it. A breach is recorded only once, by that one.
func (d *draft) missedElsewhere(c Clock) bool {
	for _, s := range d.merged {
		inherited := s.Reply
		if c.Target == conv.Target_RESOLUTION {
			inherited = s.Resolution
		}
		if inherited.GetDue() == c.Due && c.Due <= s.At {
			return true
		}
	}
	return d.hasEmitted(func(e *conv.Event) bool { return e.GetReopened().GetUnmerged() })
}

// losesSource reports whether this decision can take an inherited deadline away.
func (d *draft) losesSource() bool {
	return d.hasEmitted(func(e *conv.Event) bool {
		return e.GetUnmerged().GetSource() != nil || e.GetSourceUpdated() != nil
	})
}

func (d *draft) hasEmitted(match func(*conv.Event) bool) bool {
	return slices.ContainsFunc(d.out.Events, func(e entity.New) bool {
		return match(e.Body.(*conv.Event))
	})
}

// running returns the clock as a message, or nil if it is not due at any time.
func (c Clock) running() *conv.Clock {
	if c.Due == 0 {
		return nil
	}
	return &conv.Clock{Target: c.Target, Since: c.Since, NearAt: c.Near, Due: c.Due}
}

// orEarlier returns the clock with the times of a source, if that is due first. Pauses since the
// merge put those times off.
func (c Clock) orEarlier(source *conv.Clock, mergedAt int64, pauses []int64) Clock {
	if source == nil {
		return c
	}
	putOff := func(at int64) int64 {
		if at <= mergedAt {
			return at
		}
		return elapsed(centre.Hours{}, mergedAt, time.Duration(at-mergedAt)*time.Millisecond, pauses)
	}
	due := putOff(source.Due)
	if earlierTime(c.Due, due) == c.Due {
		return c
	}
	c.Target, c.Near, c.Due = cmp.Or(c.Target, source.Target), putOff(source.NearAt), due
	return c
}
