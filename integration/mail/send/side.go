package send

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
	"parley/integration/mail/text"
)

// sideMail is a requested e-mail of a side conversation, with what is read to write it.
type sideMail struct {
	*Sender
	request *conv.Mail
	config  *centre.Config
	inbox   id.ID
	source  id.Ref
	view    *conv.View
	earlier []event.Event // the messages of the conversation before this one
	merged  []event.Event // the messages of merged conversations that it quotes
	message *conv.Posted  // nil if it was deleted or erased
	author  id.ID
}

// attemptSide is attempt for a message of a side conversation. The inbox has an account.
func (s *Sender) attemptSide(
	ctx context.Context, c *centre.Config, source id.Ref, inbox id.ID, m *conv.Mail,
) (event.Message, error) {
	x := &sideMail{Sender: s, request: m, config: c, inbox: inbox, source: source}
	if err := x.read(ctx); err != nil {
		return nil, err
	}
	if x.message == nil {
		return &conv.Mail{State: conv.MailState_MAIL_NEEDLESS}, nil
	}
	mail := x.write()
	if withheld(c, m, mail) {
		return nil, entity.Refuse(conversation.MailWithheld, "")
	}
	// The files of quoted messages are sent only if the agent has attached them to this one.
	own := []text.Message{{Seq: m.Seq, Files: mail.Side.Files}}
	if err := s.addFiles(mail, source.ID, own, x.age() < fileIn); err != nil {
		return nil, err
	}
	if err := s.deliverOrLink(mail, source.ID, own, func() error { return x.deliverToAny(ctx, mail) }); err != nil {
		return nil, err
	}
	return &conv.Mail{State: conv.MailState_MAIL_SENT}, nil
}

func (x *sideMail) age() time.Duration { return x.Now().Sub(time.UnixMilli(x.request.At)) }

// read reads the messages anew for each attempt, so that nothing is sent that was masked or
// deleted while the e-mail waited.
func (x *sideMail) read(ctx context.Context) error {
	found, err := x.Backend.View(ctx, x.source)
	if err != nil {
		return err
	}
	x.view = found.(*conv.View)
	if x.view.DeletedAt != 0 || x.view.ErasedAt != 0 || slices.Contains(x.view.Deleted, x.request.Seq) {
		return nil
	}
	for after := uint64(0); ; {
		events, err := x.Backend.History(ctx, actors.History{Target: x.source, After: after, Limit: page})
		if err != nil {
			return err
		}
		if len(events) == 0 {
			return errors.New("the log does not have the message yet")
		}
		for _, e := range events {
			p := postedIn(&e)
			if e.Seq == x.request.Seq {
				x.message, x.author = p, e.By.ID
				return x.readMerged(ctx)
			}
			if p != nil {
				x.earlier = append(x.earlier, e)
			}
			after = e.Seq
		}
	}
}

// readMerged reads the quoted messages of merged conversations that still exist.
func (x *sideMail) readMerged(ctx context.Context) error {
	for _, m := range x.message.GetSide().GetMergedMessages() {
		source := id.Ref{Kind: id.Conversation, ID: id.FromBytes(m.Conversation)}
		v, err := x.intactView(ctx, source.ID)
		if err != nil {
			return err
		}
		if v == nil || slices.Contains(v.Deleted, m.Seq) {
			continue
		}
		events, err := x.Backend.History(ctx, actors.History{Target: source, After: m.Seq - 1, Limit: 1})
		if err != nil {
			return err
		}
		if len(events) > 0 && postedIn(&events[0]) != nil {
			x.merged = append(x.merged, events[0])
		}
	}
	return nil
}

// intactView returns a conversation, or nil if it is deleted, erased or unknown.
func (s *Sender) intactView(ctx context.Context, c id.ID) (*conv.View, error) {
	found, err := s.Backend.View(ctx, id.Ref{Kind: id.Conversation, ID: c})
	if err != nil && !errors.Is(err, entity.ErrUnknownEntity) {
		return nil, err
	}
	v, _ := found.(*conv.View)
	if v.GetDeletedAt() != 0 || v.GetErasedAt() != 0 {
		return nil, nil
	}
	return v, nil
}

// threadOf returns the Message-ID below which an e-mail continues the customer's thread of another
// conversation, or "".
func (s *Sender) threadOf(ctx context.Context, c id.ID) (string, error) {
	v, err := s.intactView(ctx, c)
	if v == nil {
		return "", err
	}
	answered, err := s.answered(ctx, c, nil, v.Pub)
	from := s.Backend.Config().Mailboxes[id.FromBytes(v.Inbox)].GetSmtp().GetFrom()
	if answered != "" || from == "" { // the account may have been removed meanwhile
		return answered, err
	}
	return s.derive().MessageID(from, c, 0), err
}

func postedIn(e *event.Event) *conv.Posted {
	body, _ := e.Body.(*conv.Event)
	return body.GetPosted()
}

// write returns the e-mail without its files.
func (x *sideMail) write() *text.Mail {
	p, derive := x.message, x.derive()
	thread := text.SideRef{Conv: x.source.ID, Side: x.request.Side}
	out := x.base(x.config, x.inbox, &conv.View{Number: x.view.Number, Subject: p.Side.GetSubject()})
	out.Kind = text.Side
	out.Language = x.config.Inbox(x.inbox).GetLanguage()
	out.Date = time.UnixMilli(x.request.At).UTC()
	out.Side = text.SideContent{
		To:     x.thirdParties(p.People.GetTo()),
		Author: centre.CustomerReader.AgentName(x.config.Principal(x.author)),
		Text:   p.Text,
		Files:  p.Attachments,
		Token:  derive.SideToken(thread),
	}
	out.Cc = x.thirdParties(p.People.GetCc())
	out.Bcc = x.thirdParties(p.People.GetBcc())
	out.ID = x.messageID(x.request.Seq)
	out.Thread = x.messageID(0)
	out.Answered = x.previous()
	if out.Answered != "" && !strings.HasPrefix(strings.ToLower(out.Subject), "re:") {
		out.Subject = "Re: " + out.Subject
	}
	if out.Answers && !x.account().PlainReply {
		out.ReplyTo = derive.SideAddress(out.From, thread)
	}
	for _, e := range x.quoted() {
		out.Messages = append(out.Messages, text.Quote(&e, postedIn(&e), x.config, out.Inbox))
	}
	return out
}

// quoted returns the messages that the e-mail quotes, the oldest first.
func (x *sideMail) quoted() []event.Event {
	all := slices.Clone(x.merged)
	for _, e := range x.earlier {
		if slices.Contains(x.message.Side.GetMessages(), e.Seq) && !slices.Contains(x.view.Deleted, e.Seq) {
			all = append(all, e)
		}
	}
	slices.SortStableFunc(all, func(a, b event.Event) int { return a.At.Compare(b.At) })
	return all
}

// thirdParties leaves out the addresses that the customer or an inbox has got meanwhile.
func (x *sideMail) thirdParties(addresses []string) []string {
	return slices.DeleteFunc(slices.Clone(addresses), func(a string) bool {
		return spelling.SameMailbox(a, x.view.Email) || x.config.OwnsAddress(a)
	})
}

func (x *sideMail) account() *centre.Smtp { return x.config.Mailboxes[x.inbox].Smtp }

func (x *sideMail) messageID(seq uint64) string {
	ref := text.SideRef{Conv: x.source.ID, Side: x.request.Side, Seq: seq}
	return x.derive().SideMessageID(x.account().From, ref)
}

// previous returns the Message-ID of the third party's last e-mail, by which a ticket system
// finds its ticket, or else that of our last one. It is empty for the first e-mail of a thread.
func (x *sideMail) previous() string {
	own := ""
	for _, e := range slices.Backward(x.earlier) {
		p := postedIn(&e)
		switch {
		case p.Side.GetId() != x.request.Side:
		case p.MailId != "" && p.Doubt == "" && !spelling.SameMailbox(p.People.GetFrom(), x.view.Email):
			return p.MailId
		case own == "" && !p.Side.GetIncoming():
			own = x.messageID(e.Seq)
		}
	}
	return own
}

// deliverToAny gives the e-mail to the server, and reports the recipients that it refuses. Unlike
// the customer of a reply, the first recipient matters no more than the others.
//
// Errors: those of deliver. If the server takes no recipient, the answer for one that it has only
// deferred, so that the e-mail is tried again, or else the refusal of the first.
func (x *sideMail) deliverToAny(ctx context.Context, mail *text.Mail) error {
	all := carbonCopies(slices.Concat(mail.Side.To, mail.Cc, mail.Bcc), x.age())
	if len(all) == 0 {
		return entity.Refuse(conversation.MailRefused, "the address now belongs to the customer or an inbox")
	}
	var deferred error
	for n, first := range all {
		mail.To = first.address
		err := x.deliver(ctx, x.inbox, x.account(), mail, all[n+1:]...)
		if err == nil {
			x.reportCopies(x.source, x.request, all)
			return nil
		}
		f, failed := errors.AsType[*failure](err)
		if !failed || f.step != stepRecipient || f.unusable() || first.holdsUp(f) {
			return err
		}
		first.refused = f.err
		if !f.final() {
			deferred = err
		}
	}
	if deferred != nil {
		return deferred
	}
	x.reportCopies(x.source, x.request, all[1:])
	return &failure{stepRecipient, all[0].refused}
}
