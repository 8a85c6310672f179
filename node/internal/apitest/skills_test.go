package apitest_test

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/protocol"
)

func (h *testCentre) giveSkills(person int, skills ...protocol.Skill) {
	h.t.Helper()
	admin := h.agent(3)
	for _, a := range done[protocol.ConfigOK](admin, "config", protocol.Empty{}).Agents {
		if a.Name == demo.People[person].Name {
			a.Skills = &skills
			done[protocol.VersionOK](admin, "put_agent", protocol.PutAgent{AgentConfig: a})
		}
	}
	h.pass(time.Second)
}

// lacks returns what Sales lacks in the last push of the queues.
func (l *wsClient) lacks() (lacks []protocol.Lack) {
	for _, f := range l.frames() {
		var p protocol.QueuesPush
		if f.Ev == "queues" && json.Unmarshal(f.Body, &p) == nil {
			if i := slices.IndexFunc(p.Queues, func(q protocol.QueueRow) bool { return q.Name == "Sales" }); i >= 0 {
				lacks = p.Queues[i].Lacks
			}
		}
	}
	return lacks
}

func passedOver(all []protocol.Passed) (text string) {
	for _, p := range all {
		text += fmt.Sprintf("%s %s;", strings.Fields(p.Agent.Name)[0], p.Reason)
	}
	return text
}

// A topic requires German 3 for a minute. Marta has it and is away, and Jonas has level 2 (F58).
func TestSkillsDecideWhoIsOffered(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		admin, boss, jonas := h.agent(3), h.agent(2), h.agent(1)
		inboxes := done[protocol.ConfigOK](admin, "config", protocol.Empty{}).Inboxes
		inbox := inboxes[slices.IndexFunc(inboxes, func(i protocol.InboxConfig) bool { return i.ID == id.Format(id.Inbox, demo.OpenInbox) })]
		inbox.Topics = &[]protocol.Topic{{Name: "Deutsch", Queue: inbox.Queue, Skills: []protocol.Requirement{{Name: "German", Level: 3, ForMS: 60_000}}}}
		if f := admin.call("put_inbox", protocol.PutInbox{InboxConfig: inbox}); codeOf(f) != "unknown_skill" || !strings.Contains(fmt.Sprint(f.Error), "German") {
			t.Errorf("a skill that nobody has: %+v", f)
		}
		h.giveSkills(0, protocol.Skill{Name: "german", Level: 4})
		h.giveSkills(1, protocol.Skill{Name: "German", Level: 2})
		done[protocol.VersionOK](admin, "put_inbox", protocol.PutInbox{InboxConfig: inbox})
		done[protocol.Empty](jonas, "presence", protocol.SetPresence{State: "accepting"})
		done[protocol.Empty](boss, "watch", protocol.Watch{View: "queues"})
		why := func(conv string) protocol.WhyOK {
			return done[protocol.WhyOK](boss, "why", protocol.OfConv{Conv: conv})
		}

		began := time.Now()
		german := done[protocol.StartOK](h.customer(), "start", protocol.Start{Text: "Hallo", Topic: "Deutsch"}).Conv
		_, other := h.talk()
		done[protocol.SeqOK](jonas, "accept", protocol.OfOffer{Conv: other, Offer: jonas.offered(other)})
		h.pass(5 * time.Second)
		skill := []protocol.Requirement{{Name: "German", Level: 3}}
		if got := boss.lacks(); !reflect.DeepEqual(got, []protocol.Lack{{Skills: skill, Waiting: 1}}) {
			t.Errorf("the wall lacks %+v", got)
		}
		if w := why(german); w.Waits != "nobody_accepts" || passedOver(w.Passed) != "Marta not_connected;" || !strings.Contains(w.Text, "German at level 3") {
			t.Errorf("while it waits: %+v", w)
		}

		marta := h.agent(0)
		done[protocol.Empty](marta, "presence", protocol.SetPresence{State: "accepting"})
		done[protocol.Empty](marta, "decline", protocol.Decline{Conv: german, Offer: marta.offered(german)})
		h.pass(5 * time.Second)
		if got := boss.lacks(); got != nil {
			t.Errorf("Marta accepts, and the wall lacks %+v", got)
		}
		h.pass(time.Until(began.Add(59 * time.Second)))
		if row := done[protocol.RowOK](boss, "view", protocol.OfConv{Conv: german}).Row; row.OfferedTo != nil || len(row.Skills) != 1 {
			t.Errorf("before the minute is over: %+v", row)
		}
		h.pass(2 * time.Second)
		w := why(german)
		if len(w.Decisions) != 2 || w.Waits != "" {
			t.Fatalf("after the minute: %+v", w)
		}
		for i, want := range []struct{ agent, outcome, passed string }{{"Marta Kowalczyk", "declined", "Jonas lacks_skill;"}, {"Jonas Berger", "open", "Marta passed_over;"}} {
			d := w.Decisions[i]
			if d.Agent.Name != want.agent || d.Criterion != "only_one" || d.Outcome != want.outcome || d.Members != 4 || !strings.HasPrefix(passedOver(d.Passed), want.passed) {
				t.Errorf("decision %d: %+v", i, d)
			}
		}
	})
}

// Skills that no member of the queue has are saved with a warning.
func TestWarningsAboutSkills(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		admin := h.agent(3)
		h.giveSkills(0, protocol.Skill{Name: "German", Level: 2})
		h.giveSkills(1, protocol.Skill{Name: "Tents", Level: 1})
		empty := done[protocol.VersionOK](admin, "put_queue", map[string]any{"name": "Empty"}).ID
		other := done[protocol.VersionOK](admin, "put_queue", map[string]any{"name": "Other"}).ID
		done[protocol.VersionOK](admin, "put_member", map[string]any{"queue": other, "agent": id.Format(id.Agent, demo.People[1].ID), "rank": 1})
		inboxes := done[protocol.ConfigOK](admin, "config", protocol.Empty{}).Inboxes
		inbox := inboxes[slices.IndexFunc(inboxes, func(i protocol.InboxConfig) bool { return i.ID == id.Format(id.Inbox, demo.OpenInbox) })]
		_, conv := h.talk()
		codes := func(all []protocol.SkillWarning) (text string) {
			for _, w := range all {
				text += w.Code + " " + w.Name + ";"
			}
			return text
		}
		german, tents := protocol.Requirement{Name: "German"}, protocol.Requirement{Name: "Tents"}
		for _, tt := range []struct {
			queue  string
			skills []protocol.Requirement
			want   string
		}{
			{inbox.Queue, []protocol.Requirement{german}, ""},
			{inbox.Queue, []protocol.Requirement{{Name: "German", Level: 3}, tents}, "skill_not_in_queue German;"},
			{inbox.Queue, []protocol.Requirement{german, tents}, "skill_not_in_queue German;skill_not_in_queue Tents;"},
			{other, []protocol.Requirement{german}, "skill_not_in_queue German;"},
			{empty, []protocol.Requirement{german}, "no_members Empty;"},
		} {
			inbox.Topics = &[]protocol.Topic{{Name: "One", Queue: tt.queue, Skills: tt.skills}, {Name: "Two", Queue: tt.queue, Skills: tt.skills}}
			if ok := done[protocol.PutInboxOK](admin, "put_inbox", protocol.PutInbox{InboxConfig: inbox}); codes(ok.Warnings) != tt.want || ok.ID != inbox.ID {
				t.Errorf("put_inbox with %v: %+v, want %q", tt.skills, ok, tt.want)
			}
			if tt.queue != inbox.Queue {
				continue
			}
			if ok := done[protocol.SetSkillsOK](admin, "set_skills", protocol.SetSkills{Conv: conv, Skills: tt.skills}); codes(ok.Warnings) != tt.want {
				t.Errorf("set_skills with %v: %+v, want %q", tt.skills, ok, tt.want)
			}
			if w := admin.why(conv); (w.Waits == "lacks_skills") != (tt.want != "") {
				t.Errorf("why with %v: %+v", tt.skills, w)
			}
		}
		for queue, want := range map[string]string{other: "skill_not_in_queue", empty: "no_members"} {
			rule := protocol.Rule{Name: want, On: "started", Actions: []protocol.Action{{Do: "transfer", Value: queue}, {Do: "require_skill", Value: "German"}}}
			if got := done[protocol.PutRuleOK](admin, "put_rule", rule).Warnings; len(got) != 1 || got[0].Code != want {
				t.Errorf("put_rule: %+v, want %s", got, want)
			}
		}
	})
}

// The record of an offer is found far back in the agent's log, and the strategy has chosen the agent.
func TestWhyFindsAnOldDecision(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		h.changeQueue("Sales", func(q *protocol.Queue) { q.Strategy = new("least_loaded") })
		marta, jonas := h.agent(0), h.agent(1)
		fillLog := func() {
			for i := range 200 {
				done[protocol.Empty](jonas, "presence", protocol.SetPresence{State: []string{"not_accepting", "accepting"}[i%2]})
				h.pass(time.Second)
			}
		}
		_, first := h.talk()
		done[protocol.Empty](marta, "pick", protocol.OfConv{Conv: first})
		done[protocol.SeqOK](marta, "send", protocol.Send{Conv: first, Text: "Hello"})
		done[protocol.Empty](marta, "presence", protocol.SetPresence{State: "accepting"})
		fillLog() // Marta has been idle longer
		_, conv := h.talk()
		done[protocol.SeqOK](jonas, "accept", protocol.OfOffer{Conv: conv, Offer: jonas.offered(conv)})
		done[protocol.Empty](marta, "presence", protocol.SetPresence{State: "not_accepting"})
		fillLog()
		w := done[protocol.WhyOK](h.agent(2), "why", protocol.OfConv{Conv: conv})
		want := "It was offered to Jonas Berger, who had the fewest conversations (2 members could take it). The offer was accepted. Jonas Berger has it."
		if w.Text != want {
			t.Errorf("%+v", w)
		}
	})
}
