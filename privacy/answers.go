package privacy

import (
	"bytes"
	"slices"
	"strings"

	"parley/engine/contact"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/index"
	"parley/privacy/quotation"
)

// This file finds the answers to the e-mails of an erased conversation that its log does not name: those
// from before cluster version 8, and those whose headers name no e-mail that parley knows.

// Bounds of the searches of one erasure.
const (
	searchedMessages = 50   // the newest long messages are searched for
	searchedWords    = 100  // of each text
	maxQuoting       = 20   // a message that more conversations have is not peculiar to the erased one
	maxCandidates    = 1000 // if more conversations have the words of a search, it reads only one page
)

// unrecordedAnswers returns the conversations that quote the erased one and are not in its log.
func (r *redaction) unrecordedAnswers(erased *erasedText) (found []id.ID, _ error) {
	if len(erased.addresses) == 0 { // none of its text was in an e-mail
		return nil, nil
	}
	ways := []func(*erasedText) ([]id.ID, error){r.answersOfRecipients}
	// A node of an older release finds nothing for a search without a viewer, and does not say so.
	if r.eraser.opts.Searchable && r.eraser.node.ClusterVersion() >= conversation.QuotedSince {
		ways = append(ways, r.answersByMessage, r.answersByAddress)
	}
	for _, find := range ways {
		some, err := find(erased)
		if err != nil {
			return nil, err
		}
		for _, other := range some {
			if !slices.Contains(found, other) && !slices.Contains(erased.quotedIn, other) {
				found = append(found, other)
			}
		}
	}
	return found, nil
}

// recordAnswers adds the answers to the log of the erased conversation. Masking removes the text by
// which they were found, so another attempt would not find them again.
func (r *redaction) recordAnswers(answers []id.ID) error {
	if r.eraser.node.ClusterVersion() < conversation.QuotedSince {
		return nil
	}
	for _, other := range answers {
		record := &conv.Command{Body: &conv.Command_Quoted{Quoted: &conv.Quoted{Conversation: other.Bytes()}}}
		if err := r.eraser.node.Do(r.ctx, r.source, record); err != nil {
			return err
		}
	}
	return nil
}

// answersOfRecipients looks at the later conversations on the cards of the people who have got an e-mail,
// which include the deleted ones. The tickets of an unconfirmed sender are on an entered record.
func (r *redaction) answersOfRecipients(erased *erasedText) (found []id.ID, _ error) {
	x := r.eraser
	var records []id.ID
	for _, address := range erased.addresses {
		unconfirmed := contact.ByEntry(x.node.Derive, id.ID{}, id.FromBytes(erased.view.Inbox), address)
		records = append(records, contact.ByEmail(x.node.Derive, address), unconfirmed)
	}
	for _, record := range records {
		view, err := x.node.View(r.ctx, id.Ref{Kind: id.Contact, ID: record})
		if ignoreUnknown(err) != nil {
			return nil, err
		}
		card, _ := view.(*ctc.View)
		for _, l := range card.GetConversations() {
			other := id.FromBytes(l.Conversation)
			if l.At < erased.view.StartedAt || other == r.source.ID {
				continue
			}
			answers, err := r.answers(other, erased, erased.isRepeatedBy)
			if err != nil {
				return nil, err
			}
			if answers {
				found = append(found, other)
			}
		}
	}
	return found, nil
}

// isRepeatedBy reports whether an e-mail repeats a whole message. Automatic messages and canned responses
// are in many conversations, and count only if they have the customer's first name. A short message counts only
// in quoted lines, because anybody writes "Hello" or "Thank you".
func (t *erasedText) isRepeatedBy(_ *conv.View, email *conv.Posted) bool {
	return slices.ContainsFunc(t.messages, func(m event.Event) bool {
		p := postedIn(&m)
		byHand := !m.By.IsAutomatic() && len(p.Answer) == 0
		personal := byHand || slices.ContainsFunc(t.customer, func(name string) bool {
			first, _, _ := strings.Cut(name, " ")
			return quotation.Contains(p.Text, first)
		})
		copied := quotation.IsLong(p.Text) && quotation.Repeats(email, p.Text)
		return personal && (copied || quotation.Quotes(email, p.Text))
	})
}

// answers reports whether a conversation has the subject of the erased one, and an e-mail for which
// quotes is true.
func (r *redaction) answers(
	other id.ID, erased *erasedText, quotes func(*conv.View, *conv.Posted) bool,
) (found bool, _ error) {
	ref := id.Ref{Kind: id.Conversation, ID: other}
	view, err := r.eraser.node.View(r.ctx, ref)
	if err != nil || !erased.hasSubjectOf(view.(*conv.View)) {
		return false, ignoreUnknown(err)
	}
	err = r.eraser.eachEvent(r.ctx, ref, func(e *event.Event) {
		unknown := erased.mayBeQuotedBy(e) && !erased.answersForward(other, e)
		found = found || unknown && quotes(view.(*conv.View), postedIn(e))
	})
	return found, err
}

// answersByAddress searches for the conversations of other people that have the subject of the erased
// one, and the customer's address in a quoted line.
func (r *redaction) answersByAddress(erased *erasedText) (found []id.ID, _ error) {
	for _, address := range distinct(erased.customer) {
		if !slices.Contains(erased.addresses, address) { // a name, or an address that was only typed
			continue
		}
		quotes := func(other *conv.View, email *conv.Posted) bool {
			own := other.Email == address || bytes.Equal(other.Contact, erased.view.Contact)
			same := func(subject string) bool { return quotation.IsSameSubject(other.Subject, subject) }
			return !own && slices.ContainsFunc(erased.subjects, same) && quotation.QuotesAddress(email, address)
		}
		for _, subject := range distinct(erased.subjects) {
			hits, err := r.search(listing.MaxLimit, erased.view.StartedAt, address, subject)
			if err != nil {
				return nil, err
			}
			for _, other := range hits {
				answers, err := r.answers(other, erased, quotes)
				if err != nil {
					return nil, err
				}
				if answers {
					found = append(found, other)
				}
			}
		}
	}
	return found, nil
}

// distinct returns the texts that are not empty, each once.
func distinct(texts []string) []string {
	all := slices.Compact(slices.Sorted(slices.Values(texts)))
	return slices.DeleteFunc(all, func(s string) bool { return s == "" })
}

// answersByMessage searches for the conversations that quote a long message, whatever their sender and subject.
func (r *redaction) answersByMessage(erased *erasedText) (found []id.ID, _ error) {
	long := slices.DeleteFunc(slices.Clone(erased.messages), func(m event.Event) bool {
		p := postedIn(&m)
		unsent := p.Note && p.Side == nil
		return unsent || p.People.GetInCopy() || p.Side.GetIncoming() || !quotation.IsLong(p.Text)
	})
	for _, m := range long[max(0, len(long)-searchedMessages):] {
		quoting, err := r.quotingConversations(&m, erased)
		if err != nil {
			return nil, err
		}
		found = append(found, quoting...)
	}
	return found, nil
}

// quotingConversations returns the conversations that quote a whole message. It returns none if the message
// is not peculiar to the erased conversation, because a quotation may then be of another one.
func (r *redaction) quotingConversations(message *event.Event, erased *erasedText) (found []id.ID, _ error) {
	text := postedIn(message).Text
	hits, err := r.search(maxQuoting+1, 0, text)
	if err != nil || len(hits) > maxQuoting {
		return nil, err
	}
	for _, other := range hits {
		quotes, written := false, false
		err := r.eraser.eachEvent(r.ctx, id.Ref{Kind: id.Conversation, ID: other}, func(e *event.Event) {
			switch p := postedIn(e); {
			case p == nil || !quotation.Repeats(p, text) || erased.answersForward(other, e):
			case isEmail(e) && !e.At.Before(message.At) && quotation.Quotes(p, text):
				quotes = true
			case !p.Note || p.Side != nil: // nobody can have quoted a note
				written = true
			}
		})
		related := slices.Contains(erased.targets, other) || slices.Contains(erased.quotedIn, other)
		switch {
		case ignoreUnknown(err) != nil:
			return nil, err
		case written && !related:
			return nil, nil
		case quotes:
			found = append(found, other)
		}
	}
	return found, nil
}

// search returns up to limit other conversations that have all phrases and were active since a time.
//
// Errors: listing.ErrPartial, also while an index is behind.
func (r *redaction) search(limit int, since int64, phrases ...string) (hits []id.ID, _ error) {
	q := &listing.Search{Since: since}
	for _, phrase := range phrases {
		words := strings.Fields(phrase)
		beginning := strings.Join(words[:min(len(words), searchedWords)], " ")
		q.Clauses = append(q.Clauses, &listing.Clause{Text: beginning, Quoted: true})
	}
	for len(hits) < limit {
		q.Limit = uint32(limit - len(hits))
		found, partial := index.Search.Ask(r.ctx, r.eraser.node, q)
		if partial || found.Missing > 0 {
			return nil, listing.ErrPartial
		}
		for _, h := range found.Hits {
			if other := id.FromBytes(h.View.Id); other != r.source.ID {
				hits = append(hits, other)
			}
		}
		if !found.More || found.Total > maxCandidates {
			break
		}
		q.After = found.Last
	}
	return hits, nil
}
