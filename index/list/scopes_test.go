//go:build unix

package list

import (
	"maps"
	"testing"

	"pgregory.net/rapid"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/listing"
)

func TestCachedScopesFollowTheConfiguration(t *testing.T) {
	const agents = 6 // each is the only member of a queue
	x := busyCentre(t, agents)
	first := x.opts.Config()
	totals := func() (all [agents]uint64) {
		for n := range all {
			all[n] = run(t, x, &listing.Query{Viewer: nth(2, n).Bytes()}).total()
		}
		return all
	}
	rapid.Check(t, func(t *rapid.T) {
		config := first
		x.opts.Config = func() *centre.Config { return config }
		agent := func() id.ID { return nth(2, rapid.IntRange(0, agents-1).Draw(t, "agent")) }
		queue := func() id.ID { return nth(1, rapid.IntRange(0, agents-1).Draw(t, "queue")) }
		for range 20 {
			next := &centre.Config{Agents: maps.Clone(config.Agents), Queues: maps.Clone(config.Queues), Teams: maps.Clone(config.Teams)}
			switch rapid.IntRange(0, 3).Draw(t, "change") {
			case 2:
				next.Queues[queue()] = &centre.Queue{Fallback: queue().Bytes()}
			case 3:
				next.Teams[id.ID{0: 7}] = &centre.Team{Supervisors: [][]byte{agent().Bytes()}, Members: [][]byte{agent().Bytes()}}
			default:
				role := rapid.SampledFrom([]centre.Role{centre.Role_AGENT, centre.Role_SUPERVISOR}).Draw(t, "role")
				next.Agents[agent()] = &centre.Agent{Role: role, Access: "own_queues", Queues: []*centre.Member{{Queue: queue().Bytes()}}}
			}
			config = next.Index()
			cached := totals()
			x.scopes.mu.config = nil
			if want := totals(); cached != want {
				t.Fatalf("the viewers see %v conversations, and %v without the cache", cached, want)
			}
		}
	})
}
