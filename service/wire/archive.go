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
	var a protocol.ArchivedEvent
	archiveEvent(&a, body, c)
	if a.Type == "" || e.Imported != nil && e.Imported.Position == 0 || slices.Contains(v.Deleted, e.Seq) {
		return
	}
	a.At = e.At.UnixMilli()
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
	if a.Type == "message" && a.By != "customer" && a.By != "third_party" {
		a.Failed = a.Failed || conversation.HasFailed(v, e)
	}
	to.Events = append(to.Events, a)
}

func archivePosted(a *protocol.ArchivedEvent, b *conv.Posted, c *centre.Config) {
	a.Text, a.Quoted, a.Files = withNames(b, c), b.Quoted, files(b.Attachments)
	a.Agent = c.Agent(id.FromBytes(b.To)).GetLogin()
	a.OriginalText, a.Doubt, a.Failed = b.OriginalText, b.Doubt, b.Failed
	// The other centre must not take a forwarded e-mail as a proof of the customer's address.
	if !b.People.Forwarded() || b.Kind() == conv.SideMessage {
		a.Via = b.Via
	}
	if b.Note {
		a.Type = "note"
		archiveSide(a, b)
	}
}

func archiveQueued(a *protocol.ArchivedEvent, b *conv.Queued, c *centre.Config) {
	a.Queue = c.Queue(id.FromBytes(b.Queue)).GetName()
	if b.Assigning {
		a.Value = "assigning"
	}
}

func archiveAssigned(a *protocol.ArchivedEvent, b *conv.Assigned, c *centre.Config) {
	a.Agent = c.Agent(id.FromBytes(b.Agent)).GetLogin()
	a.Queue = c.Queue(id.FromBytes(b.Queue)).GetName()
	if len(b.R) == 0 {
		a.Value = "inactive"
	}
}

func archiveUnassigned(a *protocol.ArchivedEvent, b *conv.Unassigned, c *centre.Config) {
	a.Agent = c.Agent(id.FromBytes(b.Agent)).GetLogin()
	if b.Why != conv.OfferEnd_OFFER_END_UNSET {
		a.Value = "agent_gone"
	}
}

func archiveTransferred(a *protocol.ArchivedEvent, b *conv.Transferred, c *centre.Config) {
	a.Queue = c.Queue(id.FromBytes(b.Queue)).GetName()
}

func archiveBotAssigned(a *protocol.ArchivedEvent, b *conv.BotAssigned, c *centre.Config) {
	a.Bot = c.Integrations[id.FromBytes(b.Bot)].GetName()
	if b.Returned {
		a.Value = "returned"
	}
}

func archiveHandedOver(a *protocol.ArchivedEvent, b *conv.HandedOver, c *centre.Config) {
	a.Bot, a.Value = c.Integrations[id.FromBytes(b.Bot)].GetName(), handovers.at(b.Why)
}

func archiveKindSet(a *protocol.ArchivedEvent, b *conv.KindSet) { a.Value = kinds.at(b.Kind) }

func archiveStatusSet(a *protocol.ArchivedEvent, b *conv.StatusSet) {
	a.Value = statuses.at(b.Status)
}

func archiveResolved(a *protocol.ArchivedEvent, b *conv.Resolved) {
	a.Value, a.Survey, a.UndoMS, a.Restored = closeReasons.at(b.By), b.Survey, b.UndoMs, b.Restored
}

func archiveReopened(a *protocol.ArchivedEvent, b *conv.Reopened) {
	switch {
	case b.Unmerged:
		a.Value = "unmerged"
	case b.ByCustomer:
		a.Value = "customer"
	case b.SideReply:
		a.Value = "side_reply"
	}
}

func archiveClosed(a *protocol.ArchivedEvent, b *conv.Closed) {
	a.Value = closeReasons.at(b.Reason)
}

func archiveRated(a *protocol.ArchivedEvent, b *conv.Rated) {
	a.Value, a.Text = scores.at(b.Score), b.Comment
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
