package conversations_test

import (
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
)

// mergeIntoStranger merges Cy's ticket, in which Ana has asked the carrier, into a ticket of Di.
func (r *sideRig) mergeIntoStranger() (target string, records protocol.SeparateContacts) {
	other := protocol.Ticket{Email: "di@example.org", Subject: "Tent", Text: "Hello?"}
	target = Do[protocol.StartOK](r.Visitor(2), "ticket", other).Conv
	cy, di := r.admin.Row(r.conv).Contact, r.admin.Row(target).Contact
	Do[any](r.ana, "forward", r.body(nil))
	Do[any](r.admin, "merge_contacts", protocol.MergeContacts{Contact: di, With: cy})
	Do[any](r.admin, "merge_conversations", merging(r.conv, target))
	return target, protocol.SeparateContacts{Contact: di, From: cy}
}

func (r *sideRig) keeps(c, text string) bool {
	parsed, _ := id.Parse(id.Conversation, c)
	return r.Node.Keeps(id.Ref{Kind: id.Conversation, ID: parsed}, text)
}

var laterTexts = []string{"My new address", "Signed by Cy"}

// writeLater adds laterTexts: a message of Cy, and an answer of the carrier.
func (r *sideRig) writeLater() {
	Do[any](r.customer, "send", protocol.Send{Conv: r.conv, Text: laterTexts[0]})
	r.answer(laterTexts[1], false)
	r.Pass(time.Second)
}

func TestATargetShowsLaterMessagesWithTheAccessOfTheirSource(t *testing.T) {
	withSides(t, func(t *testing.T, r *sideRig) {
		target, _ := r.mergeIntoStranger()
		queue := Do[protocol.VersionOK](r.admin, "put_queue", map[string]any{"name": "Billing"}).ID
		Do[any](r.admin, "put_agent", map[string]any{
			"name": "Bill", "login": "bill", "role": "agent", "queues": []map[string]string{{"queue": queue}},
		})
		Do[any](r.admin, "transfer", map[string]any{"conv": target, "queue": queue, "anyway": true})
		key := protocol.CreateAPIKey{Name: "Billing", Role: "supervisor", Queues: []string{queue}}
		billing := r.WithToken(Do[protocol.CreateAPIKeyOK](r.admin, "create_api_key", key).Token)
		r.writeLater()

		for _, text := range laterTexts {
			if timesInHistory(r.admin, target, text) != 1 || timesInHistory(r.ana, r.conv, text) != 1 {
				t.Errorf("%q does not reach those who may read the source", text)
			}
			if timesInHistory(billing, target, text) != 0 || r.keeps(target, text) {
				t.Errorf("%q reaches the other queue", text)
			}
		}
		if timesInHistory(billing, target, "merged_from_conv") != 2 || len(r.admin.Row(target).Sides) > 0 {
			t.Errorf("the target: %+v", r.admin.Row(target))
		}
		r.expectText(r.admin.Call("history", protocol.History{Conv: target}), `"id":0`, `"merged_id":1`)

		last := protocol.OfMessage{Conv: target, Seq: r.admin.Row(target).Seq}
		r.expectCode(billing.Call("delete_message", last), "invalid")
		quote := map[string]any{"conv": target, "messages": []uint64{last.Seq}}
		r.expectCode(r.admin.Call("forward", r.body(quote)), "")
		r.expectText(r.admin.Call("history", protocol.History{Conv: target}), `"merged_messages":[{"conv":"`+r.conv)
	})
}

func TestAnAgentOfAnotherQueueSettlesNoLaterMessage(t *testing.T) {
	for _, command := range []string{"send", "resolve"} {
		check := func(t *testing.T, r *sideRig) {
			target, _ := r.mergeIntoStranger()
			queue := Do[protocol.VersionOK](r.admin, "put_queue", map[string]any{"name": "Billing"}).ID
			bill, _ := id.Parse(id.Agent, Do[protocol.VersionOK](r.admin, "put_agent", map[string]any{
				"name": "Bill", "login": "bill", "role": "agent", "queues": []map[string]string{{"queue": queue}},
			}).ID)
			Do[any](r.admin, "transfer", map[string]any{"conv": target, "queue": queue, "anyway": true})
			assigned, _ := id.Parse(id.Conversation, target)
			r.Node.Connect(bill)
			r.Node.Assign(assigned, bill)
			reply := func() { Do[any](r.SignIn(bill), "send", protocol.Send{Conv: target, Text: "Bye"}) }
			reply()
			r.Pass(time.Second)
			if r.admin.Row(r.conv).MergedInto != target {
				t.Fatal("a source without a later message has returned")
			}

			if command == "send" {
				Do[any](r.customer, "send", protocol.Send{Conv: r.conv, Text: laterTexts[0]})
				r.Pass(time.Second)
				reply()
			} else {
				r.answer(laterTexts[1], false)
				r.Pass(time.Second)
				Do[any](r.SignIn(bill), "resolve", protocol.OfConv{Conv: target})
			}
			r.Pass(time.Second)
			if row := r.admin.Row(r.conv); row.MergedInto != "" || row.EndedAt != 0 {
				t.Errorf("the source: %+v", row)
			}
			if merged := r.admin.Row(target).Merged; len(merged) > 0 {
				t.Errorf("the target has %+v", merged)
			}
		}
		t.Run(command, func(t *testing.T) { withSides(t, check) })
	}
}

func TestSeparatedRecordsAreExportedAndErasedApart(t *testing.T) {
	for name, erasesSource := range map[string]bool{"source": true, "target": false} {
		check := func(t *testing.T, r *sideRig) {
			target, records := r.mergeIntoStranger()
			r.writeLater()
			Do[any](r.admin, "separate_contacts", records)
			r.Pass(time.Second)
			if row := r.admin.Row(r.conv); row.MergedInto != "" || row.UnansweredSince == 0 {
				t.Errorf("the source: %+v", row)
			}
			for contact, times := range map[string]int{records.From: 1, records.Contact: 0} {
				data := r.admin.Call("export_contact", protocol.ExportContact{Contact: contact, Notes: true}).String()
				for _, text := range laterTexts {
					if strings.Count(data, text) != times {
						t.Errorf("%q is not %d times in %s", text, times, data)
					}
				}
			}

			erased := records.Contact
			if erasesSource {
				erased = records.From
			}
			Do[any](r.admin, "erase", protocol.Erase{Contact: erased})
			r.Pass(time.Minute)
			for _, text := range append(laterTexts, carrier) {
				if r.keeps(r.conv, text) == erasesSource || r.keeps(target, text) {
					t.Errorf("erasing the source (%v) is wrong about %q", erasesSource, text)
				}
			}
			if erasesSource && timesInHistory(r.admin, target, "message_deleted") != len(laterTexts) {
				t.Error("readers of the target are not told")
			}
		}
		t.Run(name, func(t *testing.T) { withSides(t, check) })
	}
}

func TestACopyIsErasedWithItsOriginal(t *testing.T) {
	withSides(t, func(t *testing.T, r *sideRig) {
		target := leaveTicket(r.customer)
		Do[any](r.admin, "merge_conversations", merging(r.conv, target))
		Do[any](r.customer, "send", protocol.Send{Conv: r.conv, Text: "My diagnosis"})
		if timesInHistory(r.customer, target, "My diagnosis") != 1 || !r.keeps(r.conv, "My diagnosis") {
			t.Fatal("one of the two lacks the message")
		}
		Do[any](r.admin, "erase", protocol.Erase{Conv: r.conv})
		r.Pass(time.Minute)
		if r.keeps(target, "My diagnosis") || strings.Contains(r.admin.Row(target).Last.Text, "diagnosis") {
			t.Error("the target keeps the copy")
		}
	})
}

func TestTheExportHasTheCustomersEmailToAThirdParty(t *testing.T) {
	withSides(t, func(t *testing.T, r *sideRig) {
		Do[any](r.ana, "forward", r.body(nil))
		r.answer("From the carrier", false)
		svc := r.App.Channels
		side, _ := svc.LocateSide(t.Context(), r.id, 1, false)
		own := &conv.Post{Text: "From Cy", People: &conv.MailPeople{From: "cy@example.org"}}
		if err := svc.AddSideReply(t.Context(), id.ID{}, side, own); err != nil {
			t.Fatal(err)
		}
		data := r.admin.Call("export_contact", protocol.ExportContact{Contact: r.admin.Row(r.conv).Contact}).String()
		if !strings.Contains(data, "From Cy") || strings.Contains(data, "From the carrier") {
			t.Error(data)
		}
	})
}
