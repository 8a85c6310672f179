package intake

import (
	"context"
	"slices"

	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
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
