package rebalancer

import (
	"context"
	"slices"
	"sync"
	"time"

	"parley/cluster/member"
	"parley/cluster/placement"
	"parley/engine/id"
	"parley/internal/pace"
)

// Rebalancer moves the shards that this node leads. It determines its state again in each step, so nothing is lost when it is
// restarted.
type Rebalancer struct {
	opts    Options
	self    id.ID
	began   time.Time
	ledFrom [id.MaxShards]time.Time // time since which this node has led each shard; zero: it does not lead the shard
	busy    time.Time               // when the members last changed, or a shard led here was not as planned
	plans   [2]cached               // one for shards with all of their replicas, and one for those with fewer
	records records

	finalPlan cached // the plan for the time when all running nodes count

	deciding chan struct{} // has an element while the row of the leaving nodes is read, checked and written

	mu struct {
		sync.Mutex
		seen    observation
		moves   []Move
		pending Pending
	}
	marked int            // cluster version in the marker of this node's data folder
	beyond map[uint16]int // shards led by this node that need a newer version, with that version; 0: unknown

	established established
	beganEmpty  bool // this node had no vote in any shard when it started
}

// cached is a plan, with the nodes for which it was created. A new plan is created only when the nodes change.
type cached struct {
	nodes []placement.Node
	plan  placement.Plan
}

func (c *cached) of(shards uint16, nodes []placement.Node) *placement.Plan {
	if !slices.Equal(c.nodes, nodes) || c.nodes == nil {
		c.nodes, c.plan = nodes, placement.Make(shards, nodes)
	}
	return &c.plan
}

// New returns a rebalancer. It does nothing before Run is called.
func New(opts Options) (*Rebalancer, error) {
	if err := opts.Validate(); err != nil {
		return nil, err
	}
	opts.EnsureDefaults()
	s := &Rebalancer{
		opts: opts, self: opts.Host.NodeID(), began: opts.Now(), busy: opts.Now(),
		records: records{host: opts.Host, members: opts.Members, newest: opts.Newest},

		deciding: make(chan struct{}, 1),
	}
	s.mu.seen.shards = make([]shard, opts.Host.Shards())
	s.beganEmpty = !s.votes()
	return s, nil
}

// Run performs five steps a second until ctx ends, more for shards whose members change, and one while the cluster is as planned.
func (s *Rebalancer) Run(ctx context.Context) {
	t := time.NewTimer(0)
	defer t.Stop()
	_, changed := s.opts.Members.View()
	for {
		var soon <-chan time.Time
		if s.moving() {
			soon = time.After(moveEvery)
		}
		select {
		case <-ctx.Done():
			return
		case <-changed:
			_, changed = s.opts.Members.View()
			if s.resting() {
				t.Reset(0)
			}
			s.busy = s.opts.Now()
		case <-t.C:
			s.step()
			every := lookEvery
			if s.resting() {
				every = restEvery
			}
			t.Reset(pace.Next(s.opts.Now(), every))
		case <-soon:
			g := s.see()
			s.move(&g, 0)
		}
	}
}

// resting reports whether the members have not changed, and the shards led here were as planned, for a while.
func (s *Rebalancer) resting() bool { return s.opts.Now().Sub(s.busy) >= restAfter }

// observation is the input of one step: the members by id, and the shards of which this node has a replica.
type observation struct {
	now     time.Time
	version int // of the cluster; 0: unknown
	members map[id.ID]member.Member
	shards  []shard
}

// shard is the state of a shard as known to the local replica.
type shard struct {
	voters, learners []id.ID
	leader           id.ID
	term             uint64 // 0: this node does not lead the shard
}

func (s *Rebalancer) see() observation {
	view, _ := s.opts.Members.View()
	g := observation{now: s.opts.Now(), version: s.opts.Members.Version(), members: map[id.ID]member.Member{}, shards: make([]shard, s.opts.Host.Shards())}
	for _, m := range view.Members {
		g.members[m.ID] = m
	}
	for n := range g.shards {
		sh := &g.shards[n]
		replicas, err := s.opts.Host.Members(uint16(n))
		if err != nil {
			continue // there is no local replica, or it is still empty
		}
		for _, r := range replicas {
			if r.Learner {
				sh.learners = append(sh.learners, r.Node)
			} else {
				sh.voters = append(sh.voters, r.Node)
			}
		}
		sh.term = s.opts.Host.Term(uint16(n))
		sh.leader, _ = s.opts.Host.Leader(uint16(n))
		if sh.term != 0 {
			sh.leader = s.self
		}
	}
	return g
}

func (g *observation) alive(node id.ID) bool { m, known := g.members[node]; return known && m.Alive }

// replaced reports whether the replicas of a node are lost. Those of a node that leaves count until they have moved.
func (g *observation) replaced(node id.ID) bool {
	return g.members[node].Replaced
}

// places converts the members to members of package placement. It includes nodes that are known only from the shards: they
// existed before this node started, and are considered gone since then.
func (s *Rebalancer) places(g *observation) []placement.Member {
	holds := map[id.ID]bool{}
	for n := range g.shards {
		for _, node := range g.shards[n].voters {
			holds[node] = true
		}
	}
	fit := func(m member.Member) bool { return m.State == member.Serving && !s.lags(m) }
	right := false // whether any node that is able to lead has a correct clock; if none has, the others lead
	for _, m := range g.members {
		right = right || m.Alive && !m.Skewed && fit(m)
	}
	s.established.look(g, s.opts.Limits)
	var all []placement.Member
	for node, m := range g.members {
		all = append(all, placement.Member{
			ID: node, Zone: zoneAt(g.version, m), Alive: m.Alive, Since: m.Since, Holds: holds[node] || s.established.nodes[node],
			Leads: fit(m) && !(right && m.Skewed), Out: m.Replaced || m.State == member.Leaving || m.State == member.Joining,
		})
	}
	for node := range holds {
		if _, known := g.members[node]; !known {
			all = append(all, placement.Member{ID: node, Since: s.began, Holds: true})
		}
	}
	slices.SortFunc(all, func(a, b placement.Member) int { return slices.Compare(a.ID[:], b.ID[:]) })
	return all
}

// step performs one step.
func (s *Rebalancer) step() {
	s.opts.Members.SetUnindexed(s.unindexed())
	g := s.see()
	s.records.look(&g)
	s.lookVersion(&g)
	s.move(&g, s.transfers(&g))
}

// moving reports whether members of shards that this node leads have to change.
func (s *Rebalancer) moving() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.mu.moves) > 0
}

// move sets the intended members of the shards that this node leads, and transfers the leadership of a limited number of shards.
func (s *Rebalancer) move(g *observation, transfers int) {
	places := s.places(g)
	settled, hurry := placement.Count(places, g.now, s.opts.Limits)
	unsure := g.unsure(places, s.opts.Limits)
	shards := s.opts.Host.Shards()
	full, few := s.plans[0].of(shards, settled), s.plans[1].of(shards, hurry)
	yields := urgentFactor * transfers
	var moves []Move
	for n := range g.shards {
		sh := &g.shards[n]
		if sh.term == 0 {
			s.ledFrom[n] = time.Time{}
			s.opts.Host.Want(uint16(n), nil)
			continue
		}
		if s.ledFrom[n].IsZero() {
			s.ledFrom[n] = g.now
		}
		plan := full
		if g.replicas(sh) < placement.Copies {
			plan = few
		}
		if _, beyond := s.beyond[uint16(n)]; beyond || plan.Leader(uint16(n)) != s.self {
			s.busy = g.now
		}
		if yields > 0 && s.yield(g, plan, uint16(n)) {
			yields--
			continue
		}
		next := placement.Next(sh.voters, sh.learners, plan.Holders(uint16(n)), g.alive, g.replaced)
		stays := unsure && plan == full // a missing replica is replaced in any case
		if !stays && (!same(next, sh.voters) || len(sh.learners) > 0) {
			s.busy = g.now
			move := Move{Shard: uint16(n), Add: without(next, sh.voters), Remove: without(sh.voters, next)}
			if len(moves) < s.opts.Changes {
				s.opts.Host.Want(uint16(n), next)
				move.Begun = true
			} else {
				s.opts.Host.Want(uint16(n), nil)
			}
			moves = append(moves, move)
			if !s.draining(g) {
				continue
			}
		} else {
			s.opts.Host.Want(uint16(n), nil)
		}
		if transfers > 0 && (s.pass(g, uint16(n)) || (!stays || !plan.Leads(s.self)) && s.handOver(g, plan, uint16(n))) {
			transfers--
		}
	}
	pending := s.pending(g, places)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.seen, s.mu.moves, s.mu.pending = *g, moves, pending
}

// replicas returns the number of a shard's replicas on nodes that were not replaced.
func (g *observation) replicas(sh *shard) int {
	n := 0
	for _, node := range sh.voters {
		if !g.replaced(node) {
			n++
		}
	}
	return n
}

func (s *Rebalancer) draining(g *observation) bool { return g.members[s.self].State >= member.Draining }

// urgentFactor multiplies Options.Transfers for a node that is drained or lacks its indexes.
const urgentFactor = 4

func (s *Rebalancer) transfers(g *observation) int {
	if s.draining(g) {
		return urgentFactor * s.opts.Transfers
	}
	return s.opts.Transfers
}

// same reports whether two lists contain the same nodes in any order.
func same(a, b []id.ID) bool { return len(a) == len(b) && len(without(a, b)) == 0 }

// without returns the nodes in a that are not in b.
func without(a, b []id.ID) []id.ID {
	return slices.DeleteFunc(slices.Clone(a), func(n id.ID) bool { return slices.Contains(b, n) })
}
