package hub

import (
	"cmp"
	"maps"
	"math"
	"reflect"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/spelling"
	"parley/gateway/protocol"
)

// The numbers of agents that a wall gets for its page and for its alerts.
const (
	wallPage   = 60
	wallAlerts = 60
)

var presenceOrder = []string{"accepting", "call", "break", "not_accepting", "offline"}

// wallPace limits how often the summaries of all walls are computed.
type wallPace struct {
	config  *centre.Config
	changed bool // since they were computed last
	rest    int  // ticks until they may be computed again
}

// due is called with each tick. A change after a quiet time is due at once.
func (p *wallPace) due(c *centre.Config, changed bool) bool {
	*p = wallPace{c, p.changed || changed || c != p.config, max(0, p.rest-1)}
	if !p.changed || p.rest > 0 {
		return false
	}
	p.changed, p.rest = false, int(wallsEvery/agentsEvery)
	return true
}

// wallAgent is an agent with the keys by which a wall sorts and searches.
type wallAgent struct {
	protocol.AgentRow
	effective string // the presence; offline without a connection
	words     string // the name as it is searched, after a space
	rank      int
	occupancy float64
}

func newWallAgent(row protocol.AgentRow) *wallAgent {
	a := &wallAgent{AgentRow: row, effective: row.Presence, words: " " + spelling.Search(row.Name)}
	if !a.Connected {
		a.effective = "offline"
	}
	a.rank = slices.Index(presenceOrder, a.Presence)
	if a.missedOffers() || a.effective != a.Presence {
		a.rank -= len(presenceOrder)
	}
	if a.Limit > 0 {
		a.occupancy = float64(a.Workload) / float64(a.Limit)
	}
	return a
}

func (a *wallAgent) missedOffers() bool { return a.Presence == "break" && a.Reason == "missed_offers" }

func (a *wallAgent) inHand() int { return max(0, a.Workload-a.Offered) }

// alertSince orders the alerts. Lost connections come last, because their time is not known.
func (a *wallAgent) alertSince() int64 {
	if a.missedOffers() || a.Unreported {
		return a.Since
	}
	return math.MaxInt64
}

// wallScope is what the walls of the centre, of one team or of the same queues share.
type wallScope struct {
	agents []*wallAgent // in the order of the pages
	sums   protocol.WallSummary
	team   *protocol.WallTeam
}

// wallScopes keeps the scopes that were computed in one tick.
type wallScopes map[string]*wallScope

// of returns the scope of a query whose ids are valid.
func (all wallScopes) of(q *protocol.WallQuery, c *centre.Config, rows map[id.ID]protocol.AgentRow) *wallScope {
	key := q.Team + strings.Join(q.Queues, "")
	if all[key] != nil {
		return all[key]
	}
	var team *protocol.WallTeam
	var members []id.ID
	if q.Team != "" {
		team, members = wallTeam(q.Team, c)
	}
	for _, s := range slices.Compact(slices.Sorted(slices.Values(q.Queues))) {
		queue, _ := id.Parse(id.Queue, s)
		members = append(members, c.Members(queue)...)
	}
	inScope := rows
	if key != "" {
		inScope = map[id.ID]protocol.AgentRow{}
		for _, a := range members {
			inScope[a] = rows[a]
		}
	}
	all[key] = newWallScope(inScope, team)
	return all[key]
}

func wallTeam(teamID string, c *centre.Config) (_ *protocol.WallTeam, members []id.ID) {
	parsed, _ := id.Parse(id.Team, teamID)
	t, queues := c.Teams[parsed], map[string]bool{}
	team := &protocol.WallTeam{ID: teamID, Name: t.GetName(), Archived: !t.Active()}
	for _, member := range id.ListFromBytes(t.GetMembers()) {
		a := c.Agent(member)
		if team.Archived || a == nil {
			continue
		}
		team.Members = append(team.Members, id.Format(id.Agent, member))
		if a.Deactivated {
			continue
		}
		members = append(members, member)
		for _, m := range a.Queues {
			queues[id.Format(id.Queue, id.FromBytes(m.Queue))] = true
		}
	}
	team.Queues = slices.Sorted(maps.Keys(queues))
	return team, members
}

func newWallScope(rows map[id.ID]protocol.AgentRow, team *protocol.WallTeam) *wallScope {
	s := &wallScope{team: team, sums: protocol.WallSummary{Counts: map[string]int{}}}
	var alerts []*wallAgent
	for _, row := range rows {
		a := newWallAgent(row)
		s.agents = append(s.agents, a)
		s.sums.Counts[a.effective]++
		s.sums.InHand += a.inHand()
		if a.effective == "accepting" {
			s.sums.Slots += a.Limit
			s.sums.Free += max(0, a.Limit-a.Workload)
		}
		if a.missedOffers() || a.Unreported || !a.Connected && a.inHand() > 0 {
			alerts = append(alerts, a)
		}
	}
	slices.SortFunc(s.agents, func(x, y *wallAgent) int {
		return cmp.Or(x.rank-y.rank, cmp.Compare(y.occupancy, x.occupancy), compareNames(x, y))
	})
	slices.SortFunc(alerts, func(x, y *wallAgent) int {
		return cmp.Or(cmp.Compare(x.alertSince(), y.alertSince()), compareNames(x, y))
	})
	s.sums.Alerts, s.sums.MoreAlerts = new(firstIDs(alerts, wallAlerts)), max(0, len(alerts)-wallAlerts)
	return s
}

func (s *wallScope) summary(q *protocol.WallQuery) *protocol.WallSummary {
	matches, word := s.agents, " "+spelling.Search(q.Text)
	if q.Presence != "" || q.Text != "" {
		matches = slices.DeleteFunc(slices.Clone(matches), func(a *wallAgent) bool {
			return q.Presence != "" && a.effective != q.Presence || !strings.Contains(a.words, word)
		})
	}
	w := s.sums
	w.Query, w.Matches, w.Page = *q, len(matches), new(firstIDs(matches[min(q.Offset, len(matches)):], wallPage))
	if q.Export {
		w.Export = firstIDs(s.agents, len(s.agents))
	}
	return &w
}

// summaryChange returns what a wall that has one summary needs of the next, or nil. The lists are most of its bytes.
func summaryChange(before, next *protocol.WallSummary, watched map[string]bool) *protocol.WallSummary {
	if before == nil || next == nil {
		return next
	}
	if reflect.DeepEqual(before, next) {
		return nil
	}
	change := *next
	page, kept := *next.Page, slices.DeleteFunc(slices.Clone(*before.Page), func(a string) bool { return !watched[a] })
	if slices.Equal(*before.Page, page) {
		change.Page = nil
	} else if n := len(kept); n > 0 && n <= len(page) && slices.Equal(kept, page[:n]) {
		change.Page, change.Appended = new(page[n:]), true
	}
	if slices.Equal(*before.Alerts, *next.Alerts) {
		change.Alerts = nil
	}
	return &change
}

func compareNames(x, y *wallAgent) int {
	return cmp.Or(strings.Compare(x.words, y.words), strings.Compare(x.ID, y.ID))
}

func firstIDs(agents []*wallAgent, limit int) []string {
	ids := make([]string, min(limit, len(agents)))
	for i := range ids {
		ids[i] = agents[i].ID
	}
	return ids
}
