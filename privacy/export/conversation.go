package export

import (
	"context"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
	"parley/gateway/protocol"
	"parley/service/backend"
	"parley/service/wire"
)

// addConversation adds a conversation, or counts it as erased or left out. An internal ticket is treated as a note.
func (c *collector) addConversation(ctx context.Context, begun id.ID) error {
	ref := id.Ref{Kind: id.Conversation, ID: begun}
	v, err := view[*conv.View](ctx, c.backend, ref)
	switch {
	case notFound(err): // its start was refused
		return nil
	case err != nil:
		return err
	case !c.records[id.FromBytes(v.Contact)]: // the customer of a merged record has signed in as somebody else
		return nil
	case v.ErasedAt != 0:
		c.data.Erased++
		return nil
	}
	may, err := c.MayRead(v) // also of an internal ticket, which may be the reader's only access to the customer
	if err != nil || conversation.Internal(v) && !c.Notes {
		return err
	}
	if !may {
		c.data.LeftOut++
		return nil
	}
	scope := wire.ScopeOf(centre.CustomerReader, v, c.config)
	scope.Original, scope.Viewer = true, c.Reader
	row, inbox := wire.RowOf(v, c.config), c.config.Inbox(id.FromBytes(v.Inbox))
	out := protocol.DataConversation{
		Conv: row.Conv, Number: row.Number, Kind: row.Kind, Inbox: scope.Reader.InboxName(inbox), Queue: row.Queue.Name,
		StartedAt: row.StartedAt, EndedAt: row.EndedAt, DeletedAt: row.DeletedAt, Subject: row.Subject, Topic: row.Topic, Page: row.Page, Language: row.Language,
		Labels: c.labels(v.Labels), Attributes: c.values(v.Attributes), Messages: []protocol.DataMessage{},
	}
	err = backend.EachEventOf(ctx, c.backend, ref, func(e *event.Event) bool {
		c.addEvent(&out, scope, e)
		c.noteTarget(e)
		return true
	})
	for i := range out.Messages {
		if m := &out.Messages[i]; m.From == "system" && m.Name == "" {
			m.Name = inbox.GetPublicName()
		}
	}
	c.data.Conversations = append(c.data.Conversations, out)
	return err
}

// addEvent takes from an event what is about the customer. Routing and other work of the team is not.
func (c *collector) addEvent(out *protocol.DataConversation, scope *wire.Scope, e *event.Event) {
	at := e.At.UnixMilli()
	switch b := wire.Event(scope, e).Body.(type) {
	case protocol.StartedBody:
		out.Contact, out.Consent = b.Contact, b.Consent
		out.Name, out.Email = c.own(b.Name, b.Email)
		if b.Proactive != "" {
			out.Messages = append(out.Messages, protocol.DataMessage{At: at, From: "system", Text: b.Proactive})
		}
	case protocol.MessageBody:
		if c.includes(e.Body.(*conv.Event).GetPosted(), scope.View) {
			out.Messages = append(out.Messages, c.message(&b, at))
		}
	case protocol.PublicRated:
		out.Ratings = append(out.Ratings, protocol.DataRating{At: at, Score: b.Score, Comment: b.Comment})
	case protocol.AttributesSetBody:
		if len(conversation.Inherited(e)) > 0 { // the source has these values, and may be another customer's
			break
		}
		out.EarlierAttributes = withReplaced(out.EarlierAttributes, out.Attributes, c.values(e.Body.(*conv.Event).GetAttributesSet().GetValues()))
	}
}

// includes reports whether the export has a message of a conversation. It has what the customer has
// written even if that is a note.
func (c *collector) includes(p *conv.Posted, in *conv.View) bool {
	ofAnother := !relayedFrom(p).IsZero() && !c.isRelayedFromOwn(p)
	switch kind := p.Kind(); {
	case !kind.Permits(conv.Exporting), p.MergedFrom.GetKept(): // the source has the original
		return false
	case !p.Note:
		return true
	case ofAnother:
		return false
	case kind == conv.RelayedNote && c.isRelayedFromOwn(p) && !p.People.GetInCopy():
		return true
	case kind == conv.SideMessage && p.Side.Incoming && c.isSender(p, in):
		return true
	}
	return c.Notes
}

// isSender reports whether an e-mail is from an address of the customer, and is not forged.
func (c *collector) isSender(p *conv.Posted, in *conv.View) bool {
	from := p.People.GetFrom()
	_, own := c.own("", from)
	isOwn := own != "" || c.begun[id.FromBytes(in.Id)] && spelling.SameMailbox(from, in.Email)
	return isOwn && p.Doubt != conv.DoubtForged
}

// own returns a name and an address, each only if a collected record has or had it. A conversation begins with the values of the card, which
// may come from a merge that was undone later.
func (c *collector) own(name, email string) (ownName, ownEmail string) {
	for _, r := range append([]protocol.DataRecord{c.data.Customer}, c.data.Records...) {
		if name == r.Name || slices.Contains(r.EarlierNames, name) {
			ownName = name
		}
		if email == r.Email || slices.Contains(r.EarlierEmails, email) {
			ownEmail = email
		}
	}
	return ownName, ownEmail
}

func (c *collector) message(b *protocol.MessageBody, at int64) protocol.DataMessage {
	m := protocol.DataMessage{At: at, From: b.From.Kind, Text: b.Text, Quoted: b.Quoted, Via: b.Via, Note: b.Note, Deleted: b.Deleted, Files: b.Files,
		Choices: b.Choices, Value: b.Value}
	if m.From == "agent" || m.From == "bot" {
		m.Name = b.From.Name
	} else if b.People != nil && b.People.InCopy {
		m.Name = b.People.From
	}
	if b.Side != nil {
		m.Side, m.People = wire.SideWithoutSeqs(*b.Side), b.People
		if b.Side.Incoming && b.People != nil {
			m.Name = b.People.From
		}
	}
	if c.Notes {
		m.OriginalText = b.OriginalText
	}
	if m.Deleted && m.From != "customer" && !c.Notes {
		m.Text, m.Quoted, m.Choices = "", "", nil
	}
	for _, a := range b.Mentions {
		m.Text = strings.ReplaceAll(m.Text, "@"+a.ID, "@"+a.Name)
	}
	return m
}
