package scenario

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"parley/bench/loadgen"
	"parley/bench/measure"
	"parley/bench/people"
)

// interval returns the time between two turns of one customer if all together have rate turns a second; 0 if rate is 0. It is at most
// a year, so that sums of intervals do not overflow.
func (c Chats) interval(rate float64) time.Duration {
	return time.Duration(min(measure.Ratio(float64(c.Conversations), rate), 365*24*60*60) * float64(time.Second))
}

// connect connects the customers.
func (c Chats) connect(ctx context.Context, g *loadgen.Generator, supervisors, invited []*people.Watcher) error {
	sh := g.Fixture.Shape
	agents, _, _, _ := c.staff()
	return g.Connect(ctx, c.Conversations, func(i int) people.Habits {
		h := g.Habits(i % len(sh.Demands))
		if c.Skills > 0 && !c.Relay {
			h = g.Habits(demandOf(sh, topicOf(sh, agents, i)))
		}
		h.Pace, h.Every, h.StartEvery = c.Pace, c.interval(c.Rate), c.interval(c.StartRate)
		watched := i / people.PerWatcher
		h.Watchers = slices.Concat(supervisors[watched*c.Watchers:][:c.Watchers], invited[watched*c.Invited:][:c.Invited])
		if c.Mixed {
			h.Mix = &people.Mix{Within: cmp.Or(c.WarmUp, 2*people.MixedGap*h.Every), Outage: c.Borrowed}
		}
		return h
	})
}

// measure runs all customers until the time is over and every message under way has ended.
func (c Chats) measure(ctx context.Context, rep *Report, g *loadgen.Generator, watchers []*people.Watcher) {
	talking, stop := context.WithCancel(ctx)
	defer stop()
	finished := make(chan struct{})
	talk := func() {
		if c.Agents == 0 && !c.Mixed { // few agents get all offers at once, and one after the other
			g.BurstUntil = time.Now().Add(time.Second)
		}
		g.Talk(ctx, talking, c.Corpus)
		for _, w := range watchers {
			if c.Mixed {
				g.Try(ctx, func() error { return w.Supervise(ctx, talking, c.interval(c.Rate), c.Corpus) })
			}
		}
		go func() { g.Finish(); close(finished) }()
	}
	if c.WarmUp > 0 {
		talk()
		measure.Rest(ctx, c.WarmUp, "warming up", c.Progress)
		g.DiscardFigures()
	}
	if c.Begun != nil {
		c.Begun()
	}
	servers, self, everything := measure.ReadUsages(c.PIDs), measure.OwnCPU(), measure.MachineCPU()
	begin := time.Now()
	defer time.AfterFunc(c.Duration, stop).Stop()
	afterKill := measure.NewLatencies()
	if c.Kill != nil {
		defer c.killLater(g, afterKill)()
	}
	if c.WarmUp == 0 {
		talk()
	}
	c.Progress("talking", 0, int(c.Duration.Seconds()))
	ticks := time.NewTicker(time.Second)
	defer ticks.Stop()
	var counted int64
	var sampler sync.WaitGroup
	if c.Trend {
		sampler.Go(func() { rep.Trend = c.recordTrend(talking, begin, g.Ack, g.Queries) })
	}
	for running, stopped := true, c.Stop; running; {
		select {
		case <-stopped:
			stopped = nil
			stop()
		case <-ticks.C:
			sum := g.Messages.Load()
			rep.Timeline, counted = append(rep.Timeline, sum-counted), sum
			c.Progress("talking", int(min(time.Since(begin), c.Duration).Seconds()), int(c.Duration.Seconds()))
		case <-finished:
			running = false
		}
	}
	rep.Seconds = time.Since(begin).Seconds()
	stop()
	sampler.Wait()
	c.Progress("talking", int(c.Duration.Seconds()), int(c.Duration.Seconds()))
	c.addFigures(rep, g.Group)
	rep.AfterKill = afterKill.IfAny()
	rep.addServers(c.PIDs, servers)
	own := measure.Microseconds(measure.OwnCPU() - self)
	rep.ClientCPU, rep.ClientCPUPercent = measure.Ratio(own, float64(rep.Messages)), measure.Ratio(own, rep.Seconds*1e4)
	rep.MachineCPUPercent = measure.Ratio(measure.Microseconds(measure.MachineCPU()-everything), rep.Seconds*1e4)
}

// addFigures adds what the people have measured.
func (c Chats) addFigures(rep *Report, g *people.Group) {
	rep.Messages, rep.Finished = g.Messages.Load(), g.Finished.Load()
	rep.Rate = float64(rep.Messages) / rep.Seconds
	rep.Ack, rep.Deliver, rep.Offer = g.Ack.Quantiles(), g.Deliver.Quantiles(), g.Offer.Quantiles()
	rep.Watched, rep.BurstOffer = g.Watched.IfAny(), g.BurstOffer.IfAny()
	rep.Recovered, rep.Queries = g.Recovered.IfAny(), g.Queries.IfAny()
	acks := g.MessageAck.Quantiles()
	rep.MessageAck = acks
	rep.AckOfSync = measure.Ratio(acks.P50, rep.Fdatasync.P50)
	rep.OfferOfAck, rep.OfferOfAckP99 = measure.Ratio(rep.Offer.P50, acks.P50), measure.Ratio(rep.Offer.P99, acks.P99)
	if c.Agents > 0 && c.Agents < c.Conversations { // otherwise a free agent also waits for a customer
		rep.Freed = g.Freed.IfAny()
	}
	rep.Routed, rep.LoadAverage = float64(rep.Finished)/rep.Seconds, measure.LoadAverage()
}

// killLater calls Kill after half of the duration. It collects the acknowledgements of the messages that are under way then, or are sent in the
// second after. It returns what cancels it.
func (c Chats) killLater(g *loadgen.Generator, into *measure.Latencies) (cancel func()) {
	at := time.Now().Add(c.Duration / 2)
	k := people.NewKill()
	for _, t := range g.Customers {
		t.Kill = k
	}
	g.Watch = func(m people.Message) {
		if m.Acked.After(at) && m.TimedFrom.Before(at.Add(time.Second)) {
			into.Add(m.Acked.Sub(m.TimedFrom))
		}
		if c.People.Watch != nil {
			c.People.Watch(m)
		}
	}
	timer := time.AfterFunc(time.Until(at), func() { k.Do(c.Kill) })
	return func() { timer.Stop() }
}
