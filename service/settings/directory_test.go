package settings_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

// hire adds agents with the names "Temp 000" and so on. Those with an even number serve the queue.
func hire(h *Centre, n int, queue string) (ids []string) {
	admin := h.Agent(3)
	for i := range n {
		a := protocol.AgentConfig{Name: fmt.Sprintf("Temp %03d", i), Login: fmt.Sprint("temp", i), Role: "agent"}
		if i%2 == 0 {
			a.Queues = []protocol.Member{{Queue: queue}}
		}
		ids = append(ids, Do[protocol.VersionOK](admin, "put_agent", protocol.PutAgent{AgentConfig: a}).ID)
		h.Pass(20 * time.Millisecond)
	}
	return ids
}

func namesOf(agents []protocol.Colleague) (names []string) {
	for _, a := range agents {
		names = append(names, a.Name)
	}
	return names
}

func TestAgentsAreFoundPageByPage(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin, marta := h.Agent(3), h.Agent(0)
		queue := Do[protocol.ConfigOK](admin, "config", protocol.Empty{}).Queues[0].ID
		ids := hire(h, 7, queue)
		Do[protocol.VersionOK](admin, "put_agent",
			protocol.PutAgent{ID: ids[6], Name: "Temp Żółć", Login: "temp6", Role: "agent", Deactivated: true})
		for want, q := range map[string]protocol.Agents{
			"[Temp 000 Temp 001] true":           {Text: " TEM", Limit: 2},
			"[Temp 004 Temp 005] false":          {Text: "temp", Limit: 2, After: ids[3]},
			"[Temp 000 Temp 002 Temp 004] false": {Text: "00", Queues: []string{queue}},
			"[Temp 001] false":                   {IDs: []string{ids[1], ids[6]}},
			"[Temp Żółć] false":                  {Text: "zolc", Deactivated: true},
			"[Temp 003 Temp 005] false":          {MentionedIn: "Temp 001, a@b.example and @Temp 005 (@Temp 003)"},
			"[Marta Kowalczyk] false":            {MentionedIn: "@marta, please look. @Mart and @Marta-Lena do not exist"},
			"[Temp 000 Temp 001] false":          {MentionedIn: "@Temp, please look"},
			"[] false":                           {Text: "emp"},
		} {
			if ok := Do[protocol.AgentsOK](marta, "agents", q); fmt.Sprint(namesOf(ok.Agents), ok.More) != want {
				t.Errorf("%+v finds %v, more %v; want %s", q, namesOf(ok.Agents), ok.More, want)
			}
		}
		for field, q := range map[string]protocol.Agents{
			"after": {After: queue}, "queues": {Queues: ids[:1]}, "ids": {IDs: slices.Repeat(ids[:1], 501)}, "limit": {Limit: 201},
		} {
			if e := marta.Call("agents", q).Error; e == nil || e.Details["field"] != field {
				t.Errorf("a wrong %s: %v", field, e)
			}
		}
	})
}

func TestAPageOfAgentsIsFiltered(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		queue := Do[protocol.ConfigOK](admin, "config", protocol.Empty{}).Queues[0].ID
		ids := hire(h, 4, queue)
		role := Do[protocol.VersionOK](admin, "put_role",
			protocol.PutRole{Name: "Trainee", Base: "agent", Scope: "own"}).ID
		var team protocol.PutTeam
		h.NoError(json.Unmarshal(fmt.Appendf(nil, `{"name":"North","members":[%q,%q]}`, ids[0], ids[1]), &team))
		north := Do[protocol.VersionOK](admin, "put_team", team).ID
		for i, a := range map[int]protocol.AgentConfig{
			1: {Role: "agent", CustomRole: &role, Skills: &[]protocol.Skill{{Name: "Welsh", Level: 1}}},
			3: {Role: "supervisor", Deactivated: true, Skills: &[]protocol.Skill{{Name: "welsh", Level: 5}}},
		} {
			a.ID, a.Name, a.Login = ids[i], fmt.Sprintf("Temp %03d", i), fmt.Sprint("temp", i)
			Do[protocol.VersionOK](admin, "put_agent", protocol.PutAgent{AgentConfig: a})
		}
		read := func(q protocol.AgentPageQuery) Answer {
			q.Text, q.Deactivated = "temp", true
			return admin.Call("config", protocol.ReadConfig{Only: &protocol.OnlyAgents{Page: &q}})
		}
		for want, q := range map[string]protocol.AgentPageQuery{
			"[0 2]": {Role: "agent"}, "[1]": {Role: role}, "[3]": {Role: "supervisor"}, "[0 1]": {Team: north}, "[1 3]": {Skill: "WELSH"},
			"[0]": {Team: north, Queue: queue}, "[]": {Skill: "Wel"},
		} {
			ok, found := Must[protocol.ConfigOK](t, read(q)), []int{}
			for _, a := range ok.AgentPage.IDs {
				found = append(found, slices.Index(ids, a))
			}
			if fmt.Sprint(found) != want || ok.AgentPage.Total != len(found) || ok.SkillCounts["Welsh"] != 1 {
				t.Errorf("%+v finds %v of %d, want %s; skills %v", q, found, ok.AgentPage.Total, want, ok.SkillCounts)
			}
		}
		for field, q := range map[string]protocol.AgentPageQuery{"role": {Role: "boss"}, "queue": {Queue: north}, "team": {Team: queue}} {
			if a := read(q); a.Detail("field") != "only.page."+field {
				t.Errorf("a wrong %s: %s", field, a)
			}
		}
	})
}

func TestConfigReturnsSomeAgentsAndTheChanges(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		first := Do[protocol.ConfigOK](admin, "config", protocol.Empty{})
		queue := Do[protocol.VersionOK](admin, "put_queue",
			protocol.PutQueue{Name: "Seasonal", Pool: first.Pools[0].ID}).ID
		ids := hire(h, 4, queue)
		read := func(b protocol.ReadConfig) (ok protocol.ConfigOK, agents []string) {
			ok = Do[protocol.ConfigOK](admin, "config", b)
			for _, a := range ok.Agents {
				agents = append(agents, a.ID)
			}
			return ok, agents
		}

		changes, agents := read(protocol.ReadConfig{SinceVersion: first.Version})
		if changes.SinceVersion != first.Version || !slices.Equal(agents, ids) || len(changes.Queues) != 1 || len(changes.Inboxes) > 0 || len(changes.Pools) == 0 {
			t.Errorf("the changes: %+v", changes)
		}
		if none, _ := read(protocol.ReadConfig{SinceVersion: changes.Version}); len(none.Agents)+len(none.Queues) > 0 {
			t.Errorf("without a change: %+v", none)
		}
		for _, unknown := range []uint64{1, changes.Version + 1} {
			if whole, _ := read(protocol.ReadConfig{SinceVersion: unknown}); whole.SinceVersion != 0 || len(whole.Agents) != len(first.Agents)+4 {
				t.Errorf("since version %d: %+v", unknown, whole)
			}
		}
		some, agents := read(protocol.ReadConfig{SinceVersion: changes.Version, Only: &protocol.OnlyAgents{Agents: ids[1:2], MembersOf: []string{queue}}})
		if !slices.Equal(agents, ids[:3]) || some.MemberCounts[queue] != 2 {
			t.Errorf("some agents: %v, counts %v", agents, some.MemberCounts)
		}
		for field, only := range map[string]protocol.OnlyAgents{"only.agents": {Agents: slices.Repeat(ids[:1], 501)}, "only.members_of": {MembersOf: ids[:1]}} {
			if e := admin.Call("config", protocol.ReadConfig{Only: &only}).Error; e == nil || e.Details["field"] != field {
				t.Errorf("a wrong %s: %v", field, e)
			}
		}
	})
}

func TestConfigReturnsAPageOfAgents(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin, marta := h.Agent(3), h.Agent(0)
		ids := hire(h, 5, Do[protocol.ConfigOK](admin, "config", protocol.Empty{}).Queues[0].ID)
		former := protocol.AgentConfig{Name: "Témp 005", Login: "former", Role: "agent", Deactivated: true}
		ids = append(ids, Do[protocol.VersionOK](admin, "put_agent", protocol.PutAgent{AgentConfig: former}).ID)
		type query = map[string]any
		body := func(q query) query { return query{"only": query{"page": q}} }
		for _, c := range []struct {
			name                  string
			caller                *Client
			query                 query
			ids                   []string
			number, total, agents int
		}{
			{"the first page", admin, query{"text": "EMP"}, ids[:2], 1, 5, 2},
			{"beyond the end", admin, query{"text": "temp", "number": 9, "deactivated": true}, ids[4:], 3, 6, 2},
			{"the page of an agent", admin, query{"text": "temp", "include": ids[3]}, ids[2:4], 2, 5, 2},
			{"an agent on another page", admin, query{"text": "temp", "include": ids[5], "number": 1}, ids[:2], 1, 6, 3},
			{"among some", admin, query{"among": ids[3:]}, ids[3:5], 1, 2, 2},
			{"among nobody", admin, query{"among": []string{}}, nil, 1, 0, 0},
			{"by login", admin, query{"text": "temp1", "details": true}, ids[1:2], 1, 1, 1},
			{"logins are hidden from agents", marta, query{"text": "temp1", "details": true}, nil, 1, 0, 0},
		} {
			c.query["limit"] = 2
			ok := Do[protocol.ConfigOK](c.caller, "config", body(c.query))
			if p := ok.AgentPage; !slices.Equal(p.IDs, c.ids) || p.Number != c.number || p.Total != c.total || len(ok.Agents) != c.agents {
				t.Errorf("%s: %+v with %d agents", c.name, p, len(ok.Agents))
			}
		}
		for _, q := range []query{{"number": -1}, {"limit": 201}, {"text": strings.Repeat("a", 201)}} {
			if admin.Call("config", body(q)).Error == nil {
				t.Errorf("%v is accepted", q)
			}
		}
	})
}

// Only supervisors and administrators get login names, because they help to guess passwords.
func TestLoginNamesAreForThoseWhoNeedThem(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		for role, told := range map[service.Role]bool{service.Agent: false, service.Supervisor: true, service.Administrator: true} {
			for _, a := range Do[protocol.ConfigOK](r.As(role), "config", protocol.Empty{}).Agents {
				if a.Name == "" || told != (a.Login != "") {
					t.Errorf("%s is told %+v", role, a)
				}
			}
		}
	})
}
