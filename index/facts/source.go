// Package facts finds the conversations that have changed since a reader's last visit.
// It has no store: the feed names them, and their events are read from the log.
// ../DESIGN.md has the decisions.
package facts

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/facts"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/internal/cpushare"
)

// Log is the log of this node. It is implemented by replica.Host.
type Log interface {
	View(shard uint16) (*journal.View, error)
	Changes(shard uint16, behind uint64, limit int, kinds ...id.Kind) ([]journal.FeedEntry, uint64, error)
	Feed(shard uint16) journal.Feed
	Term(shard uint16) uint64
	ReadIndex(shard uint16, term uint64, done func(error))
}

// Source answers index.Facts on one node.
type Source struct {
	Log    Log
	Feed   *feed.Feed
	Origin uint64 // as in eventstream.Source
}

// Bounds of one answer. The conversation that exceeds one is the last.
const (
	maxBytes = 512 << 10
	maxReads = 20_000 // events and entries of the feed
)

// batch is the number of ids, events or entries of the feed that are read at once.
const batch = 500

// Answer reads the shards of a query. It leaves out those that cannot be read at the moment.
func (s *Source) Answer(ctx context.Context, q *facts.Query) (*facts.Answer, error) {
	var shards []uint16
	for _, shard := range q.Shards {
		shards = append(shards, uint16(shard))
	}
	cpushare.Wait(ctx, func() { shards = s.confirmed(ctx, s.Feed.Keep(ctx, shards)) })
	p := &page{Source: s, answer: &facts.Answer{}}
	for _, shard := range shards {
		if s.Log.Feed(shard).Floor == 0 { // the feed of a new cluster starts in a moment
			continue
		}
		v, err := s.Log.View(shard)
		if err != nil {
			continue
		}
		at := &facts.Position{Shard: uint32(shard), Origin: s.Origin, Index: v.Index(), Scanning: true}
		n := slices.IndexFunc(q.After, func(after *facts.Position) bool { return after.Shard == at.Shard })
		if n >= 0 {
			at = q.After[n]
		}
		end, err := p.read(ctx, v, at)
		if errors.Is(err, journal.ErrFeedGone) {
			p.answer.Expired, err = true, nil
		}
		if err := errors.Join(err, v.Close()); err != nil {
			return nil, err
		}
		p.answer.Shards = append(p.answer.Shards, at.Shard)
		p.answer.Ends = append(p.answer.Ends, end)
	}
	return p.answer, nil
}

// confirmed returns the shards that this node still leads, once it has applied all that they have committed.
// A deposed leader could lack an erasure that a receipt then reports as exported.
func (s *Source) confirmed(ctx context.Context, shards []uint16) (led []uint16) {
	results := make([]chan error, len(shards))
	for n, shard := range shards {
		results[n] = make(chan error, 1)
		s.Log.ReadIndex(shard, s.Log.Term(shard), func(err error) { results[n] <- err })
	}
	for n, shard := range shards {
		select {
		case err := <-results[n]:
			if err == nil {
				led = append(led, shard)
			}
		case <-ctx.Done():
		}
	}
	return led
}

// page is an answer in the making.
type page struct {
	*Source
	answer       *facts.Answer
	bytes, reads int
}

func (p *page) full() bool { return p.bytes >= maxBytes || p.reads >= maxReads }

// read adds what has changed in a shard between a position and a view, as far as it fits.
// It returns the next position.
func (p *page) read(ctx context.Context, v *journal.View, from *facts.Position) (*facts.Position, error) {
	at := &facts.Position{
		Shard: from.Shard, Origin: from.Origin, Index: from.Index,
		Scanning: from.Scanning, LastScanned: from.LastScanned,
	}
	if at.Origin != p.Origin || at.Index > v.Index() {
		return at, journal.ErrFeedGone
	}
	for at.Scanning || at.Index < v.Index() {
		if p.full() {
			p.answer.More = true
			break
		}
		step := p.follow
		if at.Scanning {
			step = p.scan
		}
		if err := step(ctx, v, at); err != nil {
			return at, err
		}
	}
	return at, nil
}

// scan adds the next conversations by id, and advances at.
func (p *page) scan(ctx context.Context, v *journal.View, at *facts.Position) error {
	ids, err := v.IDs(id.Conversation, id.FromBytes(at.LastScanned), batch)
	if err != nil {
		return err
	}
	for _, conversation := range ids {
		if p.full() {
			return nil
		}
		if err := p.add(ctx, v, id.Ref{Kind: id.Conversation, ID: conversation}); err != nil {
			return err
		}
		at.LastScanned = conversation.Bytes()
	}
	if len(ids) < batch {
		at.Scanning, at.LastScanned = false, nil
	}
	return nil
}

// follow adds the conversations of the next entries of the feed, and advances at.
// A conversation has dozens of entries, and is added only at the one with its last event.
func (p *page) follow(ctx context.Context, v *journal.View, at *facts.Position) error {
	changes, upTo, err := p.Log.Changes(uint16(at.Shard), at.Index, batch, id.Conversation)
	if err != nil {
		return err
	}
	changes = slices.DeleteFunc(slices.Clone(changes), func(c journal.FeedEntry) bool { return c.Index > v.Index() })
	newest := map[id.Ref]uint64{}
	for _, c := range changes {
		newest[c.Entity] = max(newest[c.Entity], lastSeq(c))
	}
	for _, c := range changes {
		if p.full() {
			return nil
		}
		p.reads++
		if lastSeq(c) == newest[c.Entity] {
			if err := p.addIfLast(ctx, v, c); err != nil {
				return err
			}
		}
		at.Index = c.Index
	}
	p.reads++ // also a feed without conversations ends the page at some time
	at.Index = max(at.Index, min(upTo, v.Index()))
	return cpushare.Yield(ctx)
}

func lastSeq(c journal.FeedEntry) (seq uint64) {
	for _, e := range c.Events {
		seq = max(seq, e.Seq)
	}
	return seq
}

func (p *page) addIfLast(ctx context.Context, v *journal.View, c journal.FeedEntry) error {
	later, err := v.Events(c.Entity, lastSeq(c)+1, 1)
	if err != nil || len(later) > 0 {
		return err
	}
	return p.add(ctx, v, c.Entity)
}

// add reads all events of a conversation, and adds its facts.
func (p *page) add(ctx context.Context, v *journal.View, conversation id.Ref) error {
	b := facts.NewBuilder()
	for next := uint64(1); ; {
		if err := cpushare.Yield(ctx); err != nil {
			return err
		}
		stored, err := v.Events(conversation, next, batch)
		if err != nil {
			return err
		}
		for _, raw := range stored {
			e, err := event.Decode(raw.Data, func() event.Message { return &conv.Event{} })
			if err != nil {
				return fmt.Errorf("facts: event %d of %s: %w", raw.Seq, conversation, err)
			}
			b.Apply(&e)
			next = raw.Seq + 1
		}
		p.reads += 1 + len(stored)
		if len(stored) < batch {
			break
		}
	}
	c := b.Conversation(conversation.ID)
	started := c.View.StartedAt != 0 // an entity may have refused all its commands
	if started && !id.FromBytes(c.View.Inbox).OfLoadTest() {
		p.answer.Conversations = append(p.answer.Conversations, c)
		p.bytes += c.SizeVT()
	}
	return nil
}
