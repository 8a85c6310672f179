package privacy

import (
	"context"
	"errors"
	"time"

	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/internal/backoff"
)

// retainEvery is how often a node looks for conversations whose retention period is over.
const retainEvery = time.Hour

// RunRetention erases conversations by the retention periods of their inboxes until ctx ends. The first look comes soon, because a
// restored backup may have many.
func (x *Eraser) RunRetention(ctx context.Context) {
	for looks := 0; backoff.Sleep(ctx, backoff.Delay(10*time.Second, retainEvery, looks)); looks++ {
		erased, err := x.EraseExpired(ctx)
		if erased > 0 {
			x.opts.Logger.Info("conversations were erased, because their retention period is over", "conversations", erased)
		}
		if err != nil && ctx.Err() == nil {
			x.opts.Logger.Warn("conversations whose retention period is over are erased later", "err", err)
		}
	}
}

// EraseExpired erases the conversations whose retention period is over, in the shards that this node leads, and returns their number.
//
// Periods count as over from the next midnight UTC. So the erasures of a day come together, and each shard's files are rewritten for many of
// them at once. A deadline in each conversation would do that all day, and would miss those that were closed before the period was set.
//
// It blocks. Errors: those of ctx and of the index.
func (x *Eraser) EraseExpired(ctx context.Context) (erased int, err error) {
	today := x.opts.Now().Truncate(24 * time.Hour)
	for inbox, settings := range x.node.Config().Inboxes {
		if settings.Retention() == 0 {
			continue
		}
		q := &listing.Query{All: true, Inbox: inbox.Bytes(), Status: conv.Status_CLOSED, EndedBefore: today.Add(-settings.Retention()).UnixMilli(),
			Sort: listing.Sort_NEWEST_START, Limit: listing.MaxLimit, CountLimit: 1}
		for more := true; more; {
			p, err := x.opts.List(ctx, q.CloneFor(x.ledShards()))
			if err != nil {
				return erased, err
			}
			count, err := x.expire(ctx, p.Rows, q.EndedBefore)
			if erased += count; err != nil {
				return erased, err
			}
			if more = p.More && len(p.Rows) > 0; more {
				q.After = listing.After(p)
			}
		}
	}
	return erased, nil
}

// ledShards returns the shards of conversations that this node leads.
func (x *Eraser) ledShards() (shards []uint32) {
	for shard := uint16(1); shard < x.node.Shards(); shard++ {
		if _, leads := x.node.LocalShards().Leads(shard); leads {
			shards = append(shards, uint32(shard))
		}
	}
	return shards
}

// expireWait is how long the next page waits for the erasures of a page. Those that take longer continue by themselves.
const expireWait = time.Minute

// expire erases a page of conversations, and waits for that, so that years of conversations do not fill the outboxes.
func (x *Eraser) expire(
	ctx context.Context, rows []*listing.Row, endedBefore int64,
) (erased int, err error) {
	var begun []id.Ref
	pacer := x.opts.CPU.NewPacer()
	for _, row := range rows {
		if err := pacer.Yield(ctx); err != nil {
			return len(begun), err
		}
		r := id.Ref{Kind: id.Conversation, ID: id.FromBytes(row.View.Id)}
		err := x.checkTargetEnded(ctx, row.View, endedBefore)
		if err == nil {
			err = x.node.Do(ctx, r, eraseConversation(conv.EraseWhy_RETENTION))
		}
		switch {
		case err == nil:
			begun = append(begun, r)
		case ctx.Err() != nil:
			return len(begun), ctx.Err()
		case !errors.Is(err, entity.ErrForbidden): // otherwise its period is not over
			x.opts.Logger.Warn("a conversation whose retention period is over is erased later", "conv", r, "err", err)
		}
	}
	waiting, cancel := context.WithTimeout(ctx, expireWait)
	defer cancel()
	for _, r := range begun {
		_ = x.awaitRedacted(waiting, r)
	}
	return len(begun), ctx.Err()
}

// awaitRedacted waits for the end of the erasure of an entity's events. Errors: those of EntityStatus.
func (x *Eraser) awaitRedacted(ctx context.Context, r id.Ref) error {
	again := time.NewTicker(200 * time.Millisecond)
	defer again.Stop()
	for {
		if err := x.redacted(ctx, r); !errors.Is(err, errIncomplete) {
			return err
		}
		select {
		case <-again.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}
