package history

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"parley/bench/people"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// Past generates the past conversations of a centre, and the work of its agents. The engine decides each step by its
// rules. It is not safe for concurrent use.
type Past struct {
	Config *centre.Config // with an inbox, and members of its queue. If inboxes have topics, only these are used
	Corpus []people.Dialogue
	Shards uint16        // of the cluster
	Until  time.Time     // the newest one begins before this time
	Span   time.Duration // the oldest one began this long before Until
	Count  int           // conversations that Next returns
	Text   int64         // bytes of the messages that it has returned so far

	dice      *rand.Rand
	entrances []entrance
	labels    []id.ID
	work      map[id.ID][]assignment // of each agent, in finished conversations
	made      int
}

// PastMargin is enough time for a conversation of a LargeCentre to end, unless its dialogue has over 100 lines.
const PastMargin = 2 * time.Hour

// entrance is a way into a centre.
type entrance struct {
	inbox *centre.Inbox
	topic string
	queue id.ID
}

// unfinished returns how many of all conversations are open. They are the newest: half of them wait, and half are with an agent.
// Their number stops at 1,000, because it follows the size of a centre and not its age.
func unfinished(all int) int { return min(all/100, 1000) }

// pastNumbers is their first number in each shard. The server's own numbers begin with 1.
const pastNumbers = 1 << 13

// Conversation is a past conversation.
type Conversation struct {
	ID     id.ID
	Number uint64
	Events []event.Event
}

// Next returns the next conversation, in the order of their starts. An error means that the rules refused a step.
func (p *Past) Next() (Conversation, error) {
	if p.dice == nil {
		p.prepare()
	}
	p.made++
	passed := time.Duration(float64(p.Span) * float64(p.made) / float64(p.Count+1))
	t := p.newGenerator(p.Until.Add(passed - p.Span).UTC().Truncate(time.Millisecond))
	t.play(p.Corpus[p.dice.IntN(len(p.Corpus))], p.stage())
	return Conversation{ID: t.env.Self.ID, Number: t.number, Events: t.events}, t.err
}

func (p *Past) prepare() {
	p.dice, p.work = rand.New(rand.NewPCG(1, 1)), map[id.ID][]assignment{}
	p.labels = sortedIDs(p.Config.Labels)
	byName := func(a, b *centre.Inbox) int { return cmp.Compare(a.Name, b.Name) }
	var plain []entrance
	for _, inbox := range slices.SortedFunc(maps.Values(p.Config.Inboxes), byName) {
		plain = append(plain, entrance{inbox: inbox, queue: id.FromBytes(inbox.Queue)})
		for _, t := range inbox.Topics {
			p.entrances = append(p.entrances, entrance{inbox, t.Name, id.FromBytes(t.Queue)})
		}
	}
	if len(p.entrances) == 0 {
		p.entrances = plain
	}
}

func sortedIDs[V any](m map[id.ID]V) []id.ID {
	return slices.SortedFunc(maps.Keys(m), func(a, b id.ID) int { return bytes.Compare(a[:], b[:]) })
}

// stage is how far a conversation has come.
func (p *Past) stage() stage {
	switch {
	case p.made <= p.Count-unfinished(p.Count):
		return finished
	case p.made%2 == 0:
		return waits
	default:
		return withAgent
	}
}

type stage int

const (
	waits stage = iota
	withAgent
	finished
)

// pastEntity runs the state machine of one entity, and drops its effects.
type pastEntity struct {
	past    *Past
	machine entity.Machine
	env     entity.Env
	events  []event.Event
	end     entity.Position
	err     error // of the first refused step; later ones are skipped
}

func (p *Past) newEntity(m entity.Machine, now time.Time) *pastEntity {
	e := &pastEntity{past: p, machine: m}
	e.env = entity.Env{Now: now, Config: p.Config, ClusterVersion: entity.Version, NextEffect: 1, NewID: e.newID}
	return e
}

func (e *pastEntity) newID() id.ID {
	var random [10]byte
	binary.BigEndian.PutUint64(random[2:], e.past.dice.Uint64())
	return id.V7(e.env.Now, random)
}

// advance sets the time, and wakes the entity at each of its deadlines until then.
func (e *pastEntity) advance(to time.Time) {
	for due := e.machine.Wake(); e.err == nil && !due.IsZero() && !due.After(to); due = e.machine.Wake() {
		e.env.Now = due
		e.decide(entity.Input{By: event.System, Wake: true})
	}
	e.env.Now = to
}

func (e *pastEntity) do(by event.Author, command event.Message) {
	e.decide(entity.Input{By: by, Body: command})
}

func (e *pastEntity) decide(in entity.Input) {
	if e.err != nil {
		return
	}
	out, err := e.machine.Decide(in, &e.env)
	if err != nil {
		e.err = fmt.Errorf("the past of %s: %w", e.env.Self.Kind, err)
		return
	}
	for i := range out.Events {
		e.events = append(e.events, event.Event{})
		last := &e.events[len(e.events)-1]
		e.end.Next(last, &out.Events[i], &in, e.env.Now)
		e.machine.Evolve(last)
	}
}
