package planning

import (
	"math"
	"slices"
	"time"

	"parley/engine/simulation"
)

const (
	maxSlots     = 256  // of the largest team that is simulated
	minCustomers = 3000 // of one simulation
	perSlot      = 40   // customers of one simulation, because a large team takes more of them to reach its steady state
	bisections   = 5
	maxSpare     = 3.0 // slots beyond the load that are enough for any target, in square roots of the team's slots
)

// Staffing finds the number of agents with which a queue meets a service level.
//
// A search for each half hour would take thousands of simulations. Instead it finds the highest rate that teams of 1, 2, 4, 8 … agents
// can serve, and interpolates. The curve is nearly straight, so this errs by a fraction of a slot.
type Staffing struct {
	Concurrency int           // chats that an agent holds at once
	Handle      time.Duration // mean
	WrapUp      time.Duration // after each chat
	Within      time.Duration
	Target      float64 // share of the chats that get an agent within that time
	Random      Random
	Progress    func(time.Duration) error // as in simulation.Scenario

	rates         map[int]float64 // results of highestRate by the number of agents
	gaps, handles []float64       // of the customers, with mean 1
}

// Agents returns the smallest number of agents who meet the target at a rate of chats. Errors: those of simulation.Run.
func (s *Staffing) Agents(perHour float64) (int, error) {
	if perHour <= 0 {
		return 0, nil
	}
	// A team with no more slots than the load is too small, so the search begins with the first one above it.
	large := 1
	for float64(large)*s.fullRate() <= perHour && 2*large*s.Concurrency <= maxSlots {
		large *= 2
	}
	high, err := s.highestRate(large)
	for err == nil && high < perHour && 2*large*s.Concurrency <= maxSlots {
		large *= 2
		high, err = s.highestRate(large)
	}
	if err != nil || large <= 2 && perHour <= high {
		return large, err
	}
	small := large / 2
	low, err := s.highestRate(small)
	perAgent := min((high-low)/float64(large-small), s.fullRate())
	if err != nil || perAgent <= 0 {
		return large, err
	}
	return max(small+1, int(math.Ceil(float64(large)+(perHour-high)/perAgent))), nil
}

// fullRate returns the chats per hour of an agent who is never idle.
func (s *Staffing) fullRate() float64 { return float64(s.Concurrency) / s.work().Hours() }

// work returns the mean time for which a chat takes a slot.
func (s *Staffing) work() time.Duration { return s.Handle + s.WrapUp }

// highestRate returns the chats per hour at which a team just meets the target.
func (s *Staffing) highestRate(agents int) (float64, error) {
	if rate, known := s.rates[agents]; known || agents == 0 {
		return rate, nil
	}
	slots := agents * s.Concurrency
	n := max(minCustomers, perSlot*slots)
	s.gaps, s.handles = s.exponentials(n), s.exponentials(n)
	// The loads are in erlangs. A load of all slots has no steady state, in which nobody would be answered in time.
	low, high := max(0, float64(slots)-maxSpare*math.Sqrt(float64(slots))), float64(slots)
	atLow, atHigh := 1.0, 0.0
	for range bisections {
		load := (low + high) / 2
		level, err := s.serviceLevel(agents, load)
		if err != nil {
			return 0, err
		}
		if level >= s.Target {
			low, atLow = load, level
		} else {
			high, atHigh = load, level
		}
	}
	if s.rates == nil {
		s.rates = map[int]float64{}
	}
	s.rates[agents] = (low + (high-low)*(atLow-s.Target)/(atLow-atHigh)) / s.work().Hours()
	return s.rates[agents], nil
}

// exponentials returns exponentially distributed numbers whose mean is exactly 1. The error of a sample's mean would be the largest part
// of the error of a simulation.
func (s *Staffing) exponentials(n int) []float64 {
	all, sum := make([]float64, n), 0.0
	for i := range all {
		all[i] = s.Random.ExpFloat64()
		sum += all[i]
	}
	for i := range all {
		all[i] *= float64(n) / sum
	}
	return all
}

// serviceLevel simulates a team at a load. All loads get the same customers, so the result falls steadily with the load.
func (s *Staffing) serviceLevel(agents int, load float64) (float64, error) {
	sc := simulation.Uniform(1, agents, s.Concurrency)
	sc.Config.Queue(simulation.ID(1)).WrapUpMs = s.WrapUp.Milliseconds()
	arrivals := make([]simulation.Arrival, len(s.gaps))
	var at time.Duration
	for i := range arrivals {
		at += time.Duration(s.gaps[i] * float64(s.work()) / load)
		arrivals[i] = simulation.Arrival{At: at, Queue: simulation.ID(1), Handle: time.Duration(s.handles[i] * float64(s.Handle))}
	}
	sc.Arrivals, sc.Warmup, sc.Threshold, sc.Progress = slices.Values(arrivals), 4*s.work(), s.Within, s.Progress
	r, err := simulation.Run(sc)
	return r.ServiceLevel, err
}
