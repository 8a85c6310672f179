package calls_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/actors/calls"
	"parley/actors/calls/wire"
	"parley/actors/internal/threenodes"
	"parley/engine/org"
)

// All nodes learn the version of the configuration while clients occupy the leader's loaders and the calls to it.
func TestConfigVersionIsAnsweredUnderOverload(t *testing.T) {
	const inFlight = 64
	limit := func(_ *threenodes.Node, o *calls.Options) { o.InFlight = inFlight }
	threenodes.Run(t, threenodes.Options{Seed: 3, Calls: limit}, func(c *threenodes.Cluster) {
		follower, leader := c.Nodes[0], c.Nodes[1]
		ctx, cancel := context.WithTimeout(c.T.Context(), time.Minute)
		defer cancel()
		check := func(when string) {
			for _, n := range c.Nodes {
				want := follower.Actors.Config().Version
				if got, err := n.Actors.LatestConfigVersion(ctx); got != want || err != nil {
					c.T.Errorf("%s, node %d gets version %d, want %d: %v", when, n.Index, got, want, err)
				}
			}
		}
		c.Lead(0, leader)
		check("in an empty centre")
		c.Lead(0, follower)
		follower.Seed(1)
		check("after changes")
		c.Lead(0, leader) // it has answered in an earlier term, and has to read the log now

		release := make(chan struct{})
		defer close(release)
		body, _ := (&wire.Range{Limit: 1}).MarshalVT()
		for range inFlight { // a loader stays in the function that it calls with the answer
			leader.Actors.Serve(actors.Request{
				Kind: actors.Log, Target: org.Self, Body: body, Within: time.Minute,
				Done: func(actors.Response) { <-release },
			})
		}
		history := actors.History{Target: org.Self, Limit: 1}
		for range inFlight {
			go follower.Actors.History(ctx, history)
		}
		synctest.Wait()
		if _, err := follower.Actors.History(ctx, history); !errors.Is(err, actors.ErrBusy) {
			c.T.Fatalf("a client is not refused: %v", err)
		}
		check("under overload")
	})
}
