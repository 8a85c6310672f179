package intake

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"slices"
	"strings"

	"parley/engine/contact"
	"parley/engine/id"
	"parley/engine/markup"
	"parley/engine/msg/asd"
	"parley/engine/msg/conv"
	"parley/engine/setaside"
	"parley/gateway/protocol"
	"parley/integration/mail/receive"
	"parley/service"
)

// aside is the reason why an e-mail is not given to a conversation.
type aside struct {
	reason asd.Reason
	detail string          // for supervisors and the mail server; it does not quote the e-mail
	cause  *protocol.Error // nil if the intake has decided so
}

// Error returns the detail.
func (a *aside) Error() string { return a.detail }

// harmless reports whether nobody has to answer the e-mail.
func (a *aside) harmless() bool {
	return slices.Contains([]asd.Reason{asd.Reason_AUTOMATIC, asd.Reason_LIST, asd.Reason_LOOP, asd.Reason_BOUNCE, asd.Reason_COMPLAINT}, a.reason)
}

// Limits of the texts of a set-aside e-mail, in code points.
const (
	maxPreview = 160
	maxDetail  = 300
)

// setAside keeps the e-mail for supervisors, unless its sender is always accepted.
//
// Errors: *Refused if it cannot be kept, and those of failure.
func (t *taken) setAside(ctx context.Context, why *aside) (accepted bool, err error) {
	if !t.keeps || len(t.raw) == 0 {
		if !why.harmless() {
			return false, &Refused{Reason: why.detail}
		}
		t.Logger.Info("an e-mail was ignored", "inbox", id.Format(id.Inbox, t.inbox), "why", why.detail)
		return false, nil
	}
	m, err := t.entry(ctx, why)
	if err != nil {
		return false, err
	}
	accepted, failed := t.Service.SetAside(ctx, m, t.raw, !t.accepted)
	var refusal *aside
	switch err = failure(failed); {
	case errors.As(err, &refusal) && t.reported: // its conversation shows it
		return false, nil
	case refusal != nil:
		return false, &Refused{
			Reason:    "it cannot be set aside (" + protocol.Word(why.reason.String()) + "): " + refusal.detail,
			Temporary: refusal.cause.Code == string(setaside.ErrFull.Code),
		}
	case err == nil && !accepted:
		t.Logger.Info("an e-mail was set aside", "inbox", id.Format(id.Inbox, t.inbox), "reason", protocol.Word(why.reason.String()))
	}
	return accepted, err
}

// entry describes the e-mail for the list.
func (t *taken) entry(ctx context.Context, why *aside) (*asd.Mail, error) {
	m := t.mail
	if m == nil {
		m = t.maskMail(readAnyway(t.raw, "unknown@unknown.invalid"))
	}
	e := &asd.Mail{
		Id: hashed(t.content, t.inbox[:]...).Bytes(), Inbox: t.inbox.Bytes(), Reason: why.reason, Detail: receive.Limit(why.detail, maxDetail),
		Address: t.from.Address, Name: receive.Limit(t.from.Name, maxTitle), Subject: receive.Limit(m.Subject, maxTitle),
		Preview: preview(m.Text), Size: int64(len(t.raw)), CheckedBy: t.checkedBy, Unconfirmed: t.doubt == conv.DoubtForged,
	}
	if e.Address != "" {
		derived := contact.ByEmail(t.Service.Backend.Derive, e.Address)
		record, _, err := service.RecordOf(ctx, t.Service.Backend, derived)
		if err != nil {
			return nil, failure(err)
		}
		e.Contacts = append(e.Contacts, id.ListBytes(slices.Compact([]id.ID{derived, record}))...)
	}
	if t.about == nil && t.mail != nil {
		var err error
		if t.about, err = t.conversation(ctx); err != nil && !errors.As(err, new(*Held)) {
			return nil, err
		}
	}
	if t.about == nil && t.mail != nil {
		var err error
		if t.about, err = t.quotedByAuthor(ctx); err != nil {
			return nil, err
		}
	}
	e.Queue = t.Service.Backend.Config().Inbox(t.inbox).GetQueue() // its readers must not follow a later change of the inbox
	if v := t.about; v != nil && v.ErasedAt == 0 {
		e.Conversation, e.Queue = v.Id, v.Queue
		returned := why.reason == asd.Reason_BOUNCE || why.reason == asd.Reason_COMPLAINT || why.reason == asd.Reason_LOOP
		// A returned e-mail may name any recipient, and the customer's export must show no hidden one.
		if v.Email == e.Address || returned && t.side == nil && len(v.BlindCopied) == 0 {
			e.Contacts = append(e.Contacts, v.Contact)
		}
	}
	return e, nil
}

// preview returns the beginning of a message as one line without formatting marks.
func preview(message string) string {
	return receive.Limit(strings.Join(strings.Fields(markup.Plain(receive.Limit(message, 10*maxPreview))), " "), maxPreview)
}

// GiveUp sets aside a message that was held for too long. It may block.
//
// Errors: as Intake.Take.
func (h *Held) GiveUp(ctx context.Context) error {
	if h.message == nil {
		return h
	}
	_, err := h.message.setAside(ctx, &aside{reason: asd.Reason_REFUSED, detail: "Its conversation or customer could not be used: " + h.Reason})
	return err
}

// unreadable is the text of a message whose e-mail cannot be read.
const unreadable = "[The text of this e-mail cannot be read. See its original.]"

// readAnyway returns what can be read of an e-mail that receive.Parse refuses, as if it came from an address.
func readAnyway(raw []byte, from string) *receive.Mail {
	m, err := receive.Parse(slices.Concat([]byte("From: <"+from+">\n"), raw))
	if err != nil || m.Text == "" && len(m.Files) == 0 {
		subject := ""
		if m != nil {
			subject = m.Subject
		}
		return &receive.Mail{Key: sha256.Sum256(raw), From: receive.Address{Address: from}, Subject: subject, Text: unreadable}
	}
	return m
}

// Accept implements channels.Intake.
func (i *Intake) Accept(ctx context.Context, m *asd.Mail, raw []byte, address string, by *service.Caller) (id.ID, *protocol.Error) {
	t := i.begin(id.FromBytes(m.Inbox), raw, m.CheckedBy)
	t.accepted, t.byHand = true, true
	_ = t.read() // the supervisor has decided, whatever is wrong with it
	if t.from.Address == "" {
		t.from.Address, t.doubt, t.namedBy = cmp.Or(address, m.Address), "", by
		if t.mail == nil {
			read := readAnyway(raw, t.from.Address)
			if read.Text != unreadable { // otherwise only its original tells it from others
				t.identify(read)
			}
			t.mail = t.maskMail(read)
		}
	}
	_, err := t.deliver(ctx)
	var refusal *aside
	var failed *protocol.Error
	switch {
	case errors.As(err, &refusal) && refusal.reason == asd.Reason_BANNED:
		return id.ID{}, protocol.NewError(protocol.Invalid).With("reason", "banned").Say("The sender is banned. Lift the ban first.")
	case refusal != nil && refusal.cause != nil:
		return id.ID{}, refusal.cause
	case errors.As(err, &failed):
		return id.ID{}, failed
	case errors.As(err, new(*Held)):
		return id.ID{}, protocol.NewError(protocol.Quarantined)
	case err != nil:
		return id.ID{}, service.Fault(err)
	case t.joined.IsZero(): // another command is taking it
		return id.ID{}, protocol.NewError(protocol.Busy)
	}
	return t.joined, nil
}
