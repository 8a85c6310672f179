package conversation

import (
	"cmp"
	"slices"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// Evolve applies one event and records which session rows have changed.
func (s *State) Evolve(e *event.Event) {
	before := s.sessions
	s.apply(e)
	if slices.Equal(before, s.sessions) {
		return
	}
	for _, x := range before {
		if _, ok := slices.BinarySearchFunc(s.sessions, x, compareIDs); !ok {
			s.touchSession(x)
		}
	}
	for _, x := range s.sessions {
		if _, ok := slices.BinarySearchFunc(before, x, compareIDs); !ok {
			s.touchSession(x)
		}
	}
}

// apply changes the state as an event says. The meaning of a released event never changes.
func (c *core) apply(e *event.Event) {
	c.seq = e.Seq
	if e.Pub > 0 {
		c.keepImportable(e)
		c.pub = e.Pub
	}
	if e.Imported != nil {
		c.applyImported(e)
	}
	body, ok := e.Body.(*conv.Event)
	if !ok {
		return // erased
	}
	at, withBot := e.At.UnixMilli(), c.withBot()
	contact, email := c.contact, c.email
	if c.ruleState != nil {
		c.noteCause(body, e.By)
	}
	c.trackMergeChanges(body, e.By)
	c.applyBody(body, e, at)
	c.applyWaking(body, at)
	if c.replyFailed {
		c.settleFailedReply(body)
	}
	if c.toolCall != nil {
		c.applyToToolCall(body, contact)
	}
	if c.verification != nil {
		c.voidVerification(contact, email)
	}
	if withBot && !c.withBot() {
		c.changeBot(func(s *conv.BotState) { s.Until = e.Seq })
	}
	if body.GetAssigned() != nil { // the row also goes to agents who are only invited, and may read no notes
		c.dropSummary()
	}
	if c.status == conv.Status_CLOSED && len(c.bot.GetCalls()) > 0 { // no handover follows
		c.dropSummary()
	}
	if c.status != conv.Status_OPEN || c.unansweredSince != 0 || body.GetAssigned() != nil { // an agent has to write next
		c.silentUntil, c.reminded = 0, false
	}
	if c.status != conv.Status_SNOOZED {
		c.snoozedUntil = 0
	}
	if c.ended() || c.parked() {
		c.snoozeEndedAt = 0
	}
	// The message of a program was the reply. A note of somebody in copy is not the last message, and the next event reopens the conversation.
	if c.last.exists && !c.lastByCustomer && (c.ended() || c.parked()) && !body.GetPosted().GetNote() &&
		c.reason != conv.CloseReason_MERGED && !c.replyFailed {
		c.unansweredSince = 0
	}
	if c.unansweredSince == 0 || len(c.awaiting) == 0 {
		c.awaiting = nil
	}
	if c.unansweredSince == 0 || c.status != conv.Status_OPEN {
		c.replyUntil, c.unattendedN = 0, 0
	}
	c.settleSources(body.GetResolved() != nil)
}

func (c *core) applyLabelled(b *centre.LabelChange) { c.labels = b.Apply(c.labels) }

func (c *core) applyMailPlanned(b *conv.MailPlanned) { c.mail.due = b.At }

func (c *core) applyUnreadChecked() { c.unreadAt, c.unreadPub = 0, 0 }

func (c *core) applySilenceTimed(b *conv.SilenceTimed) { c.silentUntil = b.Until }

func (c *core) applyBanned(b *conv.Banned) {
	if !b.Lifted { // also of a conversation that had ended before
		c.mail.failedAt, c.mail.unsent, c.deletedUnfinished = 0, nil, false
	}
}

func (c *core) applyAttributesSet(b *centre.ValueChange) { c.attributes = b.Apply(c.attributes) }

func (c *core) applyTargetsSet(b *conv.TargetsSet) { c.targets = b.Targets }

// applyOriginalKept changes nothing in the state.
func (c *core) applyOriginalKept() {}

func (c *core) applyOffered(b *conv.Offered) {
	c.route = conv.Route_OFFERED
	c.r, c.offeredTo, c.offerUntil = id.FromBytes(b.R), id.FromBytes(b.Agent), b.Until
}

func (c *core) applyOfferEnded(b *conv.OfferEnded) {
	if c.route == conv.Route_OFFERED && c.r == id.FromBytes(b.R) {
		c.dropOffer()
	}
}

func (c *core) applyUnassigned(b *conv.Unassigned) {
	c.staysOpen()
	c.dropInvitations(func(i *conv.Invitation) bool { return i.Transfer })
	c.status, c.route = conv.Status_NEW, conv.Route_IDLE
	c.owner, c.r, c.lost, c.returnWaited = id.ID{}, id.ID{}, false, false
	if b.Why == conv.OfferEnd_OFFER_END_UNSET {
		// It was returned to the queue by hand, so a returning customer has no preferred agent.
		c.lastAgent = id.ID{}
	}
}

func (c *core) applySeekEnded(b *conv.SeekEnded) {
	if c.search.r == id.FromBytes(b.R) {
		c.search = search{}
	}
}

func (c *core) applyReturnWaits(b *conv.ReturnWaits) {
	c.returnUntil, c.returnWaited = b.Until, true
}

func (c *core) applyOwnerLost() { c.lost = true }

func (c *core) applyUnattended(b *conv.Unattended) {
	c.n = max(c.n, b.N)
	c.unattendedN, c.replyUntil = b.N, b.Until
}

func (c *core) applyResolveScheduled(b *conv.ResolveScheduled, e *event.Event) {
	c.resolveAt, c.resolver, c.resolveRequestedAt = b.At, e.By.ID, b.RequestedAt
}

func (c *core) applyResolveCancelled() { c.staysOpen() }

func (c *core) applyStatusSet(b *conv.StatusSet) {
	if c.queuedN != 0 { // a rule leaves a waiting ticket with an agent. Since cluster version 5
		c.stop()
	}
	c.staysOpen()
	c.status, c.route = b.Status, conv.Route_IDLE
	c.owner, c.r, c.lost, c.snoozedUntil = id.ID{}, id.ID{}, false, b.Until
}

func (c *core) applyPrioritySet(b *conv.PrioritySet) {
	c.rank = c.reranked(func(r *conv.Rank) { r.Priority = b.Priority })
}

func (c *core) applySkillsSet(b *conv.Skills) {
	c.rank = c.reranked(func(r *conv.Rank) { r.Skills = b.Required })
}

func (c *core) applyMuted(b *conv.Muted) {
	c.muted, c.closeAt = !b.Off, b.CloseAt
	if c.muted {
		c.unansweredSince = 0
	}
}

func (c *core) applyResolved(b *conv.Resolved, at int64) {
	c.stop()
	c.status, c.reason, c.survey = conv.Status_RESOLVED, b.By, b.Survey
	c.closeAt = b.CloseAt
	if !b.Unmerged {
		c.endedAt = at - min(b.UndoMs, max(0, at-c.startedAt))
	}
}

func (c *core) applyReopened(b *conv.Reopened, at int64) {
	c.status, c.route, c.reason = conv.Status_NEW, conv.Route_IDLE, conv.CloseReason_CLOSE_UNSET
	c.closeAt, c.endedAt, c.transfers = 0, 0, nil
	c.survey, c.returnWaited, c.muted = false, false, false
	if b.Resolved {
		c.reopenedAt = at
	}
	c.unansweredSince = cmp.Or(c.unansweredSince, b.UnansweredSince)
	if b.FollowUp {
		c.snoozeEndedAt = at
	}
	if !b.Unmerged || b.Resolved { // otherwise it keeps its place
		c.rank = c.reranked(func(r *conv.Rank) { r.SinceMs, r.AheadMs, r.Head = at, 0, false })
	}
}

func (c *core) applyDeleted(b *conv.Delete, at int64) {
	c.deletedAt, c.survey, c.deletedUnfinished = at, false, b.GetUnfinished()
}

func (c *core) applyRestored() { c.deletedAt, c.deletedUnfinished = 0, false }

func (c *core) applyCustomerConnected(b *conv.CustomerConnected) {
	c.sessions = with(c.sessions, id.FromBytes(b.Session))
	c.graceUntil, c.activity = 0, conv.Activity_ACTIVE
}

func (c *core) applyCustomerDisconnected(b *conv.CustomerDisconnected) {
	c.sessions = without(c.sessions, id.FromBytes(b.Session))
	c.graceUntil, c.graceLimit = b.GraceUntil, b.GraceLimit
}

func (c *core) applyCustomerLeft() { c.graceUntil, c.activity = 0, conv.Activity_CUSTOMER_GONE }

func (c *core) applyNotHeld(b *conv.NotHeld) {
	from := max(0, len(c.notHeld)+1-maxNotHeld)
	c.notHeld = append(slices.Clone(c.notHeld[from:]), id.FromBytes(b.R))
}

func (c *core) applyStarted(b *conv.Started, at int64) {
	c.contact, c.inbox, c.queue = id.FromBytes(b.Contact), id.FromBytes(b.Inbox), id.FromBytes(b.Queue)
	c.previous, c.key = id.FromBytes(b.Previous), id.FromBytes(b.Key)
	c.style, c.name, c.email, c.page, c.language = b.Style, b.Name, b.Email, b.Page, b.Language
	c.number, c.startedAt, c.verified, c.queueByRule = b.Number, at, b.Verified, b.QueueByRule
	c.status, c.route, c.activity = conv.Status_NEW, conv.Route_IDLE, conv.Activity_ACTIVE
	c.topic, c.kind, c.subject, c.channel = b.Topic, b.Kind, b.Subject, b.Channel
	c.ratingState = b.RatingState
	if b.Origin != nil {
		c.links = []*conv.Link{b.Origin}
		if !b.Origin.ForSide { // otherwise the customer waits for no reply
			c.unansweredSince = at
		}
	}
	c.rank = c.reranked(func(r *conv.Rank) { r.SinceMs, r.Priority = at, b.Priority })
	if session := id.FromBytes(b.Session); !session.IsZero() {
		c.sessions = with(c.sessions, session)
	}
}

func (c *core) applyPosted(b *conv.Posted, e *event.Event, at int64) {
	withBot := c.withBot()
	c.applyMessage(b, e, at)
	if withBot && !b.Notice {
		c.applyPostedWithBot(b, e, at)
	}
}

func (c *core) applyMessage(b *conv.Posted, e *event.Event, at int64) {
	if b.WhileMerged {
		c.applyWhileMerged(b.Awaits, b.Side != nil && !b.Side.Automatic, at)
	}
	switch b.Kind() {
	case conv.SideMessage:
		c.applySide(b, e, at)
		return
	case conv.ToolNote:
		c.applyToolStep(b, e, at)
		return
	case conv.Reference:
		c.applyReference(b, at)
		return
	}
	if b.Verification != nil {
		c.applyVerificationStep(b.Verification, e.Seq, at)
	}
	if c.isSummary(b, e.By) {
		c.applySummary(b.Text, e.Seq)
	}
	if b.MergedFrom != nil {
		c.applyMergedFrom(b, at)
	}
	// Such a note changes neither the last message nor the copies of a reply, which the customer reads.
	if b.Note && b.Permits(conv.Notifying) {
		c.applyIncoming(b, at)
		return
	}
	if b.Note {
		c.applyMentions(b)
		return // changes no clock and no list (F43)
	}
	c.messages++
	if c.messaging != nil || b.From != nil {
		c.applyMessaging(b, e, at)
	}
	if b.Notice {
		return
	}
	c.applyUnreadTime(b, e)
	if b.Reply {
		c.applyReply(e.Pub, at)
	}
	c.applyReplyChannel(b, e.Pub, c.byCustomer(e.By))
	if b.Mailed {
		c.mail.reply = e.Pub
	}
	if b.SilentUntil != 0 {
		c.silentUntil, c.reminded = b.SilentUntil, e.By.IsAutomatic()
	}
	if e.By.IsRule() {
		c.changeRuleState(func(s *conv.RuleState) { s.Replies++ })
	}
	if e.By.IsAutomatic() { // it answers nothing, so lists go on showing the message before it
		return
	}
	c.last, c.lastAt = lastMessage{text: Shorten(b.Text), additions: onlyRanges(b.Additions, shortened), attachments: b.Attachments, via: b.Via, exists: true}, at
	c.lastByCustomer = c.byCustomer(e.By)
	c.noteLastMessage(e)
	if c.lastByCustomer {
		if b.MergedFrom.GetNumber() == 0 { // the people of a source do not join the target
			c.applyPeople(b.People)
		}
		c.applyRatingFacts(b)
		c.applyIncoming(b, at)
		return
	}
	if e.By.IsStaff() {
		c.last.by = e.By.ID
		c.applyAddedCopies(b.People)
	}
	if e.By.IsBot() {
		return
	}
	c.answered = true
	if !e.By.IsProgram() { // its message may be automatic, so an agent still owes the reply
		c.unansweredSince, c.snoozeEndedAt = 0, 0
		c.applyReplyToSources()
	}
	if e.By.ID == c.owner {
		c.lost = false
	}
}

// applyIncoming applies a message that an agent has to answer.
func (c *core) applyIncoming(b *conv.Posted, at int64) {
	c.staysOpen()
	c.restartTargets(at)
	c.activity, c.wokenBy = conv.Activity_ACTIVE, conv.WokenBy_WOKEN_BY_UNSET
	if c.unansweredSince == 0 && !c.muted {
		c.unansweredSince, c.replyUntil = at, b.ReplyUntil
	}
	if b.Awaits && len(c.awaiting) < maxAwaiting {
		c.awaiting = append(slices.Clip(c.awaiting), at)
	}
}

func (c *core) applyQueued(b *conv.Queued) {
	c.dropOffer()
	c.status, c.route = conv.Status_NEW, conv.Route_QUEUED
	c.n, c.queuedN, c.queue, c.rank = max(c.n, b.N), b.N, id.FromBytes(b.Queue), rankOf(b.Rank)
	c.waitUntil, c.returnUntil, c.returnWaited = b.WaitUntil, 0, false
}

func (c *core) applySeeking(b *conv.Seeking) {
	c.n = max(c.n, b.N)
	c.search = searchOf(b)
	c.returnUntil = 0
}

func (c *core) applyAssigned(b *conv.Assigned, at int64) {
	c.lastAgent = id.FromBytes(b.Agent)
	if len(b.R) == 0 {
		return // a resolved conversation has no owner, only the agent to whom it will return (T29)
	}
	r := id.FromBytes(b.R)
	if i := c.invitation(r); i != nil && !i.Unattended {
		c.transferred(c.lastAgent)
	}
	c.dropInvitations(func(i *conv.Invitation) bool { return i.Transfer || idOf(i.Agent) == c.lastAgent })
	if len(b.Queue) > 0 {
		c.queue = id.FromBytes(b.Queue)
	}
	c.staysOpen()
	c.dropOffer()
	if c.search.r == r {
		c.search = search{}
	}
	c.status, c.route = conv.Status_OPEN, conv.Route_ASSIGNED
	c.owner, c.r, c.assignedAt = c.lastAgent, r, at
	c.queuedN, c.waitUntil, c.returnUntil = 0, 0, 0
	c.returnWaited, c.lost = false, false
	c.replyUntil, c.unattendedN = b.ReplyUntil, 0
	c.rank = c.reranked(func(r *conv.Rank) { r.Head, r.Wait = false, nil })
}

func (c *core) applyClosed(b *conv.Closed, at int64) {
	c.stop()
	c.status, c.reason, c.survey = conv.Status_CLOSED, b.Reason, b.Survey
	c.closeAt, c.graceUntil, c.sessions, c.muted = 0, 0, nil, false
	if len(c.ruleState.GetTimers()) > 0 {
		c.changeRuleState(func(s *conv.RuleState) { s.Timers = nil })
	}
	if c.endedAt == 0 {
		c.endedAt = at
	}
}

// stop removes the conversation from routing.
func (c *core) stop() {
	c.staysOpen()
	c.dropOffer()
	c.route = conv.Route_IDLE
	c.owner, c.r, c.search = id.ID{}, id.ID{}, search{}
	c.queuedN, c.waitUntil, c.returnUntil, c.invitations = 0, 0, 0, nil
	c.lost, c.returnWaited = false, false
	c.rank = c.reranked(func(r *conv.Rank) { r.Head, r.Wait = false, nil })
}

// staysOpen cancels a resolution that has not taken effect.
func (c *core) staysOpen() { c.resolveAt, c.resolver, c.resolveRequestedAt = 0, id.ID{}, 0 }

func (c *core) dropOffer() {
	if c.route == conv.Route_OFFERED {
		c.route, c.r = conv.Route_IDLE, id.ID{}
	}
	c.offeredTo, c.offerUntil = id.ID{}, 0
}
