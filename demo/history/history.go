// Package history simulates the past of the demo's centre. It plays customers and agents; the engine decides every event.
package history

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"time"

	"parley/demo"
	"parley/engine/entities"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/simulation"
)

// Days is the number of whole days before the present one that the history has.
const Days = 14

const day = 24 * time.Hour

// The history ends in steps, so that every conversation is resolved and every agent is offline when the demo begins.
const (
	lastArrival = 25 * time.Minute // before the end; nobody waits for longer than maxPatience
	lastShift   = 16 * time.Minute // before the end; no dialogue takes that long
)

// Options describes the node for which a history is made.
type Options struct {
	Until  time.Time
	Shards uint16
	Derive func(purpose string, value []byte) id.ID // as in entity.Env
}

// Log has all events of an entity.
type Log struct {
	Ref    id.Ref
	Events []event.Event
}

// History has the logs of agents, conversations, contacts and identities, in the order of their first events. The first one is always of
// the same agent. Queues have no logs, because nobody waits at the end.
type History struct {
	Logs    []*Log
	Numbers uint64 // every conversation has a number k × shards + shard with a lower k
}

// generator is the state of one run.
type generator struct {
	*simulation.Script
	Options
	History
	dice      *rand.Rand
	logs      map[id.Ref]*Log
	numbers   map[uint16]uint64 // the last k of each shard
	starting  id.ID             // the conversation that asks for a number next
	held      map[id.ID]int     // reservations of each agent
	customers []*customer
	arriving  *visit // whose conversation begins in the present step
	visits    map[id.ID]*visit
}

// Make simulates the centre of demo.HistoryConfig. The same options always have the same result. An error means that the rules refused a
// step.
func Make(o Options) (History, error) {
	g := &generator{Options: o, dice: rand.New(rand.NewPCG(1, 1)), logs: map[id.Ref]*Log{}, numbers: map[uint16]uint64{}, held: map[id.ID]int{}, visits: map[id.ID]*visit{}}
	begin := o.Until.UTC().Truncate(day).Add(-Days * day)
	env := entity.Env{Now: begin, Config: demo.HistoryConfig(), ClusterVersion: entity.Version, NewID: g.newID, Derive: o.Derive, Number: g.number}
	g.Script = simulation.NewScript(env, entities.Types(), g.observe)
	g.planShifts(begin)
	g.planArrivals(begin)
	if err := g.Run(o.Until); err != nil {
		return History{}, fmt.Errorf("simulate the history: %w", err)
	}
	return g.History, nil
}

func (g *generator) newID() id.ID {
	var random [10]byte
	binary.BigEndian.PutUint64(random[2:], g.dice.Uint64())
	return id.V7(g.Now(), random)
}

func (g *generator) number() uint64 {
	shard := id.ShardOf(id.Conversation, g.starting, g.Shards)
	g.numbers[shard]++
	g.Numbers = max(g.Numbers, g.numbers[shard]+1)
	return g.numbers[shard]*uint64(g.Shards) + uint64(shard)
}

// observe records an event, and lets the people react to it.
func (g *generator) observe(ref id.Ref, e event.Event) {
	l := g.logs[ref]
	if l == nil {
		l = &Log{Ref: ref}
		g.logs[ref], g.Logs = l, append(g.Logs, l)
	}
	l.Events = append(l.Events, e)
	switch b := e.Body.(type) {
	case *ctc.Event:
		if s := b.GetStarting(); s != nil {
			g.starting = id.FromBytes(s.Conversation)
			g.arriving.conversation, g.visits[g.starting] = g.starting, g.arriving
		}
	case *conv.Event:
		g.visits[ref.ID].react(b)
	case *agt.Event:
		if b.GetReserved() != nil {
			g.held[ref.ID]++
		} else if b.GetReleased() != nil {
			g.held[ref.ID]--
		}
	}
}

// between returns a random duration.
func (g *generator) between(least, most time.Duration) time.Duration {
	return least + time.Duration(g.dice.Int64N(int64(most-least)))
}

func pick[T any](dice *rand.Rand, all []T) T { return all[dice.IntN(len(all))] }
