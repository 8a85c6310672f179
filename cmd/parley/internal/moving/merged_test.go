package moving_test

import (
	"fmt"
	"testing"
	"time"

	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

func TestMergesHoldAfterTheMove(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		a, b := newRig(t), newOtherRig(t)
		row := func(r *rig, c string) protocol.Row {
			return ask[protocol.RowOK](r, "view", object{"conv": c}).Row
		}
		customer := id.ID{1: 9}
		chat := a.node.Begin(customer, "Cy", "Where is my tent?")
		source := id.Format(id.Conversation, chat)
		target := a.mails("Shop", "cy@example.org", "My tent").Conv
		ask[any](a, "merge_contacts", object{"contact": row(a, target).Contact, "with": row(a, source).Contact})
		merge := object{"conv": source, "into": target}
		ask[any](a, "merge_conversations", merge)
		later := &conv.Command_Post{Post: &conv.Post{Text: "The green one"}}
		a.node.Converse(event.Customer(customer), chat, &conv.Command{Body: later})
		move := func() {
			time.Sleep(time.Second)
			folder, _ := a.export()
			b.imports(folder, "problems: 0")
			b.imports(folder, "conversations: 2 unchanged", "problems: 0")
		}
		move()
		equal(t, []any{row(b, source).MergedInto, row(b, target).Merged[0].Conv}, []any{target, source})
		has(t, fmt.Sprint(ask[object](b, "history", object{"conv": source})), "The green one")
		lacks(t, fmt.Sprint(ask[object](b, "history", object{"conv": target})), "The green one")

		ask[any](a, "unmerge_conversation", object{"conv": source})
		move()
		equal(t, []any{row(b, source).MergedInto, len(row(b, target).Merged)}, []any{"", 0})

		ask[any](a, "merge_conversations", merge)
		move()
		ask[any](b, "unmerge_conversation", object{"conv": source})
		equal(t, []any{row(b, source).Status, len(row(b, target).Merged)}, []any{"new", 0})
	})
}

// Cluster version 6 stores later messages in the target.
// The merge is undone before the move, so only the messages connect the two conversations.
func TestAMovedNoteIsErasedWithTheConversationThatHasPassedItOn(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		a, b := newRigWith(t, gatewaytest.Options{ClusterVersion: conversation.MergeSince}), newOtherRig(t)
		customer := id.ID{1: 9}
		chat := a.node.Begin(customer, "Cy", "Where is my tent?")
		source, contact := id.Format(id.Conversation, chat), id.Format(id.Contact, customer)
		target := a.mails("Shop", "cy@example.org", "My tent")
		ask[any](a, "merge_contacts", object{"contact": target.Contact, "with": contact})
		resolve := &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}}
		a.node.Converse(event.Agent(gatewaytest.Sofia), chat, resolve)
		ask[any](a, "merge_conversations", object{"conv": source, "into": target.Conv})
		for _, text := range []string{"The green one", "With two poles"} {
			later := &conv.Command_Post{Post: &conv.Post{Text: text}}
			a.node.Converse(event.Customer(customer), chat, &conv.Command{Body: later})
		}
		ask[any](a, "unmerge_conversation", object{"conv": source})
		time.Sleep(time.Second)
		folder, _ := a.export()
		b.imports(folder, "problems: 0")
		history := fmt.Sprint(ask[object](b, "history", object{"conv": target.Conv}))
		has(t, history, "merged_from_conv:"+source)
		has(t, b.exported(), "The green one", `"type":"relayed"`)

		ask[any](b, "erase", protocol.Erase{Conv: source})
		time.Sleep(10 * time.Second)
		has(t, b.exported(), "My tent")
		lacks(t, b.exported(), "The green one", "With two poles")
	})
}

// Cluster version 6 continues a side conversation in the target.
func TestAMovedSideMessageIsErasedWithTheConversationInWhichItsThreadBegan(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		old := gatewaytest.Options{
			ClusterVersion: conversation.MergeSince, Handlers: gatewaytest.DiscardMail(),
		}
		a, b := newRigWith(t, old), newOtherRig(t)
		ask[any](a, "put_mail", gatewaytest.SendingAccount())
		source := a.mails("Shop", "cy@example.org", "My boots")
		target := a.mails("Shop", "di@example.org", "My tent")
		ask[any](a, "forward", object{
			"conv": source.Conv, "to": "desk@carrier.example", "subject": "Parcel 7", "text": "Any news?",
		})
		ask[any](a, "merge_contacts", object{"contact": target.Contact, "with": source.Contact})
		ask[any](a, "merge_conversations", object{"conv": source.Conv, "into": target.Conv})
		answer := &conv.Post{Text: "Signed by Cy", People: &conv.MailPeople{From: "desk@carrier.example"}}
		svc := a.node.App.Channels
		asked, _ := id.Parse(id.Conversation, source.Conv)
		side, refusal := svc.LocateSide(t.Context(), asked, 1, false)
		if refusal == nil {
			refusal = svc.AddSideReply(t.Context(), id.ID{}, side, answer)
		}
		if refusal != nil {
			t.Fatal(refusal)
		}
		ask[any](a, "unmerge_conversation", object{"conv": source.Conv})
		time.Sleep(time.Second)
		folder, _ := a.export()
		b.imports(folder, "problems: 0")
		has(t, fmt.Sprint(ask[object](b, "history", object{"conv": target.Conv})), "Signed by Cy")

		ask[any](b, "erase", protocol.Erase{Conv: source.Conv})
		time.Sleep(10 * time.Second)
		has(t, b.exported(), "My tent")
		lacks(t, b.exported(), "Signed by Cy", "Parcel 7", "desk@carrier.example")
	})
}
