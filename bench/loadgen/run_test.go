package loadgen

import (
	"cmp"
	"context"
	"math"
	"slices"
	"testing"
	"time"

	"parley/bench/fixture"
	"parley/bench/people"
	"parley/node/nodetest"
)

// wantFailed checks that a run has failed in these checks, and in no others.
func wantFailed(t *testing.T, r *Result, want ...string) {
	t.Helper()
	var failed []string
	for _, check := range r.Verdict.Checks {
		if !check.Passed {
			failed = append(failed, check.Name)
		}
	}
	if !slices.Equal(failed, want) || r.Verdict.Passed != (len(want) == 0) {
		t.Errorf("%s with the failed checks %q, want %q", r.Verdict.Title, failed, want)
	}
}

func wantSlowest(t *testing.T, r *Result, figure string, least time.Duration) {
	t.Helper()
	if ms := r.latency(figure, 100, 0); ms < float64(least.Milliseconds()) {
		t.Errorf("the slowest %s took %v ms, want at least %v", figure, ms, least)
	}
}

const busyCentre = "agents: 20\ndialogues: {pace: 500ms}\nstages: [{hold: 12s, rate: 6/s}]\n"

func TestAHealthyCentrePasses(t *testing.T) {
	inCentre(t, func(t *testing.T, c *testCentre) {
		r, report := c.run(busyCentre)
		wantFailed(t, r)
		if r.InTime < r.Arrivals+r.Messages || r.Finished != r.Arrivals || len(r.findGaps()) > 0 {
			t.Errorf("the run had %+v, and the gaps %v", r.Counts, r.findGaps())
		}
		wantText(t, report, ">= 99.9 %     100.00 %")
	})
}

func TestAFrozenNodeFails(t *testing.T) {
	inCentre(t, func(t *testing.T, c *testCentre) {
		c.at("0:04", func() { c.balancer.freeze(4 * time.Second) })
		r, report := c.run(busyCentre + "thresholds: {acknowledgement: p90 < 1s, delivery: p90 < 1s}")
		wantFailed(t, r, acknowledgement, delivery, availability)
		wantSlowest(t, r, delivery, 3*time.Second)
		wantText(t, report, "First to give way: availability, at 0:04,")
		wantText(t, report, "Gap from 0:04 to ")
		wantText(t, report, ": no message got through for ")
	})
}

func TestAFreezeThatOutlastsTheStagesFails(t *testing.T) {
	inCentre(t, func(t *testing.T, c *testCentre) {
		c.at("0:11", func() { c.balancer.freeze(4 * time.Second) })
		r, report := c.run(busyCentre + "thresholds: {delivery: max < 2s}")
		wantFailed(t, r, delivery, availability)
		wantText(t, report, "Gap from 0:11 to ")
		wantText(t, report, ": no message got through for ")
	})
}

// The scenario sets no limit for the availability, and none for a latency that the outage could exceed.
func TestADeadLoadBalancerFails(t *testing.T) {
	inCentre(t, func(t *testing.T, c *testCentre) {
		c.at("0:05", func() { c.balancer.kill(22 * time.Second) })
		r, report := c.run("agents: 20\ndialogues: {pace: 2s}\nstages: [{hold: 40s, rate: 1/s}]\n" +
			"thresholds: {refusals: < 1%}")
		wantFailed(t, r, availability)
		wantSlowest(t, r, acknowledgement, 20*time.Second)
		wantText(t, report, "Gap from 0:05 to ")
		wantText(t, report, ": no message got through for 2")
		wantText(t, report, "attempts to connect failed, ")
	})
}

func TestAnOutageFailsWhileNoMessageIsDue(t *testing.T) {
	inCentre(t, func(t *testing.T, c *testCentre) {
		c.at("0:10", func() { c.balancer.kill(10 * time.Second) })
		r, _ := c.run("agents: 5\ndialogues: {pace: 100ms}\nstages: [{hold: 3s, rate: 4/s}, {hold: 25s, rate: 0/s}]")
		wantFailed(t, r, availability)
	})
}

func TestCustomersWhoGiveUpFailUnlessTheScenarioAllowsIt(t *testing.T) {
	const scenario = "agents: 1\ncapacity: 1\ndialogues: {pace: 1s, patience: 1s}\nstages: [{hold: 8s, rate: 6/s}]\n"
	inCentre(t, func(t *testing.T, c *testCentre) {
		r, report := c.run(scenario)
		wantFailed(t, r, abandoned)
		wantText(t, report, "it takes more agents")
		r, report = c.run(scenario + "thresholds: {abandoned: < 100%, wait: p95 < 10s}")
		wantFailed(t, r, wait)
		wantText(t, report, "no agent")
		r, _ = c.run(scenario + "thresholds: {abandoned: < 100%}")
		wantFailed(t, r)
	})
}

func TestCustomersWhoStillWaitFail(t *testing.T) {
	inCentre(t, func(t *testing.T, c *testCentre) {
		r, report := c.run("agents: 1\ncapacity: 1\ndialogues: {pace: 2s}\nstages: [{hold: 8s, rate: 6/s}]\n" +
			"thresholds: {wait: p95 < 10s, abandoned: < 1%}")
		wantFailed(t, r, wait, abandoned)
		wantText(t, report, "of 47 customers got no agent: 0 gave up, and 4")
	})
}

// There is a queue when the stages end, but everybody in it gets an agent within the limit.
func TestTheLastCustomersMayWaitAsLongAsTheOthers(t *testing.T) {
	inCentre(t, func(t *testing.T, c *testCentre) {
		r, _ := c.run("agents: 1\ncapacity: 1\ndialogues: {pace: 1s}\nstages: [{hold: 2s, rate: 4/s}]\n" +
			"thresholds: {wait: max < 3m}")
		wantFailed(t, r)
		wantSlowest(t, r, wait, 2*leastOvertime)
	})
}

// A benchmark reads its latencies while its customers go on talking.
func TestDueMessagesOfAFrozenNodeAreAwaited(t *testing.T) {
	inCentre(t, func(t *testing.T, c *testCentre) {
		load := Load{
			Limit: 1, People: people.Options{Patience: time.Minute},
			Shape: func(int) (fixture.Shape, error) { return fixture.EvenShape(1, 1), nil },
		}
		turns := slices.Repeat([]people.Turn{{By: "customer", Text: "Hello"}}, 100)
		err := Generate(t.Context(), c.Target, load, nil, func(g *Generator) error {
			habits := g.Habits(0)
			habits.Every, habits.Mix = 2*time.Second, &people.Mix{}
			connected := g.Connect(t.Context(), 1, func(int) people.Habits { return habits })
			if err := cmp.Or(connected, g.StartAgents(t.Context(), 1)); err != nil {
				return err
			}
			talking, stop := context.WithCancel(t.Context())
			defer g.Finish()
			defer stop()
			g.Talk(t.Context(), talking, []people.Dialogue{{Turns: turns}})
			nodetest.Pass(5 * time.Second)
			c.balancer.freeze(10 * time.Second)
			nodetest.Pass(5 * time.Second)
			g.AwaitDueMessages(t.Context())
			if ms := g.Ack.At(100); ms < 7900 {
				t.Errorf("the slowest acknowledgement took %v ms", ms)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	})
}

// The real day has four chats in a half hour, each with 25 messages in 12 minutes.
func TestACopiedDayHasTheLengthOfItsChats(t *testing.T) {
	inCentre(t, func(t *testing.T, c *testCentre) {
		c.haveChats(4, 25, 30*time.Second)
		r, report := c.run("copy: {day: today, factor: 30}\nagents: 20\nstages: [{hold: 13m, rate: peak}]")
		wantFailed(t, r)
		wantText(t, report, "On average a chat had 25 messages, and was with agents for 12m. "+
			"The whole scenario plans up to 48 open chats of 12m each. "+
			"The real day had about 1.6 at its peak, and 30 times that is 48.\n")
		open := highest(r.Timeline, always(func(s Sample) int64 { return s.Open }))
		pace := float64(len(r.Timeline)) * mean(r.Timeline, always(func(s Sample) int64 { return s.Open })) /
			float64(r.Messages)
		if math.Abs(open-48) > 15 || math.Abs(pace-30) > 3 {
			t.Errorf("up to %v chats were open, with a message every %.1f s; want 48 and 30 s", open, pace)
		}
		r, _ = c.run("copy: {day: today, factor: 30}\nagents: 20\nstages: [{hold: 1m, rate: 4/m}]")
		wantText(t, r.Verdict.Findings[0],
			"does not show that the cluster holds the copied day: it plans 4 of its 48 open chats.")
	})
}
