package history

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"parley/bench/measure"
	"parley/client"
	"parley/gateway/protocol"
)

// ReportLoad is what some supervisors ask for at the same moment.
type ReportLoad struct {
	name        string
	supervisors int
	requests    func(ReportScope) []protocol.Reports // of each supervisor
	target      float64                              // of the last answer in milliseconds; 0 = none
}

// The names of the loads that are also measured with DuckDB.
const (
	shareByQueue  = "share by queue"
	medianByAgent = "median by agent"
	wholeOverview = "overview"
)

// ReportLoads are measured one after the other. Their targets hold for up to LoadTargetSize conversations.
var ReportLoads = []ReportLoad{
	{shareByQueue, 1, ReportScope.shareByQueue, 100},
	{medianByAgent, 1, ReportScope.medianByAgent, 0},
	{wholeOverview, 1, ReportScope.overview, 1500},
	{"ten reports", 10, ReportScope.shareByQueue, 1000},
}

// LoadTargetSize is the largest history for which ReportLoads have targets.
const LoadTargetSize = 1_000_000

// LoadTimes is the result of a ReportLoad.
type LoadTimes struct {
	Name       string  `json:"name"`
	Requests   int     `json:"requests"`
	First      Elapsed `json:"first"`               // after the start of the node
	Repeated   Elapsed `json:"repeated"`            // the medians of the later times
	Incomplete int64   `json:"incomplete"`          // requests that were refused or had a partial answer
	Target     float64 `json:"target_ms,omitempty"` // of Repeated
}

// Elapsed is the time until the last answer, and the CPU time of the server until then.
type Elapsed struct {
	MS  float64 `json:"ms"`
	CPU float64 `json:"cpu_ms"`
}

// OK reports whether all answers were complete, and came within the target.
func (l LoadTimes) OK() bool { return l.Incomplete == 0 && (l.Target == 0 || l.Repeated.MS < l.Target) }

func (l LoadTimes) write(w io.Writer) {
	fmt.Fprintf(w, "  %-15s first %.0f ms (CPU %.0f ms), repeated %.0f ms (CPU %.0f ms)",
		l.Name, l.First.MS, l.First.CPU, l.Repeated.MS, l.Repeated.CPU)
	if l.Target > 0 {
		fmt.Fprintf(w, ", target %.0f ms", l.Target)
	}
	writeIncomplete(w, l.Incomplete)
}

// writeIncomplete ends a line.
func writeIncomplete(w io.Writer, requests int64) {
	if requests > 0 {
		fmt.Fprintf(w, "; %d requests were refused or answered in part", requests)
	}
	fmt.Fprintln(w)
}

// repeats returns how often a load is measured after the first time.
func (h Scenario) repeats() int { return min((h.Queries+9)/10, 9) }

// MeasureLoad measures a load on a server that has answered no report since its start.
func (h Scenario) MeasureLoad(ctx context.Context, server *measure.Child, load ReportLoad) (LoadTimes, error) {
	requests := load.requests(h.Scope)
	result := LoadTimes{Name: load.name, Requests: load.supervisors * len(requests)}
	if h.Conversations <= LoadTargetSize {
		result.Target = load.target
	}
	if err := h.AwaitList(ctx); err != nil {
		return result, err
	}
	conns, err := h.dialSupervisors(ctx, load.supervisors)
	defer closeAll(conns)
	if err != nil {
		return result, err
	}
	var times []Elapsed
	for n := range 1 + h.repeats() {
		began, cpu := time.Now(), server.CPU()
		incomplete, err := askAtOnce(ctx, conns, requests)
		if err != nil {
			return result, fmt.Errorf("%s: %w", load.name, err)
		}
		times = append(times, Elapsed{inMilliseconds(time.Since(began)), inMilliseconds(server.CPU() - cpu)})
		result.Incomplete += incomplete
		h.Progress(load.name, n+1, 1+h.repeats())
	}
	result.First, result.Repeated = times[0], medianElapsed(times[1:])
	return result, nil
}

func inMilliseconds(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }

func medianElapsed(times []Elapsed) Elapsed {
	var ms, cpu []float64
	for _, t := range times {
		ms, cpu = append(ms, t.MS), append(cpu, t.CPU)
	}
	slices.Sort(ms)
	slices.Sort(cpu)
	return Elapsed{ms[len(ms)/2], cpu[len(cpu)/2]}
}

// dialSupervisors connects so many supervisors. If the centre has fewer, some have several connections. After an error
// it returns those that are connected.
func (h Scenario) dialSupervisors(ctx context.Context, count int) (conns []*client.Conn, _ error) {
	for n := range count {
		hello := protocol.Hello{Role: "agent", Token: h.Supervisors[n%len(h.Supervisors)]}
		conn, err := client.Dial(ctx, h.URL, hello, nil, func(client.Frame) {})
		if err != nil {
			return conns, fmt.Errorf("connect a supervisor: %w", err)
		}
		conns = append(conns, conn)
	}
	return conns, nil
}

func closeAll(conns []*client.Conn) {
	for _, conn := range conns {
		_ = conn.Close() // all answers have come
	}
}

// askAtOnce sends all requests on each connection, and waits for the answers. It counts those that are partial, and the
// refusals of an overloaded server. Other refusals are errors.
func askAtOnce(ctx context.Context, conns []*client.Conn, requests []protocol.Reports) (int64, error) {
	var incomplete atomic.Int64
	var group errgroup.Group
	isPartial := func(r protocol.ReportOK) bool { return r.Partial }
	for _, conn := range conns {
		for _, request := range requests {
			group.Go(func() error {
				var ok protocol.ReportsOK
				err := conn.Do(ctx, "reports", request, &ok)
				refusal, refused := errors.AsType[*client.Error](err)
				overloaded := refused && refusal.Retry()
				if overloaded || slices.ContainsFunc(slices.Concat(ok.Reports, ok.Previous), isPartial) {
					incomplete.Add(1)
					return nil
				}
				return err
			})
		}
	}
	err := group.Wait()
	return incomplete.Load(), err
}
