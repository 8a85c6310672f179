package conversation

import (
	"slices"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// A target gives a source back when it cannot do that one's work any more. This file has the
// occasions, so that no merge loses a customer (I16).

// waitingSince returns since when the customer of a source waits for a reply of the target, or 0.
func waitingSince(s *conv.MergeSource) int64 {
	return earlierTime(s.GetUnansweredSince(), s.GetRelayedSince())
}

func isUnanswered(s *conv.MergeSource) bool { return waitingSince(s) != 0 }

// awaitsReaction reports whether a customer or a third party has written, and nobody has reacted.
func awaitsReaction(s *conv.MergeSource) bool {
	return isUnanswered(s) || s.OwesReply || s.SideAnswered
}

func isUnfinished(s *conv.MergeSource) bool { return s.Unresolved || awaitsReaction(s) }

// isOnlyShown reports whether a later message without a reply is only in the source. An agent who
// resolves the target has not decided on it, and may not even have access to it.
func isOnlyShown(s *conv.MergeSource) bool { return s.OnlyShown }

// releaseOthers gives back the chosen sources that have another contact, also those behind a source
// that has the same one.
func (d *draft) releaseOthers(chosen func(*conv.MergeSource) bool) {
	for _, s := range d.merged {
		if chosen(s) {
			d.releaseUnlessOwn(s)
		}
	}
}

// releaseUnlessOwn asks a source to leave unless it has the same contact, which only it knows.
func (d *draft) releaseUnlessOwn(s *conv.MergeSource) { d.askToLeave(s, d.contact, id.ID{}) }

// releaseUnreadBySender is releaseUnread for an agent who replies or resolves.
func (d *draft) releaseUnreadBySender() {
	agent := d.in.By.ID
	switch {
	case len(d.merged) == 0 || !d.in.By.IsAgent():
	case d.assignee() == agent || d.takesPart(agent):
		d.releaseUnread(agent, d.contact)
	default:
		d.releaseUnread(agent, id.ID{})
	}
}

// releaseUnread asks the sources with a later message to leave if an agent cannot read it. contact is
// the one that the agent serves, or zero.
func (d *draft) releaseUnread(agent, contact id.ID) {
	for _, s := range d.merged {
		if s.OnlyShown || s.SideAnswered {
			d.askToLeave(s, contact, agent)
		}
	}
}

// readBy reports whether an agent who serves a contact reads this conversation. It leaves out the
// access that only the service can find, so in doubt a source returns to its queue.
func (d *draft) readBy(agent, served id.ID) bool {
	config := d.env.Config
	ownCustomer := served == d.contact && !config.CustomRoleOf(config.Agent(agent)).HidesQueues()
	return ownCustomer || SeenBy(d.view(nil), config, agent)
}

// askToLeave leaves the decision to a source. reader is an agent, or zero.
func (d *draft) askToLeave(s *conv.MergeSource, contact, reader id.ID) {
	if d.env.ClusterVersion < ReferencesSince {
		return
	}
	s = event.Clone(s)
	s.Contact, s.By = contact.Bytes(), reader.Bytes()
	release := &conv.Command_ReleaseSource{ReleaseSource: s}
	d.send(id.Conversation, idOf(s.Conversation), &conv.Command{Body: release})
}

// endSources gives back the sources whose work a resolution would end unseen.
func (d *draft) endSources(by conv.CloseReason) {
	if by != conv.CloseReason_BY_CUSTOMER { // a customer who ends the chat has it in view
		d.releaseSources(d.hasUnseenReply)
	}
	// As for its own customer, the message of a program is the reply if that program resolves.
	programReplied := d.in.By.IsProgram() && d.last.by == d.in.By.ID &&
		(len(d.awaiting) == 0 || d.lastAt >= slices.Max(d.awaiting))
	switch {
	case by != conv.CloseReason_BY_AGENT:
		d.releaseSources(awaitsReaction)
	case !d.muted && !programReplied:
		d.releaseSources(isOnlyShown)
		d.releaseUnreadBySender()
	}
}

// reachesCustomer reports whether a reply gets to a customer who does not open the chat again.
func (d *draft) reachesCustomer() bool {
	mails := d.email != "" && d.sendsMail() && !d.env.Config.Inbox(d.inbox).GetMailUnreadOff()
	return d.hasThread() || d.activity != conv.Activity_CUSTOMER_GONE || mails
}

// hasThread reports whether replies go by e-mail or through a messaging channel.
func (c *core) hasThread() bool { return c.ticket() || c.messaging != nil }

// releaseStranded runs after each decision, because many things can take a conversation from its
// agents or its customer.
func (d *draft) releaseStranded() {
	if len(d.merged) == 0 || d.ended() {
		return
	}
	gone := d.activity == conv.Activity_CUSTOMER_GONE
	d.releaseSources(func(s *conv.MergeSource) bool {
		return s.OwesReply && (d.withBot() || !d.mayAnswer(s)) || gone && d.hasUnseenReply(s)
	})
}

func (d *draft) releaseSources(hasWork func(*conv.MergeSource) bool) {
	for _, s := range d.merged {
		if hasWork(s) {
			d.releaseSource(s)
		}
	}
}

// releaseSource undoes a merge, and tells the source what is left to do.
func (d *draft) releaseSource(s *conv.MergeSource) {
	d.emitAs(&conv.Event{Body: &conv.Event_Unmerged{Unmerged: d.mergeOf(s)}}, event.System, id.ID{})
	if d.status != conv.Status_CLOSED {
		d.changePriority(d.priorityWithout(s))
	}
	release := &conv.Command_ReleaseSource{ReleaseSource: s}
	d.send(id.Conversation, idOf(s.Conversation), &conv.Command{Body: release})
}

// separateMerges undoes the merges with other contacts when the customer's record has left the one
// into which it was merged. Otherwise replies would go to another person. If an agent has separated
// the records, earlier replies have done so, and even a closed target gives its sources back.
func (d *draft) separateMerges(byAgent bool) {
	if d.env.ClusterVersion < ReferencesSince {
		return
	}
	goesOn := d.status != conv.Status_CLOSED || d.isMerged()
	d.releaseOthers(func(s *conv.MergeSource) bool { return goesOn || byAgent && d.undoesClosed(s) })
	switch {
	case d.isMerged():
		remove := &conv.Command_RemoveSource{RemoveSource: &conv.MergeSource{
			Conversation: d.env.Self.ID.Bytes(), Attempt: d.merging.GetAttempt(),
			Contact: d.contact.Bytes(), Separated: byAgent,
		}}
		d.send(id.Conversation, d.mergedInto, &conv.Command{Body: remove})
	case d.merging != nil:
		d.failMerge()
	}
}

// undoesClosed reports whether separated records take a source from a closed target. An imported
// merge may be one of different customers, whatever their records were.
func (d *draft) undoesClosed(s *conv.MergeSource) bool { return s.Attempt != 0 && d.erasedAt == 0 }
