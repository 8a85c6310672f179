package simulation

import (
	"maps"

	"parley/engine/centre"
	"parley/engine/event"
)

// withoutSilence returns a configuration in which no queue parks the conversations of silent customers (T23). A simulated customer writes
// only once, but stands for one who talks during the whole handle time.
func withoutSilence(c *centre.Config) *centre.Config {
	changed := *c
	changed.Queues = maps.Clone(c.Queues)
	for i, q := range c.Queues {
		if q.InactiveMs != 0 {
			changed.Queues[i] = event.Clone(q)
			changed.Queues[i].InactiveMs = 0
		}
	}
	return &changed
}
