package explorer

import (
	"fmt"
	"hash/fnv"
	"iter"
	"strings"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/routing"
)

const (
	// settleEvery is how many new states are found for each one that is settled. All quiet states are checked.
	settleEvery = 4
	// deep is how many steps a walk continues from the newest state before it takes a random one. Always the newest would
	// stay in one region; always a random one would stay near the opening and find few quiet states.
	deep = 8
)

// Explorer stores what a search has seen: each state, message, verdict and decision once.
type Explorer struct {
	config *centre.Config
	fault  Fault

	snapshots       []*snapshot
	snapshotNumbers map[string]uint32
	messages        []message
	messageNumbers  map[string]uint32
	lanes           map[string]uint32
	verdicts        []verdict
	verdictNumbers  map[verdict]uint32
	commands        []stepInput
	commandNumbers  map[string]uint32
	decisions       map[question]outcome
	parkedVerdict   uint32
	returns         bool // customers may return to their last agent

	seen       map[[16]byte]struct{}
	nodes      []node
	Quiet      int // number of quiet states that were checked
	Overflowed int // those of them in which the first conversation is in the second queue

	Ticket   bool // the second conversation is a ticket
	Overflow bool // the first conversation overflows into the second queue, and requires skills that it drops
}

// node is how a state was reached.
type node struct {
	from uint32
	name string
}

type lister interface {
	All(id.ID) iter.Seq[routing.Waiting]
}

type candidate interface {
	Candidate(id.ID, *centre.Config) routing.Candidate
}

// New makes an explorer with a planted fault, or None.
func New(fault Fault) *Explorer {
	x := &Explorer{
		config: config(), fault: fault,
		snapshotNumbers: map[string]uint32{}, messageNumbers: map[string]uint32{}, lanes: map[string]uint32{},
		verdictNumbers: map[verdict]uint32{}, commandNumbers: map[string]uint32{}, decisions: map[question]outcome{},
		seen: map[[16]byte]struct{}{},
	}
	x.verdicts = append(x.verdicts, verdict{code: "none yet"})
	x.parkedVerdict = x.verdictNumber(verdict{code: entity.CodeParked})
	return x
}

// ChangeQueues changes the settings of both queues. It must be called before Explore.
func (x *Explorer) ChangeQueues(change func(*centre.Queue)) {
	for _, q := range x.config.Queues {
		change(q)
	}
}

// Violation is a rule that does not hold, with the steps that lead there.
type Violation struct {
	Rule  error
	Steps []string
}

// Error returns the rule and the steps.
func (v *Violation) Error() string { return v.Rule.Error() + "\n  " + strings.Join(v.Steps, "\n  ") }

// Explore explores states until limit distinct ones were seen or there are no more, and returns how many it has seen. dice
// returns a random number below n. The error is a *Violation.
func (x *Explorer) Explore(b Budget, limit int, dice func(n int) int) (int, error) {
	type open struct {
		world []byte
		node  uint32
	}
	x.returns = b.Post > 0 || b.SignOut > 0
	before := len(x.nodes)
	var frontier []open
	visit := func(w *globalState, name string, from uint32) error {
		data := x.encode(w)
		h := fnv.New128a()
		h.Write(data)
		key := [16]byte(h.Sum(nil))
		if _, old := x.seen[key]; old {
			return nil
		}
		x.seen[key] = struct{}{}
		n := uint32(len(x.nodes))
		x.nodes = append(x.nodes, node{from: from, name: name})
		frontier = append(frontier, open{world: data, node: n})
		if err := x.check(w, int(n)); err != nil {
			return &Violation{Rule: err, Steps: x.stepsTo(n)}
		}
		return nil
	}
	if err := visit(x.open(b), "", uint32(before)); err != nil {
		return 1, err
	}
	for len(frontier) > 0 && len(x.nodes)-before < limit {
		i := len(frontier) - 1
		if dice(deep) == 0 {
			i = dice(len(frontier))
		}
		o := frontier[i]
		frontier[i] = frontier[len(frontier)-1]
		frontier = frontier[:len(frontier)-1]
		steps := x.steps(decodeWorld(o.world))
		for i := range steps {
			j := i + dice(len(steps)-i)
			steps[i], steps[j] = steps[j], steps[i]
			s := steps[i]
			if err := visit(s.to, s.name, o.node); err != nil {
				return len(x.nodes) - before, err
			}
		}
	}
	return len(x.nodes) - before, nil
}

func (x *Explorer) check(w *globalState, n int) error {
	if err := x.always(w); err != nil {
		return err
	}
	if x.quiet(w) {
		x.Quiet++
		if x.queueOfConversation(w, conv0) != queue0 {
			x.Overflowed++
		}
		if err := x.atRest(w); err != nil {
			return err
		}
	}
	if n%settleEvery == 0 {
		if err := x.settle(w); err != nil {
			return fmt.Errorf("settled: %w", err)
		}
	}
	return nil
}

// stepsTo lists the steps to a state.
func (x *Explorer) stepsTo(n uint32) []string {
	var out []string
	for x.nodes[n].name != "" {
		out = append([]string{x.nodes[n].name}, out...)
		n = x.nodes[n].from
	}
	return out
}

// open returns the first state of a walk.
func (x *Explorer) open(b Budget) *globalState {
	w := &globalState{left: b, nextR: 1}
	if x.Overflow {
		addOverflow(x.config)
	}
	for e := range w.states {
		w.states[e] = x.intern(&snapshot{who: e, head: types[e].New().Head(), rows: map[string]row{}})
	}
	for _, in := range opening(x.Ticket) {
		n, out := x.apply(w, in.to, input{kind: byCommand, number: x.commandNumber(in.by, in.body)})
		if out.refused {
			panic(fmt.Sprintf("opening: %v", x.verdicts[out.verdict]))
		}
		w = n
	}
	return w
}
