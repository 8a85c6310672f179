package scenario

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"parley/bench/measure"
	"parley/bench/people"
)

// interval returns the time between two turns of one customer if all together have rate turns a second; 0 if rate is 0. It is at most
// a year, so that sums of intervals do not overflow.
func (c Chats) interval(rate float64) time.Duration {
	return time.Duration(min(measure.Ratio(float64(c.Conversations), rate), 365*24*60*60) * float64(time.Second))
}

// connect connects the customers. They have to be closed after an error too.
func (c Chats) connect(
	ctx context.Context, group *people.Group, inboxes []string, supervisors, invited []*people.Watcher,
) ([]*people.Customer, error) {
	talks := make([]*people.Customer, c.Conversations)
	for i := range talks {
		h := people.Habits{
			Number: i, Inbox: inboxes[i%len(inboxes)], Pace: c.Pace, Every: c.interval(c.Rate), StartEvery: c.interval(c.StartRate),
			Watchers: slices.Concat(supervisors[i/people.PerWatcher*c.Watchers:][:c.Watchers], invited[i/people.PerWatcher*c.Invited:][:c.Invited]),
		}
		if c.Skills > 0 && !c.Relay {
			h.Topic = skillTopic
		}
		if c.Mixed {
			h.Mix = &people.Mix{Within: cmp.Or(c.WarmUp, 2*people.MixedGap*h.Every), Outage: c.Borrowed}
		}
		talks[i] = group.NewCustomer(h)
		if err := talks[i].Connect(ctx); err != nil {
			return talks, fmt.Errorf("connect customer %d: %w", i+1, err)
		}
		c.Progress("connecting customers", i+1, len(talks))
	}
	return talks, nil
}

func closeCustomers(all []*people.Customer) {
	for _, t := range all {
		t.Close()
	}
}

// talk starts the customers and supervisors. It returns a channel that is closed when all have ended.
func (c Chats) talk(ctx, talking context.Context, group *people.Group, talks []*people.Customer, watchers []*people.Watcher) <-chan struct{} {
	var wg sync.WaitGroup
	work := func(f func() error) {
		wg.Go(func() {
			if err := f(); err != nil && ctx.Err() == nil {
				group.Fail("%v", err)
			}
		})
	}
	begin := time.Now()
	if c.Agents == 0 && !c.Mixed { // few agents get all offers at once, and one after the other
		group.BurstUntil = begin.Add(time.Second)
	}
	for _, t := range talks {
		t.StartDue = begin.Add(-t.StartEvery / time.Duration(len(talks)) * time.Duration(t.Number))
		work(func() error { return t.Play(ctx, talking, c.Corpus) })
	}
	if c.Mixed {
		for _, w := range watchers {
			work(func() error { return w.Supervise(ctx, talking, c.interval(c.Rate), c.Corpus) })
		}
	}
	finished := make(chan struct{})
	go func() { wg.Wait(); close(finished) }()
	return finished
}

// measure runs all customers until the time is over and every message under way has ended.
func (c Chats) measure(ctx context.Context, rep *Report, group *people.Group, talks []*people.Customer, watchers []*people.Watcher) {
	talking, stop := context.WithCancel(ctx)
	defer stop()
	var finished <-chan struct{}
	if c.WarmUp > 0 {
		finished = c.talk(ctx, talking, group, talks, watchers)
		measure.Rest(ctx, c.WarmUp, "warming up", c.Progress)
		group.DiscardFigures()
	}
	if c.Begun != nil {
		c.Begun()
	}
	servers, self, everything := measure.ReadUsages(c.PIDs), measure.OwnCPU(), measure.MachineCPU()
	begin := time.Now()
	defer time.AfterFunc(c.Duration, stop).Stop()
	afterKill := measure.NewLatencies()
	if c.Kill != nil {
		defer c.killLater(group, talks, afterKill)()
	}
	if c.WarmUp == 0 {
		finished = c.talk(ctx, talking, group, talks, watchers)
	}
	c.Progress("talking", 0, int(c.Duration.Seconds()))
	ticks := time.NewTicker(time.Second)
	defer ticks.Stop()
	var counted int64
	var sampler sync.WaitGroup
	if c.Trend {
		sampler.Go(func() { rep.Trend = c.recordTrend(talking, begin, group.Ack, group.Queries) })
	}
	for running, stopped := true, c.Stop; running; {
		select {
		case <-stopped:
			stopped = nil
			stop()
		case <-ticks.C:
			sum := group.Messages.Load()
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
	c.addFigures(rep, group)
	rep.AfterKill = afterKill.IfAny()
	rep.addServers(c.PIDs, servers)
	own := measure.Microseconds(measure.OwnCPU() - self)
	rep.ClientCPU, rep.ClientCPUPercent = measure.Ratio(own, float64(rep.Messages)), measure.Ratio(own, rep.Seconds*1e4)
	rep.MachineCPUPercent = measure.Ratio(measure.Microseconds(measure.MachineCPU()-everything), rep.Seconds*1e4)
}

// addFigures adds what the people have measured.
func (c Chats) addFigures(rep *Report, group *people.Group) {
	rep.Messages, rep.Finished = group.Messages.Load(), group.Finished.Load()
	rep.Rate = float64(rep.Messages) / rep.Seconds
	rep.Ack, rep.Deliver, rep.Offer = group.Ack.Quantiles(), group.Deliver.Quantiles(), group.Offer.Quantiles()
	rep.Watched, rep.BurstOffer = group.Watched.IfAny(), group.BurstOffer.IfAny()
	rep.Recovered, rep.Queries = group.Recovered.IfAny(), group.Queries.IfAny()
	acks := group.MessageAck.Quantiles()
	rep.MessageAck = acks
	rep.AckOfSync, rep.OfferOfAck, rep.OfferOfAckP99 = measure.Ratio(acks.P50, rep.Fdatasync.P50), measure.Ratio(rep.Offer.P50, acks.P50), measure.Ratio(rep.Offer.P99, acks.P99)
	if c.Agents > 0 && c.Agents < c.Conversations { // otherwise a free agent also waits for a customer
		rep.Freed = group.Freed.IfAny()
	}
	rep.Routed, rep.LoadAverage = float64(rep.Finished)/rep.Seconds, measure.LoadAverage()
}

// killLater calls Kill after half of the duration. It collects the acknowledgements of the messages that are under way then, or are sent in the
// second after. It returns what cancels it.
func (c Chats) killLater(group *people.Group, talks []*people.Customer, into *measure.Latencies) (cancel func()) {
	at := time.Now().Add(c.Duration / 2)
	k := people.NewKill()
	for _, t := range talks {
		t.Kill = k
	}
	group.Watch = func(m people.Message) {
		if m.Acked.After(at) && m.Sent.Before(at.Add(time.Second)) {
			into.Add(m.Acked.Sub(m.Sent))
		}
		if c.Watch != nil {
			c.Watch(m)
		}
	}
	timer := time.AfterFunc(time.Until(at), func() { k.Do(c.Kill) })
	return func() { timer.Stop() }
}
