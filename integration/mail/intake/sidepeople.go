package intake

import (
	"context"
	"slices"
	"strings"

	"parley/engine/msg/conv"
	"parley/engine/spelling"
	"parley/integration/mail/receive"
	"parley/service/channels"
)

// sideParties are the addresses that have taken part in a side conversation.
type sideParties struct{ open, blind []string }

// include reports whether an address was openly asked, or is that of a colleague. Somebody in BCC
// does not count, because the next e-mail would show them to the others.
func (p sideParties) include(address string) bool {
	isColleague := slices.ContainsFunc(p.open, func(a string) bool { return colleagues(a, address) })
	return slices.Contains(p.open, address) || isColleague && !slices.Contains(p.blind, address)
}

// askedIn returns who has got the e-mails of the side conversation, or was put in copy by
// somebody who has.
func (t *taken) askedIn(ctx context.Context, v *conv.View) (asked sideParties, _ error) {
	err := t.eachSideMessage(ctx, v, func(p *conv.Posted) {
		switch {
		case p.Side.Id != t.side.Side:
		case p.Side.Incoming:
			asked.open = append(asked.open, p.People.GetCopies()...)
		default:
			asked.open = slices.Concat(asked.open, p.People.GetTo(), p.People.GetCc())
			asked.blind = append(asked.blind, p.People.GetBcc()...)
		}
	})
	return asked, err
}

// colleagues reports whether two addresses are at the same company: at one domain that is no
// public provider's, or at a domain and its subdomain.
func colleagues(a, b string) bool {
	_, x, _ := strings.Cut(a, "@")
	_, y, _ := strings.Cut(b, "@")
	if publicProvider.MatchString(x) || publicProvider.MatchString(y) {
		return false
	}
	return x == y || strings.HasSuffix(x, "."+y) || strings.HasSuffix(y, "."+x)
}

// sideAuthor is author for an e-mail of a side conversation. Reply-To is there the address of a
// ticket system rather than the author, unless a group has replaced From.
func (t *taken) sideAuthor() (from receive.Address, direct bool) {
	m := t.mail
	if t.Service.Backend.Config().OwnsAddress(spelling.Email(m.From.Address)) {
		return t.author(t.inbox, m)
	}
	return m.From, true
}

// addSidePeople adds to an answer who has sent it to whom. Anybody who has the token can answer,
// but an answer with a doubt does not change who gets the next e-mail.
func (t *taken) addSidePeople(p *conv.Post, target *channels.SideTarget, asked sideParties) {
	m, from := t.mail, t.from.Address
	p.People = &conv.MailPeople{From: from, FromName: t.from.Name, To: normal(m.Addressees), Cc: normal(m.Cc)}
	replyTo := normal([]receive.Address{m.ReplyTo})
	if len(replyTo) > 0 && replyTo[0] != from {
		p.People.ReplyTo = replyTo[0]
	}
	if t.doubt == "" && !target.IsCustomer(from) && !asked.include(from) {
		t.doubt = conv.DoubtOtherSender
	}
	// Anybody else in copy may be the customer, at an address that only the third party knows.
	unasked := func(address string) bool { return !asked.include(address) }
	p.People.Copies = slices.DeleteFunc(t.others(p.People), unasked)
	t.hideTokens(p.People)
}
