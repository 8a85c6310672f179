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
	message *conv.Posted  // nil if it was deleted or erased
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
	var err error
	mail.Files, err = s.files(source.ID, []text.Message{{Files: mail.Side.Files}}, x.age() < fileIn)
	if errors.Is(err, actors.ErrStoreUnavailable) { // without the address of the store
		return nil, actors.ErrStoreUnavailable
	}
	if err != nil {
		return nil, err
	}
	if err := x.deliverToAny(ctx, mail); err != nil {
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
				x.message = p
				return nil
			}
			if p != nil {
				x.earlier = append(x.earlier, e)
			}
			after = e.Seq
		}
	}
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
		To:    copied(x.config, p.People.GetTo(), x.view.Email),
		Text:  p.Text,
		Files: p.Attachments,
		Token: derive.SideToken(thread),
	}
	out.Cc = copied(x.config, p.People.GetCc(), x.view.Email)
	out.Bcc = copied(x.config, p.People.GetBcc(), x.view.Email)
	out.ID = x.messageID(x.request.Seq)
	out.Thread = x.messageID(0)
	out.Answered = x.previous()
	if out.Answered != "" && !strings.HasPrefix(strings.ToLower(out.Subject), "re:") {
		out.Subject = "Re: " + out.Subject
	}
	if out.Answers && !x.account().PlainReply {
		out.ReplyTo = derive.SideAddress(out.From, thread)
	}
	for _, e := range x.earlier {
		if slices.Contains(p.Side.GetMessages(), e.Seq) && !slices.Contains(x.view.Deleted, e.Seq) {
			out.Messages = append(out.Messages, text.Quote(&e, postedIn(&e), x.config, out.Inbox))
		}
	}
	return out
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
		case p.MailId != "" && p.Doubt == "" && p.People.GetFrom() != x.view.Email:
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
// Errors: those of deliver; the refusal of the first recipient if all are refused.
func (x *sideMail) deliverToAny(ctx context.Context, mail *text.Mail) error {
	all := carbonCopies(slices.Concat(mail.Side.To, mail.Cc, mail.Bcc), x.age())
	if len(all) == 0 {
		return entity.Refuse(conversation.MailRefused, "the address now belongs to the customer or an inbox")
	}
	for n, first := range all {
		mail.To = first.address
		err := x.deliver(ctx, x.inbox, x.account(), mail, all[n+1:]...)
		if err == nil {
			x.reportCopies(x.source, x.request, all)
			return nil
		}
		f, failed := errors.AsType[*failure](err)
		if !failed || f.step != stepRecipient || !f.final() {
			return err
		}
		first.refused = f.err
	}
	x.reportCopies(x.source, x.request, all[1:])
	return &failure{stepRecipient, all[0].refused}
}
