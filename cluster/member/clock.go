package member

import (
	"context"
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"parley/engine/id"
)

// skewAllowed is the maximum difference between a node's clock and the median. If the difference is larger, the node leads only
// shards for which there is no better leader.
const skewAllowed = time.Second

// The clocks are compared soon after the start, when the other nodes are reachable, and then every clockEvery. A comparison needs two new
// connections for each other node, so clocks that agree are compared only every clockRest.
const (
	clockFirst = 2 * time.Second
	clockEvery = 10 * time.Second
	clockRest  = time.Minute
)

// agreement is a comparison at which all nodes answered and no clock was wrong. The zero value is none.
type agreement struct {
	at      time.Time       // with its monotonic reading
	clock   time.Time       // this node's clock at that moment
	changed <-chan struct{} // closed when the members change, which includes that one reports a wrong clock
}

// holds reports whether another comparison is needless. It is needed if this node's clock was set meanwhile.
func (a agreement) holds(now, clock time.Time) bool {
	select {
	case <-a.changed:
		return false
	default:
	}
	passed := now.Sub(a.at)
	return a.changed != nil && passed < clockRest && (clock.Round(0).Sub(a.clock.Round(0))-passed).Abs() < skewAllowed/4
}

const questionClock = "clock"

// AnswerClock registers the function that answers requests for this node's clock. A request has the asker's time, except from the
// first release. That tells a machine that was paused to compare its clock, because none of its own clocks shows the pause.
func (a *PeerRequests) AnswerClock(now func() time.Time) {
	a.Answer(questionClock, func(_ id.ID, asked []byte) ([]byte, error) {
		own := now()
		if other, ok := readClock(asked); ok && other.Sub(own).Abs() >= skewAllowed/2 {
			a.disputed.Store(true)
		}
		return clockBytes(own), nil
	})
}

func clockBytes(t time.Time) []byte { return binary.BigEndian.AppendUint64(nil, uint64(t.UnixMilli())) }

func readClock(b []byte) (time.Time, bool) {
	if len(b) != 8 {
		return time.Time{}, false
	}
	return time.UnixMilli(int64(binary.BigEndian.Uint64(b))), true
}

// WatchClock compares this node's clock with those of the other nodes until ctx ends, and informs all nodes if it is wrong.
func (c *Cluster) WatchClock(ctx context.Context, a *PeerRequests) {
	t := time.NewTimer(clockFirst)
	defer t.Stop()
	var agreed agreement
	for {
		var now time.Time
		select {
		case <-ctx.Done():
			return
		case now = <-t.C:
		}
		t.Reset(clockEvery)
		clock := c.opts.Now()
		if !a.disputed.Swap(false) && agreed.holds(now, clock) {
			continue
		}
		v, changed := c.View()
		others, agree := c.clocks(ctx, a, v)
		agreed = agreement{}
		if agree {
			agreed = agreement{now, clock, changed}
		}
		if len(others) == 0 {
			continue // there is no other node to compare with, so the last result is kept
		}
		why := remedy(skew(others), len(others))
		c.clock.Store(&why)
		bad := why != ""
		if c.Self().Skewed == bad {
			continue
		}
		if bad {
			c.opts.Logger.Warn("member: the clocks differ", "why", why)
		} else {
			c.opts.Logger.Info("member: this node's clock is correct again")
		}
		if err := c.Set(func(i *Info) { i.Skewed = bad }); err != nil {
			c.opts.Logger.Warn("member: the other nodes were not informed", "err", err)
		}
	}
}

// ClockOff describes what is wrong with this node's clock, with the remedy. It returns an empty string if the clock is correct.
func (c *Cluster) ClockOff() string {
	if why := c.clock.Load(); why != nil {
		return *why
	}
	return ""
}

// remedy describes the difference of a clock that is behind the others by off. It returns an empty string for an acceptable
// difference.
func remedy(off time.Duration, others int) string {
	by := off.Abs().Round(time.Millisecond)
	switch {
	case by <= skewAllowed:
		return ""
	case others == 1:
		return fmt.Sprintf("the clocks of this node and the other one differ by %s: correct the wrong one, and synchronise both with NTP", by)
	case off > 0:
		return fmt.Sprintf("the clock is %s behind those of the other nodes: correct it, and synchronise it with NTP. Until then this node leads only shards that no other node can lead", by)
	}
	return fmt.Sprintf("the clock is %s ahead of those of the other nodes: correct it, and synchronise it with NTP. Until then this node leads only shards that no other node can lead", by)
}

// clocks returns how far the clocks of the other nodes are ahead of this node's clock, and whether all of them have answered
// and are well within the limit.
func (c *Cluster) clocks(ctx context.Context, a *PeerRequests, v View) (ahead []time.Duration, agree bool) {
	agree = true
	for _, m := range v.Members {
		if !m.Alive || m.ID == c.opts.Self.ID {
			continue
		}
		off, err := c.clockOf(ctx, a, m.ID)
		if err == nil {
			ahead = append(ahead, off)
		}
		agree = agree && err == nil && off.Abs() < skewAllowed/2
	}
	return ahead, agree
}

// clockOf returns how far another node's clock is ahead of this one's. The error is at most half of the time that the answer
// took.
func (c *Cluster) clockOf(ctx context.Context, a *PeerRequests, node id.ID) (time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, skewAllowed)
	defer cancel()
	asked := c.opts.Now()
	b, err := a.Ask(ctx, node, questionClock, clockBytes(asked))
	if err != nil {
		return 0, err
	}
	other, ok := readClock(b)
	if !ok {
		return 0, fmt.Errorf("clock of %s: %w", node, errMeta)
	}
	between := asked.Add(c.opts.Now().Sub(asked) / 2)
	return other.Sub(between), nil
}

// skew returns how far the median of all clocks is ahead of this node's clock. If there are two nodes, it returns the whole
// difference, because either clock may be correct.
func skew(others []time.Duration) time.Duration {
	if len(others) == 1 {
		return others[0]
	}
	all := append([]time.Duration{0}, others...)
	slices.Sort(all)
	low, high := all[(len(all)-1)/2], all[len(all)/2]
	switch {
	case low > 0:
		return low
	case high < 0:
		return high
	}
	return 0
}
