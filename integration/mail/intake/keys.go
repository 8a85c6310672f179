package intake

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"parley/engine/contact"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/spelling"
	"parley/integration/mail/receive"
	"parley/service"
	"parley/service/backend"
)

// contentKey identifies an e-mail by its Message-ID, its sender and what it says. It leaves out the headers and encodings that servers change
// on the way.
func contentKey(m *receive.Mail) [32]byte {
	h := sha256.New()
	fmt.Fprintf(h, "%x %q %q %q %q", m.Key, m.ReplyTo.Address, m.Subject, m.Text, m.Quoted)
	for _, f := range m.Files {
		fmt.Fprintf(h, " %x", sha256.Sum256(f.Data))
	}
	return [32]byte(h.Sum(nil))
}

func hashed(key [32]byte, with ...byte) id.ID {
	sum := sha256.Sum256(append(key[:], with...))
	return id.FromBytes(sum[:len(id.ID{})])
}

// sharedPrefix is how many bytes of their start keys all e-mails with the same sender and Message-ID have in common. A reply to one of them finds
// its ticket by these.
const sharedPrefix = 8

// startKeyByID is the start key that does not depend on the content. message is a receive.Mail.Key.
func (t *taken) startKeyByID(message [32]byte) id.ID { return hashed(message, t.inbox[:]...) }

// startKey identifies the ticket that the e-mail begins. One that went to two inboxes begins a ticket in each.
func (t *taken) startKey() id.ID {
	key := t.startKeyByID(t.mail.Key)
	if t.byContent {
		content := hashed(t.content, t.inbox[:]...)
		copy(key[sharedPrefix:], content[:])
	}
	return key
}

// key identifies the n-th message that the e-mail becomes.
func (t *taken) key(n int) id.ID {
	if !t.byContent {
		return hashed(t.mail.Key, byte(n))
	}
	key := id.FromBytes(t.content[:len(id.ID{})])
	key[len(key)-1] = byte(n)
	return key
}

// originalKey identifies the command that keeps the original.
func (t *taken) originalKey() id.ID { return t.key(255) }

// trace is what a conversation has of the e-mail.
type trace struct {
	messages []uint64 // their seqs
	keys     []id.ID  // their keys
	complete bool     // nothing is left to do

	formerTargets []id.ID // of merges that were undone; they keep what was passed on
}

// traceIn looks for the e-mail in a conversation. A message whose key depends on the Message-ID alone counts if it has the same content.
func (t *taken) traceIn(ctx context.Context, v *conv.View) (found trace, _ error) {
	start, first := t.startKey(), t.key(0)
	startByID, firstByID := t.startKeyByID(t.mail.Key), hashed(t.mail.Key, 0)
	var byID *conv.Posted
	files := map[string]bool{}
	err := backend.EachEvent(ctx, t.Service.Backend, id.FromBytes(v.Id), false, func(e *event.Event) bool {
		body, _ := e.Body.(*conv.Event)
		for _, hash := range body.AttachmentHashes() {
			files[string(hash)] = true
		}
		switch p := body.GetPosted(); {
		case body.GetOriginalKept() != nil:
			found.complete = found.complete || e.Key == t.originalKey()
		case body.GetUnmerged() != nil:
			found.formerTargets = append(found.formerTargets, id.FromBytes(body.GetUnmerged().Into))
		case p == nil:
		case e.Key == start, bytes.HasPrefix(e.Key[:], first[:len(first)-1]),
			p.Kind() == conv.ForwardNote && slices.Contains(found.messages, e.Seq-1):
			found.messages, found.keys = append(found.messages, e.Seq), append(found.keys, e.Key)
			found.complete = found.complete || slices.Contains(v.Deleted, e.Seq)
		case e.Key == firstByID, e.Key == startByID && letters(v.Subject) == letters(receive.Limit(t.mail.Subject, maxTitle)):
			byID = p
		}
		return true
	})
	if err != nil {
		return found, failure(service.Fault(err))
	}
	found.complete = found.complete || byID != nil && t.says(byID, files)
	return found, nil
}

// says reports whether the e-mail has the text of a message, and only files that its conversation has. Another release may have formatted
// the text differently.
func (t *taken) says(p *conv.Posted, files map[string]bool) bool {
	own, _ := t.post()
	if spelling.Blank(own.Text) && !spelling.Blank(p.Text) {
		own.Text = t.subjectAsText()
	}
	return letters(own.Text+own.Quoted) == letters(p.Text+p.Quoted) && !slices.ContainsFunc(t.mail.Files, func(f receive.File) bool {
		hash := sha256.Sum256(f.Data)
		return !files[string(hash[:])]
	})
}

// letters returns the letters and digits of a text.
func letters(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return r
		}
		return -1
	}, text)
}

// repeated reports whether the e-mail was taken completely before. It looks in the conversation to which the e-mail goes, which may be nil, and
// in those of the customer that the e-mail may have begun. Entities remember keys only for a day, and cannot compare content.
func (t *taken) repeated(ctx context.Context, to *conv.View, customer id.ID) (bool, error) {
	if !t.byContent {
		return false, nil
	}
	var candidates []*conv.View
	keys := []id.ID{t.startKey(), t.startKeyByID(t.mail.Key)}
	if to != nil {
		candidates, keys = append(candidates, to), []id.ID{t.key(0), hashed(t.mail.Key, 0)}
	}
	lines, err := t.conversationsOf(ctx, customer)
	if err == nil && to == nil { // an earlier delivery may have chosen another record
		var others []*ctc.Line
		others, err = t.ticketsOfSender(ctx)
		lines = slices.Concat(lines, others)
	}
	if err != nil {
		return false, err
	}
	for _, l := range lines {
		if !slices.Contains(keys, id.FromBytes(l.Key)) {
			continue
		}
		v, err := t.view(ctx, id.FromBytes(l.Conversation))
		if err != nil {
			return false, err
		}
		if v != nil {
			candidates = append(candidates, v)
		}
	}
	t.posted = map[id.ID][]id.ID{}
	for _, v := range candidates {
		_, found, err := t.traceInChain(ctx, v)
		if found.complete || len(found.messages) > 0 {
			t.joined = id.FromBytes(v.Id)
			t.posted[t.joined] = found.keys
		}
		if err != nil || found.complete {
			return found.complete, err
		}
	}
	return false, nil
}

// ticketsOfSender returns the conversations on the record of the sender's address and on its entered records, the oldest first.
func (t *taken) ticketsOfSender(ctx context.Context) ([]*ctc.Line, error) {
	lines, err := t.conversationsOf(ctx, contact.ByEmail(t.Service.Backend.Derive, t.from.Address))
	if err != nil {
		return nil, err
	}
	entered, failed := t.Service.EnteredFor(ctx, t.from.Address)
	lines = slices.Clone(lines)
	for _, v := range entered {
		lines = append(lines, v.Conversations...)
	}
	slices.SortStableFunc(lines, func(a, b *ctc.Line) int { return cmp.Compare(a.At, b.At) })
	return lines, failure(failed)
}

// conversationsOf returns the conversations that a customer's record lists, the oldest first.
func (t *taken) conversationsOf(ctx context.Context, customer id.ID) ([]*ctc.Line, error) {
	_, card, err := service.RecordOf(ctx, t.Service.Backend, customer)
	if err != nil {
		return nil, failure(err)
	}
	return card.GetConversations(), nil
}
