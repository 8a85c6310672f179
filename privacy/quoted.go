package privacy

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"time"

	"parley/engine/channel"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
	"parley/privacy/quotation"
)

// This file masks the text of an erased conversation where e-mails in other conversations quote it.

// erasedText is what the log of an erased conversation has before it is replaced by tombstones.
type erasedText struct {
	view      *conv.View
	messages  []event.Event
	subjects  []string
	customer  []string // the customer's names and addresses
	email     string   // the customer's address at the time of the event that is being read
	addresses []string // of everybody who has written or got one of its e-mails
	quotedIn  []id.ID  // the conversations that have got an answer to one of its e-mails
	targets   []id.ID  // of its merges, and of those of the conversations that quote it

	// forwards has the conversations whose side conversations may quote it because of a merge, and since when.
	forwards map[id.ID]time.Time
}

// eraseQuotations masks the quotations of the erased conversation. It compares them with the log, so
// it runs before the first tombstone is written. Retention leaves them to their own period.
func (r *redaction) eraseQuotations() error {
	if r.source.Kind != id.Conversation || r.order.Upto == 0 || r.order.Reason == conversation.ErasedByRetention ||
		r.eraser.node.ClusterVersion() < conversation.RedactionSince {
		return nil
	}
	if err := r.maskAllQuotations(); err != nil {
		return fmt.Errorf("mask its quotations: %v", err) // a refusal would end the effect
	}
	return nil
}

func (r *redaction) maskAllQuotations() error {
	erased, err := r.readErased()
	if err != nil {
		return err
	}
	if err := r.maskAnswersToForwards(erased); err != nil {
		return err
	}
	unrecorded, err := r.unrecordedAnswers(erased)
	if err != nil {
		return err
	}
	if err := r.recordAnswers(unrecorded); err != nil {
		return err
	}
	visited := map[id.ID]bool{r.source.ID: true}
	for next := slices.Concat(erased.quotedIn, unrecorded); len(next) > 0; next = next[1:] {
		if visited[next[0]] {
			continue
		}
		visited[next[0]] = true
		targets, err := r.maskQuotationsIn(id.Ref{Kind: id.Conversation, ID: next[0]}, erased, erased.mayBeQuotedBy)
		if ignoreUnknown(err) != nil {
			return err
		}
		erased.targets = append(erased.targets, targets...)
		next = append(next, targets...)
	}
	return nil
}

func (r *redaction) readErased() (*erasedText, error) {
	erased := &erasedText{}
	// The log goes on behind the erasure with the answers that an earlier attempt has recorded.
	for from := uint64(1); ; {
		events, err := r.stored.Events(from, erasedEvents)
		if err != nil {
			return nil, err
		}
		if len(events) == 0 {
			break
		}
		for _, raw := range events {
			e, err := event.Decode(raw.Data, r.stored.Type.Event)
			if err != nil {
				return nil, err
			}
			if !e.IsTombstone() {
				erased.add(&e)
			}
			from = raw.Seq + 1
		}
	}
	config := r.eraser.node.Config()
	slices.Sort(erased.addresses)
	erased.addresses = slices.DeleteFunc(slices.Compact(erased.addresses), func(a string) bool {
		return a == "" || config.OwnsAddress(a)
	})
	if len(erased.addresses)+len(erased.quotedIn)+len(erased.targets) == 0 {
		return erased, nil
	}
	view, err := r.eraser.node.View(r.ctx, r.source)
	erased.view, _ = view.(*conv.View)
	return erased, err
}

func (t *erasedText) add(e *event.Event) {
	t.targets = appendTarget(t.targets, e)
	stored, _ := e.Body.(*conv.Event)
	switch b := stored.GetBody().(type) {
	case *conv.Event_Started:
		t.subjects = append(t.subjects, b.Started.Subject)
		t.customer = append(t.customer, b.Started.Name, b.Started.Email)
		t.email = cmp.Or(b.Started.Email, t.email)
	case *conv.Event_KindSet:
		t.subjects = append(t.subjects, b.KindSet.Subject)
		t.customer = append(t.customer, b.KindSet.Name, b.KindSet.Email)
		t.email = cmp.Or(b.KindSet.Email, t.email)
	case *conv.Event_ContactSet:
		t.customer = append(t.customer, b.ContactSet.Name, b.ContactSet.Email)
		t.email = cmp.Or(b.ContactSet.Email, t.email)
	case *conv.Event_Mail:
		t.addresses = append(t.addresses, b.Mail.To)
	case *conv.Event_Quoted:
		t.quotedIn = append(t.quotedIn, id.FromBytes(b.Quoted.Conversation))
	case *conv.Event_Posted:
		people := b.Posted.People
		t.messages = append(t.messages, *e)
		if isEmail(e) {
			t.addresses = append(t.addresses, t.email)
		}
		t.addresses = append(t.addresses, people.GetFrom())
		t.addresses = append(t.addresses, slices.Concat(people.GetTo(), people.GetCc(), people.GetBcc())...)
		if subject := b.Posted.Side.GetSubject(); subject != "" {
			t.subjects = append(t.subjects, subject)
		}
	}
}

func (t *erasedText) hasSubjectOf(v *conv.View) bool {
	return slices.ContainsFunc(t.subjects, func(s string) bool { return quotation.RepeatsSubject(v.Subject, s) })
}

// mayBeQuotedBy reports whether an event is an e-mail that has come since the conversation began. What an
// earlier e-mail has in common with the conversation is its sender's own text.
func (t *erasedText) mayBeQuotedBy(e *event.Event) bool {
	return isEmail(e) && e.At.UnixMilli() >= t.view.StartedAt
}

// maskQuotationsIn masks the quotations in those e-mails of one conversation for which mayQuote is true,
// which also removes their originals. It returns the targets of that conversation's merges, which may have
// copies of the e-mails.
func (r *redaction) maskQuotationsIn(
	other id.Ref, erased *erasedText, mayQuote func(*event.Event) bool,
) (targets []id.ID, _ error) {
	x := r.eraser
	view, err := x.node.View(r.ctx, other)
	// The erasure of the other conversation may be waiting for this one.
	if err != nil || view.(*conv.View).ErasedAt != 0 {
		return nil, err
	}
	if err := x.redacted(r.ctx, other); err != nil {
		return nil, err
	}
	v := view.(*conv.View)
	// The same customer, or that of a duplicate, may well have written the same text and subject themselves.
	duplicate := bytes.Equal(v.Contact, erased.view.Contact) || slices.Contains(erased.targets, other.ID)
	source := erased.sourceFor(v, !duplicate)
	withSubject := !duplicate && v.StartedAt >= erased.view.StartedAt && erased.hasSubjectOf(v)
	var redactions []*conv.Redaction
	err = x.eachEvent(r.ctx, other, func(e *event.Event) {
		targets = appendTarget(targets, e)
		if !mayQuote(e) {
			return
		}
		ranges := source.Find(postedIn(e))
		if len(ranges) == 0 && withSubject { // a redaction needs a range, which may be empty
			ranges = []*conv.TextRange{{Field: conv.TextRange_QUOTED}}
		}
		for part := range slices.Chunk(ranges, conversation.MaxRanges) {
			message := conversation.RefOf(e, v.Contact)
			message.WithSubject, withSubject = withSubject, false
			redactions = append(redactions, &conv.Redaction{Message: message, Ranges: part})
		}
	})
	for _, parts := range redactions {
		mask := &conv.Command{Body: &conv.Command_RedactMessage{RedactMessage: parts}}
		err = cmp.Or(err, x.eraseAll(r.ctx, mask, other))
	}
	return targets, err
}

// sourceFor returns the text that must not stay in the e-mails of another conversation. It leaves out what
// the customer of that conversation has written in copy, because those are their own words (I17). copies is
// as in AddText.
func (t *erasedText) sourceFor(other *conv.View, copies bool) *quotation.Source {
	source := &quotation.Source{}
	for _, e := range t.messages {
		p := postedIn(&e)
		thirdParty := p.People.GetInCopy() || p.Side.GetIncoming()
		if thirdParty && spelling.SameMailbox(p.People.GetFrom(), other.Email) {
			continue
		}
		source.AddText(p.Text, copies)
		if !thirdParty {
			source.AddText(p.Quoted, false) // it has the customer's signature
		}
		for _, a := range p.Attachments {
			source.AddName(a.Name)
		}
	}
	for _, subject := range t.subjects {
		source.AddSubject(subject)
	}
	for _, name := range t.customer {
		if name != other.Name && name != other.Email {
			source.AddName(name)
		}
	}
	return source
}

func postedIn(e *event.Event) *conv.Posted {
	body, _ := e.Body.(*conv.Event)
	return body.GetPosted()
}

// isEmail reports whether an event is a message that has arrived as an e-mail.
func isEmail(e *event.Event) bool {
	return !e.IsTombstone() && channel.Of(postedIn(e).GetVia()) == channel.Email
}
