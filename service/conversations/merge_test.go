package conversations_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
)

func leaveTicket(customer *Client) string {
	form := protocol.Ticket{Email: "cy@example.org", Subject: "Boots", Text: "Where are they?"}
	return Do[protocol.StartOK](customer, "ticket", form).Conv
}

func merging(source, target string) protocol.MergeConversations {
	return protocol.MergeConversations{Conv: source, Into: target}
}

func timesInHistory(reader *Client, conv, text string) int {
	return strings.Count(reader.Call("history", protocol.History{Conv: conv}).String(), text)
}

func agentView(r *Centre, person int) *agt.View {
	v, err := r.Node.View(r.T.Context(), id.Ref{Kind: id.Agent, ID: demo.People[person].ID})
	r.NoError(err)
	return v.(*agt.View)
}

func TestMergeAlongAChainAndUndo(t *testing.T) {
	RunDemo(t, func(t *testing.T, r *Centre) {
		customer, a := r.Talk()
		b, c := leaveTicket(customer), leaveTicket(customer)
		agent, colleague, admin := r.Agent(0), r.Agent(1), r.Agent(3)
		refused := func(code string, got Answer) {
			t.Helper()
			if got.Code() != code {
				t.Errorf("got %s, want %s", got, code)
			}
		}
		Do[any](agent, "pick", protocol.OfConv{Conv: a})
		Do[any](colleague, "pick", protocol.OfConv{Conv: c})
		Do[any](colleague, "set_status", protocol.SetStatus{Conv: c, Status: "on_hold"})
		Do[any](agent, "set_priority", protocol.SetPriority{Conv: a, Priority: "urgent"})
		refused("invalid", agent.Call("merge_conversations", merging(a, a)))
		refused("not_owner", colleague.Call("merge_conversations", merging(a, c)))
		refused("not_merged", agent.Call("unmerge_conversation", protocol.OfConv{Conv: a}))

		key := r.Key()
		for range 2 {
			Must[any](t, agent.CallKey(key, "merge_conversations", merging(a, b)))
		}
		Do[any](agent, "merge_conversations", merging(b, c))
		r.Pass(time.Second)
		if row := agent.Row(a); row.MergedInto != b || row.CloseReason != "merged" {
			t.Errorf("the source: %+v", row)
		}
		if row := agent.Row(c); row.Status != "open" || row.Priority != "urgent" || row.Merged[0].Conv != b {
			t.Errorf("the target: %+v", row)
		}
		if v := agentView(r, 0); v.Workload != 0 || len(v.Done) != 0 {
			t.Errorf("the agent of the source: %v", v)
		}
		if told := agentView(r, 1).Mentions; len(told) != 1 || told[0].Reason != "merged" {
			t.Errorf("the agent of the target is told %v", told)
		}
		refused("conversation_merged", colleague.Call("merge_conversations", merging(c, a)))
		refused("conversation_merged", agent.Call("unmerge_conversation", protocol.OfConv{Conv: a}))

		key = r.Key()
		for _, undone := range []string{b, a} { // the repetition follows an undo
			ok := Must[protocol.SendOK](t, customer.CallKey(key, "send", protocol.Send{Conv: a, Text: "Size 42"}))
			if ok.Moved == nil || ok.Moved.Conv != c || timesInHistory(customer, c, "Size 42") != 1 {
				t.Errorf("the later message: %+v", ok)
			}
			Do[any](agent, "unmerge_conversation", protocol.OfConv{Conv: undone})
		}
		r.Pass(time.Second)
		if row := agent.Row(a); row.Status != "open" || row.MergedInto != "" || agent.Row(c).Priority != "" {
			t.Errorf("after the undo: %+v, %+v", row, agent.Row(c))
		}
		refused("conversation_open", customer.Call("start", protocol.Start{Text: "Another chat"}))
		audit := Do[protocol.AuditOK](admin, "audit", protocol.Audit{Kind: "intervention"}).Entries
		if len(audit) != 4 || audit[0].Did != "unmerged" || audit[3].Into.Conv != b {
			t.Errorf("the audit log: %+v", audit)
		}
	})
}

func TestAMergeNeedsAccessAndGivesNone(t *testing.T) {
	RunDemo(t, func(t *testing.T, r *Centre) {
		customer, admin := r.Customer(), r.Agent(3)
		visible, hidden := leaveTicket(customer), leaveTicket(customer)
		own := admin.Row(visible).Queue.ID
		for _, q := range Do[protocol.ConfigOK](admin, "config", protocol.Empty{}).Queues {
			if q.ID != own {
				Do[any](admin, "transfer", map[string]any{"conv": hidden, "queue": q.ID, "anyway": true})
				break
			}
		}
		key := protocol.CreateAPIKey{Name: "Desk", Role: "agent", Queues: []string{own}}
		program := r.WithToken(Do[protocol.CreateAPIKeyOK](admin, "create_api_key", key).Token)
		answers := []Answer{
			program.Call("merge_conversations", merging(visible, hidden)),
			program.Call("merge_conversations", merging(hidden, visible)),
		}
		Do[any](admin, "merge_conversations", merging(hidden, visible))
		answers = append(answers,
			program.Call("history", protocol.History{Conv: hidden}),
			program.Call("unmerge_conversation", protocol.OfConv{Conv: hidden}))
		r.Pass(time.Second)
		if rows := Do[protocol.ListOK](program, "list", protocol.List{}).Rows; len(rows) != 1 {
			t.Errorf("the list has %+v", rows)
		}
		for i, a := range answers {
			if a.Code() != protocol.NotFound {
				t.Errorf("%d: %s", i, a)
			}
		}
	})
}

// Anybody can type the address by which records are merged.
func TestMergedRecordsDoNotReadEachOther(t *testing.T) {
	RunDemo(t, func(t *testing.T, r *Centre) {
		first, source := r.Talk()
		second, target := r.Talk()
		lead := r.Agent(2)
		if a := lead.Call("merge_conversations", merging(source, target)); a.Code() != "different_customers" {
			t.Fatal(a)
		}
		records := protocol.MergeContacts{Contact: lead.Row(target).Contact, With: lead.Row(source).Contact}
		Do[any](lead, "merge_contacts", records)
		Do[any](lead, "merge_conversations", merging(source, target))

		text := "secret for @" + id.Format(id.Agent, demo.People[0].ID)
		sent := Do[protocol.SendOK](first, "send", protocol.Send{Conv: source, Text: text})
		r.Pass(time.Second)
		seq := lead.Row(target).Seq
		if sent.Moved != nil || timesInHistory(first, source, target) != 0 || timesInHistory(second, target, "secret") != 0 {
			t.Errorf("one customer learns of the other: %+v", sent)
		}
		if timesInHistory(first, source, "secret") != 1 || timesInHistory(lead, target, "secret") != 1 {
			t.Error("the message is lost")
		}
		if timesInHistory(lead, target, "mentions") != 0 {
			t.Error("the customer mentions an agent")
		}

		if data := lead.Call("export_contact", protocol.ExportContact{Contact: records.Contact}); strings.Count(data.String(), "secret") != 1 {
			t.Errorf("the customer's export: %s", data)
		}
		Do[any](lead, "redact_message", map[string]any{
			"conv": target, "seq": seq, "ranges": []map[string]int{{"start": 0, "end": 6}},
		})
		Do[any](first, "delete_message", protocol.OfMessage{Conv: source, Seq: sent.Seq})
		if timesInHistory(lead, source, "secret") != 0 || timesInHistory(lead, target, "message_deleted") != 1 {
			t.Error("the other copy has not changed")
		}

		agent := r.Agent(0)
		Do[any](agent, "pick", protocol.OfConv{Conv: target})
		Do[any](agent, "send", protocol.Send{Conv: target, Text: "Noted"})
		Do[any](lead, "resolve", protocol.Resolve{Conv: target})
		Do[any](lead, "delete", protocol.OfConv{Conv: target})
		if a := lead.Call("unmerge_conversation", protocol.OfConv{Conv: source}); a.Code() != "target_closed" {
			t.Error(a)
		}
		next := Do[protocol.SendOK](first, "send", protocol.Send{Conv: source, Text: "Anybody?"}).Moved.Conv
		if lead.Row(next).Previous != source || timesInHistory(first, next, "Anybody?") != 1 {
			t.Errorf("the follow-up: %+v", lead.Row(next))
		}
	})
}

func TestHitsAndLinksShowAMerge(t *testing.T) {
	RunDemo(t, func(t *testing.T, r *Centre) {
		customer, lead := r.Customer(), r.Agent(2)
		source, target := leaveTicket(customer), leaveTicket(customer)
		form := protocol.Ticket{Conv: source, Subject: "Carrier", Text: "Call them"}
		linked := Do[protocol.StartOK](lead, "ticket", form).Conv
		expect := func(into string) {
			t.Helper()
			r.Pass(5 * time.Second)
			hits := Do[protocol.SearchOK](lead, "search", protocol.Search{Query: "Boots"}).Hits
			i := slices.IndexFunc(hits, func(h protocol.Hit) bool { return h.Conv == source })
			links := lead.Row(linked).Linked
			if i < 0 || hits[i].MergedInto != into || links[0].MergedInto != into {
				t.Errorf("want %q in the hits %+v and the links %+v", into, hits, links)
			}
		}
		Do[any](lead, "merge_conversations", merging(source, target))
		expect(target)
		Do[any](lead, "unmerge_conversation", protocol.OfConv{Conv: source})
		expect("")
	})
}
