package conversation_test

import (
	"errors"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/stage"
)

const (
	bens  = 0
	annas = 1
)

var (
	anna        = event.Customer(name("anna"))
	annasRecord = event.Entity(id.Ref{Kind: id.Contact, ID: anna.ID})
)

// strangers returns Ben's chat and Anna's ticket, which has an answer. Her record is merged into his.
func strangers(t *testing.T) *duplicates {
	w := newDuplicates(t, 1)
	ref := id.Ref{Kind: id.Conversation, ID: stage.ID(2)}
	w.all = append(w.all, stage.New(conversationType, ref, w.all[bens].Config))
	w.all[annas].Now = w.all[bens].Now
	begin := start(centre.Style_MESSAGING)
	begin.GetStart().Contact, begin.GetStart().Kind = anna.ID.Bytes(), conv.Kind_KIND_TICKET
	w.do(annas, annasRecord, begin)
	w.do(annas, annasRecord, shownAs(anna.ID, &conv.Record{Contact: contact.Bytes()}))
	w.serve(bens)
	w.serve(annas)
	return w
}

// mistake returns Anna's conversation with a status, merged into Ben's.
func mistake(t *testing.T, status conv.Status) *duplicates {
	w := strangers(t)
	w.do(annas, event.Agent(ana), setStatus(status, ""))
	w.merge(annas, bens)
	w.expect(-1, bens)
	return w
}

func (w *duplicates) leave(i int) {
	w.do(i, fromHost, disconnected(session))
	for _, s := range w.all {
		s.Advance(5 * time.Minute)
	}
	if _, err := w.decide(w.all[i], entity.Input{By: event.System, Wake: true}); err != nil {
		w.t.Fatalf("wake-up: %v", err)
	}
}

func TestALaterMessageReturnsToWorkWithItsConversation(t *testing.T) {
	lead := event.Agent(sue)
	for title, then := range map[string]func(*duplicates){
		"undo": func(w *duplicates) { w.do(annas, lead, unmerge) },
		"undo after a reply to Ben": func(w *duplicates) {
			w.do(bens, event.Agent(ana), say("Hello, Ben"))
			w.do(annas, lead, unmerge)
		},
		"his is resolved after an automatic reply": func(w *duplicates) {
			key := name("robot")
			w.all[bens].Config.APIKeys = map[id.ID]*centre.APIKey{key: {Id: key.Bytes(), Role: centre.Role_SUPERVISOR}}
			w.do(bens, event.Author{Kind: event.Actor_PROGRAM, ID: key}, say("We have got it."))
			w.do(bens, lead, resolve)
		},
		"Ben is erased":     func(w *duplicates) { w.do(bens, lead, erase) },
		"his is deleted":    func(w *duplicates) { w.do(bens, lead, remove) },
		"he is banned":      func(w *duplicates) { w.do(bens, fromContact, banned(sue, false)) },
		"he is muted":       func(w *duplicates) { w.do(bens, lead, mute) },
		"his is resolved":   func(w *duplicates) { w.do(bens, lead, resolve) },
		"he ends his chat":  func(w *duplicates) { w.do(bens, customer, visitorEnds) },
		"he leaves":         func(w *duplicates) { w.leave(bens) },
		"her record leaves": func(w *duplicates) { w.do(annas, annasRecord, shownAs(anna.ID, &conv.Record{})) },
	} {
		for _, status := range []conv.Status{conv.Status_RESOLVED, conv.Status_PENDING} {
			t.Run(title+", "+status.String(), func(t *testing.T) {
				w := mistake(t, status)
				w.do(annas, anna, say("It broke again"))
				w.expect(-1, bens)
				if w.view(bens).UnansweredSince == 0 {
					t.Error("the target owes no reply")
				}
				then(w)
				w.expect(-1, -1)
				v := w.view(annas)
				if v.Status != conv.Status_NEW || v.UnansweredSince == 0 || v.Last.Text != "It broke again" {
					t.Error(v)
				}
			})
		}
	}
}

func TestAnAnsweredSourceEndsWithItsTarget(t *testing.T) {
	w := mistake(t, conv.Status_PENDING)
	w.do(annas, anna, say("It broke again"))
	w.settle()
	w.do(bens, event.Agent(ana), say("We will send a new one."))
	w.do(bens, event.Agent(ana), resolve)
	w.do(bens, event.Agent(sue), erase)
	w.expect(-1, bens)
}

func TestSeparatedRecordsUndoAMergeWhoseTargetHasClosed(t *testing.T) {
	for title, tt := range map[string]struct {
		record *conv.Record
		target int
	}{
		"they are separated": {&conv.Record{}, -1},
		"Ben signs in":       {&conv.Record{Contact: name("account").Bytes()}, bens},
	} {
		t.Run(title, func(t *testing.T) {
			w := mistake(t, conv.Status_PENDING)
			w.do(annas, anna, say("It broke again"))
			w.settle()
			w.do(bens, event.Agent(ana), say("Hello, Ben"))
			w.do(bens, event.Agent(ana), resolve)
			w.do(bens, event.Agent(sue), remove)
			w.expect(-1, bens)
			w.do(annas, annasRecord, shownAs(anna.ID, tt.record))
			w.expect(-1, tt.target)
			if v := w.view(annas); tt.target < 0 && v.UnansweredSince == 0 {
				t.Error(v)
			}
		})
	}
}

func TestACarriersAnswerEndsTheHoldAfterAnUndo(t *testing.T) {
	w := mistake(t, conv.Status_ON_HOLD)
	w.do(annas, event.System, &conv.Command{Body: &conv.Command_SideReply{SideReply: &conv.SideReply{
		Origin:  &conv.SideOrigin{Conversation: w.all[annas].Self.ID.Bytes()},
		Message: &conv.Post{Text: "Found it", People: &conv.MailPeople{From: carrier}},
	}}})
	w.settle()
	w.do(annas, event.Agent(sue), unmerge)
	w.expect(-1, -1)
	if v := w.view(annas); v.Status != conv.Status_NEW || len(w.view(bens).Sides) > 0 {
		t.Errorf("hers is %v, and his has %v", v, w.view(bens).Sides)
	}
}

func TestAnEmailIsNotLeftToAChatWithoutItsCustomer(t *testing.T) {
	w := mistake(t, conv.Status_RESOLVED)
	w.leave(bens)
	w.do(annas, anna, say("It broke again"))
	w.expect(-1, -1)
	if v := w.view(annas); v.Status != conv.Status_NEW {
		t.Error(v)
	}

	add := &conv.AddSource{Source: &conv.MergeSource{Conversation: duplicate.ID.Bytes(), OwesReply: true}}
	_, err := w.all[bens].Command(event.Entity(duplicate), &conv.Command{Body: &conv.Command_AddSource{AddSource: add}})
	if !errors.Is(err, conversation.ErrUnreachable) {
		t.Errorf("merging an unanswered ticket: %v", err)
	}
}

func TestALaterMessageTakesTheTargetFromItsBot(t *testing.T) {
	w := mistake(t, conv.Status_RESOLVED)
	*w.all[bens].Config = *withBot(newTalk(t)).cfg
	w.do(bens, event.Agent(ana), backToBot)
	w.do(annas, anna, say("It broke again"))
	w.expect(-1, bens)
	if v := w.view(bens); v.Route != conv.Route_QUEUED || v.UnansweredSince == 0 {
		t.Error(v)
	}
}

func TestABanKeepsTheCustomersOwnSourcesMerged(t *testing.T) {
	for _, version := range []uint32{conversation.MergeSince, conversation.ReferencesSince} {
		w := newDuplicates(t, 2)
		w.all[0].Version, w.all[1].Version = version, version
		w.merge(1, 0)
		w.expect(-1, 0)
		w.all[0].Version, w.all[1].Version = entity.Version, entity.Version
		w.do(1, customer, say("Buy now"))
		w.settle()
		if last := w.view(0).Last.Text; last != "Buy now" {
			t.Errorf("a merge of version %d gives no copy: %q", version, last)
		}
		w.do(0, fromContact, banned(sue, false))
		w.expect(-1, 0)
	}
}
