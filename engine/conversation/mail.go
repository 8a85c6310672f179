package conversation

import (
	"cmp"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// Limits of transcripts (F37, F38).
const (
	maxTranscripts = 5 // in transcriptsIn
	transcriptsIn  = time.Hour
	transcriptFor  = 24 * time.Hour // after the end, to customers
	maxMailDetail  = 300            // code points
	maxUnsent      = 32             // ranges of replies whose e-mails have failed
)

// Why an e-mail has failed for good. Each has a text in the console.
const (
	MailRefused  = "mail_refused"  // the server refuses the recipient
	MailReturned = "mail_returned" // it came back after it was accepted
	MailRejected = "mail_rejected" // the server refuses the sender or the content
	MailOff      = "mail_off"      // the inbox has no account any more
	MailWithheld = "mail_withheld" // it was waiting in a backup, and the restored centre was resumed without it
	MailGivenUp  = "mail_given_up" // the server could not be used for five days
	MailNoURL    = "mail_no_url"   // it needs a link, and the node has no public URL
	MailNoFile   = "mail_no_file"  // one of its files cannot be read
)

// mailLedger is what a conversation knows of its e-mails. Its fields are those of conv.MailLedger.
type mailLedger struct {
	due         int64
	sending     bool
	reply       uint64
	sent        uint64
	sentAt      int64
	transcripts []int64 // replaced, never changed in place
	failed      bool
	next        int64
	failedAt    int64
	unsent      []*conv.MailRange // replaced, never changed in place
	hurried     bool
}

func ledgerOf(m *conv.MailLedger) mailLedger {
	return mailLedger{
		due: m.GetDue(), sending: m.GetSending(), reply: m.GetReply(), sent: m.GetSent(), sentAt: m.GetSentAt(), transcripts: m.GetTranscripts(), failed: m.GetFailed(), next: m.GetNext(),
		failedAt: m.GetFailedAt(), unsent: m.GetUnsent(), hurried: m.GetHurried(),
	}
}

func (l mailLedger) message() *conv.MailLedger {
	m := &conv.MailLedger{
		Due: l.due, Sending: l.sending, Reply: l.reply, Sent: l.sent, SentAt: l.sentAt, Transcripts: l.transcripts, Failed: l.failed, Next: l.next,
		FailedAt: l.failedAt, Unsent: l.unsent, Hurried: l.hurried,
	}
	if m.SizeVT() == 0 {
		return nil
	}
	return m
}

// sendsMail reports whether the inbox has an e-mail account that sends.
func (d *draft) sendsMail() bool { return d.env.Config.Mailboxes[d.inbox].GetSmtp() != nil }

// expectsMail reports whether replies are meant to be sent by e-mail. Those to a ticket are so without an account too, if earlier ones were
// or the inbox receives e-mail. Their e-mail then fails with MailOff, so that they are listed and can be sent again.
func (d *draft) expectsMail() bool {
	box := d.env.Config.Mailboxes[d.inbox]
	return d.sendsMail() && d.messaging == nil || d.ticket() && (d.mail.reply > 0 || box.GetImap() != nil || box.GetPush() != nil)
}

// ticketMail is how long after a reply to a ticket it is sent. Replies that follow soon are in the same e-mail.
const ticketMail = 20 * time.Second

// mailStopped reports whether the customer gets no more replies by e-mail.
func (c *core) mailStopped() bool { return c.deletedAt != 0 || c.reason == conv.CloseReason_BANNED }

// mailsReplies reports whether replies are waiting to be sent by e-mail: the customer has left and has not read them
// (F52), they answer an e-mail, or the conversation is a ticket. Only one such e-mail is on its way at a time, so that
// an unreachable server does not collect them.
func (d *draft) mailsReplies() bool {
	i := d.env.Config.Inbox(d.inbox)
	there := len(d.sessions) > 0 || d.graceUntil != 0
	return d.env.ClusterVersion >= 3 && !d.mailStopped() && d.email != "" && !d.mail.sending && d.mail.reply > d.repliesAfter() &&
		(d.ticket() || d.owesEmail() || !there && !i.GetMailUnreadOff()) && d.expectsMail()
}

// repliesAfter returns the public number behind which replies are sent. Those to a ticket are sent even if the customer has read them in the
// chat, so that the thread in the mailbox is complete.
func (d *draft) repliesAfter() uint64 {
	if d.ticket() {
		return d.mail.sent
	}
	if d.owesEmail() {
		return max(min(d.readTo, d.emailReplies.After), d.mail.sent)
	}
	return max(d.readTo, d.mail.sent)
}

// planMail sets the time at which unread replies are sent, or clears it. It runs after each decision, because many things can be the
// reason: a reply, a customer who leaves or comes back, an address that becomes known.
func (d *draft) planMail() {
	switch wanted := d.mailsReplies(); {
	case wanted && (d.mail.due == 0 || d.owesEmail() && d.mail.due > d.after(ticketMail)):
		i := d.env.Config.Inbox(d.inbox)
		at := max(d.after(i.MailAfter()), min(d.mail.sentAt, d.now())+i.MailEvery().Milliseconds()) // the clock may have been ahead
		if d.ticket() || d.owesEmail() {
			at = d.after(ticketMail)
		}
		d.emit(&conv.Event{Body: &conv.Event_MailPlanned{MailPlanned: &conv.MailPlanned{At: at}}})
	case !wanted && d.mail.due != 0:
		d.emit(&conv.Event{Body: &conv.Event_MailPlanned{MailPlanned: &conv.MailPlanned{}}})
	}
}

// mailReplies sends the replies that the customer has not read, when their time has come.
func (d *draft) mailReplies() {
	if !d.mailsReplies() {
		d.planMail()
		return
	}
	d.requestMail(&conv.Mail{
		Kind: conv.MailKind_UNREAD, To: d.email, After: d.repliesAfter(), Upto: d.mail.reply,
		AnswersEmail: d.owesEmail(),
	}, d.env.Self.ID)
}

// requestMail records an e-mail and has it sent. E-mails with one subject are sent one after the other.
func (d *draft) requestMail(m *conv.Mail, subject id.ID) {
	m.At = d.now()
	d.emit(&conv.Event{Body: &conv.Event_Mail{Mail: m}})
	d.mailEffect(m, subject)
}

func (d *draft) mailEffect(m *conv.Mail, subject id.ID) {
	d.out.Effects = append(d.out.Effects, entity.Send{Target: id.Ref{Kind: id.Mail, ID: d.inbox}, Subject: subject, Body: m})
}

// mailVerdict records what became of an e-mail.
func (d *draft) mailVerdict(a *entity.Answered, m *conv.Mail) {
	if m.Kind == conv.MailKind_HURRY {
		return
	}
	end := proto.CloneOf(m)
	end.State = conv.MailState_MAIL_SENT
	var sent conv.Mail
	switch {
	case a.Code != "":
		end.State, end.Why, end.Detail = conv.MailState_MAIL_FAILED, string(a.Code), d.detailOf(a.Detail, maxMailDetail)
	case sent.UnmarshalVT(a.Reply) == nil && sent.Upto > 0:
		end.State, end.Upto, end.Messages = sent.State, sent.Upto, sent.Messages
	case sent.State == conv.MailState_MAIL_NEEDLESS && (m.Kind == conv.MailKind_SIDE || m.Kind == conv.MailKind_CODE):
		end.State = sent.State
	}
	if m.Kind == conv.MailKind_SIDE {
		d.recordSideMail(end)
		return
	}
	d.emit(&conv.Event{Body: &conv.Event_Mail{Mail: end}})
	if m.Kind == conv.MailKind_RATING && end.State != conv.MailState_MAIL_SENT {
		d.ratingFailed()
	}
	if m.Kind == conv.MailKind_UNREAD && end.State == conv.MailState_MAIL_FAILED {
		d.mailNotDelivered(end)
	}
	if m.Kind == conv.MailKind_CODE && end.State == conv.MailState_MAIL_FAILED {
		d.codeFailed(m)
	}
	if m.Again && end.Upto < m.Upto && !d.mailStopped() { // the replies did not fit into one e-mail
		d.mailEffect(&conv.Mail{
			Kind: m.Kind, To: m.To, After: end.Upto, Upto: m.Upto, At: d.now(), Again: true, AnswersEmail: m.AnswersEmail,
		}, d.env.Self.ID)
	}
}

// mailFailed records that an e-mail has come back after the server had accepted it, or that it is not sent yet.
//
// Errors: entity.ErrForbidden, entity.ErrInvalid, entity.ErrClusterVersion.
func (d *draft) mailFailed(c *conv.MailFailed) error {
	switch {
	case d.in.By.Kind != event.Actor_SYSTEM:
		return entity.ErrForbidden
	case d.env.ClusterVersion < 3:
		return entity.ErrClusterVersion
	case !centre.Address(c.To):
		return entity.Invalid("to")
	}
	m := &conv.Mail{State: conv.MailState_MAIL_FAILED, To: c.To, Why: MailReturned, Detail: clip(c.Detail, maxMailDetail)}
	if c.Next > 0 {
		m.State, m.Why, m.Next = conv.MailState_MAIL_DELAYED, "", c.Next
	}
	if c.Side != 0 {
		m.Side, m.Seq = c.Side, c.Seq
		d.recordSideMail(m)
		return nil
	}
	if c.Next > 0 && d.mail.next != 0 && !d.mail.hurried {
		m.Detail = "" // the timeline shows the first delay, and the attempts that an agent has asked for
	}
	d.emit(&conv.Event{Body: &conv.Event_Mail{Mail: m}})
	if c.Rating {
		d.ratingFailed()
	} else if c.Next == 0 && !c.Complaint {
		d.mailReturned(c.To)
	}
	return nil
}

// sendMail sends the replies again whose e-mail has failed, and has e-mails that are late tried at once: each effect for the account does
// that. The next attempt is the present until its result is known. Without such e-mails it changes nothing.
//
// Errors: ErrMailOff, ErrNoAddress, entity.ErrForbidden.
func (d *draft) sendMail(who *centre.Agent) error {
	unsent := d.mail.unsent
	again, late := len(unsent) > 0, d.mail.next != 0
	switch {
	case !d.mayHandle(who):
		return entity.ErrForbidden
	case !again && !late, d.mailStopped():
		return nil
	case !d.sendsMail():
		return ErrMailOff
	case again && d.email == "":
		return ErrNoAddress
	}
	d.emit(&conv.Event{Body: &conv.Event_Mail{Mail: &conv.Mail{State: conv.MailState_MAIL_DELAYED, Next: d.now(), Again: true}}})
	for _, r := range unsent {
		d.requestMail(&conv.Mail{
			Kind: conv.MailKind_UNREAD, To: d.email, After: r.After, Upto: r.Upto, Again: true,
			AnswersEmail: d.emailReplies.GetUpto() > r.After,
		}, d.env.Self.ID)
	}
	if !again {
		d.mailEffect(&conv.Mail{Kind: conv.MailKind_HURRY}, d.env.NewID())
	}
	d.answer()
	return nil
}

// transcript sends the messages that the customer can see to the customer, or for an agent to any address. who is nil for the customer.
//
// Errors: ErrMailOff, ErrNoAddress, ErrAddress, ErrTooManyTranscripts, ErrTranscriptOver, entity.ErrForbidden, entity.ErrClusterVersion.
func (d *draft) transcript(who *centre.Agent, c *conv.Transcript) error {
	to := c.To
	switch c.To {
	case "", "customer":
		to = d.email
	case "agent":
		to = d.env.Config.Agent(d.assignee()).GetEmail()
	}
	now, times := d.now(), d.mail.transcripts
	switch {
	case who != nil && !d.mayHandle(who), who == nil && to != d.email:
		return entity.ErrForbidden
	case d.env.ClusterVersion < 3:
		return entity.ErrClusterVersion
	case !d.sendsMail():
		return ErrMailOff
	case to == "":
		return ErrNoAddress
	case !centre.Address(to):
		return ErrAddress
	case who == nil && d.status == conv.Status_CLOSED && now > d.endedAt+transcriptFor.Milliseconds():
		return ErrTranscriptOver
	case len(times) >= maxTranscripts && now >= times[0] && now < times[0]+transcriptsIn.Milliseconds(): // later ones are of a clock that was ahead
		return ErrTooManyTranscripts
	}
	d.requestMail(&conv.Mail{Kind: conv.MailKind_TRANSCRIPT, To: to, Upto: d.pub, ByCustomer: who == nil}, d.env.NewID())
	d.answer()
	return nil
}

// withRange returns ascending ranges with one more. Those that touch are joined. Beyond maxUnsent the first two are joined as well, so
// that replies are sent twice rather than never.
func withRange(ranges []*conv.MailRange, after, upto uint64) []*conv.MailRange {
	all := append(slices.Clone(ranges), &conv.MailRange{After: after, Upto: upto})
	slices.SortFunc(all, func(a, b *conv.MailRange) int { return cmp.Compare(a.After, b.After) })
	for i := len(all) - 1; i > 0; i-- {
		if a, b := all[i-1], all[i]; a.Upto >= b.After || i == 1 && len(all) > maxUnsent {
			all = slices.Replace(all, i-1, i+1, &conv.MailRange{After: a.After, Upto: max(a.Upto, b.Upto)})
		}
	}
	return all
}

func (c *core) applyMail(m *conv.Mail, at int64) {
	if m.Kind == conv.MailKind_SIDE {
		c.applySideMail(m)
		return
	}
	if m.Kind == conv.MailKind_CODE {
		c.applyCodeMail(m)
		return
	}
	replies, l := m.Kind == conv.MailKind_UNREAD, &c.mail
	if m.State != conv.MailState_MAIL_REQUESTED && m.Why != MailReturned { // the one that came back is not the one that is late
		l.next, l.hurried = m.Next, m.Again && m.State == conv.MailState_MAIL_DELAYED
	}
	switch {
	case m.State == conv.MailState_MAIL_REQUESTED && m.Again:
		l.failedAt, l.unsent = 0, nil
	case m.State == conv.MailState_MAIL_REQUESTED && replies:
		l.due, l.sending = 0, true
	case m.Kind == conv.MailKind_RATING: // it does not count as a transcript
	case m.State == conv.MailState_MAIL_REQUESTED:
		l.transcripts = append(slices.Clone(l.transcripts[max(0, len(l.transcripts)+1-maxTranscripts):]), at)
	case replies:
		if !m.Again { // replies that are sent again lie before sent
			l.sending, l.sent = false, m.Upto
		}
		if m.State != conv.MailState_MAIL_NEEDLESS {
			l.sentAt = at
		}
		if m.State == conv.MailState_MAIL_FAILED {
			l.failedAt, l.unsent = at, withRange(l.unsent, m.After, m.Upto)
		}
	}
	if m.To != c.email {
		return
	}
	switch m.State {
	case conv.MailState_MAIL_SENT:
		l.failed = false
	case conv.MailState_MAIL_FAILED:
		l.failed = l.failed || m.Why == MailRefused || m.Why == MailReturned
	}
}
