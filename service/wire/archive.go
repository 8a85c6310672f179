package wire

import (
	"cmp"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ban"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
)

var archivedStyles = words[centre.Style]{centre.Style_LIVE: "live", centre.Style_LIVE_RETURN: "live_return", centre.Style_MESSAGING: "messaging"}

var ticketOrigins = words[conv.TicketOrigin]{
	conv.TicketOrigin_TICKET_ORIGIN_ENTERED:   "entered",
	conv.TicketOrigin_TICKET_ORIGIN_DELEGATED: "delegated",
}

// TicketOrigin returns the origin of a ticket as exports have it.
func TicketOrigin(o conv.TicketOrigin) string { return ticketOrigins.at(o) }

// Archived returns a conversation for an export, without what its events add.
func Archived(v *conv.View, customer protocol.ArchivedCustomer, c *centre.Config) protocol.ArchivedConversation {
	a := protocol.ArchivedConversation{
		ID: id.Format(id.Conversation, id.FromBytes(v.Id)), Number: v.Number, Inbox: c.Inbox(id.FromBytes(v.Inbox)).GetName(), Kind: kinds.at(v.Kind),
		Channel: channel.Name(v.Channel), Subject: v.Subject, Topic: v.Topic, Page: v.Page, Language: v.Language, Priority: priorities.at(v.Rank.GetPriority()),
		StartedAt: v.StartedAt, EndedAt: v.EndedAt, Agent: c.Agent(id.FromBytes(v.LastAgent)).GetLogin(), Labels: labelNames(v.Labels, c), Attributes: Values(v.Attributes),
		Customer: customer, Skills: Requirements(v.Rank.GetSkills()), Verified: v.Verified,
		Snoozed: v.Status == conv.Status_SNOOZED, SnoozedUntil: v.SnoozedUntil, Muted: v.Muted,
	}
	a.Customer.Name, a.Customer.Email = cmp.Or(a.Customer.Name, v.Name), cmp.Or(a.Customer.Email, v.Email)
	a.MergedInto = conversationID(v.MergedInto)
	for _, s := range v.Merged {
		a.Merged = append(a.Merged, conversationID(s.Conversation))
	}
	if v.Score != 0 {
		a.Rating = &protocol.ArchivedRating{Score: scores.at(v.Score), Comment: v.Comment}
	}
	return a
}

// ArchivedCustomer returns a customer for an export, with the addresses that lead to the record. card and banned may be nil.
func ArchivedCustomer(self id.ID, card *ctc.View, addresses []*ctc.Address, banned *ban.Ban, c *centre.Config) protocol.ArchivedCustomer {
	a := protocol.ArchivedCustomer{
		ID: id.Format(id.Contact, self), Name: card.GetName(), Email: card.GetEmail(),
		Labels: labelNames(card.GetLabels(), c), Attributes: Values(card.GetAttributes()),
		SiteID: card.GetSiteId(), Verified: card.GetVerified(), EmailVerified: card.GetEmailProven(), Entered: card.GetEntered(),
	}
	for _, one := range addresses {
		if inbox := c.Inbox(id.FromBytes(one.Inbox)).GetName(); one.Channel == conv.Channel_WEB {
			a.SiteInboxes = append(a.SiteInboxes, inbox)
		} else {
			a.Addresses = append(a.Addresses, protocol.ArchivedAddress{Channel: channel.Name(one.Channel), Inbox: inbox, ID: one.Id, Alias: one.Alias})
		}
	}
	slices.Sort(a.SiteInboxes)
	if banned != nil {
		a.Ban = &protocol.ArchivedBan{Reason: banned.Reason, Until: banned.Until, Range: banned.Range}
	}
	return a
}

// unreachable reports whether a conversation was imported, so that no browser has it, and its replies are not sent by e-mail either.
func unreachable(v *conv.View, c *centre.Config) bool {
	if v.Imported == nil || v.CustomerConnected || v.Messaging != nil {
		return false
	}
	inbox := id.FromBytes(v.Inbox)
	return v.Email == "" || c.Mailboxes[inbox].GetSmtp() == nil || v.Kind != conv.Kind_KIND_TICKET && c.Inbox(inbox).GetMailUnreadOff()
}

func labelNames(labels [][]byte, c *centre.Config) (names []string) {
	for _, l := range labels {
		names = append(names, c.Labels[id.FromBytes(l)].GetName())
	}
	return names
}

// AddArchived adds an event to an archived conversation, if exports have its kind. It leaves out deleted messages, and the events that
// an import has added, which the next import adds again.
func AddArchived(to *protocol.ArchivedConversation, e *event.Event, v *conv.View, c *centre.Config) {
	body, _ := e.Body.(*conv.Event)
	if s := body.GetStarted(); s != nil {
		to.Queue, to.Kind, to.Style, to.Consent = c.Queue(id.FromBytes(s.Queue)).GetName(), kinds.at(s.Kind), archivedStyles.at(s.Style), s.Consent
	}
	p := body.GetPosted()
	if p.GetCopyOf() != nil && !p.WhileMerged || p.GetMergedFrom().GetKept() { // another one has the message
		return
	}
	a := archivedEvent(body, c)
	if a.Type == "" || e.Imported != nil && e.Imported.Position == 0 || slices.Contains(v.Deleted, e.Seq) {
		return
	}
	a.At, a.Failed = e.At.UnixMilli(), a.Failed || conversation.DeliveryOf(v.Messaging, e.Seq).GetState() == conv.DeliveryState_DELIVERY_FAILED
	a.MergedFrom = cmp.Or(mergedFrom(e, p), conversationID(p.GetSide().GetMergedFrom()))
	a.Additions = additions(body.GetPosted(), v)
	for i := range a.Additions {
		a.Additions[i].MessageSeq = 0 // it means nothing in another centre
	}
	switch posted := body.GetPosted(); {
	case posted.GetPeople().GetInCopy():
		a.By, a.Author = "third_party", posted.People.From
	case e.By.IsCustomer(), posted != nil && e.By.Kind == event.Actor_ENTITY:
		a.By = "customer"
	case e.By.IsAgent():
		a.By, a.Author = "agent", c.Agent(e.By.ID).GetLogin()
	case e.By.IsBot():
		a.By, a.Author = "bot", c.Integrations[e.By.ID].GetName()
	default:
		a.By = "system"
	}
	to.Events = append(to.Events, a)
}

func archivedEvent(body *conv.Event, c *centre.Config) (a protocol.ArchivedEvent) {
	var agent, queue, bot []byte
	switch b := body.GetBody().(type) {
	case *conv.Event_Posted:
		a.Type, a.Text, a.Quoted, a.Files, agent = "message", withNames(b.Posted, c), b.Posted.Quoted, files(b.Posted.Attachments), b.Posted.To
		a.OriginalText, a.Doubt, a.Failed = b.Posted.OriginalText, b.Posted.Doubt, b.Posted.Failed
		if !b.Posted.People.Forwarded() || b.Posted.Kind() == conv.SideMessage { // the other centre must not take it as a proof of the customer's address
			a.Via = b.Posted.Via
		}
		if b.Posted.Note {
			a.Type = "note"
			archiveSide(&a, b.Posted)
		}
	case *conv.Event_Queued:
		if a.Type, queue = "queued", b.Queued.Queue; b.Queued.Assigning {
			a.Value = "assigning"
		}
	case *conv.Event_Assigned:
		if a.Type, agent, queue = "assigned", b.Assigned.Agent, b.Assigned.Queue; len(b.Assigned.R) == 0 {
			a.Value = "inactive"
		}
	case *conv.Event_Unassigned:
		if a.Type, agent = "unassigned", b.Unassigned.Agent; b.Unassigned.Why != conv.OfferEnd_OFFER_END_UNSET {
			a.Value = "agent_gone"
		}
	case *conv.Event_Transferred:
		a.Type, queue = "transferred", b.Transferred.Queue
	case *conv.Event_BotAssigned:
		if a.Type, bot = "bot_assigned", b.BotAssigned.Bot; b.BotAssigned.Returned {
			a.Value = "returned"
		}
	case *conv.Event_HandedOver:
		a.Type, bot, a.Value = "handed_over", b.HandedOver.Bot, handovers.at(b.HandedOver.Why)
	case *conv.Event_KindSet:
		a.Type, a.Value = "kind_set", kinds.at(b.KindSet.Kind)
	case *conv.Event_StatusSet:
		a.Type, a.Value = "status_set", statuses.at(b.StatusSet.Status)
	case *conv.Event_Resolved:
		a.Type, a.Value = "resolved", closeReasons.at(b.Resolved.By)
		a.Survey = b.Resolved.Survey
	case *conv.Event_Relayed:
		if note := b.Relayed.Note; note != nil && b.Relayed.Original == 0 {
			a.Type, a.Value = "relayed", conversationID(note.Conversation)
		}
	case *conv.Event_RatingRequest:
		a.Type, a.Value = archivedRatingRequests.at(b.RatingRequest.State), b.RatingRequest.Via
	case *conv.Event_Reopened:
		if a.Type = "reopened"; b.Reopened.ByCustomer {
			a.Value = "customer"
		} else if b.Reopened.SideReply {
			a.Value = "side_reply"
		}
		if b.Reopened.Unmerged {
			a.Value = "unmerged"
		}
	case *conv.Event_Closed:
		a.Type, a.Value = "closed", closeReasons.at(b.Closed.Reason)
	case *conv.Event_Rated:
		a.Type, a.Value, a.Text = "rated", scores.at(b.Rated.Score), b.Rated.Comment
	}
	a.Agent, a.Queue, a.Bot = c.Agent(id.FromBytes(agent)).GetLogin(), c.Queue(id.FromBytes(queue)).GetName(), c.Integrations[id.FromBytes(bot)].GetName()
	return a
}

// withNames returns the text of a note with names in place of the ids of its mentions, which mean nothing in another centre.
func withNames(p *conv.Posted, c *centre.Config) string {
	text := p.Text
	for _, k := range []id.Kind{id.Agent, id.Team} {
		for _, i := range conversation.MentionsInText(p, k) {
			if name := cmp.Or(c.Agent(i).GetName(), c.Teams[i].GetName()); name != "" {
				text = strings.ReplaceAll(text, "@"+id.Format(k, i), "@"+name)
			}
		}
	}
	return text
}
