// Package facts defines the source of parley tables: the state and the measurements of each conversation.
package facts

import (
	"slices"

	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/report"
)

// Builder makes the facts of one conversation from its events. It has no rules of its own, so the facts agree with the
// conversation and with the reports.
type Builder struct {
	state  *conversation.State
	ledger report.Ledger
}

// NewBuilder returns the builder of a conversation before its first event.
func NewBuilder() *Builder { return &Builder{state: conversation.New()} }

// Apply follows the next event.
func (b *Builder) Apply(e *event.Event) {
	b.state.Evolve(e)
	b.ledger.Apply(e)
}

// Conversation returns the facts after the events so far. They contain no message.
func (b *Builder) Conversation(self id.ID) *Conversation {
	v := b.state.View()
	v.Id, v.Last, v.Sides = self.Bytes(), nil, nil
	return &Conversation{View: v, Measurements: b.ledger.Measurements()}
}

// CloneFor returns the same query for other shards.
func (x *Query) CloneFor(shards []uint32) *Query { return &Query{Shards: shards, After: x.After} }

// Merge joins the answers for different shards.
func Merge(_ *Query, parts ...*Answer) *Answer {
	all := &Answer{}
	for _, p := range parts {
		all.Shards = append(all.Shards, p.Shards...)
		all.Ends = append(all.Ends, p.Ends...)
		all.Conversations = append(all.Conversations, p.Conversations...)
		all.More = all.More || p.More
		all.Expired = all.Expired || p.Expired
	}
	slices.SortFunc(all.Ends, func(a, b *Position) int { return int(a.Shard) - int(b.Shard) })
	return all
}
