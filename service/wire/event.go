package wire

import (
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
	ev, body := body(s, e)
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

func body(s *Scope, e *event.Event) (string, any) {
	m, _ := e.Body.(*conv.Event)
	switch b := m.GetBody().(type) {
	case *conv.Event_Started:
		st := b.Started
		return "started", protocol.StartedBody{
			PublicStarted: started(s, st), Email: st.Email, Page: st.Page, Language: st.Language, Topic: st.Topic, Consent: st.Consent,
			Contact: id.Format(id.Contact, id.FromBytes(st.Contact)), Inbox: id.Format(id.Inbox, id.FromBytes(st.Inbox)),
		}
	case *conv.Event_Posted:
		return "message", messageBody(s, e, b.Posted)
	case *conv.Event_Assigned:
		a := b.Assigned
		return "assigned", protocol.AssignedBody{
			PublicAssigned: protocol.PublicAssigned{Agent: s.agent(a.Agent), How: how(a.How)}, By: s.agentOrNone(a.By), Automatic: a.Automatic,
		}
	case *conv.Event_Unassigned:
		why := offerEnd(b.Unassigned.Why)
		if b.Unassigned.Why == conv.OfferEnd_OFFER_END_UNSET {
			why = "by_hand"
		}
		return "unassigned", protocol.UnassignedBody{PublicUnassigned: unassigned(b.Unassigned), Why: why}
	case *conv.Event_BotAssigned:
		return "bot_assigned", protocol.BotAssignedBody{PublicBot: protocol.PublicBot{Bot: botNamed(b.BotAssigned.Bot, s.Config)}, Returned: b.BotAssigned.Returned}
	case *conv.Event_HandedOver:
		return "handed_over", protocol.HandedOverBody{PublicBot: protocol.PublicBot{Bot: botNamed(b.HandedOver.Bot, s.Config)}, Why: handovers.at(b.HandedOver.Why)}
	case *conv.Event_Queued, *conv.Event_Offered, *conv.Event_OfferEnded, *conv.Event_Seeking, *conv.Event_SeekEnded:
		return routingEvent(s, m)
	case *conv.Event_CustomerConnected:
		return "customer_connected", protocol.Empty{}
	case *conv.Event_CustomerDisconnected:
		return "customer_disconnected", protocol.UntilBody{Until: b.CustomerDisconnected.GraceUntil}
	case *conv.Event_CustomerLeft:
		return "customer_left", protocol.Empty{}
	case *conv.Event_RatingRequest:
		return ratingRequestEvent(b.RatingRequest)
	case *conv.Event_ContactSet:
		c := b.ContactSet
		if r := c.Record; len(r.GetContact()) > 0 {
			return "contact_set", protocol.ContactSetBody{Contact: id.Format(id.Contact, id.FromBytes(r.Contact)), Name: r.Name, Email: r.Email}
		}
		signedIn := c.Verified && c.Record == nil && !c.ReplacesName && !c.ReplacesEmail
		return "contact_set", protocol.ContactSetBody{
			Contact: id.Format(id.Contact, id.FromBytes(c.Contact)), Name: c.Name, Email: c.Email, Verified: signedIn,
		}
	case *conv.Event_ReturnWaits:
		return "return_waits", protocol.UntilBody{Until: b.ReturnWaits.Until}
	case *conv.Event_ResolveScheduled:
		return "resolve_scheduled", protocol.UntilBody{Until: b.ResolveScheduled.At}
	case *conv.Event_ResolveCancelled:
		return "resolve_cancelled", protocol.Empty{}
	case *conv.Event_Labelled:
		return "labelled", protocol.LabelledBody{Added: Labels(b.Labelled.Add), Removed: Labels(b.Labelled.Remove)}
	case *conv.Event_AttributesSet:
		return "attributes_set", protocol.AttributesSetBody{Values: Values(b.AttributesSet.Values), Form: formAnswers(b.AttributesSet.Form)}
	case *conv.Event_Reopened:
		return "reopened", protocol.ReopenedBody{
			PublicReopened: protocol.PublicReopened{ByCustomer: b.Reopened.ByCustomer},
			SnoozeOver:     b.Reopened.SnoozeOver, SideReply: b.Reopened.SideReply,
		}
	case *conv.Event_StatusSet:
		return "status_set", protocol.StatusSetBody{Status: Status(b.StatusSet.Status), Until: b.StatusSet.Until, Inactive: b.StatusSet.Inactive}
	case *conv.Event_MessageDeleted:
		return "message_deleted", protocol.PublicDeleted{Seq: b.MessageDeleted.Seq}
	case *conv.Event_MessageRedacted:
		return "message_redacted", redacted(b.MessageRedacted, false)
	case *conv.Event_SkillsSet:
		return "skills_set", protocol.SkillsSetBody{Skills: Requirements(b.SkillsSet.Required)}
	case *conv.Event_PrioritySet:
		return "priority_set", protocol.PrioritySetBody{Priority: priorities.at(b.PrioritySet.Priority)}
	case *conv.Event_ActionRefused:
		r := b.ActionRefused
		if r.Action == nil && r.Code == rules.SkippedCode {
			policy := protocol.Named{ID: id.Format(id.Policy, e.By.ID), Name: s.Config.Rules[e.By.ID].GetName()}
			return "policy_skipped", protocol.PolicyBody{Policy: policy}
		}
		return "action_refused", protocol.ActionRefusedBody{Action: Action(r.Action), Code: r.Code, Message: protocol.NewError(r.Code).Message}
	case *conv.Event_RuleActed:
		return "rule_acted", protocol.RuleBody{Rule: ruleNamed(id.FromBytes(b.RuleActed.Rule), s.Config)}
	case *conv.Event_RuleScheduled:
		return "rule_scheduled", protocol.RuleBody{Rule: ruleNamed(id.FromBytes(b.RuleScheduled.Rule), s.Config), Until: b.RuleScheduled.At}
	case *conv.Event_CustomerAttributesSet:
		return "customer_attributes_set", protocol.Empty{}
	case *conv.Event_TargetsSet:
		return "targets_set", targetsBody(s, b.TargetsSet)
	case *conv.Event_Muted:
		return "muted", protocol.MutedBody{Off: b.Muted.Off}
	case *conv.Event_Deleted:
		return "deleted", protocol.Empty{}
	case *conv.Event_OriginalKept:
		return "original_kept", protocol.OriginalKeptBody{Messages: b.OriginalKept.Messages, Size: b.OriginalKept.Size}
	case *conv.Event_Restored:
		return "restored", protocol.Empty{}
	case *conv.Event_Erased:
		return "erased", protocol.Empty{}
	case *conv.Event_Invited:
		i := b.Invited
		body := protocol.InvitedBody{Agent: s.agent(i.Agent), Transfer: i.Transfer, Until: i.Until}
		if i.Unattended {
			body.Unattended = s.agentOrNone(i.By)
		}
		return "invited", body
	case *conv.Event_Unattended:
		return "unattended", protocol.UntilBody{Until: b.Unattended.Until}
	case *conv.Event_InvitationEnded:
		i := b.InvitationEnded
		return "invitation_ended", protocol.InvitationEndedBody{Agent: s.agent(i.Agent), Transfer: i.Transfer, Why: offerEnd(i.Why), Reason: i.Reason}
	case *conv.Event_Left:
		left := protocol.LeftBody{PublicLeft: protocol.PublicLeft{Agent: s.agent(b.Left.Agent)}}
		if b.Left.Why != conv.OfferEnd_OFFER_END_UNSET {
			left.Why = offerEnd(b.Left.Why)
		}
		return "left", left
	case *conv.Event_Transferred:
		return "transferred", protocol.TransferredBody{Queue: s.queue(b.Transferred.Queue)}
	case *conv.Event_Merged:
		return "merged", mergedBody(b.Merged)
	case *conv.Event_Unmerged:
		return "unmerged", mergedBody(b.Unmerged)
	case *conv.Event_Delivery:
		return "delivery", delivery(b.Delivery, s.View)
	case *conv.Event_MailPlanned:
		return "mail_planned", protocol.UntilBody{Until: b.MailPlanned.At}
	case *conv.Event_Mail:
		return "mail", protocol.MailBody{
			PublicMail: mail(b.Mail), To: b.Mail.To, Messages: b.Mail.Messages, Detail: b.Mail.Detail,
			Side: b.Mail.Side, Seq: b.Mail.Seq,
		}
	case *conv.Event_Linked:
		return "linked", linked(b.Linked)
	case *conv.Event_Banned:
		return "banned", protocol.BannedBody{Lifted: b.Banned.Lifted, Until: b.Banned.Until, Reason: b.Banned.Reason}
	default:
		return publicBody(s, e)
	}
}

// messageBody returns a message for agents. Of a deleted one, those who do not read its text any more learn only who has written it and how.
func messageBody(s *Scope, e *event.Event, p *conv.Posted) protocol.MessageBody {
	m := protocol.MessageBody{PublicMessage: message(s, e, p), Note: p.Note, To: s.agentOrNone(p.To), Via: p.Via, Doubt: p.Doubt, SentAt: p.SentAt}
	m.SentBy, m.Failed = s.agentOrNone(p.SentBy), p.Failed
	m.Notice = p.Notice || p.WhileMerged && !p.Note // the answer is due in the target
	m.Tool = toolNote(s, e, p.Tool)
	m.MergedFrom = p.MergedFrom.GetNumber()
	m.MergedFromConv = mergedFrom(e, p)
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

// routingEvent returns the events about queue, offers and assignment.
func routingEvent(s *Scope, m *conv.Event) (string, any) {
	switch b := m.Body.(type) {
	case *conv.Event_Queued:
		q := b.Queued
		return "queued", protocol.QueuedBody{N: q.N, Queue: s.queue(q.Queue), Head: q.Rank.GetHead(), Overflow: s.overflow(q.Overflow)}
	case *conv.Event_Offered:
		o := b.Offered
		return "offered", protocol.OfferedBody{Offer: protocol.FormatOffer(id.FromBytes(o.R)), Agent: s.agent(o.Agent), Until: o.Until}
	case *conv.Event_OfferEnded:
		o := b.OfferEnded
		return "offer_ended", protocol.OfferEndedBody{Offer: protocol.FormatOffer(id.FromBytes(o.R)), Agent: s.agent(o.Agent), Why: offerEnd(o.Why)}
	case *conv.Event_Seeking:
		k := b.Seeking
		return "seeking", protocol.SeekingBody{Agent: s.agent(k.Agent), By: s.agentOrNone(k.By), Forced: k.Forced, How: how(k.How)}
	case *conv.Event_SeekEnded:
		return "seek_ended", protocol.SeekEndedBody{Code: b.SeekEnded.Code}
	}
	return "other", protocol.PublicNothing{}
}

func mailPeople(p *conv.MailPeople) *protocol.MailPeople {
	if p == nil {
		return nil
	}
	return &protocol.MailPeople{From: p.From, FromName: p.FromName, InCopy: p.InCopy, To: p.To, Cc: p.Cc, Bcc: p.Bcc, ReplyTo: p.ReplyTo}
}
