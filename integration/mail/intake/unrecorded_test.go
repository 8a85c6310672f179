package intake_test

import (
	"bytes"
	"context"
	"testing"
	"time"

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
