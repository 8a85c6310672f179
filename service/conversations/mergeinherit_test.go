package conversations_test

import (
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

func TestInheritedAttributesAreErasedWithTheirSource(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		admin := r.As(service.Administrator)
		putAttribute(r, protocol.Attribute{Key: "serial", Type: "text"})
		putAttribute(r, protocol.Attribute{Key: "order", Type: "text"})
		var chain []string
		for _, values := range []protocol.Values{{"serial": "SN-4711"}, {"order": "A-77"}, nil} {
			ticket := protocol.Ticket{Email: "di@example.org", Subject: "Tent", Text: "Hello?"}
			conv := Do[protocol.StartOK](r.Visitor(1), "ticket", ticket).Conv
			if values != nil {
				Do[any](admin, "set_attributes", map[string]any{"conv": conv, "values": values})
			}
			chain = append(chain, conv)
		}
		for i := range 2 {
			Do[any](admin, "merge_conversations", protocol.MergeConversations{Conv: chain[i], Into: chain[i+1]})
		}
		if got := admin.Row(chain[2]).Attributes; got["serial"] != "SN-4711" || got["order"] != "A-77" {
			t.Fatalf("inherited %v", got)
		}

		Do[any](admin, "erase", protocol.Erase{Conv: chain[0]})
		r.Pass(time.Minute)
		for _, conv := range chain[1:] {
			target, _ := id.Parse(id.Conversation, conv)
			got := admin.Row(conv).Attributes
			if r.Node.Keeps(id.Ref{Kind: id.Conversation, ID: target}, "SN-4711") || len(got) != 1 || got["order"] != "A-77" {
				t.Errorf("%s keeps %v", conv, got)
			}
		}
	})
}

func TestNoRuleReactsToAnInheritedLabel(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		admin := r.As(service.Administrator)
		label := id.Format(id.Label, id.ID{15: 1})
		Do[any](admin, "put_label", map[string]any{"id": label, "name": "VIP"})
		var convs [2]string
		for i := range convs {
			ticket := protocol.Ticket{Email: "di@example.org", Subject: "Tent", Text: "Hello?"}
			convs[i] = Do[protocol.StartOK](r.Visitor(1), "ticket", ticket).Conv
		}
		Do[any](admin, "label", map[string]any{"conv": convs[0], "add": []string{label}})
		Do[any](admin, "put_rule", map[string]any{
			"name": "Hurry", "on": "label", "actions": []map[string]any{{"do": "set_priority", "value": "urgent"}},
		})
		r.Pass(time.Second)
		Do[any](admin, "merge_conversations", protocol.MergeConversations{Conv: convs[0], Into: convs[1]})
		if row := admin.Row(convs[1]); len(row.Labels) != 1 || row.Priority != "" {
			t.Errorf("labels %v, priority %q", row.Labels, row.Priority)
		}
	})
}
