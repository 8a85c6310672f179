package wire

import (
	"cmp"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/internal/zone"
)

// ScopeOf returns the scope for the events of a conversation.
func ScopeOf(r centre.Reader, v *conv.View, c *centre.Config) *Scope {
	return &Scope{
		Reader: r, Config: c, View: v,
		Conv: id.FromBytes(v.Id), Contact: id.FromBytes(v.Contact), Customer: v.Name,
	}
}

// Row returns a conversation for an agent. In the view the customer's marks are public numbers; toSeq translates them.
func Row(v *conv.View, c *centre.Config, self id.ID, toSeq func(pub uint64) uint64) protocol.Row {
	r := RowOf(v, c)
	if c.APIKeys[self].OfBot() {
		hideSides(&r)
	}
	if conversation.HidesSides(v, c, self) {
		r.Sides = nil
	}
	of := v.Marks.GetOf()
	if m := of[CustomerMark]; m != nil {
		r.Delivered, r.Seen = translateMark(m, toSeq)
	}
	if m := of[self.String()]; m != nil {
		r.MySeen = m.Seen
	}
	return r
}

// translateMark translates both positions of a mark. They are mostly equal, and each translation may read the log.
func translateMark(m *conv.Mark, translate func(uint64) uint64) (delivered, seen uint64) {
	if delivered = translate(m.Delivered); m.Seen == m.Delivered {
		return delivered, delivered
	}
	return delivered, translate(m.Seen)
}

// RowOf returns the row without marks, which is the same for all agents.
func RowOf(v *conv.View, c *centre.Config) protocol.Row {
	var r protocol.Row
	fillRow(&r, new(protocol.Line), v, c)
	nameRow(&r, v, c)
	return r
}

// fillRow sets the fields of the row that need no names or identifiers, and clears the others. line is the memory for its last message.
func fillRow(r *protocol.Row, line *protocol.Line, v *conv.View, c *centre.Config) {
	customer := conversation.Customer(v)
	*r = protocol.Row{
		Status: Status(v.Status), Route: routes.of(v.Route), Activity: activities.of(v.Activity), CloseReason: closeReasons.at(v.CloseReason),
		Kind: kinds.at(v.Kind), Channel: channel.Name(v.Channel), Priority: priorities.at(v.Rank.GetPriority()), Score: scores.at(v.Score),
		Name: customer.Name, Email: customer.Email, CustomerOnline: v.CustomerConnected, Last: last(line, v, c), Transfers: len(v.Transfers),
		Peek: c.Inbox(id.FromBytes(v.Inbox)).GetPeek(), Handover: handovers.at(v.Bot.GetHandover()), Summary: v.Bot.GetSummary(),
	}
	copyToRow(r, v)
	r.EnteredCode = conversation.EnteredCode(v)
	r.Messaging = messaging(v, c)
	r.InboxMail = c.Mailboxes[id.FromBytes(v.Inbox)].GetSmtp() != nil
	r.Mail = v.Kind == conv.Kind_KIND_TICKET && v.Email != "" && r.InboxMail
	if customer.Email != v.Email {
		r.Recipient = &protocol.Recipient{Name: v.Name, Email: v.Email}
	}
	r.Unreachable = unreachable(v, c)
	reply, resolution := conversation.Clocks(v, c, zone.OrUTC)
	r.ReplyWarn, r.ReplyDue, r.ResolveDue, r.Policy = reply.Near, reply.Due, resolution.Due, policyName(v, c)
	if r.Last != nil {
		r.Last.Via = v.Last.Via
		if by := lastBy(v); len(by) > 0 && r.Last.Program == nil {
			r.Last.By = ScopeOf(centre.AgentReader, v, c).agentOrNone(by)
		}
	}
}

// lastBy returns the agent who wrote the last message.
func lastBy(v *conv.View) []byte {
	if v.Last == nil || v.LastByCustomer {
		return nil
	}
	return cmp.Or(id.FromBytes(v.Last.By), id.FromBytes(v.LastAgent)).Bytes()
}

// nameRow adds names, identifiers and lists to the row.
func nameRow(r *protocol.Row, v *conv.View, c *centre.Config) {
	s := ScopeOf(centre.AgentReader, v, c)
	r.Conv, r.Contact = id.Format(id.Conversation, s.Conv), id.Format(id.Contact, id.FromBytes(conversation.Customer(v).Contact))
	r.Inbox, r.Queue, r.Owner = id.Format(id.Inbox, id.FromBytes(v.Inbox)), s.queue(v.Queue), s.agentOrNone(listing.Owner(v))
	r.Previous, r.Bot = id.Format(id.Conversation, id.FromBytes(v.Previous)), botOrNone(v.Bot.GetId(), c)
	r.MergedInto, r.Merged = conversationID(v.MergedInto), mergedSources(v)
	r.Labels, r.Attributes, r.Skills = Labels(v.Labels), Values(v.Attributes), Requirements(v.Rank.GetSkills())
	r.Sides, r.ForwardDomains = sides(v.Sides), c.Inbox(id.FromBytes(v.Inbox)).GetForwardDomains()
	for _, l := range v.Links {
		r.Linked = append(r.Linked, linked(l))
	}
	for _, i := range v.Invitations {
		if i.Until == 0 {
			r.Participants = append(r.Participants, s.agent(i.Agent))
			continue
		}
		r.Invited = append(r.Invited, protocol.Invitation{
			Agent: s.agent(i.Agent), By: s.agent(i.By), Transfer: i.Transfer, Note: i.Note, Offer: protocol.FormatOffer(id.FromBytes(i.R)), Until: i.Until, Unattended: i.Unattended,
		})
	}
	if v.Route == conv.Route_OFFERED {
		r.OfferedTo, r.Offer, r.OfferUntil = s.agentOrNone(v.OfferedTo), protocol.FormatOffer(id.FromBytes(v.R)), v.OfferUntil
	}
}

func linked(l *conv.Link) protocol.Linked {
	return protocol.Linked{
		Conv: conversationID(l.Conversation), Number: l.Number, Kind: kinds.at(l.Kind),
		Status: Status(l.Status), MergedInto: conversationID(l.MergedInto),
	}
}

// CustomerMark is the customer's key among the marks of a conversation. The keys of agents are their identifiers.
const CustomerMark = "c"

// Conv returns a conversation for its customer. In the view the marks of agents are seqs; toPub translates them. Only the marks
// of the current or last owner are used, because the customer does not see agents who only read.
func Conv(v *conv.View, c *centre.Config, toPub func(seq uint64) uint64) protocol.Conv {
	of := v.Marks.GetOf()
	out := ConvOf(v, c, of[CustomerMark])
	if m := of[id.FromBytes(v.LastAgent).String()]; m != nil {
		out.Delivered, out.Seen = translateMark(m, toPub)
	}
	return out
}

// ConvOf returns the conversation without the marks of agents. own is the customer's mark, or nil if there is none.
func ConvOf(v *conv.View, c *centre.Config, own *conv.Mark) protocol.Conv {
	var out protocol.Conv
	fillConv(&out, new(protocol.Line), v, c, own)
	nameConv(&out, v, c)
	return out
}

// nameConv is nameRow for customers.
func nameConv(out *protocol.Conv, v *conv.View, c *centre.Config) {
	out.Conv, out.Agent = id.Format(id.Conversation, id.FromBytes(v.Id)), ScopeOf(centre.CustomerReader, v, c).agentOrNone(listing.Owner(v))
	out.Bot = botOrNone(conversation.BotOf(v).Bytes(), c)
}

// fillConv is fillRow for customers.
func fillConv(out *protocol.Conv, line *protocol.Line, v *conv.View, c *centre.Config, own *conv.Mark) {
	*out = protocol.Conv{
		Number: v.Number, Status: Status(conversation.PublicStatus(v)), Seq: v.Pub, StartedAt: v.StartedAt,
		EndedAt: v.EndedAt, Survey: v.Survey, Score: scores.at(v.Score), Last: last(line, v, c), Kind: kinds.at(v.Kind), Subject: v.Subject,
	}
	out.Unread = unread(v, own)
	out.AwaitsApproval = conversation.AwaitsApproval(v)
}

// unread returns the number of public events that the customer has not seen. Before the first mark
// these are all events, except those that were read elsewhere: in another channel, or before an import.
func unread(v *conv.View, own *conv.Mark) uint64 {
	inChat := v.Channel == conv.Channel_WEB || v.Channel == conv.Channel_CHANNEL_UNSET
	if own == nil && !inChat {
		return 0
	}
	seen := cmp.Or(own.GetSeen(), v.Imported.GetPub())
	return v.Pub - min(v.Pub, seen)
}

// Status returns the name of a status.
func Status(s conv.Status) string { return statuses.of(s) }

// last writes the last message to line and returns it, or nil if there is none.
func last(line *protocol.Line, v *conv.View, c *centre.Config) *protocol.Line {
	if v.Last == nil {
		return nil
	}
	from := "agent"
	if v.LastByCustomer {
		from = "customer"
	}
	*line = protocol.Line{Text: v.Last.Text, At: v.LastAt, From: from, Deleted: v.Last.Deleted}
	if by := id.FromBytes(v.Last.By); c.APIKeys[by].OfBot() {
		line.From = "bot"
	} else if c.APIKeys[by] != nil {
		line.From, line.Program = "system", new(Named(by, c))
	}
	if len(v.Last.Attachments) > 0 {
		line.File = v.Last.Attachments[0].Name
		line.Text = cmp.Or(line.Text, line.File)
	}
	return line
}

// Inbox returns an inbox for the loader script and the widget.
func Inbox(b *centre.Inbox, c *centre.Config) *protocol.Inbox {
	out := &protocol.Inbox{
		ID: id.Format(id.Inbox, id.FromBytes(b.Id)), Name: centre.CustomerReader.InboxName(b), Anonymous: !asksWho(b, c), Peek: b.Peek, Rating: b.Rating,
		Brand: b.Brand, Centre: c.PublicName(b), Form: form(c.Form(b)), TicketForm: form(c.TicketForm(b)), Topics: topics(b), Consent: b.Consent, ConsentLink: b.ConsentLink, Articles: b.Articles,
		Logo: b.Logo, Notice: b.Notice, Mail: c.Mailboxes[id.FromBytes(b.Id)].GetSmtp() != nil, NoForm: b.NoForm, Labels: b.FieldLabels(),
		Bot: botOrNone(c.InboxBot(b).GetId(), c), RememberOnSite: b.RememberOnSite, Archived: b.Archived,
	}
	out.Greeting, out.GreetingTranslated = Greeting(b, c, "")
	for _, l := range b.Links {
		text, address := centre.Link(l)
		out.Links = append(out.Links, protocol.Link{Text: text, URL: address})
	}
	return Project(centre.CustomerReader, c, out)
}
