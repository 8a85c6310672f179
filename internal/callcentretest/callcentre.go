// Package callcentretest generates the call logs of another product, to test what parley infers from an import. It is a discrete-event model
// that shares no code with engine/simulation. As in a real log, the calls show neither shifts nor breaks nor after-call work.
package callcentretest

import (
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
	"sort"
)

const hour, day = 3600.0, 24 * 3600.0

// Centre is the input of the model. All times are in seconds.
type Centre struct {
	PerHour []float64 // calls in each hour of a day, from Opens on
	Opens   int       // an hour of the day
	Queues  []Queue
	Agents  []Agent

	Talk, AfterCall LogNormal
	Ring            LogNormal // from the choice of an agent until that agent answers
	Break           LogNormal // it begins when the agent has finished all calls
	BreakEvery      float64   // mean time between breaks
	Patience        float64   // mean; 0 = nobody leaves
	WrapUp          float64   // the shortest after-call work
}

// Queue gets a share of the calls. A higher priority is served first.
type Queue struct {
	Share    float64
	Priority int
}

// Agent works every day.
type Agent struct {
	From, To float64 // hours of the day
	Limit    int     // calls at once
	Queues   []int
}

// LogNormal is a distribution. Its zero value is always 0.
type LogNormal struct{ Median, Sigma float64 }

func (l LogNormal) draw(r *rand.Rand) float64 { return l.Median * math.Exp(l.Sigma*r.NormFloat64()) }

// Call is a line of the log. Its times are whole seconds since the first midnight.
type Call struct {
	Queue                    int
	Agent                    int // -1 = the caller has left, at Ended
	Arrived, Answered, Ended int64
}

type call struct {
	Call
	talk, afterCall, ring float64
}

type agent struct {
	Agent
	onShift   bool
	onBreak   bool
	breakDue  float64 // the length of the break that is due
	calls     int
	idleSince float64
}

type step struct {
	at float64
	do func()
}

type model struct {
	Centre
	now     float64
	steps   []step // the latest first
	waiting []*call
	agents  []*agent
	log     []Call
}

// Run returns the calls of some days, in order of arrival. A seed gives the same callers and breaks whatever the queues' members and
// priorities, the limits and the wrap-up are.
func (c Centre) Run(days int, seed uint64) []Call {
	m, random := &model{Centre: c}, rand.New(rand.NewPCG(seed, 1))
	for _, a := range c.Agents {
		m.agents = append(m.agents, &agent{Agent: a})
	}
	for d := range days {
		midnight := float64(d) * day
		m.planCalls(midnight, random)
		for _, a := range m.agents {
			m.planShift(a, midnight, random)
		}
		for n := len(m.steps); n > 0; n = len(m.steps) {
			s := m.steps[n-1]
			m.steps, m.now = m.steps[:n-1], s.at
			s.do()
			m.route()
		}
	}
	slices.SortStableFunc(m.log, func(a, b Call) int { return cmp.Compare(a.Arrived, b.Arrived) })
	return m.log
}

func (m *model) at(at float64, do func()) {
	m.steps = slices.Insert(m.steps, sort.Search(len(m.steps), func(i int) bool { return m.steps[i].at <= at }), step{at, do})
}

func (m *model) planCalls(midnight float64, r *rand.Rand) {
	for h, rate := range m.PerHour {
		from := midnight + float64(m.Opens+h)*hour
		for at := from + r.ExpFloat64()*hour/rate; at < from+hour; at += r.ExpFloat64() * hour / rate {
			c := &call{Agent: -1, Arrived: int64(at),
				talk: m.Talk.draw(r), afterCall: m.AfterCall.draw(r), ring: m.Ring.draw(r)}
			for x := r.Float64(); x > m.Queues[c.Queue].Share && c.Queue < len(m.Queues)-1; c.Queue++ {
				x -= m.Queues[c.Queue].Share
			}
			m.at(at, func() { m.waiting = append(m.waiting, c) })
			if patience := r.ExpFloat64() * m.Patience; patience > 0 {
				m.at(at+patience, func() { m.leave(c) })
			}
		}
	}
}

func (m *model) planShift(a *agent, midnight float64, r *rand.Rand) {
	from, to := midnight+a.From*hour+r.NormFloat64()*120, midnight+a.To*hour+r.NormFloat64()*120
	m.at(from, func() { a.onShift, a.idleSince = true, m.now })
	m.at(to, func() { a.onShift = false })
	for at := from; m.BreakEvery > 0; {
		if at += m.BreakEvery * (0.5 + r.Float64()); at > to {
			return
		}
		length := m.Break.draw(r)
		m.at(at, func() { a.breakDue += length })
	}
}

func (m *model) leave(c *call) {
	if i := slices.Index(m.waiting, c); i >= 0 {
		c.Ended = int64(m.now)
		m.waiting, m.log = slices.Delete(m.waiting, i, i+1), append(m.log, c.Call)
	}
}

// route begins the breaks that are due, and gives each call to the agent with the fewest calls who has been idle for the longest time.
func (m *model) route() {
	for _, a := range m.agents {
		if a.breakDue > 0 && a.calls == 0 && !a.onBreak {
			m.at(m.now+a.breakDue, func() { a.onBreak, a.idleSince = false, m.now })
			a.onBreak, a.breakDue = true, 0
		}
	}
	slices.SortStableFunc(m.waiting, func(a, b *call) int { return cmp.Compare(m.Queues[b.Queue].Priority, m.Queues[a.Queue].Priority) })
	m.waiting = slices.DeleteFunc(m.waiting, func(c *call) bool {
		var best *agent
		for i, a := range m.agents {
			if a.onShift && !a.onBreak && a.breakDue == 0 && a.calls < a.Limit && slices.Contains(a.Queues, c.Queue) &&
				(best == nil || cmp.Or(cmp.Compare(a.calls, best.calls), cmp.Compare(a.idleSince, best.idleSince)) < 0) {
				best, c.Agent = a, i
			}
		}
		if best == nil {
			return false
		}
		best.calls++
		end := m.now + c.ring + c.talk
		c.Answered, c.Ended = int64(m.now+c.ring), int64(end)
		m.log = append(m.log, c.Call)
		m.at(end+max(c.afterCall, m.WrapUp), func() { best.calls, best.idleSince = best.calls-1, m.now })
		return true
	})
}

// Figures describe the calls of a log.
type Figures struct {
	MeanWait     float64 // of the answered calls, in seconds
	ServiceLevel float64 // the share of all calls that were answered within Threshold
	Abandonment  float64
}

// Threshold is that of the service level, in seconds.
const Threshold = 20

// Measure returns the figures of a queue, or with -1 of all queues.
func Measure(log []Call, queue int) Figures {
	var calls, answered, inTime, waits float64
	for _, c := range log {
		if queue >= 0 && c.Queue != queue {
			continue
		}
		if calls++; c.Agent >= 0 {
			answered, waits = answered+1, waits+float64(c.Answered-c.Arrived)
			if c.Answered-c.Arrived <= Threshold {
				inTime++
			}
		}
	}
	return Figures{waits / answered, inTime / calls, 1 - answered/calls}
}
