package intake_test

import (
	"bytes"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/centre"
	"parley/engine/contact"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/integration/mail/text"
	"parley/service"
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

func TestATypedAddressCoversEnteredTicketsOnceTheCustomerHasAnsweredFromIt(t *testing.T) {
	for _, tt := range []struct {
		name, from, checkedBy string
		proven                bool
	}{
		{name: "only typed"},
		{name: "answered", from: ann, proven: true},
		{name: "answered by somebody else", from: "eve@example.net"},
		{name: "answered by a forger", from: ann, checkedBy: "mx.shop.example"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			with(t, gatewaytest.Options{Lists: true}, func(t *testing.T, r *rig) {
				r.hireMarta()
				visitor := id.ID{1: 7, 15: 7}
				chat := r.node.Begin(visitor, "Ann", "They are too small.")
				customer := id.Format(id.Contact, visitor)
				must[any](r, "edit_contact", map[string]string{"contact": customer, "email": ann})
				synctest.Wait()
				if tt.from != "" {
					to := text.Derive(r.node.Derive).ReplyAddress(helpdesk, chat)
					r.take(r.mail(tt.from, to, "Yes, please."), tt.checkedBy)
				}
				forward := r.mail(marta, helpdesk, forwardOfAnn)
				r.take(bytes.Replace(forward, []byte("Boots"), []byte("FW: Chair"), 1), "")
				inbox := id.Format(id.Inbox, gatewaytest.Inbox)
				ticket := map[string]string{"inbox": inbox, "email": ann, "subject": "Call", "text": "It wobbles."}
				must[any](r, "ticket", ticket)
				time.Sleep(time.Minute)

				request := protocol.ExportContact{Contact: customer, Notes: true}
				file := must[*service.Download](r, "export_contact", request)
				exported := len(file.Data.(*protocol.CustomerData).Conversations)
				spared := must[*protocol.EraseOK](r, "erase", protocol.Erase{Contact: customer}).MaybeSame
				time.Sleep(time.Minute)
				got := fmt.Sprintf("%d exported, %d stay, named %t", exported, r.found("wobbles"), len(spared) >= 2)
				want := "1 exported, 2 stay, named true"
				if tt.proven {
					want = "3 exported, 0 stay, named false"
				}
				if got != want {
					t.Errorf("%s, want %s", got, want)
				}
			})
		})
	}
}
