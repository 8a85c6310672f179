package admission

import "time"

const (
	// targetDelay is the mean queueing delay above which the limit falls. A start passes two commits, and may wait 15 ms for each.
	targetDelay = 30 * time.Millisecond
	// maxSample bounds what one request adds to the mean, so that a few which have waited for an election do not outweigh all others.
	maxSample = 5 * targetDelay
	// window is the least time between two changes of the limit.
	window = 100 * time.Millisecond

	minSlots   = 4 // so that new work never stops
	firstSlots = 32
	maxSlots   = 1024

	// The base follows other durations within about so many requests. It is not simply the shortest one, because a repeated command is
	// answered without a commit.
	learnShorter = 8
	learnCalm    = 128
	learnAtFloor = 4096
)

// concurrencyLimit finds how many requests may run at once. The queueing delay of a request is its duration less the base, which is
// the duration of its class without load, as in TCP Vegas.
type concurrencyLimit struct {
	slots int
	base  [classes]time.Duration // 0 = not known yet
	delay time.Duration          // the mean of the last window

	since     time.Time // of the present window
	sum       time.Duration
	samples   int
	congested bool      // connections have waited too long in this window
	reached   time.Time // when requests last found all slots in use
}

// observe takes the duration of a request that has succeeded, and returns its queueing delay.
func (l *concurrencyLimit) observe(class Class, took time.Duration, now time.Time) time.Duration {
	took = max(took, 1) // the clock may have been set back
	base := &l.base[class]
	if *base == 0 {
		*base = took
	}
	delay := min(max(0, took-*base), maxSample)
	switch {
	case took < *base:
		*base -= (*base - took) / learnShorter
	case now.Sub(l.reached).Abs() > overloadLasts:
		*base += delay / learnCalm
	case l.slots == minSlots: // the disk or the way to a leader may have become slower
		*base += delay / learnAtFloor
	}
	l.sum, l.samples = l.sum+delay, l.samples+1
	if now.Sub(l.since).Abs() >= window {
		l.adjust()
		l.since, l.sum, l.samples, l.congested = now, 0, 0, false
	}
	return max(0, took-*base)
}

// adjust ends a window. A limit that was not reached has had no influence on the delay, so it stays.
func (l *concurrencyLimit) adjust() {
	l.delay = l.sum / time.Duration(l.samples)
	switch {
	case l.reached.Before(l.since):
	case l.delay > targetDelay, l.congested:
		l.slots = max(minSlots, l.slots*3/4)
	default:
		l.slots = min(maxSlots, l.slots+max(1, l.slots/8))
	}
}

// timePerCustomer estimates the time between two new customers, each of whom needs a hello and a start, while all slots are in use.
func (l *concurrencyLimit) timePerCustomer() time.Duration {
	return (l.base[Visit] + l.base[Start] + 2*max(l.delay, targetDelay)) / time.Duration(l.slots)
}
