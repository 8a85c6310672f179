package planning

import "math"

// lateness returns the share of late chats among those that find no free slot, divided by the share of all chats that
// may be late. It is the highest such value of the queues. The agents must be more than the load.
//
// While all slots are in use, the team works like one fast server with priorities. Its rate is lower than the number of
// finished chats if the queues have different handle times, so that the mean waits are those of Cobham's formula.
func (m *mix) lateness(agents int) float64 {
	busy := make([]float64, len(m.loads)) // the share of the team's capacity that each queue uses
	var allBusy, residual float64
	for n, l := range m.loads {
		rate := float64(agents) * l.rate(l.Concurrency)
		busy[n] = l.PerHour / rate
		allBusy += busy[n]
		residual += busy[n] / rate
	}
	rate := allBusy / residual

	var worst float64
	for _, l := range m.loads {
		var higher, same float64
		for n, other := range m.loads {
			if other.Priority < l.Priority {
				higher += busy[n]
			} else if other.Priority == l.Priority {
				same += busy[n]
			}
		}
		worst = max(worst, waitsLonger(rate*l.Within.Hours(), higher, same)/(1-l.Target))
	}
	return worst
}

// stehfest has the weights with which the Gaver-Stehfest method inverts a Laplace transform from ten of its values.
var stehfest = [...]float64{
	1.0 / 12, -385.0 / 12, 1279, -46871.0 / 3, 505465.0 / 6,
	-473915.0 / 2, 1127735.0 / 3, -1020215.0 / 3, 328125.0 / 2, -65625.0 / 2,
}

// waitsLonger returns the probability that a chat which finds an M/M/1 server busy waits longer than t mean handle
// times. higher and same are the shares of the server's time for chats of a higher priority and of the chat's own.
//
// The work ahead of the chat is exponentially distributed, and chats of a higher priority that arrive meanwhile extend
// it to a busy period. Only the Laplace transform of that time has a simple form. An exponential distribution with the
// same mean would underestimate the long waits, which decide a high goal.
func waitsLonger(t, higher, same float64) float64 {
	free := 1 - higher - same
	if higher == 0 || t == 0 {
		return math.Exp(-free * t)
	}
	var p float64
	for n, weight := range stehfest {
		s := float64(n+1) * math.Ln2 / t
		sum := 1 + higher + s
		busyPeriod := 2 / (sum + math.Sqrt(sum*sum-4*higher))
		wait := free / (free + s + higher*(1-busyPeriod))
		p += weight * (1 - wait) / float64(n+1)
	}
	return p
}
