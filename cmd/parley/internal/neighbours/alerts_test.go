//go:build linux

package neighbours_test

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"parley/cluster/rebalancer"
	"parley/internal/testlevel"
	"parley/node/admin"
	"parley/node/status"
)

const (
	// namedWithin is the time from a fault until the status and an alert name it.
	namedWithin = 2 * time.Minute
	// scrapeInterval is that of docs/operate/operations.md.
	scrapeInterval = 15 * time.Second
)

// fault is a loss of docs/operate/losses.md, or a failure of docs/operate/alerts.md.
type fault struct {
	name   string
	run    func(*incident) // sets up a centre, and calls incident.cause
	status string          // a pattern for the last line of the status, or for the error in its place
	alerts string          // the alerts that must fire, without "Parley", separated by spaces
	also   string          // those that may follow
	heavy  bool            // it takes much CPU time, so it runs after the others
}

// dependOnTheMachine are the alerts that may fire for any centre, because they all share one machine.
const dependOnTheMachine = "DiskAlmostFull CPUSaturated"

// symptoms are the alerts that say what clients notice, which may follow from any fault.
const symptoms = "ErrorBudgetBurn LatencyBudgetBurn"

// Each fault gets a centre and a Prometheus with the shipped rules, in real time. The status and the fault's
// alerts must name it within two minutes, and no other alert may fire.
func TestFaultsAreNamed(t *testing.T) {
	testlevel.Proof(t)
	testlevel.Program(t, "prometheus")
	for _, heavy := range []bool{false, true} {
		var running, preparing sync.WaitGroup // t.Parallel would run only as many as there are cores
		group := slices.DeleteFunc(slices.Clone(faults), func(f fault) bool { return f.heavy != heavy })
		preparing.Add(len(group))
		for _, f := range group {
			running.Go(func() {
				prepared := sync.OnceFunc(preparing.Done)
				defer prepared()
				t.Run(f.name, func(t *testing.T) {
					f.run(&incident{centre: newCentre(t), fault: f, awaitOthers: func() {
						prepared()
						preparing.Wait()
					}})
				})
			})
		}
		running.Wait()
	}
}

func TestEachAlertHasAFault(t *testing.T) {
	var caused []string
	for _, f := range faults {
		caused = append(caused, strings.Fields(f.alerts)...)
	}
	rules := readFile(t, repository, "deploy/prometheus/alerts.yaml")
	var shipped []string
	for _, match := range regexp.MustCompile(`alert: Parley(\w+)`).FindAllSubmatch(rules, -1) {
		shipped = append(shipped, string(match[1]))
	}
	slices.Sort(caused)
	slices.Sort(shipped)
	if !slices.Equal(slices.Compact(caused), shipped) {
		t.Errorf("the faults cause %q, and the alerts are %q", caused, shipped)
	}
}

// incident is the run of one fault.
type incident struct {
	*centre
	fault       fault
	awaitOthers func() // until all centres are set up
	prometheus  prometheus
	probes      []string // the addresses of their metrics
}

// cause watches the healthy centre, calls begin, and expects the status and the alerts from its return on.
func (i *incident) cause(begin func()) {
	i.watch()
	i.prometheus.awaitScrapes(i.t, len(i.members), 2)
	named, line := i.statusNames()
	if named || slices.ContainsFunc(i.firing(), i.wants) {
		i.t.Fatalf("before the fault, the status is %q, and %q fire", line, i.firing())
	}
	begin()
	i.expect(time.Now())
}

// present is like cause for a fault that the centre has from its start.
func (i *incident) present() {
	i.watch()
	i.expect(time.Now())
}

func (i *incident) watch() {
	i.awaitOthers()
	var nodes []node
	for _, m := range i.members {
		nodes = append(nodes, m.node)
	}
	i.prometheus = startPrometheus(i.t, nodes, i.probes, scrapeInterval)
}

func (i *incident) expect(since time.Time) {
	var statusAfter time.Duration
	for tick := time.Tick(2 * time.Second); ; <-tick {
		named, line := i.statusNames()
		firing := i.firing()
		passed := time.Since(since).Round(time.Second)
		if named && statusAfter == 0 {
			statusAfter = max(passed, time.Second)
		}
		wanted := 0
		for _, alert := range firing {
			if i.wants(alert) {
				wanted++
			} else if !slices.Contains(strings.Fields(i.fault.also+" "+dependOnTheMachine+" "+symptoms), alert) {
				i.t.Fatalf("after %v, %s fires. The status is %q", passed, alert, line)
			}
		}
		if passed > namedWithin {
			i.t.Fatalf("after %v, the status is %q, and %q fire", passed, line, firing)
		}
		if named && wanted == len(strings.Fields(i.fault.alerts)) {
			i.t.Logf("the status after %v, and both after %v: %s; %q", statusAfter, passed, line, firing)
			return
		}
	}
}

// wants reports whether an alert must fire for the fault.
func (i *incident) wants(alert string) bool {
	return slices.Contains(strings.Fields(i.fault.alerts), alert)
}

// firing returns the names of the alerts, without "Parley".
func (i *incident) firing() (names []string) {
	series, err := i.prometheus.query(`count by (alertname) (ALERTS{alertstate="firing"})`)
	must(i.t, err)
	for _, labels := range series {
		names = append(names, strings.TrimPrefix(labels["alertname"], "Parley"))
	}
	return names
}

// statusNames reports whether the last line of parley cluster status names the fault.
func (i *incident) statusNames() (named bool, line string) {
	line = i.lastLine()
	return regexp.MustCompile(i.fault.status).MatchString(line), line
}

// lastLine returns the last line of parley cluster status at the first node, or its error.
func (c *centre) lastLine() string {
	var s status.Status
	err := admin.Client{Addr: c.members[0].OpsURL}.Call(c.t.Context(), http.MethodGet, "/cluster", nil, &s)
	if err != nil {
		return err.Error()
	}
	var text strings.Builder
	must(c.t, s.Text(&text))
	lines := strings.Split(strings.TrimSpace(text.String()), "\n")
	return lines[len(lines)-1]
}

// settle waits until the status has no problem, except those of the shared machine.
func (c *centre) settle() {
	c.until(func() error {
		var s status.Status
		err := admin.Client{Addr: c.members[0].OpsURL}.Call(c.t.Context(), http.MethodGet, "/cluster", nil, &s)
		problems := slices.DeleteFunc(s.Problems, func(p status.Problem) bool {
			// Two nodes cannot lose one.
			return p.Kind == "space" || p.Kind == "cpu" || p.Kind == "redundancy" && len(c.members) == 2
		})
		held := !slices.ContainsFunc(s.Nodes, func(n rebalancer.NodeStatus) bool { return n.Held < s.Shards })
		if err == nil && (len(problems) > 0 || len(s.Moves) > 0 || len(s.Nodes) < len(c.members) || !held) {
			return fmt.Errorf("the cluster has not settled: %+v", s)
		}
		return err
	})
}

// until calls check until it returns nil.
func (c *centre) until(check func() error) {
	c.t.Helper()
	new(server).await(c.t, check)
}

// untilFound repeats a step until a query finds something, for a fault that begins at a threshold.
func (i *incident) untilFound(query string, step func()) {
	i.until(func() error {
		step()
		series, err := i.prometheus.query(query)
		if err == nil && len(series) == 0 {
			return fmt.Errorf("no series for %s", query)
		}
		return err
	})
}
