package explorer_test

import (
	"bytes"
	"flag"
	"fmt"
	"slices"
	"testing"
	"time"

	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/internal/testlevel"
)

var histories = flag.Int("histories", testlevel.RaceSize(50, testlevel.Size(500, 20_000)), "random histories of merges")

// I16 and I17 hold after each step of a history whose effects have all arrived.
func TestHistoriesOfMerges(t *testing.T) {
	testlevel.Slow(t)
	for i := range uint64(*histories) {
		h := newHistory(*seed+i, entity.Version)
		if err := h.walk((*history).checkAnswerable, (*history).checkErasure, (*history).checkMailed); err != nil {
			t.Fatalf("-seed %d -histories 1: %v\n%s", *seed+i, err, h)
		}
	}
}

// In cluster version 6 only the target stores a later message, which violates both.
func TestHistoriesFindTheFaultsOfVersion6(t *testing.T) {
	checks := map[string]func(*history) error{
		"I16": (*history).checkAnswerable, "I17": (*history).checkErasure,
	}
	for name, check := range checks {
		found := false
		for i := uint64(0); i < 500 && !found; i++ {
			found = newHistory(i, 6).walk(check) != nil
		}
		if !found {
			t.Errorf("no history violates %s", name)
		}
	}
}

// walk takes random steps, half of them while effects are under way, and then erases a person.
func (h *history) walk(checks ...func(*history) error) error {
	const length = 40
	for n := range length + 1 {
		if n < length {
			h.step()
		} else {
			h.erasePerson(pick(h, people...))
		}
		for len(h.pending) > 0 && h.dice.IntN(3) > 0 {
			h.deliver()
		}
		if n < length-1 && h.dice.IntN(2) == 0 {
			continue
		}
		h.settle()
		for _, check := range checks {
			if err := check(h); err != nil {
				return err
			}
		}
	}
	return nil
}

func (h *history) erasePerson(person id.ID) {
	erase := &conv.Command{Body: &conv.Command_Erase{Erase: &conv.Erase{Why: conv.EraseWhy_WITH_CUSTOMER}}}
	for _, c := range h.all {
		if c.contact == person {
			h.do(c, contactOf(person), erase)
		}
	}
}

// position returns the index of the event that has a text, or -1.
func (c *thread) position(t *text) int {
	return slices.IndexFunc(c.Log, func(e event.Event) bool {
		return e.Body.(*conv.Event).GetPosted().GetText() == t.marker
	})
}

// checkErasure checks I17: a text is stored until the conversation to which it was addressed is
// erased, is nowhere afterwards, and is never in the conversation of another person.
func (h *history) checkErasure() error {
	for _, c := range h.all {
		head, person := c.Machine.Head(), c.contact
		for _, t := range h.texts {
			if t.to == nil {
				continue
			}
			stored := c.position(t) >= 0 || bytes.Contains(head, []byte(t.marker))
			if !stored && c != t.to {
				continue
			}
			switch erased := t.to.view().ErasedAt != 0; {
			case stored && erased:
				return fmt.Errorf("%s keeps %s of the erased %s (I17)", c.name, t.marker, t.to.name)
			case stored && person != t.to.contact:
				return fmt.Errorf("%s has %s of another person (I17)", c.name, t.marker)
			case !stored && !erased:
				return fmt.Errorf("%s lacks %s (I17)", c.name, t.marker)
			}
		}
	}
	return nil
}

// checkAnswerable checks I16: an unanswered message is in the work of a queue, an agent or a bot
// that reads it, and the reply would reach a customer who writes by e-mail.
func (h *history) checkAnswerable() error {
	for _, t := range h.texts {
		if t.to == nil || t.thirdParty || h.isSettled(t) {
			continue
		}
		end := t.to
		for len(end.view().MergedInto) > 0 {
			end = h.find(end.view().MergedInto)
		}
		v := end.view()
		byEmail := t.to.view().Kind == conv.Kind_KIND_TICKET
		switch {
		case conversation.Ended(v):
			return fmt.Errorf("%s to %s is unanswered, and %s has ended (I16)", t.marker, t.to.name, end.name)
		case v.Status == conv.Status_BOT && end.position(t) < 0:
			return fmt.Errorf("%s to %s is left to a bot that cannot read it (I16)", t.marker, t.to.name)
		case byEmail && v.Kind == conv.Kind_KIND_LIVE && v.Email == "" && v.Activity == conv.Activity_CUSTOMER_GONE:
			return fmt.Errorf("a reply to %s would stay in the chat %s (I16)", t.marker, end.name)
		}
	}
	return nil
}

// isSettled reports whether a customer's message needs nobody any more. It goes by the logs alone.
func (h *history) isSettled(t *text) bool {
	at := t.to.position(t)
	if at < 0 { // erased, or only in the target
		if t.to.view().ErasedAt != 0 {
			return true
		}
		return slices.ContainsFunc(h.all, func(c *thread) bool { return c.settlesOwn(c.position(t)) })
	}
	if t.to.settlesOwn(at) || t.to.view().DeletedAt != 0 || h.isSilenced(t.to.contact) {
		return true
	}
	copied := t.to.Log[at].Body.(*conv.Event).GetPosted().CopyOf
	if copied != nil {
		target, index := h.find(copied.Conversation), int(copied.Seq-1)
		if target.settlesCopy(index, t.to.view().Kind) || h.settledInTarget(target, target.Log[index]) {
			return true
		}
	}
	return h.settledInTarget(t.to, t.to.Log[at])
}

// isSilenced reports whether an agent has banned or muted a person.
func (h *history) isSilenced(person id.ID) bool {
	return slices.ContainsFunc(h.all, func(c *thread) bool {
		return c.contact == person && slices.ContainsFunc(c.Log, func(e event.Event) bool {
			body := e.Body.(*conv.Event)
			return body.GetBanned() != nil || body.GetMuted() != nil
		})
	})
}

func isReply(e event.Event) bool {
	return e.Pub > 0 && e.Body.(*conv.Event).GetPosted() != nil && e.By.IsAgent()
}

// isDecision reports whether an agent has resolved or parked the conversation.
func isDecision(e event.Event) bool {
	body := e.Body.(*conv.Event)
	return e.By.IsAgent() && (body.GetResolved() != nil || body.GetStatusSet() != nil)
}

// settlesOwn reports whether the event at an index, which may be -1, is followed by a reply, a decision,
// the customer's leaving, or an end of that very conversation.
func (c *thread) settlesOwn(index int) bool {
	return index >= 0 && slices.ContainsFunc(c.Log[index:], func(e event.Event) bool {
		body := e.Body.(*conv.Event)
		resolves := body.GetResolved() != nil && !body.GetResolved().Unmerged
		closes := body.GetClosed() != nil && body.GetClosed().Reason != conv.CloseReason_MERGED
		botReplies := e.Pub > 0 && e.By.IsBot() && body.GetPosted() != nil
		return isReply(e) || isDecision(e) || resolves || closes || botReplies || body.GetCustomerLeft() != nil
	})
}

// settlesCopy is settlesOwn for the copy in a target that the customer reads.
func (c *thread) settlesCopy(index int, sourceKind conv.Kind) bool {
	if sourceKind == conv.Kind_KIND_LIVE && c.view().DeletedAt == 0 { // the chat has followed its message
		return c.settlesOwn(index)
	}
	return slices.ContainsFunc(c.Log[index:], func(e event.Event) bool {
		byCustomer := e.By.IsCustomer() && e.Body.(*conv.Event).GetResolved() != nil
		inChat := sourceKind == conv.Kind_KIND_LIVE && (byCustomer || e.By.IsBot() && e.Pub > 0)
		return isReply(e) || isDecision(e) || inChat
	})
}

// settledInTarget reports whether a conversation that has shown a message has settled it. A reply
// does. So does an agent's decision, if the message is older than the merge that the agent has made.
func (h *history) settledInTarget(source *thread, message event.Event) bool {
	shownSince := map[id.ID]time.Time{source.Self.ID: message.At}
	for range h.all { // each round reaches one conversation further along a chain
		for _, c := range h.all {
			isReferenced := map[id.ID]bool{} // of each source by which c shows the message
			for _, e := range c.Log {
				body := e.Body.(*conv.Event)
				if from := showsFrom(&e, source, message, shownSince); !from.IsZero() {
					isReferenced[from] = body.GetPosted() != nil
					if _, known := shownSince[c.Self.ID]; !known {
						shownSince[c.Self.ID] = e.At
					}
				}
				if body.GetUnmerged().GetSource() != nil {
					delete(isReferenced, id.FromBytes(body.GetUnmerged().Conversation))
				}
				for _, referenced := range isReferenced {
					if isReply(e) || isDecision(e) && !referenced {
						return true
					}
				}
			}
		}
	}
	return false
}

// showsFrom returns the source by which an event of a target brings a message, or zero.
func showsFrom(e *event.Event, source *thread, message event.Event, shownSince map[id.ID]time.Time) id.ID {
	body := e.Body.(*conv.Event)
	original := conversation.Referenced(e)
	if original.GetSeq() == message.Seq && id.FromBytes(original.Conversation) == source.Self.ID {
		path := body.GetPosted().MergedFrom.Path
		return id.FromBytes(path[len(path)-1])
	}
	for _, s := range []*conv.MergeSource{body.GetMerged().GetSource(), body.GetSourceUpdated()} {
		since, shown := shownSince[id.FromBytes(s.GetConversation())]
		if shown && since.Before(e.At) {
			return id.FromBytes(s.Conversation)
		}
	}
	return id.ID{}
}
