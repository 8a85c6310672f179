package loadgen

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"parley/bench/fixture"
	"parley/bench/people"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// shape is the centre that a run simulates. Its identifiers are those of the copied centre, or made up.
type shape struct {
	queues  []protocol.Queue
	agents  []protocol.AgentConfig
	demands []demand
	day     []float64 // arrivals a second in each half hour of the copied day
	origin  string    // describes that day
}

// demand is a kind of arrival.
type demand struct {
	protocol.Topic         // without a name it is only a queue
	share          float64 // of all arrivals
}

// evenShape returns queues that are alike.
func evenShape(s *Scenario) (sh shape) {
	for i := range s.Queues {
		sh.queues = append(sh.queues, protocol.Queue{ID: strconv.Itoa(i)})
	}
	for i := range s.Agents {
		queue := sh.queues[i%s.Queues].ID
		sh.agents = append(sh.agents, protocol.AgentConfig{Queues: []protocol.Member{{Queue: queue}}})
	}
	for _, q := range sh.queues {
		sh.demands = append(sh.demands, demand{Topic: protocol.Topic{Queue: q.ID}, share: 1 / float64(s.Queues)})
	}
	return sh
}

func valueOf[T any](optional *T) (value T) {
	if optional != nil {
		return *optional
	}
	return value
}

// servers returns the indexes of the agents who can take the arrivals of a demand.
func (sh shape) servers(d demand) (all []int) {
	for i, a := range sh.agents {
		lacks := func(r protocol.Requirement) bool {
			return !slices.ContainsFunc(valueOf(a.Skills), func(s protocol.Skill) bool {
				return strings.EqualFold(s.Name, r.Name) && s.Level >= r.Level
			})
		}
		member := slices.ContainsFunc(a.Queues, func(m protocol.Member) bool { return m.Queue == d.Queue })
		if member && !slices.ContainsFunc(d.Skills, lacks) {
			all = append(all, i)
		}
	}
	return all
}

// sortAgents puts those side by side who serve the same, so that taking every nth keeps the proportions.
func (sh shape) sortAgents() {
	key := func(a protocol.AgentConfig) string { return fmt.Sprint(a.Queues, valueOf(a.Skills), a.ID) }
	slices.SortStableFunc(sh.agents, func(a, b protocol.AgentConfig) int { return cmp.Compare(key(a), key(b)) })
}

// of returns what one generator simulates: its agents, and the arrivals that fall to them. The shares add up to less than 1.
func (sh shape) of(p Part) shape {
	sh.sortAgents()
	own := shape{queues: sh.queues, day: sh.day}
	for i := p.Number - 1; i < len(sh.agents); i += p.Of {
		own.agents = append(own.agents, sh.agents[i])
	}
	for _, d := range sh.demands {
		if servers := len(own.servers(d)); servers > 0 {
			d.share *= float64(servers) / float64(len(sh.servers(d)))
			own.demands = append(own.demands, d)
		}
	}
	return own
}

func (sh shape) share() (sum float64) {
	for _, d := range sh.demands {
		sum += d.share
	}
	return sum
}

// limitOf returns how many chats an agent holds, if the centre allows so many.
func limitOf(a protocol.AgentConfig, centre int) int {
	if own := int(valueOf(a.Limit)); own > 0 {
		return min(own, centre)
	}
	return centre
}

// site is a shape in a fixture.
type site struct {
	shape
	fixture *fixture.Fixture
	numbers map[string]int // of the queues in the fixture
}

func newSite(sh shape, f *fixture.Fixture) site {
	s := site{sh, f, map[string]int{}}
	for _, q := range sh.queues {
		s.numbers[q.ID] = f.QueueIn(q.Pool)
	}
	return s
}

func (s site) queueID(original string) string { return s.fixture.ID(id.Queue, s.numbers[original]) }

// putQueues creates the queues, and then lets them lead to each other.
func (s site) putQueues(ctx context.Context) error {
	for _, linked := range []bool{false, true} {
		for i, q := range s.queues {
			s.fixture.Progress("creating queues", i, 0)
			links := s.links(q)
			if linked && len(links) == 0 {
				continue
			}
			settings := fixture.RoutingOf(q)
			settings["misses"] = 100 // simulated agents do not come back from a break
			if linked {
				maps.Copy(settings, links)
			}
			if err := s.fixture.PutQueue(ctx, s.numbers[q.ID], q.Name, settings); err != nil {
				return fmt.Errorf("create the queue %q: %w", q.Name, err)
			}
		}
	}
	return nil
}

// links returns the settings with which a queue leads to others.
func (s site) links(q protocol.Queue) map[string]any {
	links := map[string]any{}
	if valueOf(q.Fallback) != "" {
		links["fallback"] = s.queueID(*q.Fallback)
	}
	steps := slices.Clone(valueOf(q.Overflow))
	for i := range steps {
		steps[i].Queue = s.queueID(steps[i].Queue)
		links["overflow"] = steps
	}
	return links
}

// enrol creates the agents, and so many supervisors.
func (s site) enrol(ctx context.Context, supervisors int) ([]people.Seat, error) {
	seats := make([]people.Seat, len(s.agents)+supervisors)
	tokens, err := s.fixture.Enrol(ctx, len(seats), func(i int) map[string]any {
		if i >= len(s.agents) {
			seats[i].Supervises = true
			return s.fixture.AgentFields(i, map[string]any{"role": "supervisor", "access": "all_queues"})
		}
		a := s.agents[i]
		limit, members := limitOf(a, s.fixture.Limit), slices.Clone(a.Queues)
		seats[i].Limit = limit
		for n, m := range members {
			members[n].Queue = s.queueID(m.Queue)
			seats[i].Limit = min(seats[i].Limit, cmp.Or(int(s.queue(m.Queue).Limit), limit))
		}
		skills := append([]protocol.Skill{}, valueOf(a.Skills)...)
		return s.fixture.AgentFields(i, map[string]any{"queues": members, "limit": limit, "skills": skills})
	})
	for i := range seats {
		seats[i].Token = tokens[i]
	}
	return seats, err
}

func (s site) queue(original string) *protocol.Queue {
	return &s.queues[slices.IndexFunc(s.queues, func(q protocol.Queue) bool { return q.ID == original })]
}

// putInboxes creates an inbox for each demand, and returns how its customers arrive. The first one has tag in its name,
// and is created last.
func (s site) putInboxes(ctx context.Context, tag string, consoles people.Consoles) ([]people.Arrival, error) {
	all := make([]people.Arrival, len(s.demands))
	for i, d := range slices.Backward(s.demands) {
		q, label, settings := s.queue(d.Queue), "", map[string]any{"rating": true}
		if i == 0 {
			label = tag
		}
		if d.Name != "" {
			topic := protocol.Topic{Name: d.Name, Queue: s.queueID(d.Queue), Priority: d.Priority, Skills: d.Skills}
			settings["topics"] = []protocol.Topic{topic}
		}
		inbox, err := s.fixture.PutInbox(ctx, i, s.numbers[d.Queue], label, settings)
		if err != nil {
			return nil, fmt.Errorf("create an inbox for the queue %q: %w", q.Name, err)
		}
		all[i] = people.Arrival{
			Habits:     people.Habits{Inbox: inbox, Topic: d.Name},
			WrapUp:     time.Duration(valueOf(q.WrapUpMS)) * time.Millisecond,
			HeldBackAt: heldBackAt(q, d),
		}
		for _, agent := range s.servers(d) {
			all[i].Agents = append(all[i].Agents, consoles[agent])
		}
	}
	return all, nil
}

// heldBackAt returns the shortest wait after which the settings let further agents get a conversation, or 0.
func heldBackAt(q *protocol.Queue, d demand) time.Duration {
	waits := []int64{valueOf(q.RankWaitMS)}
	for _, step := range valueOf(q.Overflow) {
		waits = append(waits, step.AfterMS)
	}
	for _, skill := range d.Skills {
		waits = append(waits, skill.ForMS)
	}
	waits = slices.DeleteFunc(waits, func(ms int64) bool { return ms <= 0 })
	if len(waits) == 0 {
		return 0
	}
	return time.Duration(slices.Min(waits)) * time.Millisecond
}
