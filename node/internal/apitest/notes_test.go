package apitest_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// A note mentions an agent of another queue, who is told on the open page and on the phone, may read the conversation, and
// answers with a note. The customer learns nothing of it.
func TestF44AMentionedAgentIsToldAndMayRead(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		p, other := newReader(h, 0), newReader(h, 5)
		p.serves("Support")
		phone := h.subscribe(other.bearer, "other", func(s *protocol.SubscribePush) { s.Messages = true })
		conv := protocol.OfConv{Conv: p.conv}
		if code := codeOf(other.page.call("open", conv)); code != protocol.NotFound {
			t.Fatalf("before: %q", code)
		}
		who := id.Format(id.Agent, id.FromBytes(other.agent.Id))
		seq := done[protocol.SendOK](p.page, "note", protocol.Send{Conv: p.conv, Text: "Is this right, @" + who + "?"}).Seq

		mention := func(unread bool) protocol.Mention {
			t.Helper()
			var me protocol.Me
			other.page.until(func(f frame) bool {
				me = protocol.Me{}
				return f.Ev == "me" && json.Unmarshal(f.Body, &me) == nil && len(me.Mentions) == 1 && me.Mentions[0].Unread == unread
			})
			return me.Mentions[0]
		}
		if m := mention(true); m.Conv != p.conv || m.Seq != seq || m.Number != p.number || m.By.Name != p.agent.Name {
			t.Errorf("told %+v", m)
		}
		h.pass(2 * time.Minute)
		if got := phone.heard(); len(got) != 1 || got[0].Title != p.agent.Name+" mentioned you" || strings.Contains(got[0].Body, "right") {
			t.Errorf("the phone was told %+v", got)
		} else if !strings.HasSuffix(got[0].URL, fmt.Sprintf("?seq=%d", seq)) {
			t.Errorf("%s does not open the note with seq %d", got[0].URL, seq)
		}
		done[protocol.RowOK](other.page, "open", conv)
		events := done[protocol.HistoryOK](other.page, "history", protocol.History{Conv: p.conv}).Events
		var note struct{ Body protocol.MessageBody }
		raw, _ := json.Marshal(events[len(events)-1])
		h.ok(json.Unmarshal(raw, &note))
		if want := []protocol.Named{{ID: who, Name: other.agent.Name}}; !slices.Equal(note.Body.Mentions, want) {
			t.Errorf("the note mentions %+v", note.Body.Mentions)
		}
		done[protocol.Empty](other.page, "read_mention", conv)
		mention(false)
		done[protocol.SendOK](other.page, "note", protocol.Send{Conv: p.conv, Text: "It is"})
	})
}

// A message is deleted for both sides at once: in open pages, in the history, in the row and as a file. Only supervisors still
// get its text.
func TestF45ADeletedMessageIsGoneForBothSides(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		customer, conv := h.talk()
		ana, boss := h.agent(0), h.agent(2)
		done[protocol.Empty](ana, "pick", protocol.OfConv{Conv: conv})
		done[protocol.RowOK](boss, "open", protocol.OfConv{Conv: conv})
		r := &rig{t: t, Rig: h.node}
		bearer := "Bearer " + h.token(0)
		file := must[protocol.FileOK](t, r.upload(bearer, conv, "prices.txt", []byte("marker"))).File
		sent := done[protocol.SendOK](ana, "send", protocol.Send{Conv: conv, Text: "The marker code is 4711", Files: []protocol.File{file}})
		message := customer.until(func(f frame) bool { return f.Ev == "message" && strings.Contains(string(f.Body), "4711") })

		if code := codeOf(customer.call("delete_message", protocol.OfMessage{Conv: conv, Seq: message.Seq})); code != protocol.NotFound {
			t.Errorf("the customer deletes the agent's message: %q", code)
		}
		if code := codeOf(ana.call("delete_message", protocol.OfMessage{Conv: conv, Seq: 1})); code != protocol.Invalid {
			t.Errorf("what is no message: %q", code)
		}
		done[protocol.Empty](ana, "delete_message", protocol.OfMessage{Conv: conv, Seq: sent.Seq})
		for who, of := range map[*wsClient]uint64{customer: message.Seq, ana: sent.Seq, boss: sent.Seq} {
			f := who.until(func(f frame) bool { return f.Ev == "message_deleted" })
			var gone protocol.PublicDeleted
			if h.ok(json.Unmarshal(f.Body, &gone)); gone.Seq != of {
				t.Errorf("deleted %d, want %d", gone.Seq, of)
			}
		}
		for who, reads := range map[*wsClient]bool{customer: false, ana: false, boss: true} {
			page, _ := json.Marshal(done[protocol.HistoryOK](who, "history", protocol.History{Conv: conv}))
			if strings.Contains(string(page), "4711") != reads || strings.Contains(string(page), file.Hash) || !strings.Contains(string(page), `"deleted":true`) {
				t.Errorf("history: %s", page)
			}
		}
		if last := done[protocol.RowOK](ana, "view", protocol.OfConv{Conv: conv}).Row.Last; last.Text != "" || !last.Deleted {
			t.Errorf("last message: %+v", last)
		}
		if a := r.download(bearer, conv, file.Hash); a.code() != protocol.NotFound {
			t.Errorf("its file: %d", a.status)
		}
		file = must[protocol.FileOK](t, r.upload(bearer, conv, "prices.txt", []byte("marker"))).File
		done[protocol.SendOK](ana, "send", protocol.Send{Conv: conv, Text: "The prices", Files: []protocol.File{file}})
		if a := r.download("Bearer "+h.token(2), conv, file.Hash); a.status != 200 {
			t.Errorf("its file, sent again: %s", a.body)
		}
	})
}

// Agents who have a conversation on the screen see each other, until the page is closed. Customers do not see it, and nothing is logged.
func TestF47WhoIsViewing(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		customer, conv := h.talk()
		ana, colleague := h.agent(0), h.agent(1)
		done[protocol.Empty](ana, "pick", protocol.OfConv{Conv: conv})
		done[protocol.RowOK](colleague, "open", protocol.OfConv{Conv: conv})
		c, err := id.Parse(id.Conversation, conv)
		h.ok(err)
		before := h.node.Conversation(c).Seq
		seen := func(on bool) {
			t.Helper()
			f := ana.until(func(f frame) bool {
				var v protocol.ViewingPush
				return f.Ev == "viewing" && json.Unmarshal(f.Body, &v) == nil && v.On == on
			})
			if !strings.Contains(string(f.Body), demo.People[1].Name) {
				t.Errorf("seen: %s", f.Body)
			}
		}
		done[protocol.Empty](colleague, "viewing", protocol.Viewing{Conv: conv, On: true})
		seen(true)
		h.ok(colleague.ws.Close())
		seen(false)
		if after := h.node.Conversation(c).Seq; after != before {
			t.Errorf("%d events", after-before)
		}
		got, _ := customer.received()
		if slices.ContainsFunc(got, func(f frame) bool { return f.Ev == "viewing" }) {
			t.Error("the customer is told")
		}
	})
}
