// Package eventstream reads the events that programs get from the feeds of all shards. It has no store: Source answers from the log of a shard's
// leader, and Read merges the answers at any node. ../DESIGN.md has the decisions.
package eventstream

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/stm"
	"parley/engine/webhook"
	"parley/internal/cpushare"
)

// Log is the log of this node. It is implemented by replica.Host.
type Log interface {
	Feed(shard uint16) journal.Feed
	Changes(shard uint16, behind uint64, limit int, kinds ...id.Kind) ([]journal.FeedEntry, uint64, error)
	Term(shard uint16) uint64
	ReadIndex(shard uint16, term uint64, done func(error))
}

// Source answers index.Stream on one node.
type Source struct {
	Log    Log
	Feed   *feed.Feed
	Logger *slog.Logger
	// Origin identifies the log. It is the same on all nodes of a cluster, and changes with a restore or a recovery, after which the same
	// indexes are used for other entries.
	Origin uint64
}

// Bounds of one answer.
const (
	maxChanges     = 2048    // that are read of one shard; most have no event for programs
	maxAnswerBytes = 1 << 20 // of events; the entry that exceeds it is the last one
)

// Answer reads the shards of a query. It leaves out those that cannot be read at the moment.
func (s *Source) Answer(ctx context.Context, q *stm.Query) (*stm.Answer, error) {
	shards := make([]uint16, len(q.Shards))
	for n, shard := range q.Shards {
		shards[n] = uint16(shard)
	}
	a, room := &stm.Answer{}, maxAnswerBytes
	cpushare.Wait(ctx, func() { shards = s.Feed.Keep(ctx, shards) })
	for _, shard := range shards {
		var part *stm.Part
		var err error
		switch n := slices.IndexFunc(q.After, func(p *stm.Position) bool { return p.Shard == uint32(shard) }); {
		case cpushare.Yield(ctx) != nil:
			return nil, ctx.Err()
		case len(q.After) == 0:
			part, err = s.start(shard, q.Since)
		case n >= 0:
			part, err = s.read(ctx, q.After[n], int(q.Limit), &room)
		default:
			continue
		}
		if errors.Is(err, event.ErrBroken) {
			s.Logger.Error("the event stream is held up by a damaged event", "shard", shard, "err", err)
		}
		if err == nil {
			part.Origin = s.Origin
			a.Shards, a.Parts = append(a.Shards, uint32(shard)), append(a.Parts, part)
		}
	}
	return a, nil
}

func (s *Source) start(shard uint16, since int64) (*stm.Part, error) {
	f := s.Log.Feed(shard)
	if f.Floor == 0 {
		return nil, journal.ErrFeedGone
	}
	part := &stm.Part{End: &stm.Position{Shard: uint32(shard), Index: f.Applied}}
	if since == 0 {
		return part, nil
	}
	oldest, err := s.Feed.CompleteSince(shard)
	if err != nil {
		return nil, err
	}
	if !oldest.IsZero() {
		part.Oldest = oldest.UnixMilli()
	}
	part.End.Index, err = s.Feed.IndexBefore(shard, time.UnixMilli(since))
	return part, err
}

// read returns the events after a position, and takes their size from room.
func (s *Source) read(ctx context.Context, after *stm.Position, limit int, room *int) (*stm.Part, error) {
	shard, part := uint16(after.Shard), &stm.Part{End: after, More: true}
	if after.Index > s.Log.Feed(shard).Applied { // the position is from a newer leader, or from a log that was lost
		if err := s.confirmLeader(ctx, shard); err != nil {
			return nil, err
		}
	}
	for scanned := 0; part.More && len(part.Items) < limit && scanned < maxChanges && *room > 0; scanned += limit {
		changes, upTo, err := s.Log.Changes(shard, part.End.Index, limit, webhook.Sources...)
		if errors.Is(err, journal.ErrFeedGone) {
			return &stm.Part{End: after, Expired: true}, nil
		}
		if err != nil {
			return nil, err
		}
		for _, c := range changes {
			if len(part.Items) >= limit || *room <= 0 {
				return part, nil
			}
			items, err := itemsOf(c, after)
			if err != nil && part.End.Index > after.Index { // the next query begins with this entry, and fails
				return part, nil
			}
			if err != nil {
				return nil, fmt.Errorf("eventstream: entry %d, of %s: %w", c.Index, c.Entity, err)
			}
			for _, i := range items {
				*room -= len(i.Event)
			}
			part.Items, part.End = append(part.Items, items...), &stm.Position{Shard: after.Shard, Index: c.Index}
		}
		if part.More = len(changes) == limit; upTo > part.End.Index {
			part.End = &stm.Position{Shard: after.Shard, Index: upTo}
		}
	}
	return part, nil
}

// confirmLeader returns nil if this node leads the shard and has applied all that is committed.
func (s *Source) confirmLeader(ctx context.Context, shard uint16) (err error) {
	done := make(chan error, 1)
	s.Log.ReadIndex(shard, s.Log.Term(shard), func(err error) { done <- err })
	cpushare.Wait(ctx, func() {
		select {
		case err = <-done:
		case <-ctx.Done():
			err = ctx.Err()
		}
	})
	return err
}

// itemsOf returns the events of an entry that programs get and that are after a position. Of erased events they get only the erasure.
func itemsOf(c journal.FeedEntry, after *stm.Position) (items []*stm.Item, _ error) {
	var first event.Event
	for n, stored := range c.Events {
		e, err := decode(c.Entity.Kind, stored.Data)
		if err != nil {
			return nil, err
		}
		if body, _ := e.Body.(*conv.Event); n > 0 && body.GetMessageRedacted().GetMessage().GetSeq() >= first.Seq {
			return nil, nil // an entry with both a message and its redaction has only rewritten them, and maybe the start
		}
		if n > 0 && e.Seq == first.Seq {
			return nil, nil // an entry that repeats an event has only masked outdated copies
		}
		if n == 0 {
			first = e
		}
		switch {
		case c.Index == after.Index+1 && e.Seq <= after.Seq, webhook.TypeOf(&e) == "":
		case e.IsTombstone() && (!IsErasure(&e) || rewrites(&first, &e)):
		default:
			items = append(items, &stm.Item{Index: c.Index, Kind: uint32(c.Entity.Kind), Id: c.Entity.ID.Bytes(), Event: stored.Data})
		}
	}
	return items, nil
}

// IsErasure reports whether an event is the erasure of a conversation or a customer.
func IsErasure(e *event.Event) bool {
	t := webhook.TypeOf(e)
	return t == webhook.ConversationErased || t == webhook.ContactErased
}

// rewrites reports whether an entry with these two events has replaced them by tombstones, and is not the decision that wrote the erasure.
// The feed lists both in the same way. The events of one decision have one time, and no decision begins and erases an entity. In doubt the
// erasure is told twice.
func rewrites(first, erasure *event.Event) bool {
	return !first.At.Equal(erasure.At) || first.Seq == 1 && erasure.Seq > 1
}

func decode(kind id.Kind, data []byte) (event.Event, error) {
	return event.Decode(data, func() event.Message {
		switch kind {
		case id.Conversation:
			return &conv.Event{}
		case id.Contact:
			return &ctc.Event{}
		}
		return &agt.Event{}
	})
}
