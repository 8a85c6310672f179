package conversation

import (
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// MaxSources bounds the conversations that are merged directly into one.
const MaxSources = 50

// mergeCommand handles what the other conversation of a merge sends.
//
// Errors: entity.ErrForbidden, entity.ErrClusterVersion, and those of the command.
func (d *draft) mergeCommand(cmd *conv.Command) error {
	switch {
	case d.in.By.Kind != event.Actor_ENTITY:
		return entity.ErrForbidden
	case d.env.ClusterVersion < MergeSince:
		return entity.ErrClusterVersion
	}
	switch c := cmd.Body.(type) {
	case *conv.Command_AddSource:
		return d.addSource(c.AddSource)
	case *conv.Command_RemoveSource:
		return d.removeSource(c.RemoveSource)
	case *conv.Command_Relay:
		return d.takeRelayed(c.Relay)
	case *conv.Command_Show:
		d.show(c.Show)
	case *conv.Command_Relayed:
		d.noteSideMessage(c.Relayed)
	case *conv.Command_UpdateSource:
		d.updateSource(c.UpdateSource)
	case *conv.Command_ReleaseSource:
		d.releasedByTarget(c.ReleaseSource)
	}
	return nil
}

// mergeCommandVerdict handles the answer of the other conversation of a merge.
func (d *draft) mergeCommandVerdict(a *entity.Answered, cmd *conv.Command) {
	switch c := cmd.Body.(type) {
	case *conv.Command_AddSource:
		d.mergeVerdict(a, c.AddSource.Source)
	case *conv.Command_RemoveSource:
		d.unmergeVerdict(a, c.RemoveSource)
	case *conv.Command_Relay:
		d.relayVerdict(a, c.Relay)
	case *conv.Command_Show:
		d.showVerdict(a, c.Show)
	}
}

// addSource takes a conversation that is being merged into this one.
//
// A conversation that is merging takes no other, so no cycle can form. The exception is two that
// ask each other: the one with the lower id accepts, and its own request will be refused.
//
// Errors: ErrMerged, ErrMerging, ErrTargetClosed, ErrMuted, ErrTooManyMerged, ErrUnreachable.
func (d *draft) addSource(c *conv.AddSource) error {
	source := idOf(c.Source.Conversation)
	yields := idOf(d.merging.GetInto()) == source && compareIDs(d.env.Self.ID, source) < 0
	switch {
	case d.isMerged(), d.source(source).GetAttempt() > c.Source.Attempt:
		return ErrMerged
	case d.status == conv.Status_CLOSED:
		return ErrTargetClosed
	case d.merging != nil && !yields:
		return ErrMerging
	case d.muted:
		return ErrMuted
	case len(d.merged) >= MaxSources:
		return ErrTooManyMerged
	case c.Source.OwesReply && !d.mayAnswer(c.Source):
		return ErrUnreachable
	}
	by, agent := idOf(c.Source.By), d.presentOrLastAgent()
	d.actor = d.env.Config.Author(by)
	d.wakeFor(c.Source)
	labels := d.labelsToInherit(c.Labels)
	values := d.attributesToInherit(c.Attributes, idOf(c.Audience.GetContact()) == d.contact)
	taken := d.withOwnValues(c.Source)
	taken.Changes = d.changesBy(c, labels.Add, values.Values)
	d.emit(&conv.Event{Body: &conv.Event_Merged{Merged: d.mergeOf(taken)}})
	d.notifyAgent(agent, by, ReasonMerged)
	d.takeOverFrom(taken)
	d.emitProperties(labels, values)
	d.out.Reply = &conv.Reply{Number: d.number, ByEmail: d.ticket(), Shared: d.shares(c.Audience)}
	return nil
}

func (d *draft) mergeOf(s *conv.MergeSource) *conv.Merged {
	return &conv.Merged{
		Conversation: s.Conversation, Number: s.Number,
		Into: d.env.Self.ID.Bytes(), IntoNumber: d.number, Source: s,
	}
}

// wakeFor gets the conversation an agent if a source has work. A parked one stays so, unless the
// customer waits for an answer.
func (d *draft) wakeFor(s *conv.MergeSource) {
	waits := s.UnansweredSince != 0
	switch {
	case !isUnfinished(s) || d.muted:
	case d.withBot(): // a bot cannot read the source
		d.handOver(conv.Handover_HANDOVER_AGENT, id.ID{})
	case d.status == conv.Status_RESOLVED || d.parked() && waits:
		d.reopenForSource(false)
	case d.lost && waits:
		d.giveUpOwner()
		d.seekReturn()
	}
}

// takeOverFrom raises the priority to that of a source, and starts the owner's time for a reply.
func (d *draft) takeOverFrom(s *conv.MergeSource) {
	d.changePriority(higherPriority(d.rank.Priority, s.Priority))
	if d.status != conv.Status_OPEN || s.UnansweredSince == 0 {
		return
	}
	until := d.replyBy(d.queue)
	if until != 0 && d.replyUntil == 0 && d.unattendedN == 0 {
		d.emit(&conv.Event{Body: &conv.Event_Unattended{Unattended: &conv.Unattended{Until: until}}})
	}
}

func (d *draft) changePriority(to int32) {
	if to == d.rank.Priority {
		return
	}
	d.emit(&conv.Event{Body: &conv.Event_PrioritySet{PrioritySet: &conv.PrioritySet{Priority: to}}})
	if d.route == conv.Route_QUEUED {
		d.enqueue(enqueueOptions{again: true})
	}
}

// updateSource takes over what has happened in a source while it was being merged, or its deletion.
func (d *draft) updateSource(c *conv.MergeSource) {
	known := d.source(idOf(c.Conversation))
	if known == nil || known.Attempt != c.Attempt {
		return
	}
	if c.Deleted && isUnfinished(known) {
		d.releaseSource(known)
		return
	}
	if d.status == conv.Status_CLOSED && !d.relays() || d.muted {
		switch {
		case !isUnfinished(c):
		case d.reason == conv.CloseReason_BANNED || d.muted:
			d.releaseUnlessOwn(known)
		default:
			d.releaseSource(known)
		}
		return
	}
	d.actor = event.System
	d.wakeFor(c)
	taken := d.withOwnValues(c)
	taken.Deleted, taken.Changes = false, known.Changes
	// A source has no work left only after its deletion, which takes what references show with it.
	if isUnfinished(c) || !known.OnlyShown {
		taken.RelayedSince = known.RelayedSince
		taken.SideAnswered = c.SideAnswered || known.SideAnswered
	}
	if isUnfinished(c) {
		taken.OwesReply, taken.OnlyShown = c.OwesReply || known.OwesReply, c.OnlyShown || known.OnlyShown
		taken.ReplyChannel, taken.ChatReply = stricterChannel(c.ReplyChannel, known.ReplyChannel), known.ChatReply
	}
	d.emit(&conv.Event{Body: &conv.Event_SourceUpdated{SourceUpdated: taken}})
	d.changePriority(d.priorityWithout(known))
	d.takeOverFrom(taken)
	// The needs of a merged conversation are those at its merge, which its target may have met long
	// ago. So they are sent again only with a new one.
	if d.isMerged() && isUnfinished(c) {
		d.updateTarget(d.asSource())
	}
}

// removeSource gives a source back. A merge that has failed is forgotten in every status.
//
// Errors: ErrMerged, also if separated records leave the merge as it is, and ErrTargetClosed.
func (d *draft) removeSource(c *conv.MergeSource) error {
	known := d.source(idOf(c.Conversation))
	switch {
	case known == nil || known.Attempt != c.Attempt:
		return nil
	case idOf(c.Contact) == d.contact:
		return ErrMerged
	case c.Separated && d.undoesClosed(known):
		d.actor = event.System
	case len(c.Contact) > 0 && d.status == conv.Status_CLOSED && !d.isMerged():
		return ErrTargetClosed
	case len(c.By) == 0:
		d.actor = event.System
	case d.isMerged():
		return ErrMerged
	case d.status == conv.Status_CLOSED:
		return ErrTargetClosed
	default:
		d.actor = d.env.Config.Author(idOf(c.By))
	}
	before := d.beforeMerge
	d.emit(&conv.Event{Body: &conv.Event_Unmerged{Unmerged: d.mergeOf(known)}})
	if d.status != conv.Status_CLOSED || d.isMerged() {
		d.changePriority(d.priorityWithout(known))
	}
	d.removeInherited(known.Changes)
	d.restoreStatus(before)
	left := &conv.MergeSource{RelayedSince: known.RelayedSince, SideAnswered: known.SideAnswered}
	d.out.Reply = &conv.Reply{Left: left}
	return nil
}
