package wire

import (
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/rules"
	"parley/gateway/protocol"
)

// Event returns an event for agents. An event of an unknown kind becomes "other" and keeps its seq.
// So does a note that the reader may not read, and for a bot every event that customers do not get.
func Event(s *Scope, e *event.Event) protocol.Event {
	if !conversation.ReadsNote(e, s.View, s.Viewer, s.Config) || e.Pub == 0 && s.Config.APIKeys[s.Viewer].OfBot() {
		return protocol.Event{Ev: "other", Conv: id.Format(id.Conversation, s.Conv), Seq: e.Seq, At: e.At.UnixMilli(), Body: protocol.PublicNothing{}}
	}
	ev, body := agentEvent(s, e)
	if s.Config.APIKeys[s.Viewer].OfBot() {
		body = ForBot(body)
	}
	return protocol.Event{Ev: ev, Conv: id.Format(id.Conversation, s.Conv), Seq: e.Seq, At: e.At.UnixMilli(), By: authorOf(s, e), Body: body, Imported: e.Imported != nil}
}

// authorOf returns the person or the program that caused the event. It is nil if nobody did, and for messages, because their body contains the
// author. Events that follow from a decision of an agent's entity count as caused by the system, except for a manual assignment,
// which names the person who requested it.
func authorOf(s *Scope, e *event.Event) *protocol.Who {
	who := e.By
	m, _ := e.Body.(*conv.Event)
	if m.GetPosted() != nil {
		return nil
	}
	if a := m.GetAssigned().GetBy(); len(a) > 0 {
		who = s.Config.Author(id.FromBytes(a))
	}
	if who.IsStaff() || who.IsCustomer() || who.Kind == event.Actor_ENTITY && who.ID == s.Contact {
		w := Author(s, who)
		return &w
	}
	return nil
}

// The functions below make the bodies of events. events_gen.go calls them.

func emptyBody() protocol.Empty { return protocol.Empty{} }

func refusesAction(b *conv.ActionRefused) bool {
	return b.Action != nil || b.Code != rules.SkippedCode
}

func actionRefusedBody(b *conv.ActionRefused) protocol.ActionRefusedBody {
	text := protocol.NewError(b.Code).Message
	return protocol.ActionRefusedBody{Action: Action(b.Action), Code: b.Code, Message: text}
}

func policySkippedBody(s *Scope, e *event.Event) protocol.PolicyBody {
	policy, name := id.Format(id.Policy, e.By.ID), s.Config.Rules[e.By.ID].GetName()
	return protocol.PolicyBody{Policy: protocol.Named{ID: policy, Name: name}}
}

func startedBody(s *Scope, b *conv.Started) protocol.StartedBody {
	return protocol.StartedBody{
		PublicStarted: publicStarted(s, b), Email: b.Email, Page: b.Page,
		Language: b.Language, Topic: b.Topic, Consent: b.Consent,
		Contact: id.Format(id.Contact, id.FromBytes(b.Contact)),
		Inbox:   id.Format(id.Inbox, id.FromBytes(b.Inbox)),
	}
}

func assignedBody(s *Scope, b *conv.Assigned) protocol.AssignedBody {
	to := protocol.PublicAssigned{Agent: s.agent(b.Agent), How: how(b.How)}
	by := s.agentOrNone(b.By)
	return protocol.AssignedBody{PublicAssigned: to, By: by, Automatic: b.Automatic}
}

func unassignedBody(b *conv.Unassigned) protocol.UnassignedBody {
	why := offerEnd(b.Why)
	if b.Why == conv.OfferEnd_OFFER_END_UNSET {
		why = "by_hand"
	}
	return protocol.UnassignedBody{PublicUnassigned: publicUnassigned(b), Why: why}
}

func botAssignedBody(s *Scope, b *conv.BotAssigned) protocol.BotAssignedBody {
	return protocol.BotAssignedBody{PublicBot: publicBotAssigned(s, b), Returned: b.Returned}
}

func handedOverBody(s *Scope, b *conv.HandedOver) protocol.HandedOverBody {
	return protocol.HandedOverBody{PublicBot: publicHandedOver(s, b), Why: handovers.at(b.Why)}
}

func queuedBody(s *Scope, b *conv.Queued) protocol.QueuedBody {
	return protocol.QueuedBody{
		N: b.N, Queue: s.queue(b.Queue), Head: b.Rank.GetHead(), Overflow: s.overflow(b.Overflow),
	}
}

func offeredBody(s *Scope, b *conv.Offered) protocol.OfferedBody {
	offer := protocol.FormatOffer(id.FromBytes(b.R))
	return protocol.OfferedBody{Offer: offer, Agent: s.agent(b.Agent), Until: b.Until}
}

func offerEndedBody(s *Scope, b *conv.OfferEnded) protocol.OfferEndedBody {
	offer := protocol.FormatOffer(id.FromBytes(b.R))
	return protocol.OfferEndedBody{Offer: offer, Agent: s.agent(b.Agent), Why: offerEnd(b.Why)}
}

func seekingBody(s *Scope, b *conv.Seeking) protocol.SeekingBody {
	return protocol.SeekingBody{
		Agent: s.agent(b.Agent), By: s.agentOrNone(b.By), Forced: b.Forced, How: how(b.How),
	}
}

func seekEndedBody(b *conv.SeekEnded) protocol.SeekEndedBody {
	return protocol.SeekEndedBody{Code: b.Code}
}

func customerDisconnectedBody(b *conv.CustomerDisconnected) protocol.UntilBody {
	return protocol.UntilBody{Until: b.GraceUntil}
}

func contactSetBody(b *conv.SetContact) protocol.ContactSetBody {
	if len(b.Record.GetContact()) > 0 {
		contact := id.Format(id.Contact, id.FromBytes(b.Record.Contact))
		return protocol.ContactSetBody{Contact: contact, Name: b.Record.Name, Email: b.Record.Email}
	}
	return protocol.ContactSetBody{
		Contact: id.Format(id.Contact, id.FromBytes(b.Contact)), Name: b.Name, Email: b.Email,
		Verified: b.Verified && b.Record == nil && !b.ReplacesName && !b.ReplacesEmail,
	}
}

func returnWaitsBody(b *conv.ReturnWaits) protocol.UntilBody {
	return protocol.UntilBody{Until: b.Until}
}

func resolveScheduledBody(b *conv.ResolveScheduled) protocol.UntilBody {
	return protocol.UntilBody{Until: b.At}
}

func labelledBody(b *centre.LabelChange) protocol.LabelledBody {
	return protocol.LabelledBody{Added: Labels(b.Add), Removed: Labels(b.Remove)}
}

func attributesSetBody(b *centre.ValueChange) protocol.AttributesSetBody {
	return protocol.AttributesSetBody{Values: Values(b.Values), Form: formAnswers(b.Form)}
}

func reopenedBody(b *conv.Reopened) protocol.ReopenedBody {
	return protocol.ReopenedBody{
		PublicReopened: publicReopened(b), SnoozeOver: b.SnoozeOver, SideReply: b.SideReply,
	}
}

func statusSetBody(b *conv.StatusSet) protocol.StatusSetBody {
	return protocol.StatusSetBody{Status: Status(b.Status), Until: b.Until, Inactive: b.Inactive}
}

func messageDeletedBody(b *conv.MessageRef) protocol.PublicDeleted {
	return protocol.PublicDeleted{Seq: b.Seq}
}

func messageRedactedBody(b *conv.Redaction) protocol.PublicRedacted { return redacted(b, false) }

func skillsSetBody(b *conv.Skills) protocol.SkillsSetBody {
	return protocol.SkillsSetBody{Skills: Requirements(b.Required)}
}

func prioritySetBody(b *conv.PrioritySet) protocol.PrioritySetBody {
	return protocol.PrioritySetBody{Priority: priorities.at(b.Priority)}
}

func ruleActedBody(s *Scope, b *conv.RuleActed) protocol.RuleBody {
	return protocol.RuleBody{Rule: ruleNamed(id.FromBytes(b.Rule), s.Config)}
}

func ruleScheduledBody(s *Scope, b *conv.RuleTimer) protocol.RuleBody {
	return protocol.RuleBody{Rule: ruleNamed(id.FromBytes(b.Rule), s.Config), Until: b.At}
}

func mutedBody(b *conv.Muted) protocol.MutedBody { return protocol.MutedBody{Off: b.Off} }

func originalKeptBody(b *conv.Original) protocol.OriginalKeptBody {
	return protocol.OriginalKeptBody{Messages: b.Messages, Size: b.Size}
}

func invitedBody(s *Scope, b *conv.Invitation) protocol.InvitedBody {
	body := protocol.InvitedBody{Agent: s.agent(b.Agent), Transfer: b.Transfer, Until: b.Until}
	if b.Unattended {
		body.Unattended = s.agentOrNone(b.By)
	}
	return body
}

func unattendedBody(b *conv.Unattended) protocol.UntilBody {
	return protocol.UntilBody{Until: b.Until}
}

func invitationEndedBody(s *Scope, b *conv.InvitationEnded) protocol.InvitationEndedBody {
	return protocol.InvitationEndedBody{
		Agent: s.agent(b.Agent), Transfer: b.Transfer, Why: offerEnd(b.Why), Reason: b.Reason,
	}
}

func leftBody(s *Scope, b *conv.Left) protocol.LeftBody {
	body := protocol.LeftBody{PublicLeft: publicLeft(s, b)}
	if b.Why != conv.OfferEnd_OFFER_END_UNSET {
		body.Why = offerEnd(b.Why)
	}
	return body
}

func transferredBody(s *Scope, b *conv.Transferred) protocol.TransferredBody {
	return protocol.TransferredBody{Queue: s.queue(b.Queue)}
}

func mailPlannedBody(b *conv.MailPlanned) protocol.UntilBody {
	return protocol.UntilBody{Until: b.At}
}

func mailBody(b *conv.Mail) protocol.MailBody {
	body := protocol.MailBody{
		PublicMail: publicMail(b), To: b.To, Messages: b.Messages, Detail: b.Detail,
		Side: b.Side, Seq: b.Seq,
	}
	if b.Kind == conv.MailKind_UNREAD {
		body.After, body.Upto = b.After, b.Upto
	}
	return body
}

func replyFailedBody(b *conv.ReplyFailed) protocol.ReplyFailedBody {
	return protocol.ReplyFailedBody{Deleted: b.Deleted, After: b.Returned.GetAfter(), Upto: b.Returned.GetUpto()}
}

func bannedBody(b *conv.Banned) protocol.BannedBody {
	return protocol.BannedBody{Lifted: b.Lifted, Until: b.Until, Reason: b.Reason}
}

// messageBody returns a message for agents. Of a deleted one, those who do not read its text any more learn only who has written it and how.
func messageBody(s *Scope, e *event.Event, p *conv.Posted) protocol.MessageBody {
	m := protocol.MessageBody{PublicMessage: message(s, e, p), Note: p.Note, To: s.agentOrNone(p.To), Via: p.Via, Doubt: p.Doubt, SentAt: p.SentAt}
	m.SentBy, m.Failed = s.agentOrNone(p.SentBy), p.Failed
	m.Notice = p.Notice || p.WhileMerged && !p.Note // the answer is due in the target
	if p.Mailed {
		m.PublicSeq = e.Pub
	}
	m.Tool = toolNote(s, e, p.Tool)
	m.MergedFrom = p.MergedFrom.GetNumber()
	m.MergedFromConv, m.MergedThrough = mergedFrom(e, p), mergedThrough(p)
	switch {
	case !m.Deleted || s.Original:
		m.Mentions, m.Quoted, m.People = mentions(s, p), p.Quoted, mailPeople(p.People)
		m.OriginalText, m.Additions = p.OriginalText, additions(p, s.View)
		m.Side = side(p.Side)
	case p.Side != nil:
		m.Side = &protocol.Side{ID: p.Side.Id, Incoming: p.Side.Incoming}
		m.People = &protocol.MailPeople{From: p.People.GetFrom(), FromName: p.People.GetFromName()}
	case p.People.GetInCopy(): // otherwise the customer would seem to be its author
		m.People = &protocol.MailPeople{From: p.People.From, FromName: p.People.FromName, InCopy: true}
	}
	return m
}

// mentions returns the agents and teams that the text of a note mentions.
func mentions(s *Scope, p *conv.Posted) []protocol.Named {
	var all []protocol.Named
	for _, a := range conversation.MentionsInText(p, id.Agent) {
		all = append(all, s.agent(a.Bytes()))
	}
	for _, team := range conversation.MentionsInText(p, id.Team) {
		if t := s.Config.Teams[team]; t != nil {
			all = append(all, teamNamed(t))
		}
	}
	return all
}

func mailPeople(p *conv.MailPeople) *protocol.MailPeople {
	if p == nil {
		return nil
	}
	return &protocol.MailPeople{From: p.From, FromName: p.FromName, InCopy: p.InCopy, To: p.To, Cc: p.Cc, Bcc: p.Bcc, ReplyTo: p.ReplyTo}
}
