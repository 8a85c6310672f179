package loadgen

import (
	"context"
	"fmt"
	"math"
	"runtime"
	"time"

	"parley/bench/measure"
	"parley/internal/backoff"
)

// Sample has the figures of one second.
type Sample struct {
	Planned   float64 `json:"planned"` // arrivals
	Arrivals  int64   `json:"arrivals"`
	Messages  int64   `json:"messages"`
	Open      int64   `json:"open"` // conversations that an agent has
	Waiting   int64   `json:"waiting"`
	Refused   int64   `json:"refused,omitempty"`
	Abandoned int64   `json:"abandoned,omitempty"`
	Errors    int64   `json:"errors,omitempty"`

	Slow              int64 `json:"slow_steps,omitempty"`
	FailedConnections int64 `json:"failed_connections,omitempty"`

	P99        map[string]float64 `json:"p99_ms"` // by figure, if it had a value; of several parts, the highest
	SlowestAck float64            `json:"slowest_ack_ms"`
	Cut        int64              `json:"reconnected,omitempty"` // clients that are back after they were cut off
	Away       float64            `json:"away_ms,omitempty"`     // the longest of their absences

	GeneratorCPU float64    `json:"generator_cpu_percent"` // of all its cores; of several parts, the highest
	Nodes        []NodeLoad `json:"nodes,omitempty"`       // left out if the cluster has not answered in this second
}

// NodeLoad is what a node reports about itself.
type NodeLoad struct {
	Name   string  `json:"name"`
	Gone   bool    `json:"gone,omitempty"`
	CPU    float64 `json:"cpu_percent"` // of all its cores
	Memory float64 `json:"memory_mb,omitempty"`
}

// watchNodes reads the status of the cluster each second. That may take longer while a node does not answer.
func (r *run) watchNodes(ctx context.Context) {
	var next time.Time
	for ; r.Status != nil && ctx.Err() == nil; backoff.Sleep(ctx, time.Until(next)) {
		next = time.Now().Add(time.Second)
		status, err := r.Status(ctx)
		if err != nil {
			continue // the charts have no point here
		}
		var nodes []NodeLoad
		for _, n := range status.Nodes {
			if n.State == "gone" {
				nodes = append(nodes, NodeLoad{Name: n.Name, Gone: true})
			} else if n.Load != nil {
				cpu, memory := math.Round(100*n.Load.CPU), float64(n.Load.Memory/1e6)
				nodes = append(nodes, NodeLoad{Name: n.Name, CPU: cpu, Memory: memory})
			}
		}
		r.mu.Lock()
		r.mu.nodes = nodes
		r.mu.Unlock()
	}
}

// recordTimeline adds a sample each second and prints it. After the schedule it goes on until playing ends, because
// a stall shows only when the messages that it has held up are answered.
func (r *run) recordTimeline(ctx, playing context.Context, begin time.Time) {
	latencies := r.latencies()
	for _, l := range latencies {
		l.Lap()
	}
	var before Counts
	cpu, seconds := measure.OwnCPU(), int(math.Ceil(r.schedule.duration().Seconds()))
	for second, whole := 1, true; whole; second++ {
		if second > seconds {
			ctx = playing
		}
		whole = backoff.Sleep(ctx, time.Until(begin.Add(time.Duration(second)*time.Second))) && ctx.Err() == nil
		now, used := r.counts(), measure.OwnCPU()
		if !whole && now.Slow == before.Slow { // the rest of a second is kept only if it shows a stall
			return
		}
		s := Sample{
			Planned:  r.schedule.until(float64(second)) - r.schedule.until(float64(second-1)),
			Arrivals: now.Arrivals - before.Arrivals, Messages: now.Messages - before.Messages,
			Refused: now.Refused - before.Refused, Abandoned: now.Abandoned - before.Abandoned,
			Slow: now.Slow - before.Slow, FailedConnections: now.FailedConnections - before.FailedConnections,
			Errors: now.errors() - before.errors(), Open: r.Served.Load(), Waiting: r.Waiting.Load(),
			P99: map[string]float64{}, GeneratorCPU: math.Round(100 * (used - cpu).Seconds() / float64(runtime.GOMAXPROCS(0))),
		}
		before, cpu = now, used
		for figure, l := range latencies {
			q := l.Lap()
			if q.P99 > 0 {
				s.P99[figure] = q.P99
			}
			if figure == acknowledgement {
				s.SlowestAck = q.P999
			}
		}
		r.mu.Lock()
		s.Cut, s.Away, s.Nodes = r.mu.cut, float64(r.mu.away.Milliseconds()), r.mu.nodes
		r.mu.cut, r.mu.away, r.mu.nodes = 0, 0, nil
		r.mu.Unlock()
		r.result.Timeline = append(r.result.Timeline, s)
		r.Metrics.update(s)
		fmt.Fprintf(
			r.Lines,
			"%s/%s %4d arrivals %5d open %4d waiting %5d messages  p99: ack %-7s routing %-7s %d refused, %d errors%s\n",
			clock(second), clock(seconds), s.Arrivals, s.Open, s.Waiting, s.Messages, formatMS(s.P99[acknowledgement]),
			formatMS(s.P99[routing]), now.Refused, now.errors(), s.failedConnections(),
		)
	}
}

// failedConnections returns the end of a printed line, which is empty if no attempt to connect has failed.
func (s Sample) failedConnections() string {
	if s.FailedConnections == 0 {
		return ""
	}
	return fmt.Sprintf(", %d failed connections", s.FailedConnections)
}

// add adds the same second of another part.
func (s *Sample) add(other Sample) {
	s.Planned += other.Planned
	s.Arrivals += other.Arrivals
	s.Messages += other.Messages
	s.Open += other.Open
	s.Waiting += other.Waiting
	s.Refused += other.Refused
	s.Abandoned += other.Abandoned
	s.Errors += other.Errors
	s.Slow += other.Slow
	s.FailedConnections += other.FailedConnections
	s.Cut += other.Cut
	s.SlowestAck, s.Away = max(s.SlowestAck, other.SlowestAck), max(s.Away, other.Away)
	s.GeneratorCPU = max(s.GeneratorCPU, other.GeneratorCPU)
	if s.P99 == nil {
		s.P99 = map[string]float64{}
	}
	for figure, ms := range other.P99 {
		s.P99[figure] = max(s.P99[figure], ms)
	}
	if s.Nodes == nil {
		s.Nodes = other.Nodes
	}
}

// clock returns a second of the run as 1:05 or 1:00:05.
func clock(second int) string {
	if second >= 3600 {
		return fmt.Sprintf("%d:%02d:%02d", second/3600, second/60%60, second%60)
	}
	return fmt.Sprintf("%d:%02d", second/60, second%60)
}

// formatMS returns a dash for 0, which stands for no value. Only a wait can be infinite.
func formatMS(ms float64) string {
	switch {
	case ms == 0:
		return "-"
	case math.IsInf(ms, 1):
		return "no agent"
	case ms >= 999.5:
		return fmt.Sprintf("%.4g s", math.Round(ms/100)/10)
	}
	return fmt.Sprintf("%.3g ms", math.Round(ms*100)/100)
}

func formatRate(perSecond float64) string {
	if perSecond < 1 {
		return fmt.Sprintf("%.3g arrivals a minute", 60*perSecond)
	}
	return fmt.Sprintf("%.5g arrivals a second", math.Round(10*perSecond)/10)
}
