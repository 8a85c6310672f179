package simulation

import (
	"math"
	"slices"
	"time"
)

// MaxSlowdown is the slowdown at which further conversations gain nothing: an agent takes n times as long for each of n.
const MaxSlowdown = 1

// Stretch returns how many times as long a conversation takes while its agent holds n at once. n may be a mean, and counts as at least 1.
func Stretch(slowdown, n float64) float64 { return 1 + slowdown*max(0, n-1) }

// countdown is the time until the next step of a conversation. It runs more slowly while the owner holds further conversations.
type countdown struct {
	timer
	left    float64 // milliseconds that it would take without them, counted from since
	since   int64
	stretch float64
}

// after sets the next step in a conversation, in place of an earlier one.
func (s *simulation) after(c *customer, d time.Duration, step func()) {
	if s.Slowdown == 0 { // otherwise the fraction would be missed once it is stretched
		d = d.Truncate(time.Millisecond)
	}
	c.next.fire, c.next.left = step, float64(d/time.Millisecond)+float64(d%time.Millisecond)/1e6
	s.resume(c)
}

func (s *simulation) resume(c *customer) {
	c.next.since, c.next.stretch = s.now, 1
	if c.owner != nil {
		c.next.stretch = Stretch(s.Slowdown, float64(c.owner.workload))
	}
	s.timers.set(&c.next.timer, s.now+int64(math.Round(c.next.left*c.next.stretch)))
}

func (s *simulation) pause(c *customer) {
	c.next.left -= float64(s.now-c.next.since) / c.next.stretch
	s.timers.stop(&c.next.timer)
}

// restretch moves the next steps of an agent's conversations after the agent has got or released one of them.
func (s *simulation) restretch(m *member, changed *customer) {
	if s.Slowdown == 0 {
		return
	}
	if changed.owner == m {
		m.customers = append(m.customers, changed)
	}
	for _, c := range m.customers {
		if c.next.seq != 0 {
			s.pause(c)
			s.resume(c)
		}
	}
	m.customers = slices.DeleteFunc(m.customers, func(c *customer) bool { return c.owner != m })
}
