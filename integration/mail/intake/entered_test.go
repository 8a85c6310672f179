package intake_test

import (
	"bytes"
	"fmt"
	"testing"
	"testing/synctest"

	"parley/engine/centre"
	"parley/engine/contact"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/integration/mail/text"
)

const forwardOfAnn = "\n________________\nFrom: Ann [mailto:" + ann + "]\nSent: today\nSubject: Chair\n\nIt wobbles."

func TestAForwardJoinsOnlyATicketThatTheAgentMayRead(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.hireMarta()
		r.begin()
		references := fmt.Sprintf("References: <%d@mail.example.org>", r.n)
		forward := func(agent string) {
			raw := r.mail(agent, "help@shop.example", forwardOfAnn, references)
			r.take(bytes.Replace(raw, []byte("Boots"), []byte("FW: Chair"), 1), "")
			synctest.Wait()
		}
		forward(marta)
		r.count(ann, 1)

		hr := &centre.Queue{Id: id.ID{1: 2, 15: 9}.Bytes(), Name: "HR", Pool: gatewaytest.Pool.Bytes()}
		r.configure(&cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: hr}})
		bo := gatewaytest.People()[1]
		bo.Email, bo.Queues = "bo@shop.example", []*centre.Member{{Queue: hr.Id, Rank: 1}}
		r.node.Put(bo)
		forward(bo.Email)
		r.count(ann, 2)
	})
}

func TestRepliesReachATicketOnAnEnteredRecord(t *testing.T) {
	for _, tt := range []struct{ name, from, subject, body, checkedBy string }{
		{"forwarded", marta, "FW: Chair", forwardOfAnn, ""},
		{"unconfirmed", ann, "Chair", "It wobbles.", "mx.shop.example"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			in(t, func(t *testing.T, r *rig) {
				r.hireMarta()
				first := r.mail(tt.from, "help@shop.example", tt.body)
				first = bytes.Replace(first, []byte("Boots"), []byte(tt.subject), 1)
				references := fmt.Sprintf("References: <%d@mail.example.org>", r.n)
				r.take(first, tt.checkedBy)
				synctest.Wait()
				r.take(first, "") // delivered again, and this time nobody doubts it
				c := r.count(ann, 1)[0]
				if bytes.Equal(c.Contact, contact.ByEmail(r.node.Derive, ann).Bytes()) {
					t.Error("the ticket is on the record of the address")
				}

				before := len(r.messages(c))
				replyAddress := text.Derive(r.node.Derive).ReplyAddress("help@shop.example", id.FromBytes(c.Id))
				r.take(r.mail(ann, replyAddress, "To the answer."), "")
				want := before + 1
				if tt.from == ann {
					r.take(r.mail(ann, "help@shop.example", "To my own e-mail.", references), "")
					want++
				}
				if got := r.messages(r.count(ann, 1)[0]); len(got) != want {
					t.Errorf("the ticket has %v", got)
				}
			})
		})
	}
}
