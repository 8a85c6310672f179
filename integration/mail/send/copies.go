package send

import (
	"slices"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/integration/mail/text"
)

// sameReaders returns how many of the first messages have the same people in copy. An e-mail ends there, so that nobody gets a reply that was
// not meant for them.
func sameReaders(messages []text.Message) int {
	for n := range messages {
		if !slices.Equal(messages[n].Cc, messages[0].Cc) || !slices.Equal(messages[n].Bcc, messages[0].Bcc) {
			return n
		}
	}
	return len(messages)
}

// copied returns who gets a copy of an e-mail to a customer. An inbox may have got one of the addresses since the reply was written.
func copied(c *centre.Config, cc []string, customer string) []string {
	return slices.DeleteFunc(slices.Clone(cc), func(a string) bool { return a == customer || c.OwnsAddress(a) })
}

// carbonCopy is a recipient beside the customer.
type carbonCopy struct {
	address string
	age     time.Duration // the time since the e-mail was requested
	refused error         // the answer of the server; nil if it has accepted the address
}

// How long an e-mail waits for a copy that the server defers.
const (
	waitForCopy          = 5 * time.Minute // greylisting usually takes that long
	waitForThrottledCopy = time.Hour       // the limit may be the account's, or that of this address alone
)

// holdsUp reports whether the whole e-mail is tried again after this refusal of the address.
func (x *carbonCopy) holdsUp(f *failure) bool {
	said := f.answer()
	switch {
	case said == nil, said.Code == 421: // the connection has ended
		return true
	case f.throttled():
		return x.age < waitForThrottledCopy
	}
	return said.Temporary() && x.age < waitForCopy
}

// carbonCopies returns the copies of an e-mail that was requested age ago.
func carbonCopies(addresses []string, age time.Duration) (all []*carbonCopy) {
	for _, a := range addresses {
		all = append(all, &carbonCopy{address: a, age: age})
	}
	return all
}

// addCopies names the further recipients to the server. One that it refuses does not keep the e-mail from the others,
// unless the e-mail waits for it, or the cause may be a limit of the connection. Errors: *failure.
func (c *connection) addCopies(copies []*carbonCopy) error {
	for _, x := range copies {
		x.refused = c.Rcpt(text.ASCIIDomain(x.address), nil)
		if x.refused == nil {
			continue
		}
		f := &failure{stepRecipient, x.refused}
		if x.holdsUp(f) || c.mayBeStale(f) {
			return f
		}
	}
	return nil
}

// reportCopies shows in the conversation which copies were refused.
func (s *Sender) reportCopies(conversation id.Ref, m *conv.Mail, copies []*carbonCopy) {
	for _, x := range copies {
		if x.refused != nil {
			failed := &conv.Command_MailFailed{MailFailed: &conv.MailFailed{
				To: x.address, Detail: x.refused.Error(), Side: m.Side, Seq: m.Seq,
			}}
			s.Backend.Ask(actors.Ask{Target: conversation, By: event.System, Body: &conv.Command{Body: failed}, Done: func(actors.Answer) {}})
		}
	}
}
