package intake_test

import (
	"bytes"
	"context"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/integration/mail/text"
	"parley/service/backend"
)

// The headers of the answers in this file name no e-mail of the erased conversation.

const (
	inCopy      = "carl@carrier.example"
	colleague   = "tom@carrier.example"
	longMessage = "They pinch my bunions, so please fetch them from Zaunkoenigweg 12."
)

// quoteAs sends an e-mail with a subject that quotes a text, and returns its ticket.
func (r *rig) quoteAs(from, subject, quoted string) id.Ref {
	time.Sleep(time.Second)
	raw := r.mail(from, helpdesk, "Our driver is ill.\n\nOn Monday, somebody wrote:\n> "+quoted+"\n")
	r.take(bytes.Replace(raw, []byte("Subject: Boots"), []byte("Subject: "+subject), 1), "")
	all := r.conversations(from)
	return id.Ref{Kind: id.Conversation, ID: id.FromBytes(all[len(all)-1].Id)}
}

func TestAnErasureFindsAnswersByTheirText(t *testing.T) {
	const canned = "We are sorry to hear that, and will send you another pair."
	with(t, gatewaytest.Options{Lists: true}, func(t *testing.T, r *rig) {
		r.node.Connect(gatewaytest.Ana)
		answer := func(c *conv.View, texts ...string) {
			r.node.Assign(id.FromBytes(c.Id), gatewaytest.Ana)
			for _, text := range texts {
				post := &conv.Command_Post{Post: &conv.Post{Text: text, Answer: id.ID{1: 5}.Bytes()}}
				r.node.Converse(event.Agent(gatewaytest.Ana), id.FromBytes(c.Id), &conv.Command{Body: post})
			}
		}
		r.take(r.mail("Annika Quellberg <"+ann+">", helpdesk, longMessage, "Cc: "+inCopy), "")
		erased := r.count(ann, 1)[0]
		answer(erased, canned, "Thank you, Annika!", "Good bye!")
		r.take(r.mail("bo@example.org", helpdesk, "Mine leak."), "")
		answer(r.count("bo@example.org", 1)[0], canned)

		cases := []struct {
			name, from, subject, quoted string
			word                        string // of the quotation
			stays                       bool
		}{
			{"a long message", colleague, "Route 7", longMessage, "Zaunkoenigweg", false},
			{"the address", colleague, "Fwd: Boots", "To: " + ann, ann, false},
			{"a canned response with the name", inCopy, "Re: Boots", "Thank you, Annika!", "Annika", false},
			{"a canned response that others have got", colleague, "Re: Boots", canned, "another pair", true},
			{"a short canned response", inCopy, "Re: Boots", "Good bye!", "Good bye", true},
			{"a subject with the same end", colleague, "Wet boots", "Ask " + ann, "Wet boots", true},
			{"a namesake", colleague, "Re: Boots", "Thank you, Annika!", "Annika", true},
			{"the customer's other ticket", ann, "Boots", "Mail to " + ann, "Mail to " + ann, true},
		}
		var tickets []id.Ref
		for _, tt := range cases {
			tickets = append(tickets, r.quoteAs(tt.from, tt.subject, tt.quoted))
		}
		must[any](r, "erase", protocol.Erase{Conv: convID(erased)})
		time.Sleep(time.Minute)
		for i, tt := range cases {
			if r.node.Keeps(tickets[i], tt.word) != tt.stays || !r.node.Keeps(tickets[i], "Our driver is ill.") {
				t.Errorf("%s: %v", tt.name, r.messages(r.node.Conversation(tickets[i].ID)))
			}
		}
	})
}

func TestAnErasureKeepsASignatureAndAnEarlierEmail(t *testing.T) {
	const common = "I would like to return these boots and get my money back."
	with(t, gatewaytest.Options{Lists: true}, func(t *testing.T, r *rig) {
		r.take(r.mail(inCopy, helpdesk, common+" Mine leak."), "")
		earlier := r.count(inCopy, 1)[0]
		time.Sleep(time.Second)
		r.take(r.mail(ann, helpdesk, longMessage+"\n"+common), "")
		erased := r.count(ann, 1)[0]
		to := text.Derive(r.node.Derive).ReplyAddress(helpdesk, id.FromBytes(earlier.Id))
		r.take(r.mail(inCopy, to, "See below.\n\n> "+longMessage+"\n> "+common+"\n"), "")
		r.take(r.mail(colleague, helpdesk, "Mine are fine.\n\n-- \nTom\nOffice: "+ann+"\n"), "")
		signed := r.count(colleague, 1)[0]
		time.Sleep(time.Minute)

		must[any](r, "erase", protocol.Erase{Conv: convID(erased)})
		time.Sleep(time.Minute)
		if r.found("Zaunkoenigweg") > 0 || r.messages(earlier)[0].Text != common+" Mine leak." {
			t.Errorf("the earlier ticket has %v", r.messages(earlier))
		}
		if r.reread(signed).Subject != "Boots" || r.original(convID(signed), 2) == nil {
			t.Errorf("the ticket with the signature has changed: %v", r.messages(signed))
		}
	})
}

func TestAnErasureMasksTheHeadersOfAForward(t *testing.T) {
	with(t, gatewaytest.Options{Lists: true}, func(t *testing.T, r *rig) {
		r.take(r.mail("Ann Quellberg <"+ann+">", helpdesk, "My bunions!"), "")
		erased := r.count(ann, 1)[0]
		raw := r.mail(colleague, helpdesk, "Our driver is ill.\n\n---------- Forwarded message ---------\n"+
			"From: Ann Quellberg <"+ann+">\nDate: Sun\nSubject: Boots\nTo: <"+helpdesk+">\n\nMy bunions!\n")
		r.take(bytes.Replace(raw, []byte("Boots"), []byte("Fwd: Boots"), 1), "")
		ticket := id.Ref{Kind: id.Conversation, ID: id.FromBytes(r.count(colleague, 1)[0].Id)}
		time.Sleep(time.Minute)

		must[any](r, "erase", protocol.Erase{Conv: convID(erased)})
		time.Sleep(time.Minute)
		for _, word := range []string{"Quellberg", ann, "Boots", "bunions", "driver"} {
			if r.node.Keeps(ticket, word) != (word == "driver") {
				t.Errorf("%q: %v", word, r.messages(r.node.Conversation(ticket.ID)))
			}
		}
	})
}

func TestAnErasureMasksTheAnswerToAForwardFromTheTargetOfAMerge(t *testing.T) {
	const bo, common = "bo@example.org", "I want my money back"
	for _, tt := range []struct {
		name, message string
		closed        bool
	}{
		{"a short message", common + ": bunions.", false},
		{"a long message", common + ". " + longMessage, false},
		{"after the target has ended", common + ": bunions.", true},
	} {
		t.Run(tt.name, func(t *testing.T) {
			with(t, gatewaytest.Options{Lists: true}, func(t *testing.T, r *rig) {
				r.changeInbox(func(i *centre.Inbox) { i.CloseMessagingMs = 1000 })
				r.take(r.mail(ann, helpdesk, tt.message), "")
				r.take(r.mail(bo, helpdesk, common+" for the tent."), "")
				source, target := r.count(ann, 1)[0], r.count(bo, 1)[0]
				lead, derive := event.Agent(gatewaytest.Sofia), text.Derive(r.node.Derive)
				merge := &conv.Command{Body: &conv.Command_Merge{Merge: &conv.Merge{Into: target.Id}}}
				r.node.Converse(lead, id.FromBytes(source.Id), merge)
				time.Sleep(time.Second)
				ok := must[*protocol.ForwardOK](r, "forward", protocol.Forward{
					Conv: convID(target), To: []string{carrier}, Subject: "Parcel", Text: "Where is it?",
					MergedMessages: []protocol.MessageLink{{Conv: convID(source), Seq: r.seqs(source)[0]}},
				})
				unmerge := &conv.Command{Body: &conv.Command_Unmerge{Unmerge: &conv.Unmerge{}}}
				r.node.Converse(lead, id.FromBytes(source.Id), unmerge)
				side := text.SideRef{Conv: id.FromBytes(target.Id), Side: ok.Side, Seq: ok.Seq}
				own := "Any news?\n\n> " + common + " for the tent.\n"
				r.take(r.mail(bo, derive.ReplyAddress(helpdesk, side.Conv), own), "")
				if tt.closed {
					resolve := &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}}
					r.node.Converse(lead, side.Conv, resolve)
					time.Sleep(time.Minute)
				}
				r.take(r.mail(carrier, derive.SideAddress(helpdesk, side), "Our driver is ill.\n\n> "+tt.message), "")
				time.Sleep(time.Minute)
				if n := r.found("bunions"); n != 2 || tt.closed == (len(r.sideAnswers(target)) > 0) {
					t.Fatalf("before the erasure, %d conversations have the message: %v", n, r.messages(target))
				}

				must[any](r, "erase", protocol.Erase{Contact: id.Format(id.Contact, id.FromBytes(source.Contact))})
				time.Sleep(time.Minute)
				if r.found("bunions") > 0 || r.found("driver") != 1 {
					t.Errorf("the answer is not masked: %v", r.messages(target))
				}
				if !r.node.Keeps(id.Ref{Kind: id.Conversation, ID: side.Conv}, "> "+common+" for the tent.") {
					t.Errorf("the other customer has lost their words: %v", r.messages(target))
				}
			})
		})
	}
}

// endingContext reports its end as soon as a condition holds.
type endingContext struct {
	context.Context
	ended func() bool
}

func (c endingContext) Err() error {
	if c.ended() {
		return context.Canceled
	}
	return nil
}

func TestAnInterruptedErasureMasksTheRestOfAnAnswer(t *testing.T) {
	with(t, gatewaytest.Options{Lists: true}, func(t *testing.T, r *rig) {
		r.take(r.mail(ann, helpdesk, longMessage), "") // the carrier is in blind copy
		erased := r.count(ann, 1)[0]
		source := id.Ref{Kind: id.Conversation, ID: id.FromBytes(erased.Id)}
		ticket := r.quoteAs(inCopy, "Re: Boots", longMessage)
		to := text.Derive(r.node.Derive).ReplyAddress(helpdesk, ticket.ID)
		r.take(r.mail(inCopy, to, "Where?\n\nOn Monday, somebody wrote:\n> fetch them from Zaunkoenigweg\n"), "")
		time.Sleep(time.Minute)

		// This attempt ends when it has masked the first e-mail, by which the ticket was found.
		ctx := endingContext{t.Context(), func() bool { return !r.node.Keeps(ticket, "bunions") }}
		attempt := entity.Send{Body: &entity.Erase{Upto: erased.Seq, Reason: "on request"}}
		_, err := r.node.Eraser.Handlers()[0].Do(ctx, source, 0, attempt)
		if err == nil || !ctx.ended() || !r.node.Keeps(ticket, "Zaunkoenigweg") {
			t.Fatalf("the attempt was not interrupted between the e-mails: %v", err)
		}
		late := r.quoteAs(colleague, "Route 7", longMessage)

		must[any](r, "erase", protocol.Erase{Conv: convID(erased)})
		time.Sleep(time.Minute)
		if n := r.found("Zaunkoenigweg"); n > 0 {
			t.Errorf("%d conversations have the quotation", n)
		}
		recorded := false
		err = backend.EachEvent(t.Context(), r.node, source.ID, false, func(e *event.Event) bool {
			recorded = id.FromBytes(e.Body.(*conv.Event).GetQuoted().GetConversation()) == late.ID
			return !recorded
		})
		if err != nil || !recorded {
			t.Errorf("the conversation does not record an answer once it is erased: %v", err)
		}
	})
}

func TestAShortMessageInOwnWordsIsNoQuotation(t *testing.T) {
	with(t, gatewaytest.Options{Lists: true}, func(t *testing.T, r *rig) {
		r.take(r.mail(ann, helpdesk, "Hello", "Cc: "+inCopy), "")
		erased := r.count(ann, 1)[0]
		time.Sleep(time.Second)
		r.take(r.mail(inCopy, helpdesk, "Hello"), "")
		before := r.count(inCopy, 1)[0]
		must[any](r, "erase", protocol.Erase{Conv: convID(erased)})
		time.Sleep(time.Minute)
		if after := r.count(inCopy, 1)[0]; after.Subject != erased.Subject || after.Seq != before.Seq {
			t.Errorf("the erasure has changed the other ticket from %v to %v", before, after)
		}
	})
}
