package intake

import (
	"slices"

	"parley/engine/id"
	"parley/engine/msg/conv"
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
