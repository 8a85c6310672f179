// Package send sends the e-mails that conversations request. A conversation decides what is sent to whom; this package reads the
// messages, writes the e-mail and gives it to the server of the inbox.
package send

import (
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"net"
	"slices"
	"sync"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/integration/mail/oauth"
	"parley/integration/mail/receive"
	"parley/integration/mail/text"
	"parley/internal/outgoing"
)

const (
	giveUp    = 5 * 24 * time.Hour // after the request
	waitIn    = 5 * time.Minute    // how long an attempt waits for the end of brief pauses, and how long for a connection
	maxRetry  = 4 * time.Hour      // between two attempts
	attemptIn = 20 * time.Minute   // with a connection; the server may take 12 min to answer
	fileIn    = 10 * time.Minute   // how long an e-mail waits for a file that no node has
	tellAfter = 5 * time.Minute    // the conversation shows an e-mail whose next attempt is later than this; many servers refuse the first attempt
	page      = 1000               // events read at a time
	window    = 2000               // e-mails of one inbox that a shard repeats; a full mailbox may defer one for days
)

// Backend runs the entities.
type Backend interface {
	Ask(actors.Ask)
	View(ctx context.Context, ref id.Ref) (event.Message, error)
	History(ctx context.Context, h actors.History) ([]event.Event, error)
	Config() *centre.Config
	Derive(purpose string, value []byte) id.ID
	Files() actors.Files
}

// Options configure a Sender.
type Options struct {
	Backend  Backend // may be set until the first e-mail is sent
	TLS      *tls.Config
	Proxy    *outgoing.Proxy // for the requests of OAuth; nil: none
	Resolver Resolver        // for the test of an account; nil: that of the system
	Now      func() time.Time
	Zone     func(name string) *time.Location
	ChatURL  string // public address of the server, for links to files and pages; empty = none
	Logger   *slog.Logger

	Clustered bool                      // other nodes send by the same accounts
	Providers map[string]oauth.Provider // nil: Microsoft and Google
}

// Sender sends e-mails.
type Sender struct {
	Options
	OAuth *oauth.Client
	dial  func(ctx context.Context, network, address string) (net.Conn, error)
	mu    struct {
		sync.Mutex
		servers map[id.ID]*server // by inbox
		pools   map[login]*pool
	}
}

// New returns a Sender.
func New(o Options) *Sender {
	s := &Sender{Options: o, OAuth: oauth.New(outgoing.Network{Proxy: o.Proxy, TLS: o.TLS}, o.Now, o.Logger)}
	s.dial = (&net.Dialer{Timeout: answerIn}).DialContext
	if o.Providers == nil {
		s.Providers = oauth.Providers()
	}
	s.mu.servers, s.mu.pools = map[id.ID]*server{}, map[login]*pool{}
	return s
}

// Handler executes the effects by which conversations request e-mails. They are repeated after 1 min to 4 h, for five days.
//
// The e-mails of an inbox wait in the node's queue for a slot, which is no attempt and costs no goroutine. There is one
// more slot than connections, so that an e-mail notices if the server has stopped answering on all of them.
func (s *Sender) Handler() actors.Handler {
	return actors.Handler{
		Kind: id.Mail, Command: func() event.Message { return &conv.Mail{} }, Do: s.do, Delayed: s.delayed, Hurried: s.hurried, Window: window,
		Retry: actors.RetryPolicy{Timeout: 2*waitIn + attemptIn, First: time.Minute, Most: maxRetry, Deadline: 2 * giveUp},

		Parallel: connections + 1,
		GivesWay: s.isBulk,
	}
}

// do sends an e-mail. During brief pauses it keeps its slot and tries again, so the e-mails behind it keep their order,
// and none of them fails.
func (s *Sender) do(ctx context.Context, source id.Ref, seq uint64, e entity.Send) (event.Message, error) {
	m := e.Body.(*conv.Mail)
	if m.Kind == conv.MailKind_HURRY { // it has only hurried the others
		return &conv.Mail{}, nil
	}
	patience := waitIn
	if m.Kind == conv.MailKind_CODE {
		patience = codeWaitIn
	}
	waiting, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	refusedIn := map[time.Time]bool{} // outages, by their beginning
	for {
		reply, err := s.inTurn(waiting, e.Target.ID, func() (event.Message, error) {
			return s.attempt(ctx, source, seq, e)
		})
		p, ok := errors.AsType[*postponed](err)
		if !ok || !p.brief || waiting.Err() != nil {
			return reply, s.verdict(err, m, source)
		}
		if p.why.knowsRecipient() {
			refusedIn[p.since] = true
		}
		if len(refusedIn) == maxOutages { // the server takes other e-mails in between, so the cause is this one
			return nil, s.verdict(p.why, m, source)
		}
	}
}

// attempt writes an e-mail and gives it to the server.
//
// Errors: *entity.Refusal, those of deliver and of the backend.
func (s *Sender) attempt(ctx context.Context, source id.Ref, seq uint64, e entity.Send) (event.Message, error) {
	m, c := e.Body.(*conv.Mail), s.Backend.Config()
	account := c.Mailboxes[e.Target.ID].GetSmtp()
	if account == nil {
		return nil, entity.Refuse(conversation.MailOff, "the inbox has no e-mail account")
	}
	if m.Kind == conv.MailKind_SIDE {
		return s.attemptSide(ctx, c, source, e.Target.ID, m)
	}
	mail, upto, err := s.compose(ctx, c, source.ID, e.Target.ID, m)
	if err != nil {
		return nil, err
	}
	if mail == nil {
		return &conv.Mail{State: conv.MailState_MAIL_NEEDLESS, Upto: m.Upto}, nil
	}
	if withheld(c, m, mail) {
		return nil, entity.Refuse(conversation.MailWithheld, "")
	}
	if m.Again && s.Now().Sub(time.UnixMilli(m.At)) < pauseAfter {
		s.hurried(e)
	}
	mail.ID = s.derive().MessageID(account.From, source.ID, seq)
	switch mail.Kind {
	case text.Rating:
		mail.ID = text.RatingID(mail.ID)
	case text.Code: // the recipient may be a stranger, whose answer must not reach the conversation
		mail.ID = s.derive().MessageID(account.From, s.Backend.Derive("code e-mail", source.ID.Bytes()), seq)
	}
	copies := carbonCopies(slices.Concat(mail.Cc, mail.Bcc), s.Now().Sub(time.UnixMilli(m.At)))
	deliver := func() error { return s.deliver(ctx, e.Target.ID, account, mail, copies...) }
	if err := s.deliverOrLink(mail, source.ID, mail.Messages, deliver); err != nil {
		return nil, err
	}
	s.reportCopies(source, m, copies)
	return &conv.Mail{State: conv.MailState_MAIL_SENT, Upto: upto, Messages: uint32(len(mail.Messages))}, nil
}

func (s *Sender) derive() text.Derive { return s.Backend.Derive }

// verdict returns a refusal for an error that ends an e-mail, and otherwise an error after which it is sent again.
// It returns nil, refusals and errors of the backend as they are.
func (s *Sender) verdict(err error, m *conv.Mail, source id.Ref) error {
	var detail string
	f, ofServer := errors.AsType[*failure](err)
	switch {
	case ofServer:
		detail = string(receive.WithoutSecretLinks([]byte(f.err.Error()))) // spam filters name links
	case errors.Is(err, actors.ErrStoreUnavailable), errors.Is(err, errUnwritable):
		detail = err.Error()
	default:
		return err
	}
	requested := time.UnixMilli(m.At)
	switch {
	case ofServer && f.ofAddress():
		return entity.Refuse(conversation.MailRefused, detail)
	case ofServer && f.final():
		return entity.Refuse(conversation.MailRejected, detail)
	case s.Now().Sub(requested) > giveUp, m.Kind == conv.MailKind_CODE: // a customer waits for a code
		return entity.Refuse(conversation.MailGivenUp, detail)
	}
	p, waits := errors.AsType[*postponed](err)
	err = &notSent{withoutText(err), detail}
	s.Logger.Warn("an e-mail was not sent, and is tried again", "conv", source, "err", err)
	if waits {
		return &actors.RetryError{Err: err, After: p.retryAfter(s.Now(), requested)}
	}
	return err
}

// notSent is the error of an e-mail that is sent again. Its text is that of logs; detail also repeats what the server has answered.
type notSent struct {
	error
	detail string
}

// delayed shows in the conversation that an e-mail is not sent yet, as soon as it is certain to be late or if an agent waits for the result.
func (s *Sender) delayed(source id.Ref, e entity.Send, err error, next time.Time) {
	m, detail := e.Body.(*conv.Mail), ""
	if m.Kind == conv.MailKind_RATING || m.Kind == conv.MailKind_CODE { // no agent can help, so it is not listed as unsent
		return
	}
	if !m.Again && next.Sub(time.UnixMilli(m.At)) <= tellAfter {
		return
	}
	if n := (*notSent)(nil); errors.As(err, &n) {
		detail = n.detail
	}
	delayed := &conv.MailFailed{To: m.To, Detail: detail, Next: next.UnixMilli(), Side: m.Side, Seq: m.Seq}
	s.Backend.Ask(actors.Ask{Target: source, By: event.System, Body: &conv.Command{Body: &conv.Command_MailFailed{MailFailed: delayed}}, Done: func(actors.Answer) {}})
}

// hurried ends the pause of a server, so that an e-mail which somebody wants to be sent now does not fail with the error of an earlier one.
func (s *Sender) hurried(e entity.Send) {
	x := s.lastServer(e.Target.ID)
	if x != nil {
		x.hurry()
	}
}

// compose writes the e-mail that a conversation requests. It returns nil if it has nothing to say any more, and the public number of its last
// message. Errors: those of addFiles and of the backend.
func (s *Sender) compose(ctx context.Context, c *centre.Config, conversationID, inbox id.ID, m *conv.Mail) (*text.Mail, uint64, error) {
	found, err := s.Backend.View(ctx, id.Ref{Kind: id.Conversation, ID: conversationID})
	if err != nil {
		return nil, 0, err
	}
	v, ok := found.(*conv.View)
	if !ok {
		return nil, 0, errors.New("the conversation has no view")
	}
	if m.Kind == conv.MailKind_RATING {
		out, err := s.composeRating(ctx, c, inbox, v, m)
		return out, m.Upto, err
	}
	if m.Kind == conv.MailKind_CODE {
		return s.composeCode(c, inbox, v, m), 0, nil
	}
	ticket, replies := v.Kind == conv.Kind_KIND_TICKET, m.Kind == conv.MailKind_UNREAD
	read := !ticket && !m.AnswersEmail && v.Marks.GetOf()["c"].GetSeen() >= m.Upto
	if v.DeletedAt != 0 || replies && (read || v.CloseReason == conv.CloseReason_BANNED) {
		return nil, 0, nil
	}
	events, err := s.events(ctx, conversationID, m.After, m.Upto)
	if err != nil {
		return nil, 0, err
	}
	out := s.base(c, inbox, v)
	out.Fallback = c.Inbox(inbox).GetLanguage()
	if replies {
		if out.Answered, err = s.answered(ctx, conversationID, events, m.After); err != nil {
			return nil, 0, err
		}
		events = slices.DeleteFunc(events, func(e event.Event) bool { // the greeting stood in the chat
			body, _ := e.Body.(*conv.Event)
			return body.GetStarted() != nil
		})
	}
	messages, upto := text.Messages(events, v, c), m.Upto
	out.Kind, out.To, out.Date = text.Transcript, m.To, time.UnixMilli(m.At).UTC()
	if replies {
		messages = slices.DeleteFunc(messages, func(x text.Message) bool { return x.Customer })
		most := min(c.Inbox(inbox).MostMailed(), sameReaders(messages), s.sendable(messages))
		if len(messages) > most {
			messages, upto = messages[:most], messages[most-1].Pub
		}
		if len(messages) > 0 {
			out.Cc = copied(c, messages[0].Cc, m.To)
			out.Bcc = copied(c, messages[0].Bcc, m.To)
		}
		out.Kind = text.Unread
		if ticket {
			out.Kind = text.Reply
		}
		if err := s.addFiles(out, conversationID, messages, s.Now().Sub(time.UnixMilli(m.At)) < fileIn); err != nil {
			return nil, 0, err
		}
	} else {
		// Any visitor can have a transcript sent to any address, and must not publish own files that way.
		own := func(x text.Message) bool { return m.ByCustomer && x.Customer }
		s.linkFiles(out, conversationID, slices.DeleteFunc(slices.Clone(messages), own))
	}
	if len(messages) == 0 {
		return nil, 0, nil
	}
	out.Messages = messages
	if out.Kind == text.Reply && out.Answered == "" {
		if out.First, err = s.isFirst(ctx, v, messages[0].Pub); err != nil {
			return nil, 0, err
		}
	}
	out.Thread = s.derive().MessageID(out.From, conversationID, 0)
	if replies && !ticket {
		if err := s.continueMergedThread(ctx, out, v); err != nil {
			return nil, 0, err
		}
	}
	if out.Answers && !c.Mailboxes[inbox].Smtp.PlainReply {
		out.ReplyTo = s.derive().ReplyAddress(out.From, conversationID)
	}
	return out, upto, nil
}

// isFirst reports whether the customer has neither written nor got a message before the one with a public number.
func (s *Sender) isFirst(ctx context.Context, v *conv.View, pub uint64) (bool, error) {
	events, err := s.events(ctx, id.FromBytes(v.Id), 0, min(pub-1, page))
	return !slices.ContainsFunc(events, func(e event.Event) bool {
		return e.Pub < pub && postedIn(&e) != nil && (e.By.IsCustomer() || !slices.Contains(v.Deleted, e.Seq))
	}), err
}

// answered returns the Message-ID of the customer's last e-mail, below which mail programs show the replies, or "". It looks in events, and
// then in those up to the public number after. A ticket for the late answer of a third party continues the thread of its origin.
func (s *Sender) answered(ctx context.Context, conversationID id.ID, events []event.Event, after uint64) (string, error) {
	for {
		for _, e := range slices.Backward(events) {
			body, _ := e.Body.(*conv.Event)
			if body.GetPosted().GetMailId() != "" {
				return body.GetPosted().MailId, nil
			}
			if origin := body.GetStarted().GetOrigin(); origin.GetForSide() {
				return s.threadOf(ctx, id.FromBytes(origin.Conversation))
			}
		}
		if after == 0 {
			return "", nil
		}
		upto := after
		after -= min(after, page)
		var err error
		if events, err = s.events(ctx, conversationID, after, upto); err != nil {
			return "", err
		}
	}
}

// base returns what all e-mails of an inbox have in common. v may be empty.
func (s *Sender) base(c *centre.Config, inbox id.ID, v *conv.View) *text.Mail {
	i, box := c.Inbox(inbox), c.Mailboxes[inbox]
	return &text.Mail{
		Language: v.Language, Template: i.GetMailText(), Signature: i.GetMailSignature(), Inbox: c.BrandName(i), Name: v.Name, Number: v.Number, Subject: v.Subject,
		Zone: s.Zone(c.Settings.GetZone()), Link: s.link(i, v), Answers: box.GetImap() != nil || box.GetPush() != nil, Colour: i.GetBrand(), Logo: i.GetLogo(),
		From: box.GetSmtp().GetFrom(), Sender: box.GetSmtp().GetName(), Queue: c.Queue(id.FromBytes(v.Queue)).GetName(),
	}
}

// events reads the public events after one number up to another.
func (s *Sender) events(ctx context.Context, conversationID id.ID, after, upto uint64) ([]event.Event, error) {
	var all []event.Event
	for after < upto {
		some, err := s.Backend.History(ctx, actors.History{Target: id.Ref{Kind: id.Conversation, ID: conversationID}, Public: true, After: after, Limit: int(min(page, upto-after))})
		if err != nil {
			return nil, err
		}
		if len(some) == 0 {
			break
		}
		all, after = append(all, some...), some[len(some)-1].Pub
	}
	return all, nil
}
