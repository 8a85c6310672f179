package report_test

import (
	"fmt"
	"strings"
	"testing"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/report"
	"parley/engine/stage"
)

func TestReportsOfTeams(t *testing.T) {
	ana, bo, cy, lead, early, late, seen, hidden := stage.ID(1), stage.ID(2), stage.ID(3), stage.ID(4), stage.ID(5), stage.ID(6), stage.ID(7), stage.ID(8)
	config := (&centre.Config{
		Agents: map[id.ID]*centre.Agent{lead: {Role: centre.Role_SUPERVISOR}},
		Teams: map[id.ID]*centre.Team{
			early: {Id: early.Bytes(), Members: [][]byte{ana.Bytes()}, Supervisors: [][]byte{lead.Bytes()}},
			late:  {Id: late.Bytes(), Members: [][]byte{ana.Bytes(), bo.Bytes()}},
		},
	}).Index()
	names := map[string]string{id.Format(id.Team, early): "early", id.Format(id.Team, late): "late", id.Format(id.Agent, ana): "ana", id.Format(id.Agent, bo): "bo", id.Format(id.Agent, cy): "cy"}
	for _, tt := range []struct {
		name string
		by   report.By
		team id.ID
		want string
	}{
		{"only the queue that the viewer sees", report.By_NOTHING, id.ID{}, ":2"},
		{"the viewer's team in every queue", report.By_NOTHING, early, ":2"},
		{"a rating counts once for a team", report.By_TEAM, id.ID{}, ":1 early:2 late:2"},
		{"one team by team", report.By_TEAM, late, "late:2"},
		{"only the viewer's member in the other queue", report.By_AGENT, id.ID{}, "ana:2 bo:1 cy:1"},
		{"one team by agent", report.By_AGENT, early, "ana:2"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			table := report.NewTable(&report.Query{Metric: "satisfaction", By: tt.by, Team: tt.team.Bytes(), Viewer: lead.Bytes(), Bounds: []int64{0, 1}},
				report.Scope{Config: config, Sees: func(queue id.ID) bool { return queue == seen }})
			for _, queue := range []id.ID{seen, hidden} {
				for _, wrote := range [][]id.ID{{ana, bo}, {cy}} {
					table.Add(stage.ID(9), &report.Measurement{Kind: report.Kind_RATED, Queue: queue.Bytes(), Wrote: id.ListBytes(wrote)})
				}
			}
			var rows []string
			for _, r := range table.Rows() {
				rows = append(rows, fmt.Sprint(names[r.Key], ":", r.Of))
			}
			if got := strings.Join(rows, " "); got != tt.want {
				t.Errorf("%s, want %s", got, tt.want)
			}
		})
	}
}
