// Package history simulates the past of the demo's centre. It plays customers and agents; the engine decides every event.
package history

import (
	"encoding/binary"
	"fmt"
	"time"

	"parley/demo"
	"parley/engine/articles"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/art"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/simulation"
)

const (
	day  = 24 * time.Hour
	week = 7 * day
)

// The history ends in steps, so that every conversation is resolved and every agent is offline when the demo begins.
const (
	lastArrival = 30 * time.Minute // before the end; nobody waits for longer than maxPatience
	lastShift   = 21 * time.Minute // before the end; no dialogue takes that long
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

// History is the past of a centre. Queues have no logs, because nobody waits at the end.
type History struct {
	// Logs has those of agents, conversations, contacts and identities, in the order of their first events. The first
	// one is always of the same agent.
	Logs []*Log
	// Setup has the logs of the articles, the canned responses and the configuration, in this order.
	Setup   []*Log
	Numbers uint64 // every conversation has a number k × shards + shard with a lower k
}

// generator is the state of one run.
type generator struct {
	*simulation.Script
	Options
	History
	dice      dice
	config    *configuration
	articles  []id.ID // the published ones
	logs      map[id.Ref]*Log
	numbers   map[uint16]uint64   // the last k of each shard
	starting  id.ID               // the conversation that asks for a number next
	held      map[id.ID]int       // reservations of each agent
	shiftEnds map[id.ID]time.Time // of each agent's latest shift
	customers []*customer
	arriving  *visit // whose conversation begins in the present step
	visits    map[id.ID]*visit
}

// Begin returns the start of a history: the Monday of the week before last, in UTC. So the reports can always compare
// last week with a whole week.
func Begin(until time.Time) time.Time {
	today := until.UTC().Truncate(day)
	sinceMonday := time.Duration(today.Weekday()+6) % 7 * day
	return today.Add(-sinceMonday - 2*week)
}

// Make simulates the centre of demo.HistoryCommands. Its first two weeks are the same at every start, except for their
// dates and ids. An error means that the rules refused a step.
func Make(o Options) (History, error) {
	g := &generator{
		Options: o, dice: newDice(visitStream), config: newConfiguration(), logs: map[id.Ref]*Log{},
		numbers: map[uint16]uint64{}, held: map[id.ID]int{}, shiftEnds: map[id.ID]time.Time{}, visits: map[id.ID]*visit{},
	}
	begin := Begin(o.Until)
	created := begin.Add(-day)
	g.config.change(created, demo.Operator, demo.HistoryCommands(o.Derive)...)
	if g.config.err != nil {
		return History{}, g.config.err
	}
	g.Script = simulation.NewScript(entity.Env{
		Now: created, Config: g.config.Config(), ClusterVersion: entity.Version,
		NewID: g.newID, Derive: o.Derive, Number: g.number,
	}, g.types(), g.observe)
	g.At(created, g.addContent)
	g.planShifts(begin)
	g.planStory(begin.Add(week))
	g.planArrivals(begin)
	if err := g.Run(o.Until); err != nil {
		return History{}, fmt.Errorf("simulate the history: %w", err)
	}
	g.config.change(o.Until, administrator, demo.MoveForm(g.config.Config())...)
	g.Setup = append(g.Setup, &g.config.log)
	return g.History, g.config.err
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
	l := g.logOf(ref)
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
	case *art.Event:
		if put := b.GetCategoryPut(); put != nil {
			g.addArticles(put.Category)
		}
		if a := b.GetArticlePut().GetArticle(); a != nil && a.Visibility == art.Visibility_PUBLISHED {
			g.articles = append(g.articles, id.FromBytes(a.Id))
		}
	}
}

func (g *generator) logOf(ref id.Ref) *Log {
	if l := g.logs[ref]; l != nil {
		return l
	}
	l := &Log{Ref: ref}
	if ref.Kind == id.Conversation {
		l.Events = make([]event.Event, 0, 32) // enough for most, which saves copying
	}
	g.logs[ref] = l
	if ref == articles.Base || ref.Kind == id.Answers {
		g.Setup = append(g.Setup, l)
	} else {
		g.Logs = append(g.Logs, l)
	}
	return l
}

// takesArrivals reports whether a customer who begins to wait now is served or gone before the history ends.
func (g *generator) takesArrivals() bool { return g.Now().Before(g.Until.Add(-lastArrival)) }
