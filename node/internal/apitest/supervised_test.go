package apitest_test

import (
	"encoding/json"
	"strings"
	"testing"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// A supervisor puts an agent on a break and signs the agent out. The agent's page is told who did it and why, also when its session ends.
func TestASupervisorSetsTheStateOfAnAgent(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		ana, bo, ines := h.agent(0), h.agent(1), h.agent(2)
		who := id.Format(id.Agent, demo.People[0].ID)
		set := protocol.SetPresence{State: "break", Reason: "Lunch", Agent: who, Say: "You have not eaten yet"}
		if code := codeOf(bo.call("presence", set)); code != protocol.Forbidden {
			t.Errorf("another agent sets it: %q", code)
		}
		done[protocol.Empty](ines, "presence", set)
		var me protocol.Me
		ana.until(func(f frame) bool {
			me = protocol.Me{}
			return f.Ev == "me" && json.Unmarshal(f.Body, &me) == nil && me.By != nil
		})
		if me.Presence != "break" || me.Reason != "Lunch" || me.By.Name != "Ines Vogt" || me.Say != set.Say {
			t.Errorf("the agent is told %+v by %+v", me, me.By)
		}
		out := protocol.SignOut{Agent: who, Say: "The shift is over"}
		if code := codeOf(bo.call("sign_out", out)); code != protocol.Forbidden {
			t.Errorf("another agent signs out: %q", code)
		}
		done[protocol.Empty](ines, "sign_out", out)
		var bye protocol.Bye
		h.ok(json.Unmarshal(ana.until(func(f frame) bool { return f.Ev == "bye" }).Body, &bye))
		if bye.Why != "signed_out" || bye.By == nil || bye.By.Name != "Ines Vogt" || bye.Say != out.Say {
			t.Errorf("the session ends with %+v by %+v", bye, bye.By)
		}
		if code := codeOf(ines.call("presence", set)); code == "" {
			t.Error("an agent who is signed out is set to a break")
		}
	})
}

// A supervisor's note to the agent of a conversation reaches that agent and supervisors, on open pages and in the history. Another agent of
// the conversation and the customer get no word of it.
func TestF72ANoteToTheAgentOnly(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		customer, conv := h.talk()
		ana, bo, ines, admin := h.agent(0), h.agent(1), h.agent(2), h.agent(3)
		done[protocol.Empty](ana, "pick", protocol.OfConv{Conv: conv})
		for _, c := range []*wsClient{bo, ines, admin} {
			done[protocol.RowOK](c, "open", protocol.OfConv{Conv: conv})
		}
		of := func(n int) string { return id.Format(id.Agent, demo.People[n].ID) }
		whisper := protocol.Send{Conv: conv, Text: "Offer the marker discount", To: of(0)}
		for name, refused := range map[string]struct {
			by   *wsClient
			cmd  string
			note protocol.Send
			code string
		}{
			"an agent":                         {bo, "note", whisper, protocol.Forbidden},
			"a message to the customer":        {ines, "send", whisper, protocol.Invalid},
			"to an agent who does not have it": {ines, "note", protocol.Send{Conv: conv, Text: "Hello", To: of(1)}, "not_invited"},
		} {
			if code := codeOf(refused.by.call(refused.cmd, refused.note)); code != refused.code {
				t.Errorf("%s: %q, want %q", name, code, refused.code)
			}
		}
		seq := done[protocol.SendOK](ines, "note", whisper).Seq
		for who, reads := range map[*wsClient]bool{ana: true, ines: true, admin: true, bo: false} {
			f := who.until(func(f frame) bool { return f.Conv == conv && f.Seq == seq })
			page, _ := json.Marshal(done[protocol.HistoryOK](who, "history", protocol.History{Conv: conv}))
			if strings.Contains(string(f.Body), "marker") != reads || strings.Contains(string(page), "marker") != reads || !reads && (f.Ev != "other" || f.By != nil) {
				t.Errorf("reads %t: %s %s, history %s", reads, f.Ev, f.Body, page)
			}
		}
		done[protocol.SendOK](ana, "send", protocol.Send{Conv: conv, Text: "There is a discount"})
		customer.until(func(f frame) bool { return strings.Contains(string(f.Body), "There is") })
		for _, f := range customer.frames() {
			if strings.Contains(string(f.Body), "marker") {
				t.Errorf("the customer gets %s", f.Body)
			}
		}
	})
}
