package planning

import (
	"cmp"
	"slices"
	"sort"
	"time"
)

const (
	tailDepartures = 50                   // the longest ones, which are too far apart to be used one by one
	maxPatience    = 365 * 24 * time.Hour // longer than any period; it keeps the times of a simulation from overflowing
)

// patience is the distribution of the time after which customers leave: the Nelson-Aalen estimate of its cumulative hazard, followed by an
// exponential tail.
//
// The mean wait of those who left would be far too low, because the patient customers are answered before they show their patience.
type patience struct {
	steps    []hazardStep // by ascending wait; the first one is zero, and the tail begins at the last one
	tailMean float64      // in nanoseconds; 0 = nobody has left
}

type hazardStep struct {
	wait   time.Duration
	hazard float64
}

func estimatePatience(chats []*Chat, until time.Time) patience {
	waited := func(c *Chat) time.Duration { return c.actual.waited(c.at, until) }
	byWait := slices.SortedStableFunc(slices.Values(chats), func(a, b *Chat) int { return cmp.Compare(waited(a), waited(b)) })
	steps := []hazardStep{{}}
	for i, c := range byWait {
		if c.left() {
			steps = append(steps, hazardStep{waited(c), steps[len(steps)-1].hazard + 1/float64(len(byWait)-i)})
		}
	}
	p := patience{steps: steps[:max(1, len(steps)-tailDepartures)]}
	// Messages that were kept over a night would make all customers seem patient, so waits count only up to a bound.
	from, to := p.steps[len(p.steps)-1].wait, 2*steps[len(steps)-1].wait
	for _, c := range chats {
		p.tailMean += float64(max(0, min(waited(c), to)-from)) / float64(max(1, len(steps)-len(p.steps)))
	}
	return p
}

// left reports whether the customer has ended the first wait within the period.
func (c *Chat) left() bool { return c.gaveUp && c.actual.end != waiting }

// beyond returns the patience of a customer who is known to have waited for some time; zero = the customer never leaves. exp is an
// exponentially distributed number with mean 1.
func (p patience) beyond(waited time.Duration, exp float64) time.Duration {
	later := sort.Search(len(p.steps), func(i int) bool { return i > 0 && p.steps[i].wait > waited })
	hazard, last := p.steps[later-1].hazard+exp, p.steps[len(p.steps)-1]
	if i := sort.Search(len(p.steps), func(i int) bool { return i >= later && p.steps[i].hazard >= hazard }); i < len(p.steps) {
		return p.steps[i].wait
	}
	if p.tailMean == 0 {
		return 0
	}
	return max(waited, last.wait) + time.Millisecond + time.Duration(min((hazard-last.hazard)*p.tailMean, float64(maxPatience)))
}
