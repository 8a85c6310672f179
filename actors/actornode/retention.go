package actornode

import (
	"context"
	"errors"
	"time"

	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
)

// EraseExpired erases the conversations whose retention period is over, in the shards that this node leads, and returns their number.
//
// Periods count as over from the next midnight UTC. So the erasures of a day come together, and each shard's files are rewritten for many of
// them at once. A deadline in each conversation would do that all day, and would miss those that were closed before the period was set.
//
// It blocks. Errors: those of ctx and of the index.
func (n *Node) EraseExpired(ctx context.Context) (erased int, err error) {
	shards, today := n.leaders(1)[id.ID{}], n.now().Truncate(24*time.Hour)
	for inbox, settings := range n.Config().Inboxes {
		if settings.Retention() == 0 {
			continue
		}
		q := &listing.Query{All: true, Inbox: inbox.Bytes(), Status: conv.Status_CLOSED, EndedBefore: today.Add(-settings.Retention()).UnixMilli(),
			Sort: listing.Sort_NEWEST_START, Limit: listing.MaxLimit, Shards: shards}
		for more := true; more; {
			p, err := n.listLocal(q)
			if err != nil {
				return erased, err
			}
			count, err := n.expire(ctx, p.Rows)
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

// expireWait is how long the next page waits for the erasures of a page. Those that take longer continue by themselves.
const expireWait = time.Minute

// expire erases a page of conversations, and waits for that, so that years of conversations do not fill the outboxes.
func (n *Node) expire(ctx context.Context, rows []*listing.Row) (erased int, err error) {
	var begun []id.Ref
	for _, row := range rows {
		r := id.Ref{Kind: id.Conversation, ID: id.FromBytes(row.View.Id)}
		switch err := n.Do(ctx, r, eraseConversation(conv.EraseWhy_RETENTION)); {
		case err == nil:
			begun = append(begun, r)
		case ctx.Err() != nil:
			return len(begun), ctx.Err()
		case !errors.Is(err, entity.ErrForbidden): // otherwise the period was extended meanwhile
			n.log.Warn("a conversation whose retention period is over is erased later", "conv", r, "err", err)
		}
	}
	waiting, cancel := context.WithTimeout(ctx, expireWait)
	defer cancel()
	for _, r := range begun {
		_ = n.awaitRedacted(waiting, r)
	}
	return len(begun), ctx.Err()
}

// awaitRedacted waits for the end of the erasure of an entity's events. Errors: those of EntityStatus.
func (n *Node) awaitRedacted(ctx context.Context, r id.Ref) error {
	again := time.NewTicker(200 * time.Millisecond)
	defer again.Stop()
	for {
		if err := n.redacted(ctx, r); !errors.Is(err, errIncomplete) {
			return err
		}
		select {
		case <-again.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}
