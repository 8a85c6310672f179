package core

import (
	"context"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"parley/actors/actornode"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/index/list"
	"parley/internal/backoff"
)

const (
	// reviewAfter is the time from a change to its review, so that the changes of one save share a review.
	reviewAfter = time.Second
	// reviewAgainWithin is the longest delay before an incomplete review is repeated.
	reviewAgainWithin = time.Minute
	// wakesAtOnce bounds the load of a review, so that it does not delay the commands of clients.
	wakesAtOnce = 32
)

// targetReview wakes the conversations whose targets a change of the configuration has moved, such as new business
// hours. Lists calculate a target from the present configuration, but a conversation sleeps until the time that it has
// recorded, so its rules would act late or never. Each node reviews the shards that it leads. A conversation whose
// decision is committed after the change is also checked by its own actor, because the review may not see that decision.
type targetReview struct {
	requested chan struct{}
	cancel    context.CancelFunc // nil before start
	running   sync.WaitGroup
}

func newTargetReview() *targetReview { return &targetReview{requested: make(chan struct{}, 1)} }

// request asks for a review, and does not block.
func (r *targetReview) request() {
	select {
	case r.requested <- struct{}{}:
	default:
	}
}

// start follows the configuration until stop is called.
func (r *targetReview) start(node *actornode.Node, index *list.Index) {
	ctx, cancel := context.WithCancel(context.Background())
	r.cancel = cancel
	var last *centre.Config // the node passes on one configuration at a time
	unfollow := node.OnConfig(func(now *centre.Config) {
		if conversation.RecordsTargets(now) && (last == nil || mayMoveTargets(centre.Diff(last, now))) {
			r.request()
		}
		last = now
	})
	r.running.Go(func() {
		defer unfollow()
		r.run(ctx, func() bool { return wakeMoved(ctx, node, index) })
	})
}

func (r *targetReview) stop() {
	if r.cancel != nil {
		r.cancel()
	}
	r.running.Wait()
}

func mayMoveTargets(d centre.Changes) bool { return d.Settings || d.Rules || len(d.Queues) > 0 }

// run calls review after each request, and again with growing delays until review reports that it was complete.
func (r *targetReview) run(ctx context.Context, review func() (complete bool)) {
	var again <-chan time.Time
	for failures := 0; ; {
		select {
		case <-r.requested:
		case <-again:
		case <-ctx.Done():
			return
		}
		if !backoff.Sleep(ctx, reviewAfter) {
			return
		}
		if review() {
			again, failures = nil, 0
			continue
		}
		again = time.After(backoff.Delay(reviewAfter, reviewAgainWithin, failures))
		failures++
	}
}

// wakeMoved wakes the conversations with moved targets, and reports whether it has reached all of them.
func wakeMoved(ctx context.Context, node *actornode.Node, index *list.Index) bool {
	config, local := node.Config(), node.LocalShards()
	if !conversation.RecordsTargets(config) {
		return true
	}
	var led []uint16
	for shard := range node.Shards() {
		if _, leads := local.Leads(shard); leads {
			led = append(led, shard)
		}
	}
	moved, complete := index.MovedTargets(ctx, config, led)
	var waking errgroup.Group
	waking.SetLimit(wakesAtOnce)
	for _, c := range moved {
		if ctx.Err() != nil {
			break
		}
		waking.Go(func() error { return local.Wake(ctx, id.Ref{Kind: id.Conversation, ID: c}) })
	}
	return waking.Wait() == nil && complete
}
