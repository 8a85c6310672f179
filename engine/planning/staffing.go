package planning

import (
	"cmp"
	"math"
	"sort"
	"time"

	"parley/engine/simulation"
)

// UsualSlowdown follows the rule of thumb that an agent with four chats does the work of 2.9 agents.
const UsualSlowdown = 0.13

// Staffing finds the number of agents with which a queue meets a service level.
//
// The number of chats in the queue and with its agents is a birth-death chain. Without a slowdown, that is Erlang C with a server for
// each slot. Queues that share their agents are one chain: see SharedAgents.
type Staffing struct {
	Concurrency int           // chats that an agent holds at once; at least 1
	Handle      time.Duration // mean; above zero
	WrapUp      time.Duration // after each chat
	Within      time.Duration
	Target      float64 // share of the chats that get an agent within that time; below 1

	// Slowdown is the share by which each further chat makes all chats of an agent longer, from 0 to 1. So an agent with n chats does the
	// work of n/(1+Slowdown*(n-1)) agents.
	Slowdown float64

	// PastConcurrency is the mean number of chats that the agent of a chat held, over the time from which Handle comes. Handle already
	// contains their slowdown. Zero means unknown, and counts as 1.
	PastConcurrency float64

	// MaxOccupancy is the highest rate of chats, as a share of the rate that the agents finish when all their slots are in use; zero means 1.
	// With one chat at a time, this is the occupancy of the reports. With more, their figure is no use as a bound: it is near 100 % as soon
	// as each agent has one chat.
	MaxOccupancy float64
}

// Load is the chats of one queue in a half hour.
type Load struct {
	*Staffing
	PerHour  float64
	Priority int32 // of the queue; the lowest number is served first
}

// Agents returns the smallest number of agents who meet the target at a rate of chats.
func (s *Staffing) Agents(perHour float64) int {
	return SharedAgents([]Load{{Staffing: s, PerHour: perHour}})
}

// SharedAgents returns the smallest number of agents with whom each queue meets its own target, if every agent serves
// all of the queues. The loads must have the same Concurrency and MaxOccupancy.
func SharedAgents(loads []Load) int {
	var m mix
	for _, l := range loads {
		if l.PerHour > 0 {
			m.loads = append(m.loads, l)
			m.perHour += l.PerHour
		}
	}
	if len(m.loads) == 0 {
		return 0
	}
	return sort.Search(math.MaxInt32, m.suffice)
}

// mix is the loads of queues that share their agents. Each has chats.
type mix struct {
	loads   []Load
	perHour float64 // of all loads
}

// suffice reports whether a team meets all targets. It assumes that the chats are spread evenly over the agents.
func (m *mix) suffice(agents int) bool {
	const rounding = 1e-9
	concurrency, maxOccupancy := m.loads[0].Concurrency, cmp.Or(m.loads[0].MaxOccupancy, 1)
	rate := float64(agents) * m.rate(concurrency)
	if m.perHour >= rate || m.perHour > rate*maxOccupancy*(1+rounding) {
		return false
	}
	// The probabilities are relative to that of the state in which all slots are in use and nobody waits.
	full := rate / (rate - m.perHour) // of the states without a free slot
	needed := full * m.lateness(agents)
	all, state := full, 1.0
	for chats := concurrency; chats > 0; chats-- {
		last := m.rate(chats) - m.rate(chats-1)
		for range agents { // one agent after the other has a chat less
			state *= rate / m.perHour
			all, rate = all+state, rate-last
			if needed <= all || state < rounding { // the remaining states are even less likely
				return needed <= all
			}
		}
	}
	return false
}

// rate returns the chats of the mix that an agent finishes per hour with a number of slots in use.
func (m *mix) rate(slots int) float64 {
	if slots == 0 {
		return 0
	}
	var agents float64
	for _, l := range m.loads {
		agents += l.PerHour / l.rate(slots)
	}
	return m.perHour / agents
}

// rate returns the chats per hour that an agent finishes with a number of slots in use.
func (s *Staffing) rate(slots int) float64 {
	alone, wrapUp := s.Handle.Hours()/simulation.Stretch(s.Slowdown, s.PastConcurrency), s.WrapUp.Hours()
	// A slot in wrap-up slows no chat, so the handle time h solves h = alone * (1 + Slowdown*(slots-1)*h/(h+wrapUp)).
	half := (alone*simulation.Stretch(s.Slowdown, float64(slots)) - wrapUp) / 2
	return float64(slots) / (half + math.Sqrt(half*half+alone*wrapUp) + wrapUp)
}
