package centre_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"parley/engine/centre"
	"parley/engine/id"

	"pgregory.net/rapid"
)

// After any changes of agents, each version answers as a scan of its agents does, also when later versions share its index.
func TestIndexFollowsChangesOfAgents(t *testing.T) {
	queues, names := []id.ID{num(11), num(12), num(13)}, []string{"German", "Tents", "de"}
	rapid.Check(t, func(t *rapid.T) {
		versions := []*centre.Config{(&centre.Config{Agents: map[id.ID]*centre.Agent{}}).Index()}
		for range rapid.IntRange(1, 12).Draw(t, "changes") {
			a := &centre.Agent{Deactivated: rapid.IntRange(0, 4).Draw(t, "deactivated") == 4,
				Role: rapid.SampledFrom([]centre.Role{centre.Role_AGENT, centre.Role_SUPERVISOR}).Draw(t, "role")}
			for i := range queues {
				if rapid.Bool().Draw(t, "member") {
					a.Queues = append(a.Queues, &centre.Member{Queue: queues[i].Bytes()})
				}
				if level := rapid.Int32Range(0, centre.MaxLevel).Draw(t, "level"); level > 0 {
					a.Skills = append(a.Skills, &centre.Skill{Name: names[i], Level: level})
				}
			}
			last := versions[len(versions)-1]
			next := &centre.Config{Agents: maps.Clone(last.Agents)}
			n := rapid.ByteRange(1, 4).Draw(t, "agent")
			next.Agents[num(n)], a.Login = a, fmt.Sprint(n, rapid.Bool().Draw(t, "login"))
			versions = append(versions, next.IndexAfter(last))
			for _, old := range versions {
				changed := centre.Diff(old, next).Agents
				for i, a := range next.Agents {
					if slices.Contains(changed, i) == (old.Agents[i] == a) {
						t.Fatalf("agent %v, changed %v", i, changed)
					}
					if found := old.ByLogin(a.Login); (found != nil) != (old.Agents[i].GetLogin() == a.Login) || found != nil && found != old.Agents[i] {
						t.Fatalf("login %q finds %v", a.Login, found)
					}
				}
			}
		}
		var required []*centre.Requirement
		for _, name := range names {
			required = append(required, &centre.Requirement{Name: name, Level: rapid.Int32Range(0, centre.MaxLevel).Draw(t, "required")})
		}
		for _, c := range versions {
			for _, q := range queues {
				checkQueue(t, c, q, required)
			}
		}
	})
}

func checkQueue(t *rapid.T, c *centre.Config, queue id.ID, required []*centre.Requirement) {
	var members, supervisors []id.ID
	var most []*centre.Requirement
	unmet := slices.Clone(required)
	for n := range byte(5) {
		if _, ok := c.Serves(num(n), queue); !ok {
			continue
		}
		if members = append(members, num(n)); c.Agent(num(n)).Leads() {
			supervisors = append(supervisors, num(n))
		}
		levels := centre.LevelsOf(c.Agent(num(n)).Skills)
		if got := c.SkillsOf(num(n)); !maps.Equal(got, levels) {
			t.Fatalf("agent %d has %v, want %v", n, got, levels)
		}
		if met := slices.DeleteFunc(slices.Clone(required), func(r *centre.Requirement) bool { return !levels.Meets(r) }); len(met) > len(most) {
			most = met
		}
		unmet = slices.DeleteFunc(unmet, levels.Meets)
	}
	if len(unmet) == 0 && len(most) < len(required) {
		unmet = required
	}
	if !slices.Equal(c.Members(queue), members) || c.Served(queue) != (members != nil) || !slices.Equal(c.SupervisorsIn(queue), supervisors) {
		t.Fatalf("members %v and supervisors %v, want %v and %v", c.Members(queue), c.SupervisorsIn(queue), members, supervisors)
	}
	if !slices.Equal(c.MostMet(queue, required), most) || !slices.Equal(c.Unmet(queue, required), unmet) {
		t.Fatalf("met %v and unmet %v, want %v and %v", c.MostMet(queue, required), c.Unmet(queue, required), most, unmet)
	}
}

func TestLastAgentFirstTurnsOff(t *testing.T) {
	on := (&centre.Config{Queues: map[id.ID]*centre.Queue{num(11): {LastAgentMs: 1000}}}).Index()
	off := *on
	off.Queues = map[id.ID]*centre.Queue{num(11): {}}
	if !on.AsksLastAgent() || off.IndexAfter(on).AsksLastAgent() {
		t.Error("it does not follow the queue's setting")
	}
}
