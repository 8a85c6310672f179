package channels

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"strings"
	"time"
	"unicode"

	"parley/engine/centre"
	"parley/engine/contact"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/idn"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/admission"
)

// Limits of a message in a messaging channel, in code points.
const (
	maxExternalID = 255
	maxSenderName = 200
)

// Incoming is a customer's message in a messaging channel.
type Incoming struct {
	ID string // of the message in the channel
	// From and Alias identify the customer in the channel, and one of them may be empty. A message with either of them belongs to the same
	// customer once a message has had both.
	From, Alias string
	// AliasMayPass is set if the alias can be given to another person, as a phone number can. It is then ignored if its customer has another From.
	AliasMayPass bool
	Name         string // it is shortened and cleaned
	Language     string // such as de-AT; empty = unknown
	Text         string
	Additions    []*conv.Addition // in Text
	RefersTo     string           // the id in the channel, or messaging.Reply.ID, of the earlier message that the first addition refers to
	Value        string           // of the choice that the customer has pressed; Text is its label
	Files        []IncomingFile
	At           time.Time // when the customer sent it; zero = now
	// Notice is set if it asks for no answer, such as the news of another identifier. It opens neither the reply window nor a resolved
	// conversation, and without a conversation only its identifiers are stored.
	Notice bool
	// Reaction is set if it is a notice unless a conversation is still going on.
	Reaction bool
}

// IncomingFile is a file of an incoming message.
type IncomingFile struct {
	Name    string
	Content []byte
}

// Receive adds a message to the customer's open conversation in a messaging channel, or begins one, and returns the conversation. A message
// that has come before changes nothing and gets the same answer. The press of a rating's button is no message. It may block.
//
// Errors: banned; invalid, text_empty, text_too_long, too_many_attachments, too_large and file_refused for a message that will never be
// accepted; and those of the backend, after which it should come again.
func (svc *Service) Receive(ctx context.Context, channel *centre.Integration, m *Incoming) (_ id.ID, failure *protocol.Error) {
	start, err := m.start(channel)
	if err != nil {
		return id.ID{}, err
	}
	start.Key = MessageKey(svc.Backend, channel, m.ID)
	records, err := contactsOf(ctx, svc.Env, start.Message.From, m.AliasMayPass)
	if err != nil {
		return id.ID{}, err
	}
	x := &service.Exec{Env: svc.Env, Caller: &service.Caller{Role: service.Customer, ID: records[0], Inbox: id.FromBytes(start.Inbox)}}
	open, err := admitSender(ctx, x, records)
	if err != nil || start.Message.BeginsNothing() && open.IsZero() {
		return id.ID{}, err
	}
	rated, score := conversation.ParseRatingValue(m.Value)
	if score > 0 && len(m.Files) == 0 {
		return rated, svc.pressRating(ctx, records, rated, id.FromBytes(start.Key), score)
	}
	svc.detectLanguage(start)
	if err := svc.findQuoted(ctx, channel, open, m.RefersTo, start.Message); err != nil {
		return id.ID{}, err
	}
	receive := &ctc.Receive{Start: start}
	if open.IsZero() {
		slot, err := svc.Admission.Acquire(ctx, admission.Start)
		if err != nil {
			return id.ID{}, err
		}
		defer func() { slot.Release(failure == nil) }()
		start.LastAgent = x.LastAgent(ctx)
	}
	if err := svc.storeFiles(x, receive, open, m.Files); err != nil {
		return id.ID{}, err
	}
	// The contact recognises a repetition itself, so the command has no key. A key would store the refusal after which it is repeated.
	for attempt := 1; ; attempt++ {
		reply, err := svc.AskAs(ctx, x.Caller.Author(), x.Caller.Own(), id.ID{}, &ctc.Command{Body: &ctc.Command_Receive{Receive: receive}})
		switch {
		case err == nil:
			r, _ := reply.(*ctc.Reply)
			return id.FromBytes(r.GetConversation()), nil
		case err.Code != string(conversation.ErrEnded.Code) && err.Code != protocol.NotFound:
			return id.ID{}, err
		case attempt == receiveAttempts:
			return id.ID{}, protocol.NewError(protocol.Busy).After(service.RetryAfter)
		}
	}
}

// receiveAttempts is how often Receive asks for the conversation of a message that has met a closed one.
const receiveAttempts = 4

// start checks the message, and returns it without its key and files.
func (m *Incoming) start(channel *centre.Integration) (*ctc.Start, *protocol.Error) {
	var r service.Reader
	if m.ID == "" {
		r.Fail("id")
	}
	if m.From+m.Alias == "" || strings.ContainsFunc(m.From+m.Alias, unicode.IsControl) {
		r.Fail("from")
	}
	r.LimitText("id", m.ID, maxExternalID)
	p := &conv.Post{
		Via: channel.GetConnector().GetKind(), Notice: m.Notice, Reaction: m.Reaction, Additions: m.Additions,
		From: &conv.ExternalAddress{Channel: channel.Id, Id: r.LimitText("from", m.From, maxExternalID), Alias: r.LimitText("from", m.Alias, maxExternalID)},
		Text: r.Text(m.Text, len(m.Files), conversation.MaxText), Value: r.LimitText("value", m.Value, conversation.MaxChoiceValue),
	}
	if !m.At.IsZero() {
		p.SentAt = m.At.UnixMilli()
	}
	name := []rune(strings.Join(strings.FieldsFunc(m.Name, unicode.IsControl), " "))
	return &ctc.Start{
		Inbox: channel.GetConnector().GetInbox(), Name: string(name[:min(len(name), maxSenderName)]), Language: r.Language("language", m.Language), Message: p,
	}, r.Err
}

// contactsOf returns the contacts of an address, and assigns the identifiers that are new. The message belongs to the first contact. There
// is a second one if each identifier has come alone before.
func contactsOf(ctx context.Context, e *service.Env, from *conv.ExternalAddress, aliasMayPass bool) (records []id.ID, _ *protocol.Error) {
	var unassigned []id.Ref
	var derived, ofAlias id.ID
	// The alias is assigned first. Then simultaneous messages get the same contact, whichever of the two identifiers each one has.
	for _, external := range []string{from.Alias, from.Id} {
		if external == "" {
			continue
		}
		var identity id.Ref
		derived, identity = contact.ByExternalID(e.Backend.Derive, id.FromBytes(from.Channel), external)
		v, err := service.ViewOf[*idn.View](ctx, e.Backend, identity)
		if err != nil {
			return nil, err
		}
		if records = append(id.ListFromBytes(v.GetContacts()), records...); len(v.GetContacts()) == 0 {
			unassigned = append(unassigned, identity)
		} else if external == from.Alias {
			ofAlias = records[0]
		}
	}
	if len(records) == 0 {
		imported, err := e.ImportedSender(ctx, from, aliasMayPass)
		if err != nil {
			return nil, err
		}
		derived = cmp.Or(imported, derived)
	}
	if aliasMayPass && !ofAlias.IsZero() && (len(unassigned) > 0 || records[0] != ofAlias) {
		card, err := service.ViewOf[*ctc.View](ctx, e.Backend, id.Ref{Kind: id.Contact, ID: ofAlias})
		if err != nil {
			return nil, err
		}
		if holder := card.GetExternal().GetId(); holder != "" && holder != from.Alias && holder != from.Id {
			records = records[:len(records)-1]
		}
	}
	if len(records) == 0 {
		records = []id.ID{derived}
	}
	for _, identity := range unassigned {
		reply, err := e.AskAsSystem(ctx, identity, id.ID{}, &idn.Command{Body: &idn.Command_Claim{Claim: &idn.Link{Contact: records[0].Bytes()}}})
		if err != nil {
			return nil, err
		}
		records = id.ListFromBytes(reply.(*idn.Reply).Contacts)
	}
	return records, nil
}

// admitSender returns the calling customer's open or merged conversation, or zero.
// Errors: banned, if one of the records is, and those of the backend.
func admitSender(ctx context.Context, x *service.Exec, records []id.ID) (open id.ID, _ *protocol.Error) {
	card, err := service.ViewOf[*ctc.View](ctx, x.Backend, x.Caller.Own())
	if err != nil {
		return open, err
	}
	all, ended := x.Bans(), true
	for _, l := range card.GetConversations() {
		if bytes.Equal(l.Conversation, card.Receiving) && l.TakesMessages() {
			open, ended = id.FromBytes(card.Receiving), l.Ended
		}
	}
	if ended { // a ban closes the open conversation, so only a new or merged one needs this read
		all, err = x.StoredBans(ctx)
		if err != nil {
			return open, err
		}
	}
	for _, record := range records {
		if err := x.BannedBy(all, &service.Caller{Role: service.Customer, ID: record}); err != nil {
			return open, err
		}
	}
	if ended && !open.IsZero() {
		return unlessTargetClosed(ctx, x, open)
	}
	return open, nil
}

// unlessTargetClosed returns a merged conversation, or zero if its next message begins a follow-up.
func unlessTargetClosed(ctx context.Context, x *service.Exec, merged id.ID) (id.ID, *protocol.Error) {
	v, err := service.ViewOf[*conv.View](ctx, x.Backend, id.Ref{Kind: id.Conversation, ID: merged})
	if v == nil {
		return id.ID{}, err
	}
	chain, err := x.MergeChain(ctx, v)
	if err != nil || chain[len(chain)-1].Status == conv.Status_CLOSED {
		return id.ID{}, err
	}
	return merged, nil
}

// storeFiles stores the files of a message with the open conversation, or under an id for a new one if with is zero. If another
// conversation gets the message, they are copied there.
func (svc *Service) storeFiles(x *service.Exec, receive *ctc.Receive, with id.ID, files []IncomingFile) *protocol.Error {
	switch {
	case len(files) == 0:
		return nil
	case len(files) > conversation.MaxAttachments:
		return protocol.NewError(string(conversation.ErrTooManyAttachments.Code))
	case with.IsZero():
		random := x.Backend.Derive("conversation of a message", slices.Concat(x.Caller.ID.Bytes(), receive.Start.Key))
		with = id.V7(x.Now(), [10]byte(random[:10]))
		receive.Conversation = with.Bytes()
	}
	p := receive.Start.Message
	p.StoredWith = with.Bytes()
	for _, f := range files {
		a, bad := svc.Files.Attach(with, event.System, f.Name, f.Content)
		switch {
		case bad != nil:
			return protocol.NewError(protocol.Busy).After(service.RetryAfter).Say("The file cannot be stored at the moment.")
		case len(f.Content) == 0:
			return protocol.NewError(protocol.FileRefused).With("name", f.Name).Say("The file is empty.")
		case a == nil:
			return protocol.NewError(protocol.TooLarge).With("name", f.Name).Say("The file is too large.")
		}
		p.Attachments = append(p.Attachments, a)
	}
	return nil
}

// ReportDelivery records what has become of a reply. replyID is messaging.Reply.ID. Of news it uses State, Detail (a sentence for the agent
// if the reply has failed), Incomplete and Keys. Reports may come in any order, repeatedly, and before the reply counts as sent. It may block.
//
// Errors: not_found if the channel has no such reply, and those of the backend.
func (svc *Service) ReportDelivery(ctx context.Context, channel id.ID, replyID string, news *conv.Delivery) *protocol.Error {
	c, d := conversation.ParseReplyID(replyID)
	if d == nil {
		return protocol.NewError(protocol.NotFound).Say("There is no reply with this id.")
	}
	d.State, d.Detail, d.Incomplete, d.Keys = news.State, news.Detail, news.Incomplete, news.Keys
	report := &conv.DeliveryReport{Channel: channel.Bytes(), Delivery: d}
	_, err := svc.AskAsSystem(ctx, id.Ref{Kind: id.Conversation, ID: c}, id.ID{}, &conv.Command{Body: &conv.Command_ReportDelivery{ReportDelivery: report}})
	return err
}
