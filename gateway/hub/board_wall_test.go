package hub

import (
	"fmt"
	"testing"

	"parley/engine/id"
	"parley/gateway/protocol"
)

func TestTheSumsAndTheOrderOfAWall(t *testing.T) {
	rows := map[id.ID]protocol.AgentRow{}
	for i, row := range []protocol.AgentRow{
		{ID: "off", Presence: "offline"},
		{ID: "idle", Presence: "accepting", Connected: true, Workload: 1, Offered: 1},
		{ID: "over", Presence: "accepting", Connected: true, Workload: 6},
		{ID: "cut", Presence: "accepting", Workload: 2},
		{ID: "missed", Presence: "break", Connected: true, Reason: "missed_offers", Since: 2},
		{ID: "unreported", Presence: "not_accepting", Connected: true, Unreported: true, Since: 1},
	} {
		row.Limit = 4
		rows[id.ID{byte(i)}] = row
	}
	s := newWallScope(rows, nil).summary(&protocol.WallQuery{})
	got := fmt.Sprint(s.Counts, s.Slots, s.Free, s.InHand, *s.Page, *s.Alerts)
	want := "map[accepting:2 break:1 not_accepting:1 offline:2] 8 3 8 [cut missed over idle unreported off] [unreported missed cut]"
	if got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func disconnectedAgents(n int) map[id.ID]protocol.AgentRow {
	rows := map[id.ID]protocol.AgentRow{}
	for i := range n {
		rows[id.ID{byte(i), byte(i >> 8)}] = protocol.AgentRow{ID: fmt.Sprint(i), Name: fmt.Sprint("Agent ", i), Presence: "accepting", Workload: 1}
	}
	return rows
}

func TestTheAlertsOfAWallAreBounded(t *testing.T) {
	if s := newWallScope(disconnectedAgents(100), nil).summary(&protocol.WallQuery{}); len(*s.Alerts) != 60 || s.MoreAlerts != 40 {
		t.Errorf("%d alerts and %d more", len(*s.Alerts), s.MoreAlerts)
	}
}

func TestWallsAreComputedOnceASecondAfterChanges(t *testing.T) {
	const changes, want = "xxxxxx........x", "x...x...x.....x"
	var pace wallPace
	for tick := range changes {
		if got := pace.due(nil, changes[tick] == 'x'); got != (want[tick] == 'x') {
			t.Errorf("tick %d: due is %v", tick, got)
		}
	}
}

func BenchmarkWallOf5000Agents(b *testing.B) {
	rows := disconnectedAgents(5000)
	for b.Loop() {
		newWallScope(rows, nil)
	}
}
