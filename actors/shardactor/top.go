package shardactor

import (
	"cmp"
	"slices"
	"time"

	"parley/actors/entityactor"
	"parley/actors/mailbox"
	"parley/engine/id"
)

// ActorLoad is the load of one actor in the last 10 to 20 s.
type ActorLoad struct {
	Entity  id.Ref // of the kind id.Shard for the actor of a shard
	Shard   uint16
	Rate    float64       // calls per second: commands, effects, reads and wake-ups
	Mailbox int           // number of messages that wait now
	Wait    time.Duration // longest wait of a call, in whole milliseconds
}

// Top has the actors with the highest load, in descending order.
type Top struct {
	Busiest []ActorLoad // without shards, whose rate is the sum of their entities' rates
	Delayed []ActorLoad
}

// Add puts an actor into each list in which it is among the first most. It ignores an idle actor.
func (t *Top) Add(a ActorLoad, most int) {
	t.addBusy(a, most)
	t.addDelayed(a, most)
}

// Merge adds the lists of other actors.
func (t *Top) Merge(other Top, most int) {
	for _, a := range other.Busiest {
		t.addBusy(a, most)
	}
	for _, a := range other.Delayed {
		t.addDelayed(a, most)
	}
}

func (t *Top) addBusy(a ActorLoad, most int) {
	if a.Rate > 0 && a.Entity.Kind != id.Shard {
		t.Busiest = insertTop(t.Busiest, a, most, func(a, b ActorLoad) int { return cmp.Compare(b.Rate, a.Rate) })
	}
}

func (t *Top) addDelayed(a ActorLoad, most int) {
	if a.Wait > time.Millisecond || a.Mailbox > 0 { // the clock's rounding alone can cause a wait of 1 ms
		t.Delayed = insertTop(t.Delayed, a, most, func(a, b ActorLoad) int {
			return cmp.Or(cmp.Compare(b.Wait, a.Wait), cmp.Compare(b.Mailbox, a.Mailbox))
		})
	}
}

// insertTop inserts an actor into a sorted list, and keeps at most the first most.
func insertTop(list []ActorLoad, a ActorLoad, most int, compare func(a, b ActorLoad) int) []ActorLoad {
	if len(list) == most && compare(a, list[most-1]) >= 0 {
		return list
	}
	at, _ := slices.BinarySearchFunc(list, a, compare)
	list = slices.Insert(list, at, a)
	return list[:min(len(list), most)]
}

// countHeld adds the calls that wait for the shard to be read to its mailbox's backlog.
func (s *shardActor) countHeld() {
	var since int64
	if len(s.held) > 0 {
		since = s.held[0].WaitingSince()
	}
	s.box.SetDeferred(len(s.held), since)
}

// Load returns the load of the shard's own actor. It does not need that actor.
func (l *Shard) Load() ActorLoad {
	own := id.Ref{Kind: id.Shard}
	return l.loadOf(own, &l.Activity, l.box, l.host.Now().UnixMilli())
}

func (l *Shard) loadOf(r id.Ref, a *entityactor.Activity, box *mailbox.Mailbox, now int64) ActorLoad {
	messages, waiting := box.Backlog(now)
	return ActorLoad{
		Entity: r, Shard: l.Shard, Rate: a.Rate(now), Mailbox: messages, Wait: max(waiting, a.LongestWait(now)),
	}
}

// Top calls done with the shard's entities that have the highest load. Like an eviction, it visits all that are in
// memory. The result is empty if the shard has ended.
func (l *Shard) Top(most int, done func(Top)) {
	l.ask(func(s *shardActor) {
		var top Top
		now := l.host.Now().UnixMilli()
		for r, k := range s.children {
			top.Add(l.loadOf(r, &k.usage.Activity, k.box, now), most)
		}
		done(top)
	}, func(error) { done(Top{}) })
}
