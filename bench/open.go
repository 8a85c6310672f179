package bench

import (
	"context"
	"time"

	"parley/client"
)

// Enqueue starts a conversation for each of so many new customers, who wait without a connection. It uses the gateways in turn.
func Enqueue(ctx context.Context, gateways []string, inbox string, count int, progress func(stage string, done, of int)) error {
	return forAll("opening conversations", count, progress, func(i int) error {
		visitor := Chats{Token: client.Visitor(inbox, client.NewSecret()), Patience: time.Minute}
		return visitor.patiently(ctx, gateways[i%len(gateways)], "start", map[string]any{"text": "Is anybody there?"}, nil)
	})
}

// open starts the further conversations, in a queue without agents. It waits for the indexes, whose work would count for the dialogues
// otherwise.
func (c Chats) open(ctx context.Context, rep *Report) error {
	stage, err := newFixture(ctx, c.URL, c.Token, 1, 1, false)
	if err != nil {
		return err
	}
	rep.PerOpen, err = memoryOfEach(ctx, c.Ops, c.Open, func() error {
		err := Enqueue(ctx, []string{c.URL}, stage.Inbox, c.Open, c.Progress)
		for late := time.Now().Add(time.Minute); err == nil && time.Now().Before(late); pause(ctx, 200*time.Millisecond) {
			var m map[string]float64
			if m, err = readMetrics(ctx, c.Ops); m["parley_effects"]+m["parley_feed_lag_entries"] == 0 {
				break
			}
		}
		if err == nil {
			awaitCalm(ctx, c.PID, c.Open, c.Progress)
		}
		return err
	})
	return err
}

const (
	// calmFrom is the number of conversations from which their indexing is waited for.
	calmFrom = 5000
	// calmFor is longer than the indexes gather changes, and than the search index rests between two batches.
	calmFor = 11 * time.Second
	// calmPercent is the share of a core below which a server counts as idle.
	calmPercent = 10
	calmTries   = 12
)

// awaitCalm waits until a server has indexed so many new conversations, because that work would count for the measurement that follows.
// It returns at once if the process is unknown.
func awaitCalm(ctx context.Context, pid, conversations int, progress func(stage string, done, of int)) {
	if pid == 0 || conversations < calmFrom {
		return
	}
	for range calmTries {
		if idleCPU(ctx, []int{pid}, calmFor, "waiting for the indexes", progress) < calmPercent {
			return
		}
	}
}
