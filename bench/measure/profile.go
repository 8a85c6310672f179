package measure

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"runtime/pprof"
	"slices"
	"strings"
	"time"

	"github.com/google/pprof/profile"

	"parley/internal/backoff"
	"parley/node/ops"
)

// Profiles saves profiles of a server while it is measured. Its methods do nothing if it is nil.
type Profiles struct {
	Ops []string // addresses of the operations ports of the nodes
	Dir string   // with several nodes, each has a folder in it

	saved chan error
}

// Profile is what used the server's CPU.
type Profile struct {
	Shares []Share `json:"cpu_shares,omitempty"`

	// The CPU time, divided by what remains of it without counting and publishing metrics. The server cannot turn them off, and two runs would
	// differ by more than they cost.
	MetricsCost float64 `json:"cpu_metrics_on_of_off,omitempty"`

	// The percentage of the CPU time that the feed and its consumers use with all that they call, such as Pebble and JSON. The compactions of
	// their stores cannot be told from those of the log, and are left out.
	Feed float64 `json:"cpu_feed_percent,omitempty"`
}

// Write prints the profile for people.
func (p Profile) Write(w io.Writer) {
	for _, s := range p.Shares {
		fmt.Fprintf(w, "  %4.1f %% %s\n", s.Percent, s.Of)
	}
	if p.MetricsCost > 0 {
		fmt.Fprintf(w, "  metrics         %.3f times the CPU without them\n", p.MetricsCost)
		fmt.Fprintf(w, "  feed consumers  %.1f %% with all that they call\n", p.Feed)
	}
}

// scrapeEvery is how often the metrics are read during a profile, as Prometheus is usually set up to.
const scrapeEvery = 15 * time.Second

// Start begins to record for the given time.
func (p *Profiles) Start(ctx context.Context, d time.Duration) {
	if p == nil {
		return
	}
	seconds := max(1, int(d.Seconds()))
	kinds := map[string]string{"cpu": "profile", "mutex": "mutex", "block": "block"}
	p.saved = make(chan error, len(p.Ops)*len(kinds)+2)
	go func() { p.saved <- p.saveClients(ctx, time.Duration(seconds)*time.Second) }()
	for node := range p.Ops {
		for name, page := range kinds {
			go func() { p.saved <- p.save(ctx, node, name, fmt.Sprintf("%s?seconds=%d", page, seconds)) }()
		}
	}
	go func() {
		var err error
		left := time.Duration(seconds) * time.Second
		for ; left > 0 && err == nil && backoff.Sleep(ctx, min(left, scrapeEvery)/2); left -= scrapeEvery {
			_, err = ReadMetrics(ctx, p.Ops)
			backoff.Sleep(ctx, min(left, scrapeEvery)/2)
		}
		p.saved <- err
	}()
}

// saveClients saves a CPU profile of this process.
func (p *Profiles) saveClients(ctx context.Context, d time.Duration) error {
	var cpu bytes.Buffer
	if pprof.StartCPUProfile(&cpu) != nil {
		return nil // that of an aborted measurement is still being taken
	}
	backoff.Sleep(ctx, d)
	pprof.StopCPUProfile()
	return errors.Join(os.MkdirAll(p.Dir, 0o755), os.WriteFile(filepath.Join(p.Dir, "clients.pprof"), cpu.Bytes(), 0o644))
}

// Finish waits for the profiles, and adds that of the memory. The result is that of all nodes together.
func (p *Profiles) Finish(ctx context.Context) (Profile, error) {
	if p == nil {
		return Profile{}, nil
	}
	var all error
	var dirs []string
	for node := range p.Ops {
		all, dirs = errors.Join(all, p.save(ctx, node, "heap", "heap")), append(dirs, p.dirOf(node))
	}
	for range cap(p.saved) {
		all = errors.Join(all, <-p.saved)
	}
	if all != nil {
		return Profile{}, all
	}
	return readProfile(dirs...)
}

// ProfileSelf saves the same profiles of this process while measure runs.
func ProfileSelf(dir string, measure func() error) (Profile, error) {
	var cpu bytes.Buffer
	if err := pprof.StartCPUProfile(&cpu); err != nil {
		return Profile{}, err
	}
	defer runtime.SetMutexProfileFraction(runtime.SetMutexProfileFraction(100))
	runtime.SetBlockProfileRate(100_000)
	defer runtime.SetBlockProfileRate(0)
	err := measure()
	pprof.StopCPUProfile()
	err = errors.Join(err, os.WriteFile(filepath.Join(dir, "cpu.pprof"), cpu.Bytes(), 0o644))
	for _, name := range []string{"heap", "mutex", "block"} {
		var data bytes.Buffer
		err = errors.Join(err, pprof.Lookup(name).WriteTo(&data, 0), os.WriteFile(filepath.Join(dir, name+".pprof"), data.Bytes(), 0o644))
	}
	if err != nil {
		return Profile{}, err
	}
	return readProfile(dir)
}

func readProfile(dirs ...string) (Profile, error) {
	var all []*profile.Profile
	for _, dir := range dirs {
		data, err := os.ReadFile(filepath.Join(dir, "cpu.pprof"))
		if err != nil {
			return Profile{}, err
		}
		one, err := profile.ParseData(data)
		if err != nil {
			return Profile{}, err
		}
		all = append(all, one)
	}
	cpu, err := profile.Merge(all)
	if err != nil {
		return Profile{}, err
	}
	p := Profile{Shares: sharesOf(cpu), Feed: feedShare(cpu)}
	if len(p.Shares) > 0 {
		p.MetricsCost = 1
	}
	for _, s := range p.Shares {
		if s.Of == metricsArea {
			p.MetricsCost = Ratio(100, 100-s.Percent)
		}
	}
	return p, nil
}

func (p *Profiles) dirOf(node int) string {
	if len(p.Ops) == 1 {
		return p.Dir
	}
	return filepath.Join(p.Dir, NodeName(node))
}

func (p *Profiles) save(ctx context.Context, node int, name, page string) error {
	if err := os.MkdirAll(p.dirOf(node), 0o755); err != nil {
		return err
	}
	f, err := os.Create(filepath.Join(p.dirOf(node), name+".pprof"))
	if err != nil {
		return err
	}
	return errors.Join(Get(ctx, p.Ops[node]+"/debug/pprof/"+page, f), f.Close())
}

// Get copies a page of the operations port.
func Get(ctx context.Context, url string, into io.Writer) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	req.Header.Set(ops.CommandHeader, "1")
	answer, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return fmt.Errorf("get %s: %s", url, answer.Status)
	}
	_, err = io.Copy(into, answer.Body)
	return err
}

// Share is a part of the server's CPU time.
type Share struct {
	Of      string  `json:"of"`
	Percent float64 `json:"percent"`
}

// areas name the functions that a share of the CPU time belongs to: the innermost function of a stack that is in one of them decides.
var areas = []struct {
	name      string
	functions []string // the beginnings of their names
}{
	{"garbage collection", []string{"runtime.gcBgMarkWorker", "runtime.gcAssistAlloc", "runtime.bgsweep", "runtime.bgscavenge", "runtime.gcStart"}},
	{"socket writes", []string{"parley/gateway/session.(*out)", "parley/gateway/session.tryWrite", "parley/gateway/session.(*socket)", "net.(*conn).Write"}},
	{"socket reads", []string{"net.(*conn).Read", "github.com/gorilla/websocket"}},
	{"JSON", []string{"encoding/json", "parley/gateway/frame", "parley/gateway/protocol"}},
	{"Pebble", []string{"github.com/cockroachdb/pebble"}},
	{"Raft", []string{"go.etcd.io/raft"}},
	{"replica", []string{"parley/cluster/replica"}},
	{"journal", []string{"parley/cluster/journal"}},
	{"feed consumers", feedFunctions},
	{"engine", []string{"parley/engine"}},
	{"hub", []string{"parley/gateway/hub", "parley/service/wire"}},
	{"sessions", []string{"parley/gateway", "parley/service"}},
	{"actors", []string{"parley/actors", "github.com/asynkron/protoactor-go"}},
	{"scheduler", []string{"runtime.schedule", "runtime.mcall", "runtime.park_m", "runtime.findRunnable", "runtime.goexit0"}},
}

// sharesOf divides the CPU time of a profile into areas, largest first.
func sharesOf(p *profile.Profile) []Share {
	spent, total := map[string]int64{}, int64(0)
	for _, s := range p.Sample {
		used := s.Value[len(s.Value)-1]
		total += used
		spent[areaOf(s)] += used
	}
	var all []Share
	for name, used := range spent {
		all = append(all, Share{name, 100 * float64(used) / float64(max(total, 1))})
	}
	slices.SortFunc(all, func(a, b Share) int {
		if a.Percent != b.Percent {
			return int(b.Percent*1000 - a.Percent*1000)
		}
		return strings.Compare(a.Of, b.Of)
	})
	return all
}

var feedFunctions = []string{"parley/cluster/feed", "parley/index/list", "parley/index/report", "parley/index/search", "parley/index/audit",
	"parley/index/store"}

// feedShare returns the percentage of the CPU time whose stacks have a function of the feed or of a consumer anywhere.
func feedShare(p *profile.Profile) float64 {
	var feed, total float64
	for _, s := range p.Sample {
		used := float64(s.Value[len(s.Value)-1])
		total += used
		if slices.ContainsFunc(s.Location, func(at *profile.Location) bool {
			return slices.ContainsFunc(at.Line, func(line profile.Line) bool { return among(line, feedFunctions) })
		}) {
			feed += used
		}
	}
	return 100 * Ratio(feed, total)
}

// among reports whether the name of a line's function has one of some beginnings.
func among(line profile.Line, functions []string) bool {
	return slices.ContainsFunc(functions, func(f string) bool { return strings.HasPrefix(line.Function.Name, f) })
}

const metricsArea = "metrics"

// forMetrics reports whether a sample is in the library of Prometheus, or its innermost function of ours is in a file metrics.go.
func forMetrics(s *profile.Sample) bool {
	innermost := true
	for _, at := range s.Location {
		for _, line := range at.Line {
			ours := strings.HasPrefix(line.Function.Name, "parley/")
			if strings.HasPrefix(line.Function.Name, "github.com/prometheus/") || ours && innermost && strings.HasSuffix(line.Function.Filename, "/metrics.go") {
				return true
			}
			innermost = innermost && !ours
		}
	}
	return false
}

func areaOf(s *profile.Sample) string {
	if forMetrics(s) {
		return metricsArea
	}
	for _, at := range s.Location {
		for _, line := range at.Line {
			for _, a := range areas {
				if among(line, a.functions) {
					return a.name
				}
			}
		}
	}
	return "other"
}
