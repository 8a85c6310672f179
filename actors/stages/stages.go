// Package stages measures where a command spends its time. See service/tracing/DESIGN.md.
package stages

import (
	"iter"
	"time"

	"parley/engine/id"
)

// Stage is a part of a command's way.
type Stage uint8

// The stages in their usual order. docs/operate/tracing.md says what each includes.
const (
	Gateway Stage = iota
	Admission
	Service
	Election
	Link
	Mailbox
	Decision
	Commit
	Effect
	Delivery
	count
)

var names = [count]string{"gateway", "admission", "service", "election", "link", "mailbox", "decision", "commit", "effect", "delivery"}

// String returns the name of the stage in logs and traces.
func (s Stage) String() string { return names[s] }

// inCall reports whether the stage belongs to a call to an entity.
func (s Stage) inCall() bool { return s >= Election && s <= Effect }

// Route is where a call goes. The zero value stands for no call.
type Route struct {
	Entity id.Ref
	Shard  uint16
	Local  bool  // this node leads the shard
	Leader id.ID // the other node that got the call; zero: none
}

// Times is the result of a Timer.
type Times struct {
	Spent   [count]time.Duration // by Stage
	Route   Route                // of the call that had the longest stage
	reached uint16               // one bit for each Stage
}

// All returns the stages that the command has reached, with the time in each.
func (t *Times) All() iter.Seq2[Stage, time.Duration] {
	return func(yield func(Stage, time.Duration) bool) {
		for s := range count {
			if t.reached&(1<<s) != 0 && !yield(s, t.Spent[s]) {
				return
			}
		}
	}
}

// Total returns the time in all stages.
func (t *Times) Total() (sum time.Duration) {
	for _, d := range t.Spent {
		sum += d
	}
	return sum
}

func (t *Times) add(s Stage, d time.Duration) {
	t.Spent[s] += d
	t.reached |= 1 << s
}

// Report is what a leader tells another node about a call: the microseconds in the stages from Mailbox to Effect. 0 means that the
// stage was not reached.
type Report [Effect - Mailbox + 1]uint32
