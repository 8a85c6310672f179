package conversations_test

import (
	"strings"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
)

// Before cluster version 7, a side conversation continues in the target of a merge.

// The target belongs to another customer, once the mistaken merge is undone.
func TestASideConversationInATargetIsExportedAndErasedWithItsSource(t *testing.T) {
	withSidesAt(t, conversation.MergeSince, func(t *testing.T, r *sideRig) {
		other := protocol.Ticket{Email: "di@example.org", Subject: "Tent", Text: "Hello?"}
		target := Do[protocol.StartOK](r.Visitor(2), "ticket", other).Conv
		cy, di := r.admin.Row(r.conv).Contact, r.admin.Row(target).Contact
		Do[any](r.ana, "forward", r.body(nil))
		Do[any](r.admin, "merge_contacts", protocol.MergeContacts{Contact: di, With: cy})
		Do[any](r.admin, "merge_conversations", protocol.MergeConversations{Conv: r.conv, Into: target})
		r.answer("Signed by Cy", false)
		Do[any](r.admin, "forward", protocol.Forward{Conv: target, Side: 1, Text: "Cy has not signed"})
		Do[any](r.admin, "unmerge_conversation", protocol.OfConv{Conv: r.conv})
		Do[any](r.admin, "separate_contacts", protocol.SeparateContacts{Contact: di, From: cy})
		r.Pass(time.Second)

		texts := []string{"Signed by Cy", "Cy has not signed"}
		for request, want := range map[protocol.ExportContact]bool{
			{Contact: cy, Notes: true}: true, {Contact: cy}: false, {Contact: di, Notes: true}: false,
		} {
			data := r.admin.Call("export_contact", request).String()
			for _, text := range texts {
				if strings.Contains(data, text) != want {
					t.Errorf("%+v has %q: %v", request, text, !want)
				}
			}
		}

		r.Node.Upgrade()
		Do[any](r.admin, "erase", protocol.Erase{Contact: cy})
		r.Pass(time.Minute)
		kept, _ := id.Parse(id.Conversation, target)
		ref := id.Ref{Kind: id.Conversation, ID: kept}
		for _, text := range append(texts, "Parcel 7", carrier) {
			if r.Node.Keeps(ref, text) {
				t.Errorf("the target keeps %q", text)
			}
		}
		if !r.Node.Keeps(ref, "Hello?") {
			t.Error("the target was erased")
		}

		again := map[string]any{"conv": target, "side": 1, "subject": "Tent", "text": "And for Di?"}
		Do[any](r.admin, "forward", r.body(again))
		r.Pass(time.Minute)
		if !r.Node.Keeps(ref, "And for Di?") {
			t.Error("a message from after the erasure is erased")
		}
	})
}

func TestASideConversationInALinkedTicketIsErasedWithItsSource(t *testing.T) {
	withSidesAt(t, conversation.MergeSince, func(t *testing.T, r *sideRig) {
		other := protocol.Ticket{Email: "di@example.org", Subject: "Tent", Text: "Hello?"}
		target := Do[protocol.StartOK](r.Visitor(2), "ticket", other).Conv
		cy, di := r.admin.Row(r.conv).Contact, r.admin.Row(target).Contact
		Do[any](r.ana, "forward", r.body(nil))
		Do[any](r.admin, "merge_contacts", protocol.MergeContacts{Contact: di, With: cy})
		Do[any](r.admin, "merge_conversations", protocol.MergeConversations{Conv: r.conv, Into: target})
		r.answer("Signed by Cy", false)
		Do[any](r.admin, "unmerge_conversation", protocol.OfConv{Conv: r.conv})
		Do[any](r.admin, "separate_contacts", protocol.SeparateContacts{Contact: di, From: cy})
		inbox := event.Clone(r.Node.Config().Inbox(gatewaytest.Inbox))
		inbox.Style, inbox.CloseAfterMs = centre.Style_MESSAGING, time.Minute.Milliseconds()
		r.Configure(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}})
		Do[any](r.admin, "resolve", protocol.Resolve{Conv: target})
		r.Pass(2 * time.Minute)

		r.id, _ = id.Parse(id.Conversation, target) // the carrier answers an e-mail of the target
		ticket, _ := id.Parse(id.Conversation, r.answer("Cy has moved", false))
		ref := id.Ref{Kind: id.Conversation, ID: ticket}
		if ticket == r.id || !r.Node.Keeps(ref, "Cy has moved") {
			t.Fatal("no linked ticket has the answer")
		}
		r.Pass(time.Second)
		Do[any](r.admin, "erase", protocol.Erase{Contact: cy})
		r.Pass(time.Minute)
		if r.Node.Keeps(ref, "Cy has moved") {
			t.Error("the ticket keeps the answer")
		}
	})
}
