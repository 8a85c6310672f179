package health_test

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/cluster/health"
	"parley/cluster/member"
	"parley/engine/id"
)

const ms = time.Millisecond

// machine is the condition of a node. The zero value is healthy and writes all the time.
type machine struct {
	stopped, period time.Duration // the process is stopped at the start of each period
	write           time.Duration
	link            time.Duration // added to its round trips to all nodes
	remote          bool          // 200 ms away from the nodes that are not
	slowTo          string        // name of a node to which the round trip takes 200 ms longer
	full, busy      bool
	idle, dead      bool
	old             bool // it reports no delays
	unmeasured      bool // it reports delays, but no round trips
}

var (
	starved  = machine{stopped: 400 * ms, period: 500 * ms, write: 400 * ms}
	slowDisk = machine{write: 60 * ms}
	slowLink = machine{link: 180 * ms}
	fullDisk = machine{full: true}
)

// cluster is monitors in a bubble, with gossip that takes half a second.
type cluster struct {
	t     *testing.T
	mu    sync.Mutex // guards the fields of the nodes
	nodes []*node
}

type node struct {
	*cluster
	machine
	name            string
	since           time.Time // of the machine's condition
	monitor         *health.Monitor
	metrics         *prometheus.Registry
	state, gossiped health.State
	evictions       int
	woke            []time.Time
}

func run(t *testing.T, nodes int, test func(*cluster)) {
	synctest.Test(t, func(t *testing.T) {
		c := &cluster{t: t}
		for i := range nodes {
			n := &node{cluster: c, name: string(rune('a' + i)), metrics: prometheus.NewRegistry()}
			n.monitor = health.New(health.Options{
				Name: n.name, Disk: n, CPUTime: n.cpuTime, View: c.view, AskOthers: n.askOthers, Apply: n.apply,
				SlowRoundTrip: 50 * ms,
				RoundTrips:    n.roundTrips, Now: n.now, Logger: slog.New(slog.DiscardHandler), Registerer: n.metrics,
			})
			c.nodes = append(c.nodes, n)
		}
		var running sync.WaitGroup
		t.Cleanup(running.Wait)
		for _, n := range c.nodes {
			running.Go(func() { n.monitor.Run(t.Context()) })
		}
		time.Sleep(10*time.Second + time.Microsecond) // the test never acts at the same moment as a monitor
		test(c)
	})
}

func (n *node) snapshot() node {
	n.mu.Lock()
	defer n.mu.Unlock()
	return *n
}

// now returns when the process runs.
func (n *node) now() time.Time {
	if s := n.snapshot(); s.period > 0 {
		time.Sleep(s.stopped - time.Since(s.since)%s.period)
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.idle {
		n.woke = append(n.woke, time.Now())
	}
	return time.Now()
}

func (n *node) cpuTime() time.Duration {
	if s := n.snapshot(); s.busy {
		return time.Since(s.since)
	}
	return 0
}

func (n *node) DiskFull() bool { return n.snapshot().full }

func (n *node) TakeWriteTime() (time.Duration, bool) {
	s := n.snapshot()
	return s.write + ms, !s.idle
}

func (n *node) roundTrips() map[id.ID]time.Duration {
	all, own := map[id.ID]time.Duration{}, n.snapshot()
	for i, other := range n.nodes {
		s := other.snapshot()
		if other == n || s.dead || s.old || s.unmeasured || own.unmeasured {
			continue
		}
		took := ms + own.link + s.link
		if own.remote != s.remote || own.slowTo == s.name || s.slowTo == own.name {
			took += 200 * ms
		}
		all[id.ID{byte(i)}] = took
	}
	return all
}

func (n *node) askOthers(context.Context) (all []health.Delays) {
	for _, other := range n.nodes {
		if s := other.snapshot(); other != n && !s.dead && !s.old {
			all = append(all, other.monitor.Delays())
		}
	}
	return all
}

func (n *node) apply(s health.State) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.state.Eviction == health.None && s.Eviction != health.None {
		n.evictions++
	}
	n.state = s
	time.AfterFunc(500*ms, func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		n.gossiped = s
	})
}

func (c *cluster) view() (v member.View, _ <-chan struct{}) {
	for _, n := range c.nodes {
		s := n.snapshot()
		m := member.Member{Name: s.name, State: member.Serving, Health: s.gossiped.Health, Alive: !s.dead}
		if s.gossiped.Eviction != health.None {
			m.State = member.Draining
		}
		v.Members = append(v.Members, m)
	}
	return v, nil
}

// pass lets time pass while the first nodes have these conditions, and the others are healthy.
func (c *cluster) pass(d time.Duration, machines ...machine) {
	c.mu.Lock()
	for i, n := range c.nodes {
		if n.machine, n.since = (machine{}), time.Now().Truncate(ms); i < len(machines) {
			n.machine = machines[i]
		}
	}
	c.mu.Unlock()
	time.Sleep(d)
}

// want checks the nodes that are not healthy, and what they give up.
func (c *cluster) want(want string) {
	c.t.Helper()
	var all []string
	for _, n := range c.nodes {
		if s := n.snapshot().state; s != (health.State{}) {
			all = append(all, fmt.Sprintf("%s %s: %s", n.name, s.Describe(), s.Eviction))
		}
	}
	if got := strings.Join(all, "; "); got != want {
		c.t.Errorf("got %q, want %q", got, want)
	}
}

func (c *cluster) evicted() (times int) {
	for _, n := range c.nodes {
		times += n.snapshot().evictions
	}
	return times
}

func TestFaults(t *testing.T) {
	const aStarved = "a CPU starved: leadership and clients"
	for _, tt := range []struct {
		name     string
		machines []machine
		want     string
	}{
		{"full disk", []machine{fullDisk, {}, {}}, "a disk full: leadership and clients"},
		{"slow disk", []machine{slowDisk, {}, {}}, "a disk slow: leadership and clients"},
		{"slow disk of a busy node", []machine{{write: time.Second, busy: true}, {}, {}}, "a disk slow: leadership and clients"},
		{"stopped four fifths of the time", []machine{starved, {}, {}}, aStarved},
		{"in short periods", []machine{{stopped: 80 * ms, period: 100 * ms}, {}, {}}, aStarved},
		{"in long periods", []machine{{stopped: 2400 * ms, period: 3000 * ms}, {}, {}}, aStarved},
		{"while idle", []machine{{stopped: 200 * ms, period: 250 * ms, idle: true}, {}, {}}, aStarved},
		{"busy", []machine{{stopped: 400 * ms, period: 500 * ms, busy: true}, {}, {}}, ""},
		{"busy, and stopped during writes", []machine{{stopped: 400 * ms, period: 500 * ms, write: 400 * ms, busy: true}, {}, {}}, ""},
		{"busy up to a CPU limit", []machine{{stopped: 50 * ms, period: 100 * ms, write: 50 * ms, busy: true}, {}, {}}, ""},
		{"short pauses during writes", []machine{{stopped: 70 * ms, period: 250 * ms, write: 70 * ms}, {}, {}}, ""},
		{"one pause", []machine{{stopped: 11 * time.Second, period: time.Hour}, {}, {}}, ""},
		{"a pause every ten seconds", []machine{{stopped: time.Second, period: 10 * time.Second}, {}, {}}, ""},
		{"a slower disk that is fast enough", []machine{{write: 30 * ms}, {}, {}}, ""},
		{"just over the limit", []machine{slowDisk, {write: 20 * ms}, {write: 20 * ms}}, ""},
		{"all starved", []machine{starved, starved, starved}, ""},
		{"all disks slow", []machine{slowDisk, slowDisk, slowDisk}, ""},
		{"two of three starved", []machine{starved, starved, {}}, "a CPU starved: nothing; b CPU starved: nothing"},
		{"two of three full", []machine{fullDisk, fullDisk, {}}, "a disk full: leadership; b disk full: leadership"},
		{"all full", []machine{fullDisk, fullDisk, fullDisk}, "a disk full: nothing; b disk full: nothing; c disk full: nothing"},
		{"full and slow", []machine{fullDisk, slowDisk, {}}, "a disk full: leadership and clients; b disk slow: nothing"},
		{"slow and dead", []machine{slowDisk, {dead: true}, {}}, "a disk slow: nothing"},
		{"two of five slow", []machine{slowDisk, slowDisk, {}, {}, {}}, "a disk slow: leadership and clients; b disk slow: nothing"},
		{"beside an older release", []machine{slowDisk, {old: true}, {old: true}}, ""},
		{"slow links", []machine{slowLink, {}, {}}, "a link slow: leadership and clients"},
		{"slow links of an idle node", []machine{{link: 500 * ms, idle: true}, {}, {}}, "a link slow: leadership and clients"},
		{"slower links that are fast enough", []machine{{link: 40 * ms}, {}, {}}, ""},
		{"one slow link", []machine{{slowTo: "b"}, {}, {}}, ""},
		{"all links slow", []machine{slowLink, slowLink, slowLink}, ""},
		{"slow links of two of three", []machine{slowLink, slowLink, {}}, ""},
		{"a slow link between two nodes", []machine{slowLink, {}}, ""},
		{"slow links and dead", []machine{slowLink, {dead: true}, {}}, ""},
		{"slow links beside a release that measures none", []machine{slowLink, {unmeasured: true}, {}}, ""},
		{"slow links while all disks are slow", []machine{{write: 60 * ms, link: 180 * ms}, slowDisk, slowDisk}, "a link slow: leadership and clients"},
		{"a slow disk while all links are slow", []machine{{write: 60 * ms, link: 180 * ms}, slowLink, slowLink}, "a disk slow: leadership and clients"},
		{"two of five far away", []machine{{remote: true}, {remote: true}, {}, {}, {}}, "a link slow: leadership and clients; b link slow: nothing"},
		{"alone", []machine{fullDisk}, "a disk full: nothing"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			run(t, len(tt.machines), func(c *cluster) {
				c.pass(12*time.Second, tt.machines...)
				c.want(tt.want)
				evicted := c.evicted()
				time.Sleep(2 * time.Minute)
				c.want(tt.want)
				c.pass(45 * time.Second)
				c.want("")
				if c.evicted() != evicted || tt.want == "" && evicted > 0 {
					c.t.Errorf("%d evictions at first, and %d in the end", evicted, c.evicted())
				}
			})
		})
	}
}

func TestANodeThatIsSickEveryOtherMinuteStaysAway(t *testing.T) {
	for fault, sick := range map[string]machine{"CPU starved": starved, "link slow": slowLink} {
		run(t, 3, func(c *cluster) {
			for range 10 {
				c.pass(time.Minute, sick)
				c.pass(time.Minute)
			}
			c.want("a recovering (" + fault + "): leadership and clients")
			if c.evicted() != 2 {
				c.t.Errorf("%s: evicted %d times, want 2", fault, c.evicted())
			}
		})
	}
}

func TestTheCalmPeriodGrowsAndIsForgotten(t *testing.T) {
	run(t, 3, func(c *cluster) {
		idle := machine{idle: true}
		returnsAfter := func(calm time.Duration) {
			c.pass(3*time.Second, fullDisk)
			c.pass(calm-2*time.Second, idle, idle, idle)
			c.want("a recovering (disk full): leadership and clients")
			time.Sleep(4 * time.Second)
			c.want("")
		}
		for _, seconds := range []time.Duration{30, 60, 120, 240, 480, 960, 960} {
			returnsAfter(seconds * time.Second)
		}
		time.Sleep(time.Hour)
		returnsAfter(30 * time.Second)
	})
}

func TestSlowTimeIsNotCalm(t *testing.T) {
	for name, relapse := range map[string]machine{"starved": starved, "slow disk": slowDisk, "one pause": {stopped: 11 * time.Second, period: time.Hour}} {
		run(t, 3, func(c *cluster) {
			c.pass(3*time.Second, fullDisk)
			c.pass(26 * time.Second)
			c.pass(12*time.Second, relapse)
			if c.evicted() != 1 || c.nodes[0].snapshot().state.Eviction == health.None {
				c.t.Errorf("%s: the node has returned", name)
			}
		})
	}
}

func TestAnEvictedNodeReturnsIfAllBecomeSlow(t *testing.T) {
	for _, slow := range []machine{slowDisk, slowLink} {
		run(t, 3, func(c *cluster) {
			c.pass(12*time.Second, slow)
			c.pass(45*time.Second, slow, slow, slow)
			c.want("")
		})
	}
}

// Nodes store the same, so they reach the reserve together, and each compaction takes one of them above it for a moment.
func TestADiskAtItsReserveDoesNotFlapBesideAFullOne(t *testing.T) {
	run(t, 3, func(c *cluster) {
		for range 5 {
			c.pass(5*time.Second, fullDisk, fullDisk)
			c.pass(5*time.Second, machine{}, fullDisk)
			c.want("a recovering (disk full): leadership; b disk full: leadership")
		}
		time.Sleep(30 * time.Second)
		c.want("b disk full: leadership and clients")
	})
}

func TestEvictionsDoNotCascade(t *testing.T) {
	for _, nodes := range []int{3, 5} {
		run(t, nodes, func(c *cluster) {
			c.pass(12*time.Second, machine{}, starved)
			c.pass(20*time.Second, starved) // the load has moved
			c.want("a CPU starved: nothing; b recovering (CPU starved): leadership and clients")
		})
	}
}

func TestAnEvictedNodeReturnsWhenItIsNeeded(t *testing.T) {
	run(t, 3, func(c *cluster) {
		c.pass(12*time.Second, slowDisk)
		c.pass(2*time.Second, slowDisk, machine{dead: true})
		c.want("a disk slow: nothing")
		c.pass(12*time.Second, fullDisk)
		c.pass(5*time.Second, machine{}, fullDisk, fullDisk)
		c.want("b disk full: leadership; c disk full: leadership")
	})
}

func TestResetEndsTheCalmPeriod(t *testing.T) {
	run(t, 3, func(c *cluster) {
		gauges := func() (set string) {
			families, _ := c.nodes[0].metrics.Gather()
			for _, m := range families[1].GetMetric() { // parley_node_degraded
				set += strings.Repeat(m.GetLabel()[0].GetValue(), int(m.GetGauge().GetValue()))
			}
			return set
		}
		c.pass(12*time.Second, slowDisk)
		c.pass(10 * time.Second)
		before := gauges()
		c.nodes[0].monitor.Reset()
		c.pass(2 * time.Second)
		c.want("")
		if before != "disk_slow" || gauges() != "" {
			c.t.Errorf("the gauge has the reason %q before, and %q afterwards", before, gauges())
		}
	})
}

func TestAnIdleNodeWakesOnlyAtFullSeconds(t *testing.T) {
	run(t, 1, func(c *cluster) {
		c.pass(time.Minute, machine{idle: true})
		woke := c.nodes[0].snapshot().woke
		for _, at := range woke[len(woke)/2:] {
			if at.Nanosecond() != 0 {
				c.t.Fatalf("woke at %v", at)
			}
		}
	})
}
