package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"parley/client"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
)

var signInAgents = flag.Int("signin.agents", 5000, "BenchmarkSignIn: agents of the centre")

func TestSignInAndDeactivationAcrossNodes(t *testing.T) {
	testlevel.Proof(t)
	c := startSignInCluster(t, 3)
	for agent := range c.agents {
		c.deactivate(t, agent)
	}
}

// BenchmarkSignIn measures three nodes on this machine. Give the number of deactivations: -benchtime 30x. See docs/guides/sign-in.md.
func BenchmarkSignIn(b *testing.B) {
	c := startSignInCluster(b, *signInAgents)
	b.Run("deactivation", func(b *testing.B) {
		var sessions, conversations []time.Duration
		for n := 0; b.Loop(); n++ {
			ended, queued := c.deactivate(b, n%len(c.agents))
			sessions, conversations = append(sessions, ended), append(conversations, queued)
		}
		reportDelays(b, "session", sessions)
		reportDelays(b, "queue", conversations)
		if longest := slices.Max(conversations); longest > time.Second {
			b.Errorf("a deactivation took %v", longest)
		}
	})
	b.Run("shift", c.measureShift)
	b.Run("rollout", c.measureRollout)
}

func reportDelays(b *testing.B, name string, delays []time.Duration) {
	slices.Sort(delays)
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(delays[len(delays)/2].Seconds()*1000, name+"-p50-ms")
	b.ReportMetric(delays[len(delays)-1].Seconds()*1000, name+"-max-ms")
}

// deactivate gives an agent a session and a conversation at one node, deactivates the agent at the next, and reads the conversation at the
// third. It returns the times from sending that request until the socket is closed, and until the conversation waits too.
func (c *signInCluster) deactivate(t testing.TB, agent int) (ended, queued time.Duration) {
	ctx, node := t.Context(), agent
	dial := func(hello map[string]any) *client.Conn {
		conn, err := client.Dial(ctx, c.url(node), hello, nil, func(client.Frame) {})
		succeed(t, err)
		t.Cleanup(func() { _ = conn.Close() })
		return conn
	}
	token, err := c.signIn(ctx, node, agent)
	succeed(t, err)
	session := dial(map[string]any{"role": "agent", "token": token})
	customer := dial(map[string]any{"role": "customer", "inbox": c.inbox, "secret": client.NewSecret()})
	var started protocol.StartOK
	succeed(t, customer.Do(ctx, "start", protocol.Start{Text: "Where is my parcel?"}, &started))
	conv := protocol.OfConv{Conv: started.Conv}
	awaitRoute := func(route string) {
		pollUntil(t, "the conversation is "+route, func() bool {
			var view protocol.RowOK
			succeed(t, client.REST(ctx, c.url(node+2), c.admin, "view", conv, &view))
			return view.Row.Route == route
		})
	}
	awaitRoute("queued")
	succeed(t, session.Do(ctx, "pick", conv, nil))
	awaitRoute("assigned")

	start := time.Now()
	succeed(t, c.replace(node+1, agent, `"active":false`))
	select {
	case <-session.Done():
	case <-time.After(10 * time.Second):
		t.Fatal("the session continues")
	}
	ended = time.Since(start)
	awaitRoute("queued")
	queued = time.Since(start)

	succeed(t, c.replace(node, agent, `"active":true`))
	err = client.REST(ctx, c.url(node), token, "account", protocol.Empty{}, nil)
	if refusal, ok := errors.AsType[*client.Error](err); !ok || refusal.Code != protocol.NotSignedIn {
		t.Errorf("the old session after a reactivation: %v", err)
	}
	succeed(t, customer.Do(ctx, "end", conv, nil))
	_ = customer.Close()
	return ended, queued
}

// measureShift lets 100 linked agents sign in at once in each iteration, while SCIM changes agents without a pause.
func (c *signInCluster) measureShift(b *testing.B) {
	atOnce := min(100, len(c.agents))
	http.DefaultTransport.(*http.Transport).MaxIdleConnsPerHost = atOnce
	wave := func() []time.Duration {
		var all errgroup.Group
		delays := make([]time.Duration, atOnce)
		for agent := range delays {
			all.Go(func() error {
				start := time.Now()
				_, err := c.signIn(b.Context(), agent, agent)
				delays[agent] = time.Since(start)
				return err
			})
		}
		succeed(b, all.Wait())
		return delays
	}
	linking := slices.Max(wave())

	var directory errgroup.Group
	ctx, stop := context.WithCancel(b.Context())
	defer stop()
	changes := 0
	directory.Go(func() (err error) {
		for ; ctx.Err() == nil && err == nil; changes++ {
			err = c.replace(changes, changes%len(c.agents), fmt.Sprintf(`"displayName":"Name %d"`, changes))
		}
		return err
	})
	var delays []time.Duration
	for b.Loop() {
		delays = append(delays, wave()...)
	}
	stop()
	succeed(b, directory.Wait())
	reportDelays(b, "sign-in", delays)
	b.ReportMetric(linking.Seconds()*1000, "first-sign-in-max-ms")
	b.ReportMetric(float64(len(delays))/b.Elapsed().Seconds(), "sign-ins/s")
	b.ReportMetric(float64(changes)/b.Elapsed().Seconds(), "changes/s")
}

// measureRollout lets 100 agents sign in for the first time in each iteration, and deactivates another one as soon as the first is in.
func (c *signInCluster) measureRollout(b *testing.B) {
	const atOnce = 100
	var delays []time.Duration
	for n := 0; b.Loop(); n++ {
		first := (n + 1) * atOnce // measureShift has linked the agents before
		if first+atOnce > len(c.agents) {
			b.Skip("too few agents for so many iterations")
		}
		results := make(chan error, atOnce)
		for agent := first; agent < first+atOnce; agent++ {
			go func() {
				_, err := c.signIn(b.Context(), agent, agent)
				results <- err
			}()
		}
		succeed(b, <-results)
		start := time.Now()
		succeed(b, c.replace(n, n, `"active":false`))
		delays = append(delays, time.Since(start))
		for range atOnce - 1 {
			succeed(b, <-results)
		}
	}
	reportDelays(b, "deactivation", delays)
	b.ReportMetric(float64(len(delays)*atOnce)/b.Elapsed().Seconds(), "sign-ins/s")
}
