// Package health finds out whether this node is degraded, which means that its disk is full or that it is much slower than the other
// nodes, and decides what it gives up meanwhile. See DESIGN.md.
package health

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/cluster/member"
	"parley/engine/id"
)

// An evicted node returns after firstCalm without the fault. Each return doubles that time up to maxCalm, until the node has been
// healthy for forgetAfter.
const (
	firstCalm   = 30 * time.Second
	maxCalm     = 16 * time.Minute
	forgetAfter = time.Hour
)

// Disk is the disk of the log. It is implemented by replica.Host.
type Disk interface {
	DiskFull() bool
	TakeWriteTime() (typical time.Duration, wrote bool)
}

// Options configures a Monitor. All fields are required.
type Options struct {
	Name string // of this node
	Disk Disk
	// CPUTime returns the CPU time that the process has used, divided by the number of its cores.
	CPUTime func() time.Duration
	// RoundTrips returns the round trips to the other nodes that answer.
	RoundTrips func() map[id.ID]time.Duration
	// SlowRoundTrip is the round trip to a majority above which this node is compared with the others.
	SlowRoundTrip time.Duration
	View          func() (member.View, <-chan struct{})
	// AskOthers returns the Delays of the other nodes that answer in time.
	AskOthers func(context.Context) []Delays
	// Apply is called by Run with each new state. It has to report an evicted node as draining.
	Apply func(State)

	Now        func() time.Time
	Logger     *slog.Logger
	Registerer prometheus.Registerer
}

// State is the health of a node and its consequence. The zero value is that of a healthy node.
type State struct {
	member.Health
	Eviction Eviction
}

// Monitor watches one node.
type Monitor struct {
	opts     Options
	degraded *prometheus.GaugeVec
	delays   atomic.Pointer[Delays]
	usage    atomic.Pointer[float64]
	reset    atomic.Bool

	// Only Run uses the other fields.
	sampler  sampler
	slowness slowness
	state    State
	calm     time.Duration // time without a fault
	required time.Duration // calm after which an evicted node returns
}

// New returns a monitor. It does nothing before Run is called.
func New(o Options) *Monitor {
	m := &Monitor{opts: o, required: firstCalm, slowness: slowness{slowLink: o.SlowRoundTrip}}
	m.sampler = sampler{now: o.Now, cpuTime: o.CPUTime, disk: o.Disk, roundTrips: o.RoundTrips}
	m.degraded = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "parley_node_degraded", Help: "1 while this node has a full disk or is much slower than the others, and until it has returned afterwards.",
	}, []string{"reason"})
	m.delays.Store(&Delays{})
	m.usage.Store(new(0.0))
	o.Registerer.MustRegister(m.degraded, prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "parley_node_cpu_wait_seconds", Help: "Mean time by which timers were late in the last five seconds.",
	}, func() float64 { return m.Delays().CPU.Seconds() }))
	m.export()
	return m
}

// Delays returns the recent delays of this node, with which others compare theirs.
func (m *Monitor) Delays() Delays { return *m.delays.Load() }

// Usage returns the part of its cores that the process has used in the last second or so.
func (m *Monitor) Usage() float64 { return *m.usage.Load() }

// Reset forgets earlier faults within a second or so. An evicted node returns, unless its disk is still full.
func (m *Monitor) Reset() { m.reset.Store(true) }

// Run watches the node until ctx ends.
func (m *Monitor) Run(ctx context.Context) {
	for {
		s, ok := m.sampler.next(ctx, m.slowness.cpu.score > 0)
		if !ok {
			return
		}
		m.usage.Store(new(s.usage))
		before := m.state
		if m.reset.Swap(false) {
			m.slowness, m.state, m.required = slowness{slowLink: m.opts.SlowRoundTrip}, State{}, firstCalm
		}
		suspected := m.slowness.add(s)
		m.delays.Store(&Delays{CPU: m.slowness.cpu.mean(), Disk: m.slowness.disk.mean(), Link: m.slowness.link.knownMean()})
		if suspected {
			m.slowness.compare(m.opts.AskOthers(ctx))
		}
		if m.state = m.decide(s.length); m.state != before {
			m.log()
			m.export()
			m.opts.Apply(m.state)
		}
	}
}

// decide returns the state after some time has passed.
func (m *Monitor) decide(passed time.Duration) State {
	fault := m.slowness.fault
	if m.opts.Disk.DiskFull() {
		fault = member.DiskFull
	}
	if fault != "" {
		m.calm = 0
		return State{member.Health{Degraded: fault}, m.others().eviction(fault, m.slowness.faster, m.state.Eviction)}
	}
	if !m.slowness.undecided {
		m.calm += passed
	}
	switch {
	case m.calm >= forgetAfter:
		m.required = firstCalm
	case m.state.Eviction == None:
	case m.calm >= m.required:
		m.required = min(2*m.required, maxCalm)
	default: // a recovering node takes back what the others need it for, and gives up nothing more
		if e := min(m.state.Eviction, m.others().eviction(m.state.Degraded, 0, m.state.Eviction)); e != None {
			return State{member.Health{Degraded: m.state.Degraded, Recovering: true}, e}
		}
	}
	return State{}
}

func (m *Monitor) others() others {
	view, _ := m.opts.View()
	return countOthers(view, m.opts.Name)
}

func (m *Monitor) log() {
	switch s, delays := m.state, m.Delays(); {
	case s.Degraded == "":
		m.opts.Logger.Info("this node is no longer degraded", "name", m.opts.Name)
	case s.Recovering:
		m.opts.Logger.Info("this node is recovering, and returns unless the fault does", "name", m.opts.Name, "reason", s.Degraded, "after", m.required)
	default:
		m.opts.Logger.Warn("this node is degraded", "name", m.opts.Name, "reason", s.Degraded, "gives_up", s.Eviction.String(),
			"cpu_wait", delays.CPU.Round(time.Millisecond), "disk_write", delays.Disk.Round(time.Millisecond),
			"round_trip", delays.Link.Round(time.Millisecond))
	}
}

func (m *Monitor) export() {
	for _, reason := range []member.Fault{member.DiskFull, member.DiskSlow, member.CPUStarved, member.LinkSlow} {
		value := 0.0
		if reason == m.state.Degraded {
			value = 1
		}
		m.degraded.WithLabelValues(string(reason)).Set(value)
	}
}
