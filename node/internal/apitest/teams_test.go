package apitest_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/demo"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/protocol"
)

// putTeam stores the team with a number, and returns its id.
func (h *testCentre) putTeam(n byte, supervisor id.ID, members ...id.ID) string {
	team := &centre.Team{Id: id.ID{0: 9, 15: n}.Bytes(), Name: fmt.Sprint("Team ", n), Members: id.ListBytes(members)}
	if !supervisor.IsZero() {
		team.Supervisors = [][]byte{supervisor.Bytes()}
	}
	h.node.Do(event.System, demo.Org, &cfg.Command{Body: &cfg.Command_PutTeam{PutTeam: team}, Given: []string{"members", "supervisors"}})
	h.pass(time.Second)
	return id.Format(id.Team, id.FromBytes(team.Id))
}

// A supervisor who sees only the queue Sales gets rights over one of two agents who work in Support, and loses them again.
func TestASupervisorOfATeam(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		p, marta, jonas := newReader(h, 2), demo.People[0].ID, demo.People[1].ID
		lead := id.FromBytes(p.agent.Id)
		others := newReader(h, 5).conv
		convs := map[id.ID]string{marta: p.conv, jonas: others}
		for i, person := range demo.People[:2] {
			a := proto.CloneOf(h.node.Config().Agent(person.ID))
			a.Queues = []*centre.Member{{Queue: p.queue("Support")}}
			h.node.Put(a)
			h.pass(time.Second)
			page := h.agent(i)
			done[protocol.Empty](page, "pick", protocol.OfConv{Conv: convs[person.ID]})
			done[protocol.SendOK](page, "send", protocol.Send{Conv: convs[person.ID], Text: "Thermos"})
		}
		both := h.putTeam(1, id.ID{}, marta, jonas)
		h.pass(time.Minute) // the indexes follow
		now := time.Now().UnixMilli()
		since, until := now-3_600_000, now+3_600_000

		may := func(agent id.ID) (got []string) {
			who, conv := id.Format(id.Agent, agent), convs[agent]
			for _, c := range []struct {
				cmd   string
				body  any
				shows string
			}{
				{"view", protocol.OfConv{Conv: conv}, conv},
				{"list", protocol.List{Owner: who}, conv},
				{"search", protocol.Search{Query: "thermos"}, conv},
				{"report", protocol.Report{Metric: "first_response", By: "agent", Team: both, Since: since, Until: until}, who},
				{"report", protocol.Report{Metric: "occupancy", By: "agent", Team: both, Since: since, Until: until}, who},
				{"states", protocol.States{Team: both, Since: since, Until: until}, who},
				{"set_priority", protocol.SetPriority{Conv: conv, Priority: "high"}, "{"},
				{"presence", protocol.SetPresence{Agent: who, State: "not_accepting"}, "{"},
			} {
				if _, raw := throughREST(p, c.cmd, c.body); strings.Contains(string(raw), c.shows) {
					got = append(got, c.cmd)
				}
			}
			return got
		}
		if got := may(marta); got != nil {
			t.Errorf("without a team: %v", got)
		}
		own := h.putTeam(2, lead, marta)
		if got := may(marta); len(got) != 8 {
			t.Errorf("for the member only %v", got)
		}
		if got := may(jonas); got != nil {
			t.Errorf("for another agent of the member's queue: %v", got)
		}
		if got := done[protocol.ListOK](p.page, "list", protocol.List{Team: own}); got.Total != 1 || got.Rows[0].Conv != p.conv {
			t.Errorf("the list of the team: %+v", got)
		}
		if got := done[protocol.ListOK](p.page, "list", protocol.List{Team: both}); slices.ContainsFunc(got.Rows, func(r protocol.ListRow) bool { return r.Conv == others }) {
			t.Errorf("the list of another team: %+v", got)
		}
		if got := done[protocol.ShortConfigOK](p.page, "short_config", protocol.ShortConfig{}).Config; len(got.Teams) != 2 || !slices.Equal(got.SupervisedTeams, []string{own}) {
			t.Errorf("teams %v, supervised %v", got.Teams, got.SupervisedTeams)
		}

		done[protocol.RowOK](p.page, "open", protocol.OfConv{Conv: p.conv})
		h.putTeam(2, lead)
		p.page.until(func(f frame) bool { return f.Ev == "hidden" && f.Conv == p.conv })
		if got := may(marta); got != nil {
			t.Errorf("after the agent has left the team: %v", got)
		}
		if got := done[protocol.ListOK](p.page, "list", protocol.List{Team: own}); got.Total != 0 {
			t.Errorf("the list of a team without members: %+v", got)
		}
	})
}

func TestTheMembersOfATeamAreFoundAndWatched(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		marta, jonas := demo.People[0], demo.People[1]
		team, page := h.putTeam(1, id.ID{}, marta.ID), h.agent(2)
		if got := done[protocol.AgentsOK](page, "agents", protocol.Agents{Team: team}).Agents; len(got) != 1 || got[0].Name != marta.Name || !slices.Equal(got[0].Teams, []string{team}) {
			t.Errorf("found %+v", got)
		}
		done[protocol.Empty](page, "watch", protocol.Watch{View: "agents", Wall: &protocol.WallQuery{Team: team}})
		h.pass(5 * time.Second)
		h.putTeam(1, id.ID{}, jonas.ID)
		h.pass(5 * time.Second)
		var got []string
		for _, push := range pushesOf[protocol.AgentsPush](page, "agents") {
			for _, a := range push.Agents {
				got = append(got, fmt.Sprint(a.Name, " ", push.All, " ", len(push.Gone), " ", push.Team.Name))
			}
		}
		if want := []string{marta.Name + " true 0 Team 1", jonas.Name + " false 1 Team 1"}; !slices.Equal(got, want) {
			t.Errorf("pushed %q, want %q", got, want)
		}

		unknown := id.Format(id.Team, id.ID{1: 1})
		for _, c := range []struct {
			cmd  string
			body any
		}{
			{"agents", protocol.Agents{Team: unknown}},
			{"watch", protocol.Watch{View: "agents", Wall: &protocol.WallQuery{Team: unknown}}},
			{"list", protocol.List{Team: "Team 1"}},
			{"states", protocol.States{Team: unknown, Until: 1}},
			{"report", protocol.Report{Metric: "handling", Team: unknown, Until: 1}},
			{"report", protocol.Report{Metric: "volume", Team: team, Until: 1}},
		} {
			if e := page.call(c.cmd, c.body).Error; e == nil || e.Code != protocol.Invalid || e.Details["field"] != "team" {
				t.Errorf("%s %+v: %+v", c.cmd, c.body, e)
			}
		}

		entries := done[protocol.AuditOK](h.agent(3), "audit", protocol.Audit{Kind: "rights", Limit: 1}).Entries
		if got, want := fmt.Sprint(entries[0].Object.Name, entries[0].Changes[0].To), fmt.Sprint("Team 1", []string{id.Format(id.Agent, jonas.ID)}); got != want {
			t.Errorf("the audit log has %s, want %s", got, want)
		}
	})
}
