package intake

import (
	"context"
	"errors"
	"slices"

	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/integration/mail/receive"
	"parley/service"
)

// quotedConversations returns the conversations whose e-mails this one answers, and may therefore quote.
func (t *taken) quotedConversations() []id.ID {
	all := t.tokens()
	if t.side != nil && !slices.Contains(all, t.side.Conv) {
		all = append(all, t.side.Conv)
	}
	if !t.answered.IsZero() && !slices.Contains(all, t.answered) {
		all = append(all, t.answered)
	}
	return all
}

// maxQuotedAuthors is how many addresses of a quotation are looked up.
const maxQuotedAuthors = 5

// quotedByAuthor returns the ticket that has an e-mail to which this one refers, or nil. It is for an answer to a
// customer's e-mail that does not go to the customer. Only the quotation then names the author, whose record lists the
// ticket. That gives the sender no part in the ticket.
func (t *taken) quotedByAuthor(ctx context.Context) (*conv.View, error) {
	if len(t.mail.References) == 0 {
		return nil, nil
	}
	for _, author := range normal(receive.AddressesIn(t.mail.Quoted+"\n"+t.mail.Text, maxQuotedAuthors)) {
		v, err := t.continuedBy(ctx, author)
		if errors.As(err, new(*Held)) { // a record in quarantine must not hold up the e-mails of others
			continue
		}
		if v != nil || err != nil {
			return v, err
		}
	}
	return nil, nil
}

// quotesAnother reports whether the e-mail answers another conversation than the one that gets it. to is
// nil for a new ticket. A closed conversation passes the e-mail on to a new one.
func (t *taken) quotesAnother(to *conv.View) bool {
	return slices.ContainsFunc(t.quotedConversations(), func(c id.ID) bool {
		return c != id.FromBytes(to.GetId()) || to.GetStatus() == conv.Status_CLOSED && len(to.GetMergedInto()) == 0
	})
}

// recordQuotations tells the conversations that the e-mail answers which other one has got it, so that
// their erasure finds what it quotes. Errors: those of failure.
func (t *taken) recordQuotations(ctx context.Context) error {
	if t.joined.IsZero() || t.Service.Backend.ClusterVersion() < conversation.QuotedSince {
		return nil
	}
	key := t.Service.Backend.Derive("quoted in", t.joined.Bytes())
	record := &conv.Command{Body: &conv.Command_Quoted{Quoted: &conv.Quoted{Conversation: t.joined.Bytes()}}}
	for _, c := range t.quotedConversations() {
		if c == t.joined {
			continue
		}
		_, err := t.Service.AskAsSystem(ctx, id.Ref{Kind: id.Conversation, ID: c}, service.HashedKey(key.Bytes()), record)
		if err != nil && err.Code != protocol.NotFound {
			return failure(err)
		}
	}
	return nil
}
