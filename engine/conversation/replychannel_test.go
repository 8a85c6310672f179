package conversation_test

import (
	"errors"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/stage"
)

func emailOf(text string) *conv.Command {
	cmd := say(text)
	cmd.GetPost().Via = "email"
	return cmd
}

func TestAChatMailsTheReplyToAnEmailWhileItsTabIsOpen(t *testing.T) {
	k := opened(t, centre.Style_MESSAGING)
	k.cfg.Mailboxes, k.cfg.Inboxes[inbox].MailUnreadOff = sending, true
	k.do(event.Agent(ana), say("In the chat"))
	k.s.Mark(customer, 0, k.s.View().Pub)
	k.do(customer, emailOf("Thanks for the transcript. One more question."))
	asked := k.s.View().Pub
	k.do(event.Agent(ana), say("Here is the answer."))
	k.s.Mark(customer, 0, k.s.View().Pub)
	k.advance(20 * time.Second)
	m := k.mail()
	if m == nil || !m.AnswersEmail || m.After != asked || m.Upto != asked+1 {
		t.Fatalf("e-mail %v", m)
	}
	k.delivered(m, m.Upto)

	k.do(customer, say("I am back in the chat."))
	k.do(event.Agent(ana), say("Welcome back."))
	k.advance(20 * time.Second)
	if m := k.mail(); m != nil {
		t.Errorf("a reply to the chat is mailed: %v", m)
	}
}

const (
	theChat   = 0
	theTicket = 1
)

// chatAndTicket returns an anonymous chat whose tab is open, and an unanswered ticket that is answered by e-mail.
func chatAndTicket(t *testing.T) *duplicates {
	w, config := &duplicates{t: t}, centreConfig()
	config.Mailboxes = sending
	for i, email := range []string{"", "anna@example.org"} {
		ref := id.Ref{Kind: id.Conversation, ID: stage.ID(uint64(i + 1))}
		w.all = append(w.all, stage.New(conversationType, ref, config))
		begin, by := start(centre.Style_MESSAGING), fromContact
		begin.GetStart().Email = email
		if i == theTicket {
			begin.GetStart().Contact, begin.GetStart().Kind, by = anna.ID.Bytes(), conv.Kind_KIND_TICKET, annasRecord
			w.all[i].Now = w.all[theChat].Now
		}
		w.do(i, by, begin)
	}
	w.serve(theChat)
	return w
}

func TestAChatWithoutAnAddressGivesAnEmailBack(t *testing.T) {
	ends := func(w *duplicates) { w.do(theChat, customer, visitorEnds) }
	writes := func(w *duplicates) { w.do(theChat, customer, say("Thanks")) }
	mails := func(w *duplicates) { w.do(theTicket, anna, emailOf("It broke again")) }
	leaves := func(w *duplicates) { w.leave(theChat) }
	resolves := func(w *duplicates) { w.do(theChat, event.Agent(ana), resolve) }
	for title, tt := range map[string]struct {
		steps   []func(*duplicates)
		returns bool
	}{
		"she ends the chat and writes by e-mail":       {[]func(*duplicates){ends, mails}, true},
		"she writes by e-mail during the chat":         {[]func(*duplicates){mails}, true},
		"she leaves without having seen the reply":     {[]func(*duplicates){leaves}, true},
		"it is resolved before she has seen the reply": {[]func(*duplicates){resolves}, true},
		"she answers in the chat and leaves":           {[]func(*duplicates){writes, leaves}, false},
		"she ends the chat and leaves":                 {[]func(*duplicates){ends, leaves}, false},
	} {
		t.Run(title, func(t *testing.T) {
			w := chatAndTicket(t)
			w.merge(theTicket, theChat)
			w.expect(-1, theChat)
			w.do(theChat, event.Agent(ana), say("About your e-mail: it is on its way."))
			for _, step := range tt.steps {
				step(w)
				w.settle()
			}
			v := w.view(theTicket)
			if returned := v.Status == conv.Status_NEW && v.UnansweredSince != 0; returned != tt.returns {
				t.Errorf("the ticket: %v", v)
			}
		})
	}
}

func TestAnUnansweredEmailIsNotMergedIntoAnEndedChatWithoutAnAddress(t *testing.T) {
	w := chatAndTicket(t)
	w.do(theChat, customer, visitorEnds)
	w.merge(theTicket, theChat)
	_, err := w.all[theChat].Command(event.Entity(w.all[theTicket].Self), w.pending[0].send.Body)
	if !errors.Is(err, conversation.ErrUnreachable) {
		t.Error(err)
	}
}
