// Package clientshare decides how many clients a node sends to the other nodes, so that each has its share. It reads
// no clock and does no I/O. See "Clients follow the nodes" in ../DESIGN.md.
package clientshare

import (
	"log/slog"
	"math"
	"math/rand/v2"
	"slices"
	"time"
)

// The time between two calls of Plan: while the shares are even, and while clients move.
const (
	calmInterval   = 5 * time.Second
	movingInterval = time.Second
)

const (
	// MinClients is the number of clients below which a node sends none away, and need not ask the others.
	MinClients = 10
	// Moves begin when a node is off its share by more than tolerance and by more than slack clients. They end when
	// all nodes are within half of that.
	tolerance = 0.15
	slack     = 3
	// One plan moves at most maxBatch clients, and at most batchPart of those of the node.
	maxBatch  = 50
	batchPart = 0.1
)

const (
	// A trial is judged when it has trialRounds plans and trialMoves moves. It has helped if the imbalance has fallen
	// by minProgress for each move. A round-robin balancer sends most clients to nodes that do not need them.
	trialRounds = 3
	trialMoves  = 20
	minProgress = 0.125
	// The first pause after moves that did not help is short, because a load balancer needs some seconds to notice a
	// new node. Each further one is pauseGrowth times as long.
	firstPause   = 10 * time.Second
	pauseGrowth  = 4
	longestPause = 6 * time.Hour
)

// Load is what a node reports about its clients.
type Load struct {
	Run        uint64 `json:"run"` // identifies the process
	URL        string `json:"url"` // public URL of its gateway
	Clients    int    `json:"clients"`
	Capacity   int    `json:"capacity"` // the shares are proportional to it; 0: the node neither sends nor takes clients
	Overloaded bool   `json:"overloaded,omitempty"`
}

// Planner plans the moves of one node. It is not safe for concurrent use.
type Planner struct {
	rand *rand.Rand
	log  *slog.Logger

	runs    []uint64 // of the nodes in the last call, sorted
	settled bool     // the last call had the same nodes, and none was overloaded
	moving  bool
	trial   trial
	pause   time.Duration // length of the last pause; 0: the shares have been even since
	resume  time.Time     // end of the last pause
}

// trial contains the moves whose effect is not judged yet.
type trial struct {
	imbalance     float64 // before the first of them
	rounds, moves int
}

// New returns a Planner. Nodes must have different seeds.
func New(seed uint64, log *slog.Logger) *Planner {
	return &Planner{rand: rand.New(rand.NewPCG(seed, 0)), log: log}
}

// Interval returns the time from one call of Plan or Hold to the next.
func (p *Planner) Interval() time.Duration {
	if p.moving {
		return movingInterval
	}
	return calmInterval
}

// Hold replaces Plan while the loads are unknown or a node drains. Moves begin again with the second Plan after it.
func (p *Planner) Hold() {
	p.settled, p.moving, p.trial = false, false, trial{}
}

// Plan returns the URL of the target for each client that this node should send away now. The caller reports with
// Moved how many it has sent.
func (p *Planner) Plan(now time.Time, self Load, others []Load) []string {
	all := append([]Load{self}, others...)
	all = slices.DeleteFunc(all, func(l Load) bool { return l.Capacity <= 0 })
	if !p.settle(all) || self.Capacity <= 0 || now.Before(p.resume) {
		return nil
	}
	excess := excesses(all)
	isUneven := uneven(all, excess, p.moving)
	if !isUneven {
		p.pause = 0
	}
	p.moving = excess[0] > 0 && isUneven
	if !p.moving {
		p.trial = trial{}
		return nil
	}
	if !p.helps(imbalance(excess)) {
		p.pause = min(max(firstPause, p.pause*pauseGrowth), longestPause)
		p.resume = now.Add(p.pause)
		p.moving, p.trial = false, trial{}
		p.log.Info("moving clients does not even out the nodes, and pauses", "clients", self.Clients, "pause", p.pause)
		return nil
	}
	// Half of the excess leaves room for clients that are between two nodes, and so are counted by neither.
	count := math.Ceil(min(excess[0]/2, batchPart*float64(self.Clients), maxBatch))
	return p.targets(all, excess, int(count))
}

// Moved records how many clients of the last plan were asked to move.
func (p *Planner) Moved(clients int) {
	p.moving = clients > 0
	p.trial.rounds++
	p.trial.moves += clients
}

// settle reports whether this call and the last one have the same nodes, and no overload. Other nodes end a pause.
func (p *Planner) settle(all []Load) bool {
	var runs []uint64
	for _, l := range all {
		runs = append(runs, l.Run)
	}
	slices.Sort(runs)
	if !slices.Equal(runs, p.runs) {
		p.Hold()
		p.runs, p.pause, p.resume = runs, 0, time.Time{}
	}
	if slices.ContainsFunc(all, func(l Load) bool { return l.Overloaded }) {
		p.Hold()
		return false
	}
	was := p.settled
	p.settled = true
	return was
}

// helps judges a trial that is complete, and begins the next one. It reports false if the moves had too little effect.
func (p *Planner) helps(imbalance float64) bool {
	if p.trial.rounds >= trialRounds && p.trial.moves >= trialMoves {
		if p.trial.imbalance-imbalance < minProgress*float64(p.trial.moves) {
			return false
		}
		p.trial = trial{}
	}
	if p.trial.moves == 0 {
		p.trial = trial{imbalance: imbalance}
	}
	return true
}

// targets draws nodes in proportion to the clients that they lack. If each node chose the emptiest one, those that
// send at the same time would overfill it.
func (p *Planner) targets(all []Load, excess []float64, count int) (urls []string) {
	lacking := imbalance(excess)
	offset := p.rand.Float64()
	var sum float64
	for i, l := range all {
		sum += max(0, -excess[i])
		for len(urls) < count && (float64(len(urls))+offset)*lacking < sum*float64(count) {
			urls = append(urls, l.URL)
		}
	}
	p.rand.Shuffle(len(urls), func(i, j int) { urls[i], urls[j] = urls[j], urls[i] }) // only the first ones may be used
	return urls
}

// excesses returns by how many clients each node exceeds its share. The result is negative for a node that has fewer.
func excesses(all []Load) []float64 {
	var clients, capacity float64
	for _, l := range all {
		clients += float64(l.Clients)
		capacity += float64(l.Capacity)
	}
	excess := make([]float64, len(all))
	for i, l := range all {
		excess[i] = float64(l.Clients) - clients*float64(l.Capacity)/capacity
	}
	return excess
}

// imbalance returns how many clients would have to move for all nodes to have their shares.
func imbalance(excess []float64) (sum float64) {
	for _, e := range excess {
		sum += max(0, e)
	}
	return sum
}

// uneven reports whether a node is too far from its share. The bound is tighter while clients are moving.
func uneven(all []Load, excess []float64, moving bool) bool {
	for i, l := range all {
		share := float64(l.Clients) - excess[i]
		bound := max(tolerance*share, slack)
		if moving {
			bound /= 2
		}
		if math.Abs(excess[i]) > bound {
			return true
		}
	}
	return false
}
