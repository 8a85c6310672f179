package hub

import (
	"cmp"
	"iter"
	"maps"
	"math"
	"reflect"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/order"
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
	members map[id.ID]*wallAgent
	agents  *order.List[*wallAgent] // in the order of the pages
	alerts  *order.List[*wallAgent]
	sums    protocol.WallSummary
	version uint64 // grows with each change

	team  *protocol.WallTeam
	basis []id.ID // the team and the queues whose members it has; none: the centre
	used  bool    // since the last call of dropUnused
}

// wallScopes keeps the scopes that are watched up to date.
type wallScopes map[string]*wallScope

// put replaces the row of an agent; nil removes it.
func (all wallScopes) put(agent id.ID, row *protocol.AgentRow) {
	for _, s := range all {
		if len(s.basis) == 0 || s.members[agent] != nil {
			s.put(agent, row)
		}
	}
}

// configure drops the scopes whose members may have changed.
func (all wallScopes) configure(old, now *centre.Config, diff centre.Changes) {
	changed := map[id.ID]bool{}
	for _, t := range diff.Teams {
		changed[t] = true
	}
	for _, a := range diff.Agents {
		for _, t := range now.TeamsOf(a) {
			changed[id.FromBytes(t.Id)] = true
		}
		for _, m := range slices.Concat(old.Agent(a).GetQueues(), now.Agent(a).GetQueues()) {
			changed[id.FromBytes(m.Queue)] = true
		}
	}
	maps.DeleteFunc(all, func(_ string, s *wallScope) bool {
		return slices.ContainsFunc(s.basis, func(i id.ID) bool { return changed[i] })
	})
}

func (all wallScopes) dropUnused() {
	for key, s := range all {
		if !s.used {
			delete(all, key)
		}
		s.used = false
	}
}

// of returns the scope of a query whose ids are valid.
func (all wallScopes) of(q *protocol.WallQuery, c *centre.Config, rows map[id.ID]protocol.AgentRow) *wallScope {
	key := q.Team + strings.Join(q.Queues, "")
	if s := all[key]; s != nil {
		s.used = true
		return s
	}
	var team *protocol.WallTeam
	var members, basis []id.ID
	if q.Team != "" {
		t, _ := id.Parse(id.Team, q.Team)
		team, members = wallTeam(t, c)
		basis = append(basis, t)
	}
	for _, s := range slices.Compact(slices.Sorted(slices.Values(q.Queues))) {
		queue, _ := id.Parse(id.Queue, s)
		members, basis = append(members, c.Members(queue)...), append(basis, queue)
	}
	inScope := rows
	if key != "" {
		inScope = map[id.ID]protocol.AgentRow{}
		for _, a := range members {
			inScope[a] = rows[a]
		}
	}
	s := newWallScope(inScope, team)
	all[key], s.basis, s.used = s, basis, true
	return s
}

func wallTeam(teamID id.ID, c *centre.Config) (_ *protocol.WallTeam, members []id.ID) {
	t, queues := c.Teams[teamID], map[string]bool{}
	team := &protocol.WallTeam{ID: id.Format(id.Team, teamID), Name: t.GetName(), Archived: !t.Active()}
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
	s := &wallScope{team: team, members: map[id.ID]*wallAgent{}, sums: protocol.WallSummary{Counts: map[string]int{}}}
	s.agents = order.New(func(x, y *wallAgent) int {
		if c := cmp.Or(x.rank-y.rank, cmp.Compare(y.occupancy, x.occupancy)); c != 0 {
			return c
		}
		return compareNames(x, y)
	})
	s.alerts = order.New(func(x, y *wallAgent) int {
		return cmp.Or(cmp.Compare(x.alertSince(), y.alertSince()), compareNames(x, y))
	})
	for agent, row := range rows {
		s.put(agent, &row)
	}
	return s
}

func (s *wallScope) put(agent id.ID, row *protocol.AgentRow) {
	s.version++
	if old := s.members[agent]; old != nil {
		delete(s.members, agent)
		s.count(old, -1)
		s.agents.Delete(old)
		s.alerts.Delete(old)
	}
	if row == nil {
		return
	}
	a := newWallAgent(*row)
	s.members[agent] = a
	s.count(a, 1)
	s.agents.Insert(a)
	if a.missedOffers() || a.Unreported || !a.Connected && a.inHand() > 0 {
		s.alerts.Insert(a)
	}
}

// count adds an agent to the sums, or with the sign -1 subtracts the agent.
func (s *wallScope) count(a *wallAgent, sign int) {
	if s.sums.Counts[a.effective] += sign; s.sums.Counts[a.effective] == 0 {
		delete(s.sums.Counts, a.effective)
	}
	s.sums.InHand += sign * a.inHand()
	if a.effective == "accepting" {
		s.sums.Slots += sign * a.Limit
		s.sums.Free += sign * max(0, a.Limit-a.Workload)
	}
}

func (s *wallScope) summary(q *protocol.WallQuery) *protocol.WallSummary {
	w := s.sums
	w.Query, w.Counts, w.Matches = *q, maps.Clone(w.Counts), s.agents.Len()
	matches := s.agents.All()
	if q.Presence != "" || q.Text != "" {
		word := " " + spelling.Search(q.Text)
		found := slices.DeleteFunc(slices.Collect(matches), func(a *wallAgent) bool {
			return q.Presence != "" && a.effective != q.Presence || !strings.Contains(a.words, word)
		})
		matches, w.Matches = slices.Values(found), len(found)
	}
	w.Page = new(pageIDs(matches, q.Offset, wallPage))
	w.Alerts, w.MoreAlerts = new(pageIDs(s.alerts.All(), 0, wallAlerts)), max(0, s.alerts.Len()-wallAlerts)
	if q.Export {
		w.Export = pageIDs(s.agents.All(), 0, s.agents.Len())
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

func pageIDs(agents iter.Seq[*wallAgent], offset, limit int) []string {
	ids := []string{}
	for a := range agents {
		if len(ids) == limit {
			break
		}
		if offset--; offset < 0 {
			ids = append(ids, a.ID)
		}
	}
	return ids
}
