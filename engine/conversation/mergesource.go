package conversation

import (
	"slices"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

// This file has a merge as its source sees it. mergetarget.go has the other side.

// MergeSince is the cluster version from which conversations can be merged.
const MergeSince = mergedSince

func (c *core) isMerged() bool { return !c.mergedInto.IsZero() }

// merge asks the target to take this conversation, and awaits its verdict. Until then the
// conversation goes on as before. The service has checked that the target has the same customer,
// and that the sender may read it.
//
// Errors: ErrMerged, ErrMerging, ErrEnded, ErrMuted, ErrNotOwner, ErrNotMember, entity.ErrInvalid,
// entity.ErrClusterVersion.
func (d *draft) merge(who *centre.Agent, c *conv.Merge) error {
	into, assignee := idOf(c.Into), d.assignee()
	switch {
	case d.env.ClusterVersion < MergeSince:
		return entity.ErrClusterVersion
	case into.IsZero() || into == d.env.Self.ID:
		return entity.Invalid("into")
	case d.isMerged() || d.source(into) != nil:
		return ErrMerged
	case d.merging != nil:
		return ErrMerging
	case d.status == conv.Status_CLOSED:
		return ErrEnded
	case d.muted:
		return ErrMuted
	case !d.mayHandle(who):
		return ErrNotMember
	case !assignee.IsZero() && assignee != d.in.By.ID && !d.leads(who):
		return ErrNotOwner.With(&conv.Reply{Agent: assignee.Bytes()})
	}
	merging := &conv.Merging{Into: c.Into, By: d.in.By.ID.Bytes(), Attempt: d.seq + 1}
	if d.env.ClusterVersion >= ReversibleSince {
		merging.MergedContact = c.MergedContact
	}
	d.emit(&conv.Event{Body: &conv.Event_Merging{Merging: merging}})
	add := &conv.Command_AddSource{AddSource: &conv.AddSource{
		Source: d.asSource(), Audience: d.audience(),
	}}
	if d.env.ClusterVersion >= ReferencesSince {
		add.AddSource.Labels, add.AddSource.Attributes = id.ListBytes(d.labels), d.attributes
	}
	d.out.Await = d.send(id.Conversation, into, &conv.Command{Body: add})
	return nil
}

// asSource returns what a target takes over from this conversation.
func (d *draft) asSource() *conv.MergeSource {
	s := &conv.MergeSource{
		Conversation: d.env.Self.ID.Bytes(), Number: d.number, At: d.now(),
		Attempt: d.merging.GetAttempt(), By: d.merging.GetBy(), Priority: d.rank.Priority,
	}
	if d.status == conv.Status_RESOLVED {
		return s
	}
	if d.env.ClusterVersion >= ReferencesSince {
		s.OwesReply = (d.hasThread() || d.wroteByEmail) && !d.internal() && d.unansweredSince != 0
		if s.OwesReply {
			s.ReplyChannel = d.replyChannel()
		}
		for _, own := range d.merged {
			if own.OwesReply || d.hasUnseenReply(own) {
				s.OwesReply, s.ReplyChannel = true, stricterChannel(s.ReplyChannel, own.ReplyChannel)
			}
			s.OnlyShown, s.SideAnswered = s.OnlyShown || own.OnlyShown, s.SideAnswered || own.SideAnswered
		}
	}
	s.UnansweredSince, s.Unresolved = d.unansweredSince, d.merging.GetResolved() == nil
	if d.withBot() && d.bot.Owes {
		s.UnansweredSince = d.bot.OwedSince
	}
	v := d.view(nil)
	if d.isMerged() { // its clocks go on in the target
		v.Status = conv.Status_NEW
	}
	reply, resolution := Clocks(v, d.env.Config, d.env.Location)
	s.Reply, s.Resolution = reply.running(), resolution.running()
	return s
}

// mergeVerdict ends the conversation if the target has taken it. The reply is void if that comes
// too late, because the conversation has closed meanwhile.
func (d *draft) mergeVerdict(a *entity.Answered, asked *conv.MergeSource) {
	var target conv.Reply
	taken := a.Code == "" && target.UnmarshalVT(a.Reply) == nil
	current := d.merging.GetAttempt() == asked.Attempt
	switch {
	case current && d.isMerged():
		return
	case current && taken && d.status != conv.Status_CLOSED && !d.muted:
		d.endAsMerged(asked, &target)
		return
	case current:
		d.failMerge()
	}
	if taken || a.Code == entity.CodeParked { // a parked request may have arrived
		d.leaveTarget(a.Effect.Target.ID, asked.Attempt, id.ID{})
		d.out.Reply = &conv.Reply{Void: true}
	}
}

func (d *draft) failMerge() {
	d.emit(&conv.Event{Body: &conv.Event_MergeFailed{MergeFailed: d.merging}})
}

// endAsMerged closes the conversation, and tells the target what has changed since it was asked.
func (d *draft) endAsMerged(asked *conv.MergeSource, target *conv.Reply) {
	current, had := d.asSource(), d.assignee()
	wrote := d.seq > asked.Attempt && d.customerWroteSince(asked.At)
	d.actor = d.env.Config.Author(idOf(asked.By))
	d.emit(&conv.Event{Body: &conv.Event_Merged{Merged: &conv.Merged{
		Conversation: asked.Conversation, Number: d.number,
		Into: d.merging.Into, IntoNumber: target.Number,
		Apart: !target.Shared && d.env.ClusterVersion >= ReferencesSince,
	}}})
	closed := &conv.Closed{Reason: conv.CloseReason_MERGED, ByEmail: target.ByEmail}
	if target.Shared {
		closed.ContinuesIn = d.merging.Into
	}
	d.closeWith(closed)
	changed := current.Priority != asked.Priority || current.Unresolved != asked.Unresolved ||
		current.UnansweredSince != asked.UnansweredSince || current.OnlyShown != asked.OnlyShown ||
		current.OwesReply != asked.OwesReply || current.SideAnswered != asked.SideAnswered
	if wrote || changed {
		d.updateTarget(current)
	}
	noted := &agt.AuditAction{Body: &agt.AuditAction_Merged{Merged: d.auditActionOfMerge(had)}}
	d.noteAuditAction(idOf(asked.By), id.ID{}, noted)
}

func (c *core) customerWroteSince(at int64) bool {
	return c.lastByCustomer && c.lastAt >= at || len(c.awaiting) > 0 && slices.Max(c.awaiting) >= at
}

func (d *draft) auditActionOfMerge(had id.ID) *agt.AuditAction_Conversation {
	action := d.auditActionOf(had, d.mergedInto)
	action.ToNumber = d.mergedIntoNumber
	return action
}

func (d *draft) updateTarget(s *conv.MergeSource) {
	update := &conv.Command_UpdateSource{UpdateSource: s}
	d.send(id.Conversation, d.mergedInto, &conv.Command{Body: update})
}

// withdrawNeeds takes the deadlines of a source that is being deleted out of its target. Only the
// target knows whether the sources of this one still have work. None has if its time has expired.
func (d *draft) withdrawNeeds(expired bool) {
	if !d.isMerged() || d.merging.GetAttempt() == 0 {
		return
	}
	own := d.asSource()
	d.updateTarget(&conv.MergeSource{
		Conversation: own.Conversation, Number: own.Number, Attempt: own.Attempt,
		Priority: own.Priority,
		Deleted:  !expired && slices.ContainsFunc(d.merged, isUnfinished),
	})
}

// leaveTarget asks a target to forget an attempt, and returns the number of the effect. by is who
// undoes the merge, or zero if it has failed.
func (d *draft) leaveTarget(target id.ID, attempt uint64, by id.ID) uint64 {
	remove := &conv.Command_RemoveSource{RemoveSource: &conv.MergeSource{
		Conversation: d.env.Self.ID.Bytes(), Attempt: attempt, By: by.Bytes(),
	}}
	return d.send(id.Conversation, target, &conv.Command{Body: remove})
}

// unmerge asks the target to give this conversation back, and awaits its verdict.
//
// Errors: ErrNotMerged, ErrNotMember.
func (d *draft) unmerge(who *centre.Agent) error {
	me := d.in.By.ID
	switch {
	case !d.isMerged():
		return ErrNotMerged
	case !d.mayHandle(who) && me != d.lastAgent && me != idOf(d.merging.GetBy()):
		return ErrNotMember
	}
	d.out.Await = d.leaveTarget(d.mergedInto, d.merging.GetAttempt(), me)
	return nil
}

func (d *draft) unmergeVerdict(a *entity.Answered, asked *conv.MergeSource) {
	if a.Code != "" || !d.isMerged() || d.merging.GetAttempt() != asked.Attempt {
		return
	}
	d.actor = event.System
	if by := idOf(asked.By); !by.IsZero() {
		action := d.auditActionOfMerge(d.lastAgent)
		d.noteAuditAction(by, id.ID{}, &agt.AuditAction{Body: &agt.AuditAction_Unmerged{Unmerged: action}})
		d.actor = d.env.Config.Author(by)
		d.separateContacts(d.merging.MergedContact)
	}
	var target conv.Reply
	_ = target.UnmarshalVT(a.Reply) // without it, only the messages that are stored here count
	d.resume(target.Left)
}

// releasedByTarget handles a target that has ended without serving this conversation. That news
// can overtake the verdict on the merge.
func (d *draft) releasedByTarget(c *conv.MergeSource) {
	d.actor = event.System
	switch {
	case idOf(d.merging.GetInto()) != d.in.By.ID || d.merging.GetAttempt() != c.Attempt:
	case d.isMerged() && len(c.By) > 0 && d.readBy(idOf(c.By), idOf(c.Contact)):
		d.releaseUnread(idOf(c.By), idOf(c.Contact))
	case d.isMerged() && len(c.By) == 0 && idOf(c.Contact) == d.contact:
		d.releaseOthers(isUnfinished)
	case d.isMerged() && len(c.Contact)+len(c.By) > 0: // the target has left the decision to this one
		d.leaveTarget(d.mergedInto, c.Attempt, id.ID{})
		d.resume(c)
	case d.isMerged():
		d.resume(c)
	default:
		d.failMerge()
	}
}

// resume undoes the merge. The conversation is resolved or parked again, or returns to its last
// agent or to its place in the queue. left is what the target leaves undone, or nil.
//
// A later message needs an agent even if the target has replied, because the merge may have been a
// mistake, and the reply have gone to somebody else.
func (d *draft) resume(left *conv.MergeSource) {
	resolved, parked := d.merging.GetResolved(), d.merging.GetParked()
	unansweredSince := earlierTime(waitingSince(left), d.merging.GetWroteAt())
	hasWork := unansweredSince != 0 || left.GetOwesReply() || left.GetSideAnswered() ||
		d.merging.GetSideAnswered()
	hadBot := d.endedWithBot()
	d.emit(&conv.Event{Body: &conv.Event_Unmerged{Unmerged: &conv.Merged{
		Conversation: d.env.Self.ID.Bytes(), Number: d.number,
		Into: d.mergedInto.Bytes(), IntoNumber: d.mergedIntoNumber,
	}}})
	if d.deletedAt != 0 {
		d.releaseSources(isUnfinished)
		return
	}
	d.contactResumed()
	if resolved != nil && !hasWork {
		d.restoreResolution(resolved)
		d.awaitSessions()
		return
	}
	reopened := &conv.Reopened{
		Unmerged: true, Resolved: resolved != nil, UnansweredSince: unansweredSince,
		SideReply: hasWork && !left.GetOwesReply() && unansweredSince == 0,
	}
	d.reopenClosed(reopened, hadBot)
	if parked != nil && !hasWork && d.mayReturn() {
		d.park(event.Clone(parked)) // a snooze that is over ends at the next wake-up
		// As in leaveWith, a public event tells the customer's page that it is in no queue.
		assigned := &conv.Assigned{Agent: d.lastAgent.Bytes(), How: conv.How_RETURNED}
		d.emit(&conv.Event{Body: &conv.Event_Assigned{Assigned: assigned}})
		return
	}
	d.seekReturn() // within the limits, because the freed slot may be in use by now
}

// reopenClosed takes back the closing by a merge or a deletion.
func (d *draft) reopenClosed(why *conv.Reopened, hadBot bool) {
	d.emit(&conv.Event{Body: &conv.Event_Reopened{Reopened: why}})
	if hadBot { // it was told that the conversation is over
		d.leaveBot(conv.Handover_HANDOVER_AGENT, event.Author{})
	}
	d.awaitSessions()
}

// restoreResolution resolves the conversation as it was before the merge. If its time to close has
// passed, it closes at the next wake-up.
func (d *draft) restoreResolution(was *conv.Resolved) {
	again := event.Clone(was)
	again.Unmerged, again.CloseAt = true, d.endedAt+d.resolvedFor(was.By).Milliseconds()
	d.emitAs(&conv.Event{Body: &conv.Event_Resolved{Resolved: again}}, event.System, id.ID{})
	// The rules have seen this resolution. A rating that the merge has cancelled is planned again.
	d.examinedStatus = d.status
	d.finished = d.ticket() && d.ratingState.GetAskedAt() == 0
}

// awaitSessions gives the customer of a chat time to connect again. Closing has ended the sessions.
func (d *draft) awaitSessions() {
	if !d.ticket() && d.messaging == nil && d.activity != conv.Activity_CUSTOMER_GONE {
		grace := &conv.CustomerDisconnected{GraceUntil: d.after(d.env.Config.CustomerGrace())}
		d.emit(&conv.Event{Body: &conv.Event_CustomerDisconnected{CustomerDisconnected: grace}})
	}
}

func changesMerge(e *conv.Event) bool {
	return e.GetMerged() != nil || e.GetUnmerged() != nil || e.GetSourceUpdated() != nil
}

func (c *core) applyMerging(b *conv.Merging) { c.merging = b }

func (c *core) applyMergeFailed() { c.merging = nil }

func (c *core) applyRelayed(b *conv.Relayed) { c.renewWindow(b.WroteAt) }

func (c *core) applySourceUpdated(b *conv.MergeSource) { c.putSource(b) }

func (c *core) applyMerged(b *conv.Merged) {
	if b.Source != nil {
		c.putSource(b.Source)
		return
	}
	c.mergedInto, c.mergedIntoNumber = idOf(b.Into), b.IntoNumber
	c.merging = &conv.Merging{
		Into: b.Into, By: c.merging.GetBy(), Attempt: c.merging.GetAttempt(),
		Apart: b.Apart, MergedContact: c.merging.GetMergedContact(),
	}
	if c.status == conv.Status_RESOLVED {
		c.merging.Resolved = &conv.Resolved{By: c.reason, Survey: c.survey}
	}
	if c.parked() {
		c.merging.Parked = &conv.StatusSet{Status: c.status, Until: c.snoozedUntil}
	}
}

func (c *core) applyUnmerged(b *conv.Merged) {
	if b.Source != nil {
		c.withdrawReferences(c.source(idOf(b.Conversation)).GetChanges().GetAwaiting())
		c.dropSource(idOf(b.Conversation))
		if len(c.merged) == 0 {
			c.beforeMerge = nil
		}
		return
	}
	c.mergedInto, c.mergedIntoNumber, c.merging = id.ID{}, 0, nil
}
