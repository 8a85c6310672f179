package scenario

import (
	"context"
	"fmt"
	"time"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/client"
	"parley/internal/backoff"
)

// Enqueue starts a conversation for each of so many new customers, who wait without a connection. It uses the gateways in turn.
func Enqueue(ctx context.Context, gateways []string, inbox string, count int, progress measure.Progress) error {
	return measure.ForAll("opening conversations", count, progress, func(i int) error {
		visitor := fixture.API{Gateways: gateways[i%len(gateways):], Token: client.Visitor(inbox, client.NewSecret())}
		err := visitor.Do(ctx, "start", object{"text": "Is anybody there?"}, nil)
		if fixture.CodeOf(err) == "conversation_open" {
			return nil // an attempt whose outcome was unknown has started it
		}
		return err
	})
}

// open starts the further conversations, in a queue without agents. It waits for the indexes, whose work would count for the dialogues
// otherwise.
func (c Chats) open(ctx context.Context, rep *Report) error {
	stage, err := fixture.Prepare(ctx, c.Gateways[0], c.Token, 0, 1)
	if err != nil {
		return err
	}
	rep.PerOpen, err = measure.MemoryOfEach(ctx, c.Ops, c.Open, func() error {
		err := Enqueue(ctx, c.Gateways, stage.Inbox, c.Open, c.Progress)
		late := time.Now().Add(time.Minute)
		for ; err == nil && time.Now().Before(late); backoff.Sleep(ctx, 200*time.Millisecond) {
			var m map[string]float64
			if m, err = measure.ReadMetrics(ctx, c.Ops); m["parley_effects"]+m["parley_feed_lag_entries"] == 0 {
				break
			}
		}
		if err == nil {
			err = awaitIdle(ctx, c.PIDs, c.Open, searchedAfter, c.Progress)
		}
		return err
	})
	return err
}

const (
	// manyConversations is the number of new conversations from which their indexing is waited for.
	manyConversations = 5000
	// searchedAfter is the time after its last message at which the search index has begun to write an open conversation.
	searchedAfter = 75 * time.Second
	// A server is idle if it uses less than idlePercent of a core over idleFor. That is longer than the indexes gather changes, and than
	// the search index rests between two batches.
	idlePercent = 10
	idleFor     = 11 * time.Second
	idleWithin  = 5 * time.Minute
)

// awaitIdle waits until a server is idle after it got new conversations, but at least for the given time. It returns at once if they are
// few, or if its processes are unknown.
func awaitIdle(ctx context.Context, pids []int, conversations int, least time.Duration, progress measure.Progress) error {
	if len(pids) == 0 || conversations < manyConversations {
		return nil
	}
	for waited := idleFor; waited < idleWithin; waited += idleFor {
		used := measure.IdleCPU(ctx, pids, idleFor, "waiting for the indexes", progress)
		if ctx.Err() != nil || used < idlePercent && waited >= least {
			return ctx.Err()
		}
	}
	return fmt.Errorf("the server is still busy %v after the last conversation has begun: use fewer conversations, or a faster machine", idleWithin)
}
